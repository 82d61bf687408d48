using Procedures.Definitions;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>A step that watches an end date, which can be extended: a suspension of thirty days from 5 January 2026.</summary>
public sealed class WatchedDayTests
{
    private static ASimulatedCase Opened() =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "watch",
                """
                "fields": [ { "id": "until", "type": "date", "vi": "Gia hạn đến", "future": true }, { "id": "deliveredOn", "type": "date", "vi": "Ngày giao", "required": true } ],
                "deadline": { "due": "terms.last", "statutory": false, "ladder": null },
                "outcomes": [ { "id": "done", "vi": "Chấm dứt sớm" }, { "id": "extend", "vi": "Gia hạn", "returnsTo": [ "watch" ] }, { "id": "ended", "vi": "Hết hạn", "unfinished": true, "byItself": { "addDays": [ "terms.last", 1 ] } } ]
                """
            )
            .Finish("lifted")
            .Finish("over")
            .Lines("start -> watch", "watch.done -> lifted", "watch.ended -> over")
            .With(
                "terms",
                """{ "last": { "first": [ { "when": { "field": "watch.until", "op": "is-not-empty" }, "is": "watch.until" }, { "is": { "addDays": [ "case.openedOn", 30 ] } } ] } }"""
            )
            .OpenedAbout();

    [Fact]
    public void The_step_ends_automatically_after_the_watched_date()
    {
        var @case = Opened().On("2026-02-04");
        @case.OpenSteps.ShouldBe(["watch"]);
        @case.On("2026-02-05").State.Outcome.ShouldBe("over");
    }

    [Fact]
    public void A_saved_draft_is_not_recorded_when_the_step_ends_automatically()
    {
        var @case = Opened();
        @case.Province.SaveDraft(
            @case.Case,
            @case.Item("watch"),
            System.Text.Json.JsonElement.Parse("""{ "deliveredOn": "2026-01-05" }""")
        );
        Value.GetValue(@case.On("2026-02-05").State.Visits["watch"].Data, "deliveredOn").IsEmpty.ShouldBeTrue();
    }

    [Fact]
    public void An_extension_moves_both_the_deadline_and_the_automatic_end()
    {
        var @case = Opened();
        @case.Case.DeadlineOf("watch")!.Due.ShouldBe(new(2026, 2, 4));
        @case
            .Does("watch", "extend", data: """{ "until": "2026-02-20" }""")
            .Case.DeadlineOf("watch")!
            .Due.ShouldBe(new(2026, 2, 20));
        @case.On("2026-02-20").OpenSteps.ShouldBe(["watch"]);
        @case.On("2026-02-21").State.Outcome.ShouldBe("over");
    }
}
