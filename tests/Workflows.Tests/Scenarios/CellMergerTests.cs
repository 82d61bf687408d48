using System.Text.Json;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Votes;
using Procedures.Workflows.Tests.Simulation;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Merging and dissolving cells, and the effects on their members and cases.</summary>
public sealed class CellMergerTests
{
    private static readonly ScenarioScene Twelve = new() { Officials = 12, Probationers = 2 };

    private static object Merging(string on) =>
        new
        {
            name = "Chi bộ thôn 9",
            area = "rural",
            effectiveOn = on,
            committee = new[] { new { member = 1, role = "cell-secretary" }, new { member = 2, role = "cell-deputy" } },
            cells = new[]
            {
                new { organisation = SceneTree.Cell.Value, feesSettled = true },
                new { organisation = SceneTree.OtherCell.Value, feesSettled = true },
            },
        };

    private static SimulatedCase Merged(AProvince province, string on)
    {
        var merge = province.Of("cell-merge", SceneTree.Commune);
        province.Does(merge, "plan", data: Merging(on)).RunsTo(merge, "change");
        return merge;
    }

    /// <summary>Two cells: 12 full and 2 probationary members, and 8 full and 1 probationary.</summary>
    private static AProvince FourteenAndNine(params string[] procedures)
    {
        var province = new AProvince("2027-03-01", Twelve, procedures);
        var probationer = province.Simulated.Register.Member(
            new PersonId(801),
            Day("2027-03-01"),
            province.Simulated.Now
        )!;
        province.Simulated.Record(
            probationer with
            {
                Id = new PersonId(890),
                Name = "Đảng viên dự bị 890",
                Cell = SceneTree.OtherCell,
            },
            Day("2026-05-10")
        );
        province.Simulated.Record(
            probationer with
            {
                JoinDate = Day("2026-05-10"),
                DecisionDate = Day("2026-04-20"),
                ProbationEnd = Day("2027-05-10"),
                Helper = SceneTree.Official(4),
            },
            Day("2026-05-10")
        );
        return province;
    }

    private static Organisation MergedCell(AProvince province) =>
        province.Simulated.Organisations.All.Single(unit => unit.Name == "Chi bộ thôn 9");

    [Fact]
    public void A_guest_follows_the_host_into_the_merged_cell()
    {
        var province = new AProvince("2027-03-01", Twelve, "cell-merge");
        var member = province.Simulated.Register.Member(
            SceneTree.Official(5),
            Day("2027-03-01"),
            province.Simulated.Now
        )!;
        var guest = member with
        {
            Id = new PersonId(891),
            Name = "Đảng viên 891",
            Cell = SceneTree.OtherCommuneCell,
            TemporaryElsewhere = true,
            Host = SceneTree.Cell,
        };
        province.Simulated.Record(guest, Day("2027-03-01"));

        Merged(province, "2027-04-01");
        province.On("2027-04-01");

        var merged = MergedCell(province).Id;
        var roll = province.Simulated.WithFacts(null, facts => facts.MeetingMembers(merged, Day("2027-04-01")));
        roll.Where(listed => listed.TemporaryHere).ShouldHaveSingleItem().Person.ShouldBe(guest.Id);
    }

    [Fact]
    public void A_guest_whose_own_cell_merges_with_the_host_is_no_longer_away()
    {
        var province = new AProvince("2027-03-01", Twelve, "cell-merge");
        var guest = province.Simulated.Register.Member(
            SceneTree.Official(5),
            Day("2027-03-01"),
            province.Simulated.Now
        )!;
        var away = guest with { TemporaryElsewhere = true, Host = SceneTree.OtherCell };
        province.Simulated.Record(away, Day("2027-03-01"));

        Merged(province, "2027-04-01");
        province.On("2027-04-01");

        var merged = MergedCell(province).Id;
        var roll = province.Simulated.WithFacts(null, facts => facts.Roll(merged, Day("2027-04-01")));
        roll.Single(listed => listed.Person == guest.Id).TemporaryElsewhere.ShouldBeFalse();
    }

    [Fact]
    public void Two_grassroots_cells_merge_into_a_grassroots_cell()
    {
        var province = new AProvince("2026-03-02", Twelve with { Kind = "grassroots-cell" }, "cell-merge");

        Merged(province, "2026-04-01");
        province.On("2026-04-01");

        var tree = province.Simulated.Organisations;
        tree.TypeAt(MergedCell(province).Id, Day("2026-04-01")).ShouldBe(OrganisationTypes.GrassrootsCell);
    }

    [Fact]
    public void Two_cells_are_counted_apart_to_the_last_day_and_as_one_from_the_next()
    {
        var province = FourteenAndNine("cell-merge");
        Merged(province, "2027-04-01");
        province.On("2027-04-01");
        var made = MergedCell(province);
        (
            province.MembersOf(SceneTree.Cell, "2027-03-31"),
            province.MembersOf(SceneTree.OtherCell, "2027-03-31"),
            province.MembersOf(made.Id, "2027-03-31")
        ).ShouldBe((14, 9, 0));
        (
            province.MembersOf(SceneTree.Cell, "2027-04-01"),
            province.MembersOf(SceneTree.OtherCell, "2027-04-01"),
            province.MembersOf(made.Id, "2027-04-01")
        ).ShouldBe((0, 0, 23));
        province
            .Simulated.Register.Roll(made.Id, Day("2027-04-01"), province.Simulated.Now)
            .Count(member => member.State == MemberStates.Official)
            .ShouldBe(20);
        new Threshold(2, 3, false).VotesNeeded(20).ShouldBe(14);
        province
            .Simulated.Organisations.Holders(Roles.CellSecretary, made.Id, Day("2027-04-01"))
            .First()
            .Person.ShouldBe(SceneTree.Official(1));
        foreach (var person in province.Simulated.Register.Persons)
            Counted
                .FirstDayWithoutCell(
                    province.Simulated.Register.History(person),
                    province.Simulated.Organisations,
                    province.Simulated.Now
                )
                .ShouldBeNull($"{person}");
    }

    [Fact]
    public void The_April_meeting_is_due_for_the_new_cell_alone()
    {
        var province = FourteenAndNine("cell-merge", "cell-meeting");
        SimulatedCase[] April(params OrganisationId[] cells) =>
            [
                .. province.Simulated.Cases.Where(@case =>
                    @case.State.Occasion?.Period?.Id == "2027-04"
                    && cells.Contains(@case.State.Subject.Organisation!.Value)
                ),
            ];
        Merged(province, "2027-04-01");
        province.On("2027-03-23");
        April(SceneTree.Cell, SceneTree.OtherCell).ShouldBeEmpty();
        province.On("2027-03-24");
        var old = April(SceneTree.Cell, SceneTree.OtherCell);
        old.Length.ShouldBe(2);
        province.On("2027-04-02");
        old.ShouldAllBe(@case => @case.State.Outcome == PeriodEnds.OutOfScope);
        April(MergedCell(province).Id).ShouldHaveSingleItem().State.IsClosed.ShouldBeFalse();
    }

    [Fact]
    public void An_open_recognition_moves_to_the_merged_cell_and_keeps_its_due_dates()
    {
        var province = FourteenAndNine("cell-merge", "recognition");
        var recognition = province.About("recognition", new PersonId(801));
        province.Does(recognition, "open-recognition");
        Merged(province, "2027-04-01");
        province.On("2027-03-31");
        var days = Days();
        province.On("2027-04-01");
        recognition.State.Organisation.ShouldBe(MergedCell(province).Id);
        Days().ShouldBe(days);
        string[] Days() =>
            [
                .. recognition
                    .State.Deadlines.Values.Select(deadline => $"{deadline.Of} {deadline.Due:yyyy-MM-dd}")
                    .Order(StringComparer.Ordinal),
            ];
    }

    [Fact]
    public void A_committee_of_two_for_twenty_full_members_gives_a_warning()
    {
        var province = FourteenAndNine("cell-merge");
        var merge = province.Of("cell-merge", SceneTree.Commune);
        province
            .Simulated.PreviewTask(
                merge,
                merge.WorkItemOf("plan")!.Id,
                Actor.Clock,
                JsonSerializer.SerializeToElement(Merging("2027-04-01"))
            )
            .Warnings.Select(warning => warning.Vi)
            .ShouldContain("Chi bộ có 20 đảng viên chính thức phải có chi ủy: chỉ định ít nhất 3 người.");
    }

    [Fact]
    public void Only_cells_of_the_commune_merge_and_the_example_names_two_of_them()
    {
        var province = FourteenAndNine("cell-merge");
        var merge = province.Of("cell-merge", SceneTree.Commune);
        province
            .Simulated.PreviewTask(merge, merge.WorkItemOf("plan")!.Id, Actor.Clock)
            .Examples.GetProperty("cells")
            .EnumerateArray()
            .Select(row => row.GetProperty("organisation").GetInt32())
            .ShouldBe([SceneTree.Cell.Value, SceneTree.OtherCell.Value]);
        var withCommune = new
        {
            cells = new[]
            {
                new { organisation = SceneTree.Commune.Value, feesSettled = true },
                new { organisation = SceneTree.Cell.Value, feesSettled = true },
            },
        };
        RefusalText(province.Tries(merge, "plan", data: withCommune)).ShouldContain("không thuộc danh sách được chọn");
    }

    [Fact]
    public void A_village_that_would_be_left_without_a_cell_is_named()
    {
        var province = new AProvince("2027-03-01", Twelve, "cell-dissolve");
        province.Simulated.Register.AddRecord(
            null,
            SceneTree.Cell,
            new RegisterRecord(
                0,
                RecordKinds.Profile,
                Day("2026-01-05"),
                null,
                JsonSerializer.SerializeToElement(new { villages = new[] { new { name = "Thôn Kon Gang" } } })
            )
        );
        var dissolve = province.Of("cell-dissolve", SceneTree.Cell);
        province
            .Simulated.PreviewTask(
                dissolve,
                dissolve.WorkItemOf("plan")!.Id,
                Actor.Clock,
                JsonSerializer.SerializeToElement(
                    new { effectiveOn = "2027-04-01", successor = SceneTree.OtherCell.Value }
                )
            )
            .Warnings.Select(warning => warning.Vi)
            .ShouldContain("Thôn Kon Gang sẽ không còn chi bộ.");
    }

    [Fact]
    public void An_open_restricted_case_blocks_a_merger_with_a_neutral_message()
    {
        var restricted = new AProcedure()
            .Node("start", "Elsa.Start")
            .Task("review")
            .Finish("over")
            .Lines("start -> review", "review.done -> over")
            .With("class", "\"C\"")
            .With("subject", "\"member\"")
            .Build();
        var province = new AProvince("2027-03-01", Twelve, [restricted, Shipped.Definition("cell-merge")]);
        province.About("test", SceneTree.Official(5));
        var merge = province.Of("cell-merge", SceneTree.Commune);
        RefusalText(province.Tries(merge, "plan", data: Merging("2027-04-01")))
            .ShouldBe("Cần trao đổi với Ủy ban Kiểm tra trước khi tiếp tục.");
    }

    [Fact]
    public void An_open_case_moves_to_the_merged_cell()
    {
        var province = new AProvince("2027-03-01", Twelve, "cell-merge", "exemption");
        var exemption = province.About("exemption", SceneTree.Official(5));
        province.Does(exemption, "request");
        Merged(province, "2027-04-01");
        province.On("2027-04-01");
        exemption.State.Organisation.ShouldBe(
            province.Simulated.Organisations.All.Single(unit => unit.Name == "Chi bộ thôn 9").Id
        );
    }

    [Fact]
    public void A_cell_is_not_merged_twice()
    {
        var province = new AProvince("2027-03-01", Twelve, "cell-merge");
        Merged(province, "2027-04-01");
        province.On("2027-04-01");
        var again = province.Of("cell-merge", SceneTree.Commune);
        province.Tries(again, "plan", data: Merging("2027-04-01")).ShouldBeOfType<Refused>();
    }

    [Fact]
    public void The_preview_of_a_merger_lists_its_effects_and_changes_nothing()
    {
        var province = new AProvince("2027-03-01", Twelve, "cell-merge");
        var merge = province.Of("cell-merge", SceneTree.Commune);
        province.Does(merge, "plan", data: Merging("2027-04-01")).RunsTo(merge, "appraisal");
        var foreseen = province.Simulated.PreviewTask(merge, merge.WorkItemOf("appraisal")!.Id, Actor.Clock).Foreseen;
        (foreseen.OfType<MovedToCell>().Count(), foreseen.OfType<OrganisationDissolved>().Count()).ShouldBe((22, 2));
        province.MembersOf(SceneTree.Cell, "2027-03-01").ShouldBe(14);
    }
}
