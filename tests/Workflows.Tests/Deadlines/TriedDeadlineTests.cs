using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Deadlines;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Deadlines;

/// <summary>Deadlines tried out by who draws them, from Monday 2-3-2026 on.</summary>
public sealed class TriedDeadlineTests
{
    private static (TriedDeadline? Tried, string? Refused) Try(string deadline, string given = "{}")
    {
        var (tried, refusal) = TriedDeadline.Of(
            JsonElement.Parse(deadline),
            Shelf.Day("02-03-2026"),
            JsonSerializer.Deserialize<ImmutableSortedDictionary<string, JsonElement>>(given)!,
            Shelf.Book,
            Shelf.Calendar,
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
    public void A_length_is_counted_from_the_day_that_is_tried(string deadline, string due)
    {
        var tried = Try(deadline).Tried.ShouldNotBeNull();
        (tried.Due, tried.Asks.IsEmpty).ShouldBe((Shelf.Day(due), true));
    }

    [Fact]
    public void A_formula_names_the_dates_on_which_it_rests_and_takes_what_is_given()
    {
        const string formula = """{"due":{"addWorkingDays":["plan.heldOn",{"value":5}]},"remind":[-1,0]}""";
        var tried = Try(formula).Tried.ShouldNotBeNull();
        (tried.Due, tried.Asks.Single()).ShouldBe((Shelf.Day("09-03-2026"), "plan.heldOn"));
        tried.Reminders.Select(one => one.On).ShouldBe([Shelf.Day("06-03-2026"), Shelf.Day("09-03-2026")]);
        Try(formula, """{"plan.heldOn":"2026-03-09"}""").Tried!.Due.ShouldBe(Shelf.Day("16-03-2026"));
        Try("""{"from":"plan.heldOn","lasts":{"amount":5,"unit":"working-days"}}""", """{"plan.heldOn":"2026-03-09"}""")
            .Tried!.Due.ShouldBe(Shelf.Day("16-03-2026"));
    }

    [Fact]
    public void A_formula_without_a_number_has_no_day_yet() =>
        Try("""{"due":{"addWorkingDays":["today","plan.days"]}}""").Tried.ShouldNotBeNull().Due.ShouldBeNull();

    [Theory]
    [InlineData("""{"rule":"no.such"}""", "Không có quy định")]
    [InlineData("""{"rule":"vote.cell.admit"}""", "Không có quy định")]
    [InlineData("""{"lasts":{"amount":0,"unit":"days"}}""", "số nguyên")]
    [InlineData("""{"lasts":{"amount":2,"unit":"days"},"ladder":"vote.cell.admit"}""", "Không có mốc nhắc")]
    public void What_cannot_be_counted_is_said(string deadline, string sentence) =>
        Try(deadline).Refused.ShouldNotBeNull().ShouldContain(sentence);
}
