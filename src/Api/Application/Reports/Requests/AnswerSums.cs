using Procedures.Api.Application.Shared.Viewing;
using Procedures.Figures;
using Procedures.Requests;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>Adds up answers, and says who is missing from the sum.</summary>
internal static class AnswerSums
{
    private const int MaxNamed = 10;

    /// <param name="parts">see <see cref="UnitAnswer.PartsOf"/></param>
    public static AnswerSumView Sum(Question question, IReadOnlyList<UnitAnswer> parts, ViewContext context)
    {
        if (!parts.Any(part => part.IsSent))
            return new(null, context.Say(FigureNumber.Unknown.Words), []);
        return question.Kind switch
        {
            QuestionKind.Number => SumNumbers(parts.Sum(part => NumberIn(part.ValueOf(question.Id)) ?? 0), context),
            QuestionKind.Choice => SumChoices(question, parts, context),
            QuestionKind.Table => SumTables(question, parts, context),
            QuestionKind.Text => CountView(CountItems(), "trả lời", "answer", context),
            QuestionKind.File => CountView(CountItems(), "tệp", "file", context),
        };

        int CountItems() => parts.Sum(part => part.ItemsOf(question.Id).Count());
    }

    public static AnswerCoverageView CoverageOf(IReadOnlyList<UnitAnswer> asked, ViewContext context)
    {
        var answered = asked.Count(answer => answer.IsSent);
        var missing = UnitAnswer.PartsOf(asked).FindAll(part => !part.IsSent);
        var words = context.Say(
            $"{context.Number(answered)}/{context.Number(asked.Count)} đơn vị đã trả lời",
            $"{context.Number(answered)} of {Plural.Format(asked.Count, "unit")} answered"
        );
        if (missing.Count == 0)
            return new(asked.Count, answered, 0, words);

        // name the units that were asked directly first, because they matter more than the units below them
        var named = missing
            .OrderBy(part => part.Row.Asking != asked[0].Row.Asking)
            .Take(MaxNamed)
            .Select(part => context.Organisation(part.Row.Unit).Label);
        var others = missing.Count - MaxNamed;
        var names =
            string.Join("; ", named)
            + (
                others > 0
                    ? context.Say($" và {context.Number(others)} đơn vị khác", $" and {context.Number(others)} more")
                    : ""
            );
        var label =
            answered == asked.Count
                ? context.Say("Cấp dưới của họ còn thiếu", "Missing below them")
                : context.Say("Còn thiếu", "Missing");
        return new(asked.Count, answered, missing.Count, $"{words}. {label}: {names}");
    }

    public static decimal? NumberIn(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.Number } number ? number.GetDecimal() : null;

    public static JsonElement? CellOf(JsonElement row, QuestionColumn column) =>
        row.ValueKind == JsonValueKind.Object && row.TryGetProperty(column.Id, out var cell) ? cell : null;

    public static string? TextIn(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    private static AnswerSumView SumNumbers(decimal sum, ViewContext context) => new(sum, context.Number(sum), []);

    private static AnswerSumView SumChoices(Question question, IReadOnlyList<UnitAnswer> parts, ViewContext context)
    {
        var counts = parts.CountBy(part => TextIn(part.ValueOf(question.Id)) ?? "").ToDictionary();
        AnswerPartView[] options =
        [
            .. question.Options.Select(option => new AnswerPartView(
                option.Id,
                option.Name,
                counts.GetValueOrDefault(option.Id)
            )),
        ];
        var chosen = options.Where(option => option.Number > 0);
        var words = parts.Count == 1 ? chosen.Select(option => option.Name) : Describe(chosen, context);
        return new(options.Sum(option => option.Number), string.Join("; ", words), options);
    }

    private static AnswerSumView SumTables(Question question, IReadOnlyList<UnitAnswer> parts, ViewContext context)
    {
        JsonElement[] rows = [.. parts.SelectMany(part => part.ItemsOf(question.Id))];
        AnswerPartView[] sums =
        [
            .. question
                .Columns.Where(column => column.IsNumber)
                .Select(column => new AnswerPartView(
                    column.Id,
                    column.Name,
                    rows.Sum(row => NumberIn(CellOf(row, column)) ?? 0)
                )),
        ];
        var count = CountView(rows.Length, "dòng", "row", context).Words;
        return new(rows.Length, string.Join("; ", Describe(sums, context).Prepend(count)), sums);
    }

    private static AnswerSumView CountView(int count, string vi, string en, ViewContext context) =>
        new(count, context.Say($"{context.Number(count)} {vi}", Plural.Format(count, en)), []);

    private static IEnumerable<string> Describe(IEnumerable<AnswerPartView> parts, ViewContext context) =>
        parts.Select(part => $"{part.Name}: {context.Number(part.Number)}");
}
