using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Requests;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>
/// Exports a request's answers: the total, then each unit that it is made of. A committee that has sent its units' totals has no row,
/// so a column adds up to its total. With the parameter "question", it exports that question's list instead.
/// </summary>
[Singleton]
public sealed class RequestExport(RequestReader reader, RequestFigures figures, ViewContexts views) : IListExport
{
    public const string Request = "request";
    private const double WideColumn = 36;

    public string Id => Request;
    public Text RowNoun { get; } = new("dòng", "rows");
    public Text Name { get; } = new("bảng tổng hợp trả lời", "table of answers");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, language);
        if (
            !Guid.TryParse(filter[Request], out var id)
            || await reader.ReadAsync(new(id), context, cancel) is not { } request
        )
            return null;
        Question[] listed = [.. request.Questions.Where(AnswerLists.IsListed)];
        var selectedQuestion = QueryValues.OneOf(
            "question",
            filter["question"],
            listed.Select(question => question.Id)
        );
        var table = Array.Find(listed, question => question.Id == selectedQuestion) is { } asked
            ? BuildQuestionList(asked, request, context)
            : BuildUnitTable(request, await figures.CountAsync(request, request.Parts, context, cancel), context);
        return table with
        {
            Title = new(request.Name),
            Headline = request.Campaign is null ? null : AnswerSums.CoverageOf(request.Units, context).Words,
        };
    }

    private static ExportTable BuildUnitTable(
        ReadRequest request,
        Dictionary<string, CountedAnswer> counted,
        ViewContext context
    )
    {
        var totals = RequestBoards.TotalsOf(request, counted, context).Questions;
        SheetValue[] total =
        [
            context.Say("Tổng cộng", "Total"),
            "",
            "",
            .. totals.SelectMany(question => CellsOf(question, question.Total)),
        ];
        return new(
            context.OrganisationLabel(request.Asker),
            [
                .. UnitColumns(context),
                new(context.Say("Tình trạng", "Status")),
                .. totals.SelectMany(question => ColumnsOf(question, context)),
                new(context.Say("Ghi chú", "Note"), WideColumn),
            ],
            request.Parts.Select(RowOf).Prepend(total).ToAsyncEnumerable()
        );

        SheetValue[] RowOf(UnitAnswer unit)
        {
            var row = RequestBoards.RowOf(unit, request, counted, context);
            return
            [
                .. UnitCells(unit, context),
                row.Status is { } status ? context.Say(AnswerWords.Describe(status)) : "",
                .. totals
                    .Zip(row.Answers)
                    .SelectMany(answer =>
                        answer.First.Kind == QuestionKind.Text
                            ? [AnswerSums.TextIn(unit.ValueOf(answer.First.Id))]
                            : CellsOf(answer.First, answer.Second)
                    ),
                row.Note,
            ];
        }
    }

    /// <summary>A choice has a column for each option. Any other question has its number first.</summary>
    private static IEnumerable<SheetColumn> ColumnsOf(QuestionTotalView question, ViewContext context)
    {
        var note = question.Kind switch
        {
            QuestionKind.Table => context.Say("số dòng", "rows"),
            QuestionKind.File => context.Say("số tệp", "files"),
            _ => question.Source,
        };
        var title = note is null ? question.Text : $"{question.Text} ({note})";
        if (HasOwnColumn(question))
            yield return question.Kind == QuestionKind.Text ? new(title, WideColumn) : new(title);
        foreach (var part in question.Total.Parts)
            yield return new($"{question.Text}: {part.Name}");
    }

    private static IEnumerable<SheetValue> CellsOf(QuestionTotalView question, AnswerSumView? answer)
    {
        if (HasOwnColumn(question))
            yield return answer?.Number is { } number && question.Kind != QuestionKind.Text
                ? (SheetValue)(decimal?)number
                : (SheetValue)answer?.Words;
        foreach (var part in question.Total.Parts)
            yield return answer?.Parts.FirstOrDefault(answerPart => answerPart.Id == part.Id)?.Number;
    }

    private static bool HasOwnColumn(QuestionTotalView question) =>
        question.Kind != QuestionKind.Choice || question.Total.Parts.Count == 0;

    private static ExportTable BuildQuestionList(Question question, ReadRequest request, ViewContext context)
    {
        var columns = AnswerLists.ColumnsOf(question, context);
        var sums = AnswerSums.Sum(question, request.Parts, context).Parts;
        var rows = AnswerLists.RowsOf(question, request.Parts).Select(listed => RowOf(listed.Of, listed.Row));
        SheetValue[] total =
        [
            context.Say("Tổng cộng", "Total"),
            "",
            .. columns.Select(column => (SheetValue)sums.FirstOrDefault(sum => sum.Id == column.Id)?.Number),
        ];
        return new(
            context.OrganisationLabel(request.Asker),
            [
                .. UnitColumns(context),
                .. columns.Select(column =>
                    column.IsNumber ? new SheetColumn(column.Name) : new(column.Name, WideColumn)
                ),
            ],
            (sums.Count > 0 ? rows.Prepend(total) : rows).ToAsyncEnumerable()
        )
        {
            Filters = [new(question.Text)],
        };

        SheetValue[] RowOf(UnitAnswer unit, JsonElement row) =>
            [
                .. UnitCells(unit, context),
                .. AnswerLists
                    .CellsOf(question, unit, row, context)
                    .Select(cell => cell.Number is null ? (SheetValue)cell.Text : (SheetValue)cell.Number),
            ];
    }

    private static SheetColumn[] UnitColumns(ViewContext context) =>
        [
            new(context.Say("Đơn vị", "Unit"), WideColumn),
            new(context.Say("Trực thuộc", "Parent organisation"), WideColumn),
        ];

    private static SheetValue[] UnitCells(UnitAnswer unit, ViewContext context) =>
        [context.OrganisationName(unit.Row.Unit), string.Join(", ", context.NamesAbove(unit.Row.Unit))];
}
