using System.Globalization;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>The monthly meeting in a province that scores its meetings. Cells meet on the 3rd.</summary>
public sealed class ScoredMeetingTests
{
    private const string Monthly = "cell-meeting",
        Thematic = "thematic-meeting";

    [Theory]
    [InlineData(4, "89,4 Khá")]
    [InlineData(5, "95,7 Tốt")]
    public void A_meeting_without_a_draft_is_fair_with_four_of_five_tasks_done_and_good_with_all(int done, string score)
    {
        var province = Province("2026-12-24");
        var january = Of(province, Monthly, "2027-01");
        Complete(
            province,
            january,
            "meeting",
            new()
            {
                ["plannedOn"] = "2027-01-03",
                ["agenda"] = "Làm đường thôn",
                ["committeeMet"] = true,
                ["draftConclusion"] = null,
            }
        );
        province.AdvanceTo(Day("2027-01-04"));
        var result = Held(province, january, "2027-01-03", done, new() { ["combined"] = false });
        result.Explanation!.Vi.ShouldEndWith($" Điểm buổi sinh hoạt: {score}.");
        Value.GetValue(january.State.Visits["meeting"].Record!.Value, "attended").Whole.ShouldBe(20);
    }

    [Fact]
    public void A_combined_meeting_of_90_minutes_counts_for_both_and_scores_three_for_length()
    {
        var province = Province("2027-01-15");
        var quarter = Of(province, Thematic, "2027-Q1");
        Complete(province, quarter, "choose", new() { ["month"] = "2" });
        province.AdvanceTo(Day("2027-03-03"));
        var march = Of(province, Monthly, "2027-03");
        Held(province, march, "2027-03-03", 5, new() { ["combined"] = true })
            .Explanation!.Vi.ShouldContain("Họp 90 phút, dưới 120 phút.");
        Value.GetValue(march.State.Visits["meeting"].Data, "score.given.length").Number.ShouldBe(3);
        Complete(
            province,
            quarter,
            "meeting",
            new()
            {
                ["meetingDate"] = "2027-03-03",
                ["length"] = "90",
                ["combined"] = true,
            }
        )
            .Explanation!.Vi.ShouldContain("dưới 120 phút");
        (march.State.Outcome, quarter.State.Outcome).ShouldBe(("held", "held"));
    }

    [Fact]
    public void Where_no_meeting_is_scored_nobody_is_asked_for_ratings()
    {
        var province = Province("2027-01-04", scored: false);
        var january = Of(province, Monthly, "2027-01");
        Complete(province, january, "meeting", new() { ["meetingDate"] = "2027-01-03" })
            .Explanation!.Vi.ShouldNotContain("Điểm");
        Value.GetValue(january.State.Visits["meeting"].Data, "score").IsEmpty.ShouldBeTrue();
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(15, false)]
    public void Only_an_adopted_resolution_leaves_tasks_for_the_next_meeting(int against, bool isAdopted)
    {
        var province = Province("2027-01-04", scored: false);
        var votes = new JsonObject
        {
            ["motion"] = "resolution",
            ["for"] = 20 - against,
            ["against"] = against,
        };
        var january = new JsonObject
        {
            ["meetingDate"] = "2027-01-03",
            ["motions"] = new JsonArray(votes),
            ["tasks"] = new JsonArray(new JsonObject { ["task"] = "Làm đường" }),
        };

        var answer = Complete(province, Of(province, Monthly, "2027-01"), "meeting", january);

        answer.Explanation!.Vi.Contains("không đạt", StringComparison.Ordinal).ShouldBe(!isAdopted);
        province.AdvanceTo(Day("2027-02-04"));
        var february = Of(province, Monthly, "2027-02");
        var offer = province.PreviewTask(february, february.State.WorkItems.Keys.Single(), Actor.Clock);
        Value.GetValue(offer.Prefill, "lastTasks").Items.Length.ShouldBe(isAdopted ? 1 : 0);
    }

    /// <summary>20 of 22 came for 90 minutes; the meeting rates its content good, its chairing fair, its principles good.</summary>
    private static Answer Held(SimulatedProvince province, SimulatedCase @case, string on, int done, JsonObject more)
    {
        var members = province.Register.Roll(SceneTree.Cell, Day(on), province.Now);
        members.Length.ShouldBe(22);
        var typed = new JsonObject
        {
            ["meetingDate"] = on,
            ["length"] = "90",
            ["conclusion"] = "Vận động 12 hộ góp đất",
            ["contentRating"] = "good",
            ["chairRating"] = "fair",
            ["principlesRating"] = "good",
            ["rest"] = "present",
            ["allInFavour"] = true,
            ["roll"] = new JsonArray([
                .. members
                    .TakeLast(2)
                    .Select(member => new JsonObject { ["member"] = member.Person.Value, ["state"] = "absent" }),
            ]),
            ["lastTasks"] = new JsonArray([
                .. Enumerable
                    .Range(1, 5)
                    .Select(task => new JsonObject { ["task"] = $"Việc {task}", ["done"] = task <= done }),
            ]),
            ["tasks"] = new JsonArray(new JsonObject { ["task"] = "Làm đường", ["owner"] = members[0].Person.Value }),
        };
        foreach (var (field, value) in more)
            typed[field] = value?.DeepClone();
        return Complete(province, @case, "meeting", typed);
    }

    private static Answer Complete(SimulatedProvince province, SimulatedCase @case, string step, JsonObject typed)
    {
        var decision = province.Complete(@case, step, new ExampleWork { Data = typed });
        return decision
            .ShouldBeOfType<Accepted>(
                decision is Refused { Refusal: var refusal }
                    ? string.Join(' ', refusal.Errors.Select(error => $"{error.Key}: {error.Value[0].Vi}"))
                    : null
            )
            .Answer;
    }

    private static SimulatedProvince Province(string clock, bool scored = true)
    {
        var rules = RuleBook.Create(
            Shipped.Tables.Rules.All.Select(rule =>
                rule.Id == "meeting.scored" ? rule with { Content = new FlagRule(scored) } : rule
            )
        );
        var scene = SceneTree.Build(new(), Shipped.Tables) with { Rules = rules };
        var province = new SimulatedProvince(
            scene,
            [Shipped.Definition(Monthly), Shipped.Definition(Thematic)],
            Instant.StartOf(Day(clock)) + TimeSpan.FromHours(8)
        );
        province.AdvanceTo(Day(clock));
        return province;
    }

    private static SimulatedCase Of(SimulatedProvince province, string procedure, string period) =>
        province.Cases.Single(@case =>
            @case.State.Procedure == procedure
            && @case.State.Subject.Organisation == SceneTree.Cell
            && @case.State.Occasion?.Period?.Id == period
        );

    private static DateOnly Day(string day) => DateOnly.ParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture);
}
