using Procedures.Api.Application.Register;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Running;
using Procedures.Api.Tests.Campaigns;
using Procedures.Api.Tests.Timers;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Ratings;

/// <summary>A cell rates everybody at one table, its committee first. Scenarios are called by their numbers.</summary>
public sealed class SittingScenarioTests
{
    [Fact]
    public async Task Scenario_10_members_are_refused_while_the_row_of_their_committee_is_empty_and_follow_it_on_the_same_sheet()
    {
        await using var host = await TheRatingOf2026.StartAsync(seed =>
            TheRatingOf2026.WithCommittees(seed, DemoProvince.MainCell)
        );
        var rating = await TheRatingOf2026.LaunchedAsync(host);
        var member = rating.WithoutPosts(DemoProvince.MainCell)[0].Id;
        var cell = rating.Of(DemoProvince.MainCell);
        await rating.PrepareAsync(member);
        await rating.Forms.BringAsync(cell, "collective-vote");
        await rating.MoveToAsync("2026-11-22T19:00");
        ByExample
            .Errors(await rating.Forms.TryAsync(rating.Of(member), "cell-vote"))
            .ShouldBe([
                "Tập thể Chi bộ thôn 1 chưa được xếp loại; đồng chí đưa tập thể vào cùng phiên họp này hoặc làm trước.",
            ]);

        // the form says so before anything is typed, and names the case
        var waiting = await host.StateAsync(rating.Of(member));
        var ballot = waiting.WorkItems.Values.Single();
        var offer = await host.Get<CaseDryRun>().OfferAsync(waiting, ballot.Id, ByExample.ActorOf(ballot));
        offer.Obstacles.ShouldHaveSingleItem().First.ShouldBe([cell]);

        // who confirms the counts does so when all rows are there
        var teller = TimersHost.As(Roles.Teller, DemoProvince.MainCell).Person!.Value.Value;
        (
            await rating.Forms.EnterAsync(cell, "collective-vote", new { secondPerson = teller })
        ).ShouldBeOfType<RunResult.Done>();
        (await host.StateAsync(cell))
            .WorkItems.Values.Single(item => item.Step == "collective-vote")
            .Pending.ShouldNotBeNull();
        await rating.Forms.DoAsync(rating.Of(member), "cell-vote");
    }

    [Fact]
    public async Task Scenario_10_the_committee_above_decides_on_members_no_earlier_than_on_their_collective()
    {
        var first = DemoProvince.OneAccountCell;
        var other = TheRatingOf2026.CellOf13;
        await using var host = await TheRatingOf2026.StartAsync(seed =>
            TheRatingOf2026.WithCommittees(seed, first, other)
        );
        var rating = await TheRatingOf2026.LaunchedAsync(host);
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var cell in (OrganisationId[])[first, other])
        {
            await rating.Forms.BringAsync(rating.Of(cell), "collective-vote");
            await rating.Forms.DoAsync(rating.Of(cell), "collective-vote");
            foreach (var member in TheRatingOf2026.MembersOf(cell))
                await rating.ReportAsync(member.Id);
            await rating.Forms.BringAsync(rating.Of(cell), "appraisal");
            await rating.Forms.DoAsync(
                rating.Of(cell),
                "appraisal",
                new { collectivePoints = new { general = 30, results = 70 }, collectiveProposed = "excellent" }
            );
        }
        var one = rating.Of(TheRatingOf2026.MembersOf(first)[4].Id);
        var two = rating.Of(TheRatingOf2026.MembersOf(other)[4].Id);
        await rating.MoveToAsync("2026-12-10T08:00");
        foreach (var member in (CaseId[])[one, two])
            await rating.Forms.DoAsync(member, "appraisal");
        Refused(await rating.Forms.TryAsync(one, "decision-vote"));

        await rating.MoveToAsync("2026-12-15T08:00");
        await rating.Forms.DoAsync(rating.Of(first), "collective-decision", new { meetingDate = "2026-12-15" });
        Refused(await rating.Forms.TryAsync(one, "decision-vote", new { meetingDate = "2026-12-10" }));
        await rating.Forms.DoAsync(rating.Of(other), "collective-decision", new { meetingDate = "2026-12-10" });
        await rating.Forms.DoAsync(two, "decision-vote", new { meetingDate = "2026-12-10" });

        static void Refused(RunResult result) =>
            ByExample
                .Errors(result)
                .ShouldBe([
                    "Tập thể Chi bộ thôn 3 chưa được xếp loại; đồng chí đưa tập thể vào cùng phiên họp này hoặc làm trước.",
                ]);
    }

    [Fact]
    public async Task Scenario_16_a_cell_of_25_is_one_line_and_one_sheet_and_who_is_put_off_keeps_nobody_waiting()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchedAsync(host);
        PersonId[] members = [.. TheRatingOf2026.MembersOf(TheRatingOf2026.CellOf25).Select(member => member.Id)];
        foreach (var member in members)
            await rating.PrepareAsync(member);
        await rating.MoveToAsync("2026-11-22T19:00");

        // the secretary and whoever counts with him have it together
        var inbox = await host.Get<InboxQueries>()
            .InboxAsync(
                rating.Campaign.As(Roles.CellSecretary, TheRatingOf2026.CellOf25),
                new InboxQuery(InboxQueries.Queue) { Sheets = true },
                Language.Vietnamese
            );
        inbox.Items.ShouldNotContain(item => item.Case.Procedure == RatingProcedures.Member);
        var line = inbox.Sheets.ShouldHaveSingleItem();
        (line.Campaign, line.Organisation.Name, line.Count, line.Deadline?.Due).ShouldBe(
            ("Kiểm điểm, xếp loại năm 2026", "Chi bộ Ban Phong trào", 25, new DateOnly(2026, 12, 1))
        );

        var sheet = await rating.SheetAsync("cell-sitting", Roles.CellSecretary, TheRatingOf2026.CellOf25);
        sheet.Rows.Count.ShouldBe(25);
        var late = rating.Of(members[9]);
        sheet.Type(late, "reason", "Đi công tác");
        sheet.Type(late, "newDate", "02/12/2026");
        (await sheet.SendAsync(late))
            .ShouldHaveSingleItem()
            .Errors["newDate"]
            .Single()
            .Vi.ShouldBe("Ngày họp 02/12/2026 sau hạn của đợt là 01/12/2026; đồng chí chọn ngày sớm hơn.");

        sheet.Type(late, "newDate", "29/11/2026");
        sheet.Meet("22/11/2026", present: 24, members[0], members[3], members[4], members[1], members[5], members[6]);
        foreach (var member in members)
            sheet.Type(rating.Of(member), "f.votes.excellent", 24);
        (await sheet.SendAsync()).ShouldBeEmpty();
        (await sheet.ConfirmAsync(rating.Campaign.As(Roles.CellDeputy, TheRatingOf2026.CellOf25))).ShouldBeEmpty();
        var states = await Task.WhenAll(members.Select(member => host.StateAsync(rating.Of(member))));
        states.Count(state => state.WorkItems.Values.Single().Step == "cell-report").ShouldBe(24);
        var left = states.Single(state => state.Id == late).WorkItems.Values.Single();
        (left.Step, left.Together?.PutOff).ShouldBe(("cell-vote", new DateOnly(2026, 11, 29)));
    }

    [Fact]
    public async Task Scenario_18_a_cell_of_two_official_members_cannot_meet_and_its_members_are_rated_once_it_is_merged()
    {
        await using var host = await TheRatingOf2026.StartAsync();
        var rating = await TheRatingOf2026.LaunchedAsync(host);
        int[] members = [.. TheRatingOf2026.MembersOf(DemoProvince.TinyCell).Select(member => member.Id.Value)];
        var probationer = rating.Of(new PersonId(members[2]));
        await rating.PrepareAsync(new(members[2]));
        await rating.MoveToAsync("2026-11-22T19:00");
        await rating.Forms.DoAsync(
            probationer,
            "cell-vote",
            new
            {
                chair = members[0],
                minutesTaker = members[1],
                secondPerson = members[1],
                tellers = new[] { new { member = members[1] } },
                present = 2,
                issued = 2,
                collected = 2,
                valid = 2,
                votes = new { excellent = 2 },
            }
        );
        var state = await host.StateAsync(probationer);
        (state.Visits["cell-vote"].Outcome, state.WorkItems.Values.Single().Step).ShouldBe(("no-meeting", "cell-vote"));
        state.Visits["cell-vote"].Words!.Vi.ShouldBe("Có 2 người được tính, cần ít nhất 3: không đủ điều kiện họp.");

        await rating.MoveToAsync("2026-11-24T08:00");
        var merged = await host.Get<RegisterCommands>()
            .DoAsync(
                rating.Campaign.Province,
                new EndOrganisation(DemoProvince.TinyCell, new(2026, 11, 23), DemoProvince.MainCell)
            );
        merged.Refusal.ShouldBeNull(merged.Refusal?.Sentence.Vi);
        await rating.Forms.DoAsync(probationer, "cell-vote");
        state = await host.StateAsync(probationer);
        (state.Organisation, state.WorkItems.Values.Single().Step).ShouldBe((DemoProvince.MainCell, "cell-report"));
    }
}
