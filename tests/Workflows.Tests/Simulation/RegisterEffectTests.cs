using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>
/// What a finished step changes in the register. The cell has 20 full members and 2 probationers; number 1 is its
/// secretary, 2 the deputy. Today is 5 January 2026.
/// </summary>
public sealed class RegisterEffectTests
{
    private const string People =
        """ "fields": [ { "id": "elected", "type": "repeat", "vi": "Trúng cử", "fields": [ { "id": "member", "type": "member", "vi": "Đồng chí" } ] }, { "id": "person", "type": "member", "vi": "Đồng chí" }, { "id": "cell", "type": "organisation", "vi": "Chi bộ" } ] """;
    private static readonly DateOnly Today = new(2026, 1, 5);

    private static AProcedure Drawn(params string[] effects) =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "decide",
                $$"""{{People}}, "outcomes": [ { "id": "done", "vi": "Xong" }, { "id": "again", "vi": "Làm lại", "returnsTo": [ "decide" ] } ], "effects": [ {{string.Join(", ", effects)}} ] """
            )
            .Finish("over")
            .Lines("start -> decide", "decide.done -> over");

    private static string Elected(params int[] members) =>
        JsonSerializer.Serialize(new { elected = members.Select(member => new { member }) });

    private static string Sentence(Decision decision) => decision.ShouldBeOfType<Refused>().Refusal.Sentence.Vi;

    private static MemberRecord Member(ASimulatedCase @case, int number, DateOnly? on = null) =>
        @case.Province.Register.Member(SceneTree.Official(number), on ?? Today, @case.Province.Now).ShouldNotBeNull();

    private static int[] Seats(ASimulatedCase @case, DateOnly? on = null) =>
        [
            .. @case
                .Province.Organisations.Body(SceneTree.Cell, Bodies.CellCommittee, on ?? Today)
                .Select(seat => seat.Person.Value)
                .Order(),
        ];

    [Fact]
    public void An_election_replaces_the_whole_committee_from_its_date()
    {
        var @case = Drawn(
                """{ "kind": "seats-set", "body": { "value": "cell-committee" }, "rows": "decide.elected", "from": "today" }"""
            )
            .OpenedAboutTheCell();
        @case.Does("decide", "again", data: Elected(1, 2, 3)).On("2026-01-08").Does("decide", data: Elected(2, 3, 4));
        Seats(@case, new(2026, 1, 7)).ShouldBe([1, 2, 3]);
        Seats(@case, new(2026, 1, 8)).ShouldBe([2, 3, 4]);
    }

    [Fact]
    public void An_election_that_is_entered_late_seats_a_member_only_until_they_left()
    {
        var @case = Drawn(
                """{ "kind": "membership-ended", "of": "decide.person", "state": { "value": "left" }, "from": "today", "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                """{ "kind": "seats-set", "body": { "value": "cell-committee" }, "rows": "decide.elected", "from": { "value": "2026-01-05" }, "when": { "field": "decide.elected", "op": "is-not-empty" } }"""
            )
            .OpenedAboutTheCell();
        @case.On("2026-02-10").Does("decide", "again", data: """{ "person": 5 }""");

        @case.On("2026-06-01").Does("decide", data: Elected(1, 2, 5));

        Seats(@case, new(2026, 2, 9)).ShouldBe([1, 2, 5]);
        Seats(@case, new(2026, 2, 10)).ShouldBe([1, 2]);
    }

    [Fact]
    public void An_election_that_was_not_ratified_gives_the_seats_back_to_those_who_sat_there_before()
    {
        var @case = Drawn(
                """{ "kind": "seats-set", "body": { "value": "cell-committee" }, "rows": "decide.elected", "from": "today", "when": { "field": "decide.elected", "op": "is-not-empty" } }""",
                """{ "kind": "seats-set", "body": { "value": "cell-committee" }, "rows": { "value": "former" }, "from": "today", "when": { "field": "decide.elected", "op": "is-empty" } }"""
            )
            .OpenedAboutTheCell();
        @case
            .Does("decide", "again", data: Elected(1, 2, 3))
            .On("2026-01-08")
            .Does("decide", "again", data: Elected(4, 5, 6))
            .On("2026-01-20")
            .Does("decide");
        Seats(@case, new(2026, 1, 19)).ShouldBe([4, 5, 6]);
        Seats(@case, new(2026, 1, 20)).ShouldBe([1, 2, 3]);
    }

    [Fact]
    public void A_committee_has_no_more_seats_than_its_congress_decided()
    {
        var @case = Drawn(
                """{ "kind": "recorded", "record": { "value": "congress" }, "from": "today", "values": { "seats": { "value": 2 } }, "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                """{ "kind": "post-given", "of": "member", "each": "decide.elected", "body": { "value": "cell-committee" }, "from": "today" }"""
            )
            .OpenedAboutTheCell();
        Sentence(@case.Tries("decide", data: Elected(1, 2, 3)))
            .ShouldBe("Cấp ủy đã đủ 2 người như đại hội quyết định.");
        Seats(@case).ShouldBeEmpty();
        @case.Does("decide", data: Elected(1, 2));
        Seats(@case).ShouldBe([1, 2]);
    }

    [Fact]
    public void A_post_passes_from_one_to_the_next_on_the_day()
    {
        var @case = Drawn(
                """{ "kind": "post-given", "of": "decide.person", "role": { "value": "cell-secretary" }, "from": "today" }"""
            )
            .OpenedAboutTheCell();
        @case.Does("decide", data: """{ "person": 7 }""");
        Secretaries(Today).ShouldBe([7]);
        Secretaries(Today.AddDays(-1)).ShouldBe([1]);

        int[] Secretaries(DateOnly on) =>
            [
                .. @case
                    .Province.Organisations.AllPostsAt(SceneTree.Cell)
                    .Where(post => post.Role == Roles.CellSecretary && post.Covers(on))
                    .Select(post => post.Person.Value),
            ];
    }

    [Fact]
    public void A_suspension_lasts_until_its_last_day_and_leaves_the_state_unchanged()
    {
        var @case = Drawn(
                """{ "kind": "marked", "mark": { "value": "suspended" }, "from": "today", "until": { "addDays": [ "today", 89 ] } }"""
            )
            .OpenedAbout();
        @case.Does("decide");
        (
            Member(@case, 5).Suspended,
            Member(@case, 5, new(2026, 4, 4)).Suspended,
            Member(@case, 5, new(2026, 4, 5)).Suspended
        ).ShouldBe((true, true, false));
        Member(@case, 5).State.ShouldBe(MemberStates.Official);
    }

    [Fact]
    public void A_member_who_leaves_the_province_is_counted_again_on_returning()
    {
        var @case = Drawn(
                """{ "kind": "moved-out", "from": "today", "place": { "value": "Đảng bộ tỉnh khác" }, "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                $$"""{ "kind": "moved-in", "cell": { "value": {{SceneTree.OtherCell}} }, "from": "today", "when": { "field": "visits.decide", "op": "more-than", "value": 1 } }"""
            )
            .OpenedAbout();
        @case.Does("decide", "again");
        (Member(@case, 5).State, Member(@case, 5).IsMember).ShouldBe((MemberStates.Elsewhere, false));
        @case.On("2026-02-02").Does("decide");
        (Member(@case, 5, new(2026, 2, 2)).State, Member(@case, 5, new(2026, 2, 2)).Cell).ShouldBe(
            (MemberStates.Official, SceneTree.OtherCell)
        );
    }

    [Fact]
    public void A_restored_membership_keeps_its_original_dates()
    {
        var @case = Drawn(
                """{ "kind": "membership-ended", "state": { "value": "expelled" }, "from": "today", "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                """{ "kind": "membership-restored", "from": "today", "when": { "field": "visits.decide", "op": "more-than", "value": 1 } }"""
            )
            .OpenedAbout();
        var before = Member(@case, 5);
        @case.Does("decide", "again").On("2026-03-02").Does("decide");
        Member(@case, 5, new(2026, 3, 2)).ShouldBe(before);
    }

    [Fact]
    public void A_member_restored_by_a_decision_votes_from_the_day_it_was_signed()
    {
        var @case = Drawn(
                """{ "kind": "membership-ended", "state": { "value": "expelled" }, "from": "today", "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                """{ "kind": "membership-restored", "from": "today", "votingFrom": "today", "when": { "field": "visits.decide", "op": "more-than", "value": 1 } }"""
            )
            .OpenedAbout();
        var before = Member(@case, 5);
        @case.Does("decide", "again").On("2026-03-02").Does("decide");
        Member(@case, 5, new(2026, 3, 2)).ShouldBe(before with { VotingFrom = new(2026, 3, 2) });
    }

    [Fact]
    public void Removal_ends_both_a_post_in_the_cell_and_a_seat_in_the_committee()
    {
        const string posts =
            """{ "kind": "post-given", "role": { "value": "cell-deputy" }, "from": "today", "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""";
        const string seat =
            """{ "kind": "post-given", "body": { "value": "full-committee" }, "organisation": "place.grassroots", "from": "today", "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""";
        var @case = Drawn(
                posts,
                seat,
                """{ "kind": "post-ended", "everywhere": { "value": true }, "from": "today", "when": { "field": "visits.decide", "op": "more-than", "value": 1 } }"""
            )
            .OpenedAbout();
        @case.Does("decide", "again");
        Held(Today).ShouldBe((1, 1));
        @case.On("2026-02-02").Does("decide");
        (Held(new(2026, 2, 1)), Held(new(2026, 2, 2))).ShouldBe(((1, 1), (0, 0)));

        (int Posts, int Seats) Held(DateOnly on) =>
            (
                @case.Province.Organisations.PostsOf(SceneTree.Official(5), on).Count(),
                @case.Province.Organisations.AllSeats.Count(held =>
                    held.Person == SceneTree.Official(5) && held.Covers(on)
                )
            );
    }

    [Fact]
    public void A_new_record_replaces_the_named_one_instead_of_the_latest()
    {
        const string row = """ "kind": "recorded", "record": { "value": "sanction" }, "from": "today" """;
        var @case = Drawn(
                $$"""{ {{row}}, "values": { "grade": { "value": "warning" } }, "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                $$"""{ {{row}}, "values": { "grade": { "value": "removal" } }, "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                $$"""{ {{row}}, "values": { "grade": { "value": "reprimand" } }, "which": { "max": [ { "values": "records.sanction", "of": "id", "that": { "field": "grade", "op": "is", "value": "warning" } } ] }, "when": { "field": "visits.decide", "op": "more-than", "value": 1 } }"""
            )
            .OpenedAbout();
        @case.Does("decide", "again").On("2026-02-02").Does("decide");
        @case
            .Province.Register.Records(RecordKinds.Sanction, SceneTree.Official(5), null)
            .Select(record => Value.GetValue(record.Data, "grade").Print())
            .ShouldBe(["removal", "reprimand"]);
    }

    [Fact]
    public void A_card_number_is_given_to_nobody_twice_and_a_lapsed_row_is_not_changed()
    {
        const string card =
            """{ "kind": "recorded", "record": { "value": "card" }, "from": "today", "values": { "number": { "value": "47.123456" } }, "of": "decide.person" }""";
        var @case = Drawn(card).OpenedAboutTheCell();
        @case.Does("decide", "again", data: """{ "person": 7 }""");
        Sentence(@case.Tries("decide", data: """{ "person": 8 }""")).ShouldBe("Số 47.123456 đã cấp cho người khác.");

        var rated = Drawn(
                """{ "kind": "recorded", "record": { "value": "quarter" }, "from": "today", "until": { "addMonths": [ "today", 12 ] }, "values": { "grade": { "value": "good" } }, "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                """{ "kind": "record-changed", "record": { "value": "quarter" }, "state": { "value": "annulled" }, "when": { "field": "visits.decide", "op": "more-than", "value": 1 } }"""
            )
            .OpenedAbout();
        rated.Does("decide", "again").On("2027-01-06");
        Sentence(rated.Tries("decide")).ShouldBe("Dòng này đã hết hiệu lực từ 06/01/2027.");
    }

    [Fact]
    public void Changing_a_record_keeps_its_other_values()
    {
        var @case = Drawn(
                """{ "kind": "recorded", "record": { "value": "congress" }, "from": "today", "values": { "seats": { "value": 5 }, "termName": { "value": "2025–2030" } }, "when": { "field": "visits.decide", "op": "at-most", "value": 1 } }""",
                """{ "kind": "record-changed", "record": { "value": "congress" }, "values": { "ratifiedOn": "today" }, "when": { "field": "visits.decide", "op": "more-than", "value": 1 } }"""
            )
            .OpenedAboutTheCell();
        @case.Does("decide", "again").On("2026-01-12").Does("decide");
        var row = @case.Province.Register.Records(RecordKinds.Congress, null, SceneTree.Cell).ShouldHaveSingleItem();
        (
            Value.GetValue(row.Data, "seats").Print(),
            Value.GetValue(row.Data, "termName").Print(),
            Value.GetValue(row.Data, "ratifiedOn").Print()
        ).ShouldBe(("5", "2025–2030", "12/01/2026"));
    }

    [Fact]
    public void A_cell_is_dissolved_when_everybody_has_a_new_place_and_all_move_or_none()
    {
        const string moves =
            """{ "kind": "moved-to-cell", "each": "decide.elected", "of": "member", "cell": "decide.cell", "from": "today" }""";
        var @case = Drawn(
                moves,
                """{ "kind": "organisation-dissolved", "from": "today", "successor": "decide.cell" }"""
            )
            .OpenedAboutTheCell();
        string To(int cell, int members) =>
            JsonSerializer.Serialize(
                new
                {
                    cell,
                    elected = Enumerable
                        .Range(1, members)
                        .Concat(members == 20 ? [801, 802] : [])
                        .Select(member => new { member }),
                }
            );
        Sentence(@case.Tries("decide", data: To(SceneTree.OtherCell.Value, 19)))
            .ShouldBe("Còn 3 đảng viên chưa có nơi sinh hoạt mới.");
        Sentence(@case.Tries("decide", data: To(SceneTree.Commune.Value, 20)))
            .ShouldBe("Đảng bộ xã Mẫu 01 không phải là chi bộ. Đề nghị chọn chi bộ.");
        Member(@case, 1).Cell.ShouldBe(SceneTree.Cell);
        @case.Does("decide", data: To(SceneTree.OtherCell.Value, 20));
        Member(@case, 1).Cell.ShouldBe(SceneTree.OtherCell);
        @case.Province.Organisations.Get(SceneTree.Cell).Dissolved.ShouldBe(Today.AddDays(-1));
        ShouldCountEachMemberOnce(@case.Province);
    }

    [Fact]
    public void An_effect_that_lacks_a_value_is_refused_with_a_message()
    {
        var @case = Drawn(
                """{ "kind": "moved-to-cell", "each": "decide.elected", "of": "member", "cell": "decide.cell", "from": "today" }"""
            )
            .OpenedAboutTheCell();

        Sentence(@case.Tries("decide", data: Elected(3)))
            .ShouldStartWith("Hồ sơ còn thiếu thông tin để ghi thay đổi của Đảng viên 0003");
    }

    [Theory]
    [InlineData("""{ "kind": "organisation-dissolved", "organisation": "case.organisation", "from": "today" }""")]
    [InlineData("""{ "kind": "seats-set", "body": { "value": "cell-committee" }, "from": "today" }""")]
    public void A_case_about_a_cell_that_has_merged_does_not_change_the_successor(string effect)
    {
        var @case = Drawn(effect).OpenedAboutTheCell().On("2026-01-12");
        var tree = @case.Province.Organisations;
        var merged = tree.Get(SceneTree.Cell) with { Dissolved = Today, Successor = SceneTree.OtherCell };
        @case.Province.Reorganise(tree.With(new TreeChange([merged], [], [])), "Sáp nhập");
        @case.State.Organisation.ShouldBe(SceneTree.OtherCell);
        var holder = new Actor(@case.State.WorkItems.Values.Single().Assignees[0].Person, "");

        Sentence(@case.Tries("decide", by: holder)).ShouldContain("nay không còn hoạt động");
    }

    [Fact]
    public void A_new_cell_is_founded_below_the_committee_that_decides()
    {
        var @case = Drawn(
                """{ "kind": "organisation-founded", "name": { "value": "Chi bộ thôn 9" }, "type": { "value": "cell" }, "parent": "place.grassroots", "from": "today" }"""
            )
            .OpenedAboutTheCell();
        @case.Does("decide");
        var made = @case.Province.Organisations.All.Single(unit => unit.Name == "Chi bộ thôn 9");
        @case.Province.Organisations.ParentAt(made.Id, Today).ShouldBe(SceneTree.Grassroots);
    }

    [Fact]
    public void Nobody_moves_to_a_cell_before_it_was_founded()
    {
        var @case = Drawn("""{ "kind": "moved-to-cell", "cell": "decide.cell", "from": { "value": "2026-01-08" } }""")
            .OpenedAbout()
            .On("2026-01-12");
        var data = JsonSerializer.Serialize(new { cell = SceneTree.OtherCell.Value });

        FoundOtherCell(@case, new(2026, 1, 9));
        Sentence(@case.Tries("decide", data: data)).ShouldEndWith("thành lập ngày 09/01/2026.");
        FoundOtherCell(@case, new(2026, 1, 8));
        @case.Does("decide", data: data);

        Member(@case, 5, new(2026, 1, 8)).Cell.ShouldBe(SceneTree.OtherCell);
    }

    [Fact]
    public void An_arrival_dated_before_admission_is_refused()
    {
        var drawing = Drawn(
            """{ "kind": "moved-in", "cell": "case.organisation", "from": { "value": "2026-01-02" }, "joinDate": "today" }"""
        );

        Sentence(new ASimulatedCase(drawing.Build()).Tries("decide")).ShouldContain("vào Đảng ngày 05/01/2026");
    }

    [Fact]
    public void A_return_dated_before_the_registered_admission_is_refused()
    {
        var drawing = Drawn(
            """{ "on": "again", "kind": "moved-out", "from": "today" }""",
            """{ "on": "done", "kind": "moved-in", "cell": "case.organisation", "from": { "value": "1950-01-02" } }"""
        );
        var @case = drawing.OpenedAbout().Does("decide", "again");
        var tree = @case.Province.Organisations;
        var oldCell = tree.Get(SceneTree.Cell) with { Founded = new(1945, 1, 1) };
        @case.Province.Reorganise(tree.With(new TreeChange([oldCell], [], [])), "Sửa ngày thành lập");

        Sentence(@case.Tries("decide")).ShouldContain("vào Đảng ngày");
    }

    [Fact]
    public void A_case_does_not_take_its_member_to_a_cell_before_it_was_founded()
    {
        const string Moves = """
            [ { "id": "moved", "command": "move", "vi": "Chuyển", "effects": [ { "kind": "moved-to-cell", "cell": "organisation", "from": "on" } ] } ]
            """;
        var @case = Drawn().With("interrupts", Moves).OpenedAbout().On("2026-01-12");
        FoundOtherCell(@case, new(2026, 1, 9));
        var move = new MoveCase(Organisation: SceneTree.OtherCell, Reason: "Chuyển nhà", On: new(2026, 1, 8))
        {
            By = ASimulatedCase.Secretary,
        };

        Sentence(@case.Handle(move)).ShouldEndWith("thành lập ngày 09/01/2026.");
        @case.Handle(move with { On = new(2026, 1, 9) }).ShouldBeOfType<Accepted>();
    }

    [Fact]
    public void A_ceremony_that_is_entered_after_a_merger_counts_in_the_former_cell_until_then()
    {
        var drawing = Drawn(
            """{ "on": "again", "kind": "person-became-applicant", "cell": "case.organisation", "from": "today" }""",
            """{ "on": "done", "kind": "became-probationary", "cell": "case.organisation", "joinDate": { "value": "2026-01-07" }, "probationEnd": { "value": "2027-01-07" } }"""
        );
        var @case = new ASimulatedCase(drawing.Build()).Does("decide", "again").On("2026-01-12");
        var province = @case.Province;
        var merged = province.Organisations.Get(SceneTree.Cell) with
        {
            Dissolved = new(2026, 1, 8),
            Successor = SceneTree.OtherCell,
        };
        FoundOtherCell(@case, new(2026, 1, 9), merged);

        @case.Does("decide", by: new(@case.State.WorkItems.Values.Single().Assignees[0].Person, ""));

        StandingOn(6).ShouldBe((MemberStates.Applicant, SceneTree.Cell));
        StandingOn(8).ShouldBe((MemberStates.Probationary, SceneTree.Cell));
        StandingOn(9).ShouldBe((MemberStates.Probationary, SceneTree.OtherCell));

        (string, OrganisationId) StandingOn(int day)
        {
            var record = province.Register.Member(@case.State.Subject.Person!.Value, new(2026, 1, day), province.Now)!;
            return (record.State, record.Cell);
        }
    }

    private static void FoundOtherCell(ASimulatedCase @case, DateOnly day, params Organisation[] merged)
    {
        var tree = @case.Province.Organisations;
        var founded = tree.Get(SceneTree.OtherCell) with { Founded = day };
        @case.Province.Reorganise(tree.With(new TreeChange([founded, .. merged], [], [])), "Thành lập");
    }

    /// <summary>Everybody is counted by exactly one cell that exists.</summary>
    private static void ShouldCountEachMemberOnce(SimulatedProvince province)
    {
        var cells = province
            .Organisations.All.Where(unit =>
                unit.Exists(province.Today)
                && OrganisationTypes.IsCell(province.Organisations.TypeAt(unit.Id, province.Today))
            )
            .Select(unit => unit.Id)
            .ToArray();
        ImmutableArray<PersonId> counted =
        [
            .. cells
                .SelectMany(cell => province.Register.Roll(cell, province.Today, province.Now))
                .Select(member => member.Person),
        ];
        counted.ShouldBeUnique();
        counted.Length.ShouldBe(
            province.Register.Persons.Count(person =>
                province.Register.Member(person, province.Today, province.Now)?.IsMember == true
            )
        );
    }
}
