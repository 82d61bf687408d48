using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;
using Procedures.Workflows.Tests.Simulation;

namespace Procedures.Workflows.Tests.Running;

/// <summary>The candidates A to E are members 5 to 9 of the cell.</summary>
public sealed class PollTests
{
    private const string Majority = """ "threshold": "poll.summoned.majority" """;
    private const string OneName = """ "mode": "one", """ + Majority;

    private static int Member(char letter) => SceneTree.Official(5 + letter - 'A').Value;

    /// <summary>Polls in a row; each takes those who passed the one before.</summary>
    private static AProcedure Drawing(params string[] polls)
    {
        var drawing = new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "list",
                """ "fields": [ { "id": "rows", "type": "repeat", "vi": "Danh sách", "fields": [ { "id": "member", "type": "member", "vi": "Ai" }, { "id": "title", "type": "text", "vi": "Chức danh" } ] } ] """
            )
            .Finish("stopped")
            .Finish($"poll{polls.Length}")
            .Lines("start -> list", "list.done -> poll0");
        foreach (var (n, own) in polls.Index())
        {
            var (rows, group) = n == 0 ? ("list.rows", "title") : ($"poll{n - 1}.passed", "group");
            drawing
                .Node(
                    $"poll{n}",
                    "Procedures.Poll",
                    $$"""{ "who": [ { "role": "cell-secretary", "of": "cell" } ], "quorum": "quorum.poll", "names": "{{rows}}.member", "group": "{{rows}}.{{group}}", {{own}} }"""
                )
                .Lines($"poll{n}.passed -> poll{n + 1}", $"poll{n}.nobody -> stopped");
        }
        return drawing;
    }

    /// <param name="names">a space separates the titles</param>
    private static ASimulatedCase Listed(string names, params string[] polls)
    {
        var list = names
            .Split(' ')
            .SelectMany(
                (group, title) => group.Select(letter => new { member = Member(letter), title = $"Chức danh {title}" })
            );
        return Drawing(polls).OpenedAboutTheCell().Does("list", data: JsonSerializer.Serialize(new { rows = list }));
    }

    /// <param name="votes">"A25 B9"</param>
    /// <returns>the letters of those who passed, or else the outcome, or the fields that were refused</returns>
    private static string Count(
        ASimulatedCase @case,
        int summoned,
        int present,
        string votes,
        string[]? chosen = null,
        char second = 'K'
    )
    {
        var step = @case.OpenSteps.Single();
        var sheet = new
        {
            meetingDate = "2026-01-05",
            chair = Member('A'),
            minutesTaker = Member('B'),
            secondPerson = Member(second),
            summoned,
            present,
            issued = present,
            collected = present,
            valid = present,
            counts = votes.Split(' ').Select(tally => new { member = Member(tally[0]), votes = tally[1..] }),
            chosen,
            reason = chosen is null ? null : "Có kinh nghiệm hơn",
        };
        if (@case.Tries(step, null!, data: JsonSerializer.Serialize(sheet)) is Refused refused)
            return $"refused: {string.Join(", ", refused.Refusal.Errors.Keys)}";
        @case.Does(step, "confirm", by: new(new(Member(second)), "Người xác nhận", null, SceneTree.Cell));
        var visit = @case.State.Visits[step];
        return visit.Outcome != "passed"
            ? visit.Outcome
            : string.Concat(
                Value
                    .GetValue(visit.Record!.Value, "passed.member")
                    .Items.Select(id => (char)('A' + id.Whole!.Value - Member('A')))
            );
    }

    [Fact]
    public void Successful_candidates_go_on_to_the_next_poll_and_the_highest_fill_the_places()
    {
        var @case = Listed(
            "ABCDE",
            """ "threshold": "poll.present.least" """,
            """ "threshold": "poll.present.majority" """,
            """ "places": { "value": 3 }, """ + Majority
        );
        Count(@case, 40, 30, "A25 B9 C8 D20 E18").ShouldBe("ADEB");
        Count(@case, 15, 14, "A13 D10 E8 B8").ShouldBe("ADEB");
        Count(@case, 9, 9, "A9 D7 E5 B6").ShouldBe("ADB");
    }

    [Fact]
    public void The_fallback_threshold_applies_only_without_a_majority_and_an_advisory_poll_removes_nobody()
    {
        const string OrLower = """ "fallback": "poll.summoned.least", """ + OneName;
        var @case = Listed("ABC", OrLower, OrLower, """ "mode": "one" """, OneName);
        Count(@case, 20, 18, "A9 B6 C3").ShouldBe("AB");
        Count(@case, 9, 9, "A5 B4").ShouldBe("A");
        Count(@case, 40, 40, "A14").ShouldBe("A");
        Count(@case, 9, 9, "A6").ShouldBe("A");
    }

    [Theory]
    [InlineData(5, "A5 B0", "no-meeting")]
    [InlineData(6, "A5 B1", "A")]
    [InlineData(8, "A4 B3", "nobody")]
    [InlineData(8, "A4 B4", "refused: chosen, reason")]
    [InlineData(8, "A5 B4", "refused: counts")]
    [InlineData(8, "A9 B0", "refused: counts[0].votes")]
    [InlineData(8, "A4,5 B0", "refused: counts[0].votes")]
    [InlineData(9, "A5 B0", "refused: present")]
    [InlineData(8, "A5", "refused: counts")]
    [InlineData(8, "C5 B1", "refused: counts")]
    public void A_poll_for_one_of_two_candidates_checks_the_quorum_counts_and_ties(
        int present,
        string votes,
        string result
    ) => Count(Listed("AB", """ "halves": true, """ + OneName), 8, present, votes).ShouldBe(result);

    [Fact]
    public void The_chair_picks_only_as_many_tied_candidates_as_there_are_places_left()
    {
        var @case = Listed("ABC", """ "places": { "value": 2 }, """ + Majority);
        string[] equals = ["2. Đảng viên 0006 – Chức danh 0", "3. Đảng viên 0007 – Chức danh 0"];
        Count(@case, 9, 9, "A9 B6 C6", equals).ShouldBe("refused: chosen");
        Count(@case, 9, 9, "A9 B6 C6", equals[1..]).ShouldBe("AC");
    }

    [Fact]
    public void Each_title_is_counted_separately_in_every_poll()
    {
        var @case = Listed("AB AC", Majority, OneName);
        Count(@case, 9, 9, "A9 B8 A7 C6").ShouldBe("ABAC");
        Count(@case, 9, 9, "A6 B3 A2 C7").ShouldBe("AC");
    }

    [Fact]
    public void A_scenario_can_give_the_counts_in_short_form()
    {
        var scenario = Scenario.Read(
            $$"""
            { "specification": 0, "name": "poll", "procedure": "test", "cases": [ { "name": "poll", "given": { "clock": "2026-01-05" }, "steps": [
              { "do": "open" },
              { "do": "complete", "step": "list", "data": { "rows": [ { "member": {{Member(
                'A'
            )}} }, { "member": {{Member('B')}} } ] } },
              { "do": "complete", "step": "poll0", "poll": { "summoned": 20, "present": 18, "votes": [7, 11] } } ] } ] }
            """
        );
        var run = ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, [Drawing(OneName).Build()]);
        run.Failures.ShouldBeEmpty();
        Value.GetValue(run.Case!.State.Visits["poll0"].Record!.Value, "passed.name").Print().ShouldBe("Đảng viên 0006");
    }

    [Fact]
    public void A_candidate_does_not_confirm_the_count() =>
        Count(Listed("AB", Majority), 9, 9, "A9 B1", second: 'B').ShouldBe("refused: secondPerson");
}
