using Procedures.Api.Application.Shared.Viewing;
using Procedures.Requests;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>A cell of a joined list: a number, or else a text.</summary>
internal readonly record struct ListCell(decimal? Number, string? Text);

/// <summary>Joins the units' tables, texts or files into one list.</summary>
internal static class AnswerLists
{
    public static bool IsListed(Question question) =>
        question is { IsAsked: true, Kind: QuestionKind.Table or QuestionKind.Text or QuestionKind.File };

    public static ImmutableArray<QuestionColumn> ColumnsOf(Question question, ViewContext context) =>
        question.Kind == QuestionKind.Table
            ? question.Columns
            : [new(question.Id, context.Say("Trả lời", "Answer"), IsNumber: false)];

    /// <summary>Returns a row for each row of a table, and one for each unit's text or files.</summary>
    public static IEnumerable<(UnitAnswer Of, JsonElement Row)> RowsOf(
        Question question,
        IEnumerable<UnitAnswer> parts
    ) =>
        from part in parts
        from row in part.ItemsOf(question.Id).Take(question.Kind == QuestionKind.Table ? int.MaxValue : 1)
        select (part, row);

    public static IEnumerable<ListCell> CellsOf(
        Question question,
        UnitAnswer answer,
        JsonElement row,
        ViewContext context
    ) =>
        question.Kind switch
        {
            QuestionKind.Table => question.Columns.Select(column => CellOf(AnswerSums.CellOf(row, column))),
            QuestionKind.File => [new(null, AnswerSums.Sum(question, [answer], context).Words)],
            _ => [CellOf(row)],
        };

    public static AnswerListView PageOf(
        Question question,
        IReadOnlyList<UnitAnswer> parts,
        int skipped,
        int size,
        ViewContext context
    )
    {
        var rows = RowsOf(question, parts).ToList();
        return new(
            question.Id,
            ColumnsOf(question, context),
            rows.Count,
            [
                .. rows.Skip(skipped)
                    .Take(size)
                    .Select(listed => new ListedAnswerView(
                        context.Organisation(listed.Of.Row.Unit),
                        listed.Of.Row.Case?.ToString(),
                        [.. CellsOf(question, listed.Of, listed.Row, context).Select(FormatCell)]
                    )),
            ],
            rows.Count - skipped > size ? $"{skipped + size}" : null
        );

        string FormatCell(ListCell cell) => cell.Number is { } number ? context.Number(number) : cell.Text ?? "";
    }

    private static ListCell CellOf(JsonElement? value) => new(AnswerSums.NumberIn(value), AnswerSums.TextIn(value));
}
