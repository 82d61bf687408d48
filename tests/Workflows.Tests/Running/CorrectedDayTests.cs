using System.Text.Json;
using Procedures.Running;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>The date of a completed step can be corrected only if no result depends on the change.</summary>
public sealed class CorrectedDayTests
{
    private const string Dated = """ "eventDate":"day","fields":[{"id":"day","type":"date","vi":"Ngày"}] """;

    private static CorrectStep To(string day) =>
        new("first", JsonSerializer.SerializeToElement(new { day }), "Gõ nhầm") { By = Secretary };

    private static ACase Sent(string day, string deadline = "")
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task("first", $$"""{ {{Dated}} {{deadline}} }""")
                .Task("second", $$"""{ {{Dated}} }""")
                .Task("last")
                .Finish("done")
                .Lines("first > second, second > last, last > done")
        );
        @case.On("20-03-2026").Completes("first", data: $$"""{"day":"{{day}}"}""");
        return @case;
    }

    [Fact]
    public void A_correction_changes_the_date_of_the_step_and_the_case()
    {
        var @case = Sent("2026-03-10");

        @case.Does(To("2026-03-04"));

        @case.State.Visits["first"].EventDate.ShouldBe(new(2026, 3, 4));
        @case.State.EventDate.ShouldBe(new(2026, 3, 4));
    }

    [Fact]
    public void A_date_cannot_be_moved_past_that_of_a_later_step()
    {
        var @case = Sent("2026-03-04");
        @case.Completes("second", data: """{"day":"2026-03-06"}""");

        @case
            .Refuses(To("2026-03-07"), CorrectStep.ChangesOutcomeCode)
            .Errors["day"]
            .Single()
            .En.ShouldContain("06/03/2026");
        @case.Does(To("2026-03-06"));
    }

    [Fact]
    public void A_correction_does_not_hide_that_a_step_was_late()
    {
        // five working days from 2-3-2026 end on 9-3-2026
        var @case = Sent(
            "2026-03-12",
            ""","deadline":{"rule":"sla.admission.cell-comment","ladder":"ladder.internal"}"""
        );

        @case.Refuses(To("2026-03-09"), CorrectStep.ChangesOutcomeCode);
        @case.Does(To("2026-03-10"));
    }
}
