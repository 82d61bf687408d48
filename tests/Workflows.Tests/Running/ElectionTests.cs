using System.Globalization;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Workflows.Tests.Running;

/// <summary>
/// A congress and its elections as steps of a case: twenty full members, 101, 102 and 203 to 220, of whom 218, 219 and 220 are excused throughout.
/// </summary>
public sealed class ElectionTests
{
    private const string Who = """ "who":[{"role":"cell-secretary","of":"cell"}] """;

    private static readonly WorkflowBuilder Procedure = new WorkflowBuilder()
        .Task(
            "personnel",
            """{"fields":[{"id":"seats","type":"number"},{"id":"nominees","type":"repeat","fields":[{"id":"member","type":"member"}]},{"id":"secretary","type":"member"}]}"""
        )
        .Activity(
            "congress",
            "Procedures.Meeting",
            $$"""{ {{Who}},"body":{"kind":"cell-meeting","of":"cell"},"quorum":"quorum.congress"}"""
        )
        .Activity(
            "committee",
            "Procedures.Election",
            $$"""
            { {{Who}},"meeting":"congress","elects":{"body":"cell-committee"},"seats":"personnel.seats","seatsMin":"committee.seats.min","seatsMax":"committee.seats.max","proposed":"personnel.nominees",
              "surplus":{"required":"surplus.required","max":"surplus.max"},"support":"nomination.support","bound":"nomination.bound","threshold":"vote.election","tie":"vote.tie"}
            """
        )
        .Activity(
            "secretary",
            "Procedures.Election",
            $$"""{ {{Who}},"meeting":"congress","elects":{"role":"cell-secretary"},"proposed":"personnel.secretary","among":"committee.elected","threshold":"vote.election","tie":"vote.tie","rounds":"election.secretary.rounds"}"""
        )
        .Finish("done")
        .Lines(
            "personnel > congress, congress.held > committee, committee.complete > secretary, committee.incomplete > secretary, secretary.complete > done, secretary.incomplete > done, committee.no-meeting > congress, secretary.no-meeting > congress"
        );

    [Fact]
    public void A_congress_elects_three_of_four_and_its_secretary()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case).Answer.Explanation!.Vi.ShouldStartWith("Danh sách 4 người, cần bầu 3, số dư 1/1.");
        Ballot(@case, "committee", 17, [16, 14, 11, 8]).Answer.Outcome.ShouldBe("complete");
        var record = @case.State.Visits["committee"].Record!.Value;
        Value.GetValue(record, "elected.member").Items.Select(value => value.Whole).ShouldBe([203, 204, 205]);
        Value.GetValue(record, "open").Number.ShouldBe(0);

        Listed(@case, "secretary", """{ "board":[{"member":217,"head":true},{"member":216}]}""");
        var answer = @case
            .Completes("secretary", data: Data(17, """[{"member":203,"for":16,"against":1}]""", 216))
            .Answer;
        answer.Outcome.ShouldBe("complete");
        answer.Explanation!.Vi.ShouldContain("Trúng cử 1/1");
        @case.State.Outcome.ShouldBe("done");
    }

    [Fact]
    public void A_tie_across_the_last_seat_is_another_ballot_of_the_same_step()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case);
        Ballot(@case, "committee", 17, [15, 12, 10, 10]).Answer.Outcome.ShouldBe("ballot");
        var offer = @case.Preview("committee", "{}");
        offer
            .Sheet!.Rows.First(rows => rows.Id == "names")
            .Rows.Select(row => row.Person!.Value.Value)
            .ShouldBe([205, 206], ignoreOrder: true);
        offer.Sheet.Numbers.Select(number => number.Id).ShouldNotContain("needed", "the most votes are enough");
        @case
            .Completes("committee", data: Data(15, """[{"member":205,"for":8},{"member":206,"for":7}]"""))
            .Answer.Outcome.ShouldBe("complete");
        Value
            .GetValue(@case.State.Visits["committee"].Record!.Value, "elected.round")
            .Items.Select(value => value.Whole)
            .ShouldBe([1, 1, 2]);
    }

    [Fact]
    public void With_seats_unfilled_the_meeting_must_choose_whether_to_continue()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case);
        var counts =
            """[{"member":203,"for":16},{"member":204,"for":14},{"member":205,"for":8},{"member":206,"for":8}]""";
        @case.Preview("committee", Data(17, counts)).Step!.Fields.Select(field => field.Id).ShouldContain("next");
        @case
            .RefusesAt("next", @case.Completing("committee", data: Data(17, counts)))
            .ShouldBe("Choose an option for “Decision on unfilled seats”.");
        @case
            .Completes("committee", data: Data(17, counts, more: """ "next":"stop" """))
            .Answer.Outcome.ShouldBe("incomplete");
        Value.GetValue(@case.State.Visits["committee"].Record!.Value, "open").Number.ShouldBe(1);
    }

    [Fact]
    public void A_ballot_without_a_quorum_fails_and_earlier_results_stay()
    {
        var @case = Held([203, 204, 205, 206], present: 14);
        Listed(@case, data: """{ "board":[{"member":211,"head":true},{"member":210}]}""");
        Ballot(@case, "committee", 14, [14, 12, 9, 5], second: 210).Answer.Outcome.ShouldBe("complete");
        Listed(@case, "secretary", """{ "board":[{"member":211,"head":true},{"member":210}]}""");
        var answer = @case.Completes("secretary", data: """{"rollChanges":[{"member":210,"now":"left"}]}""").Answer;
        answer.Outcome.ShouldBe("no-meeting");
        answer.Explanation!.Vi.ShouldBe("Lúc bỏ phiếu còn 13 người, cần 14; đồng chí dừng và hẹn ngày khác.");
        @case.OpenSteps.ShouldBe("congress");
        @case.State.Visits["committee"].Outcome.ShouldBe("complete");
    }

    [Fact]
    public void A_latecomer_counts_only_in_later_elections()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case);
        Ballot(@case, "committee", 17, [16, 14, 11, 8]);
        Listed(@case, "secretary", """{ "board":[{"member":217,"head":true},{"member":216}]}""");
        var late = @case.Preview("secretary", """{"rollChanges":[{"member":220,"now":"came"}]}""").Sheet!;
        (Number(late, "base"), Number(late, "present"), Number(late, "needed")).ShouldBe((18, 18, 10));
        Value.GetValue(@case.State.Visits["committee"].Record!.Value, "base").Number.ShouldBe(17);
    }

    [Fact]
    public void A_round_with_more_ballots_than_were_issued_is_voided_and_held_again()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case);
        var counts =
            """[{"member":203,"for":16},{"member":204,"for":14},{"member":205,"for":11},{"member":206,"for":8}]""";
        var surplus = JsonSerializer.Serialize(
            new
            {
                issued = 17,
                collected = 18,
                valid = 17,
                secondPerson = 216,
                counts = JsonElement.Parse(counts),
            }
        );
        @case
            .RefusesAt("collected", @case.Completing("committee", data: surplus))
            .ShouldBe(
                "18 ballots collected, but only 17 issued. Count again, and void the round if there are still too many."
            );
        @case
            .Completes(
                "committee",
                data: """{"issued":17,"collected":18,"secondPerson":216,"void":true,"voidReason":"Thừa một phiếu sau hai lần đếm"}"""
            )
            .Answer.Outcome.ShouldBe("ballot");
        Number(@case.Preview("committee", "{}").Sheet!, "round").ShouldBe(2);
        Ballot(@case, "committee", 17, [16, 14, 11, 8]).Answer.Outcome.ShouldBe("complete");
    }

    [Fact]
    public void A_candidate_cannot_be_on_the_counting_board()
    {
        var @case = Held([203, 204, 205, 206]);
        @case
            .RefusesAt(
                "board[1].member",
                @case.Completing("committee", data: List("""[{"member":217,"head":true},{"member":206}]"""))
            )
            .ShouldEndWith("is a candidate and cannot count votes.");
    }

    [Fact]
    public void The_minutes_give_the_votes_needed_and_keep_the_remarks_of_each_round_separate()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case);
        @case.Completes(
            "committee",
            data: """{"issued":17,"collected":18,"secondPerson":216,"void":true,"voidReason":"Thừa một phiếu","complaints":"Phát thừa phiếu"}"""
        );
        Ballot(@case, "committee", 17, [16, 14, 11, 8]);
        var record = @case.State.Visits["committee"].Record!.Value;
        Value
            .GetValue(record, "shares.counted")
            .Items.Select(value => value.Print())
            .ShouldBe(["14–15", "16–17", "18–19", "20"]);
        Value.GetValue(record, "shares.needed").Items.Select(value => value.Whole).ShouldBe([8, 9, 10, 11]);
        (Value.GetValue(record, "voided").IsEmpty, Value.GetValue(record, "complaint").IsEmpty).ShouldBe((true, true));
        var rounds = Value.GetValue(record, "held.words").Items.Select(value => value.Print()).ToArray();
        rounds[0].ShouldBe("đã hủy (Thừa một phiếu)");
        rounds[1].ShouldContain("cần 9/17 phiếu; trúng cử: ");
    }

    [Fact]
    public void A_temporary_member_is_offered_as_nominator_and_the_counting_board_as_confirmers()
    {
        var @case = Held([203, 204, 205, 206]);
        @case.Roll =
        [
            .. @case.Roll,
            new RollMember(
                new PersonId(300),
                "Đảng viên 300",
                MemberStates.Official,
                new DateOnly(2020, 1, 1),
                false,
                false,
                false,
                false
            )
            {
                TemporaryHere = true,
            },
        ];
        @case
            .Preview("committee", "{}")
            .Step!.Field("floor")!
            .Fields.Single(column => column.Id == "by")
            .Options.Select(option => option.Id)
            .ShouldContain("300");
        Listed(@case);
        @case
            .Preview("committee", "{}")
            .Step!.Field("secondPerson")!
            .Options.Select(option => option.Id)
            .ShouldBe(["216", "217"], ignoreOrder: true);
    }

    [Fact]
    public void The_counting_board_is_prefilled_from_the_previous_election()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case);
        Ballot(@case, "committee", 17, [16, 14, 11, 8]);
        @case
            .Preview("secretary", "{}")
            .Prefill.GetProperty("board")
            .EnumerateArray()
            .Select(row => row.GetProperty("member").GetInt32())
            .ShouldBe([217, 216]);
    }

    [Fact]
    public void After_a_second_tie_the_meeting_must_choose_whether_to_continue()
    {
        var @case = Held([203, 204, 205, 206]);
        Listed(@case);
        Ballot(@case, "committee", 17, [15, 12, 10, 10]);
        var counts = """[{"member":205,"for":8},{"member":206,"for":8}]""";
        @case
            .Preview("committee", Data(16, counts))
            .Sheet!.Result!.Vi.ShouldEndWith("lại cùng 8 phiếu: đại hội chọn bầu tiếp hay dừng");
        @case.RefusesAt("next", @case.Completing("committee", data: Data(16, counts)));
        @case
            .Completes("committee", data: Data(16, counts, more: """ "next":"again" """))
            .Answer.Outcome.ShouldBe("ballot");
        @case
            .Preview("committee", "{}")
            .Sheet!.Rows.First(rows => rows.Id == "names")
            .Rows.Select(row => row.Person!.Value.Value)
            .ShouldBe([205, 206], ignoreOrder: true);
    }

    [Fact]
    public void An_example_of_every_sheet_passes()
    {
        var @case = Held([203, 204, 205]);
        for (var sheets = 0; @case.State.Status == CaseStatus.Running && sheets < 6; sheets++)
        {
            var step = @case.OpenSteps;
            @case.Completes(step, data: @case.Preview(step, "{}").Examples.GetRawText());
        }
        @case.State.Outcome.ShouldBe("done");
    }

    private static decimal Number(OfferedSheet sheet, string id) =>
        sheet.Numbers.First(number => number.Id == id).Value;

    /// <summary>Holds the congress. Members who are not present are excused throughout.</summary>
    private static ACase Held(int[] nominees, int present = 17)
    {
        var @case = ACase.Of(Procedure);
        @case.Completes(
            "personnel",
            data: JsonSerializer.Serialize(
                new
                {
                    seats = 3,
                    nominees = nominees.Select(member => new { member }),
                    secretary = 203,
                }
            )
        );
        var roll = @case.Roll.Select(
            (member, i) =>
                i < present
                    ? (object)new { member = member.Person.Value, state = "present" }
                    : new
                    {
                        member = member.Person.Value,
                        state = "excused",
                        reason = "duty",
                    }
        );
        @case
            .Completes(
                "congress",
                data: JsonSerializer.Serialize(
                    new
                    {
                        meetingDate = "2026-03-02",
                        chair = 101,
                        minutesTaker = 102,
                        roll,
                    }
                )
            )
            .Answer.Outcome.ShouldBe("held");
        return @case;
    }

    private static string List(string board, int seats = 3) =>
        $$"""{"seats":{{seats}},"listFor":14,"listAgainst":0,"board":{{board}}}""";

    private static Accepted Listed(ACase @case, string step = "committee", string? data = null) =>
        @case.Completes(
            step,
            data: data is null
                ? List("""[{"member":217,"head":true},{"member":216}]""")
                : List(JsonElement.Parse(data).GetProperty("board").GetRawText())
        );

    private static Accepted Ballot(ACase @case, string step, int ballots, int[] votes, int second = 216)
    {
        var names = @case
            .Preview(step, "{}")
            .Prefill.GetProperty("counts")
            .EnumerateArray()
            .Select(row => row.GetProperty("member").GetInt32());
        return @case.Completes(
            step,
            data: Data(
                ballots,
                JsonSerializer.Serialize(
                    names.Select((member, i) => new Dictionary<string, int> { ["member"] = member, ["for"] = votes[i] })
                ),
                second
            )
        );
    }

    private static string Data(int ballots, string counts, int second = 216, string? more = null) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $$"""{"issued":{{ballots}},"collected":{{ballots}},"valid":{{ballots}},"secondPerson":{{second}},"counts":{{counts}}{{(more is null ? "" : "," + more)}}}"""
        );
}
