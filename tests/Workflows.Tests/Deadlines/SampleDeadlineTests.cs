using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Deadlines;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Deadlines;

/// <summary>The designer's preview of a deadline, counted from Monday 2-3-2026.</summary>
public sealed class SampleDeadlineTests
{
    private static (SampleDeadline? Tried, string? Refused) Try(string deadline, string given = "{}")
    {
        var (tried, refusal) = SampleDeadline.Compute(
            JsonElement.Parse(deadline),
            ShippedRules.Day("02-03-2026"),
            JsonSerializer.Deserialize<ImmutableSortedDictionary<string, JsonElement>>(given)!,
            ShippedRules.Book,
            ShippedRules.Calendar,
            null
        );
        return (tried, refusal?.Errors.Values.Single().Single().Vi);
    }

    [Theory]
    [InlineData("""{"rule":"sla.admission.opinions"}""", "23-03-2026")]
    [InlineData("""{"lasts":{"amount":15,"unit":"working-days"}}""", "23-03-2026")]
    [InlineData(
        """{"lasts":[{"amount":5,"unit":"working-days","when":{"field":"urgent","op":"is","value":true}},{"amount":15,"unit":"working-days"}]}""",
        "23-03-2026"
    )]
    [InlineData("""{"due":"2026-05-01"}""", "01-05-2026")]
    public void A_duration_counts_from_the_preview_date(string deadline, string due)
    {
        var tried = Try(deadline).Tried.ShouldNotBeNull();
        (tried.Due, tried.Asks.IsEmpty).ShouldBe((ShippedRules.Day(due), true));
    }

    [Fact]
    public void A_formula_lists_the_dates_it_needs_and_uses_those_supplied()
    {
        const string formula = """{"due":{"addWorkingDays":["plan.heldOn",{"value":5}]},"remind":[-1,0]}""";
        var tried = Try(formula).Tried.ShouldNotBeNull();
        (tried.Due, tried.Asks.Single()).ShouldBe((ShippedRules.Day("09-03-2026"), "plan.heldOn"));
        tried
            .Reminders.Select(reminder => reminder.On)
            .ShouldBe([ShippedRules.Day("06-03-2026"), ShippedRules.Day("09-03-2026")]);
        Try(formula, """{"plan.heldOn":"2026-03-09"}""").Tried!.Due.ShouldBe(ShippedRules.Day("16-03-2026"));
        Try("""{"from":"plan.heldOn","lasts":{"amount":5,"unit":"working-days"}}""", """{"plan.heldOn":"2026-03-09"}""")
            .Tried!.Due.ShouldBe(ShippedRules.Day("16-03-2026"));
    }

    [Fact]
    public void A_formula_with_a_missing_number_gives_no_due_date() =>
        Try("""{"due":{"addWorkingDays":["today","plan.days"]}}""").Tried.ShouldNotBeNull().Due.ShouldBeNull();

    [Theory]
    [InlineData("""{"rule":"no.such"}""", "Không có quy định")]
    [InlineData("""{"rule":"vote.cell.admit"}""", "Không có quy định")]
    [InlineData("""{"lasts":{"amount":0,"unit":"days"}}""", "số nguyên")]
    [InlineData("""{"lasts":{"amount":2,"unit":"days"},"ladder":"vote.cell.admit"}""", "Không có mốc nhắc")]
    public void An_invalid_deadline_is_refused_with_a_message(string deadline, string sentence) =>
        Try(deadline).Refused.ShouldNotBeNull().ShouldContain(sentence);
}
