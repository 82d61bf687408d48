using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Meetings.Campaigns;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Exports a board as a printable workbook: the total, then each unit's figures. For a unit without lower units, it lists all cases.
/// </summary>
[Singleton]
public sealed class BoardExport(CampaignQueries campaigns, CampaignCaseExport cases) : IListExport
{
    public const string Campaign = "campaign";
    private const double WideColumn = 36,
        NarrowColumn = 14;

    public string Id => Campaign;
    public Text RowNoun { get; } = new("đơn vị", "units");
    public Text Name { get; } = new("bảng theo dõi đợt công tác", "campaign progress table");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (await BoardAsync(campaigns, viewer, filter, null, language, cancel) is not { } board)
            return null;
        if (board.Units.Count == 0 && !board.OfPeople)
            return await cases.OpenAsync(viewer, filter, language, cancel);
        var columns = BoardColumn.List(board, language);
        return new(
            new(board.Unit.Name),
            [
                new(language.Say("Đơn vị", "Unit"), WideColumn),
                new(language.Say("Phạm vi", "Scope"), NarrowColumn),
                .. columns.Select(column => new SheetColumn(
                    column.Show is null ? $"{column.Name} (%)" : column.Name,
                    NarrowColumn
                )),
                new(language.Say("Quá hạn", "Overdue"), NarrowColumn),
                .. board.Structure.Select(column => new SheetColumn(
                    column.IsOfPeople ? $"{column.Name} ({language.Say("người", "people")})" : column.Name,
                    NarrowColumn
                )),
            ],
            UnitsAsync()
        )
        {
            Title = new(board.Name),
            Headline = board.Headline,
            Filters = [.. FilterLabels(board, filter)],
        };

        async IAsyncEnumerable<SheetValue[]> UnitsAsync()
        {
            yield return Row(board.Unit.Name, board.Total);
            for (
                var page = board;
                page is not null;
                page = page.Next is null
                        ? null
                        : await BoardAsync(campaigns, viewer, filter, page.Next, language, cancel)
            )
                foreach (var unit in page.Units)
                    yield return Row(unit.Unit.Name, unit.Counts);
        }

        SheetValue[] Row(string name, CountsView counts) =>
            [
                name,
                counts.Scope,
                .. columns.Select(column =>
                    column.Show is null ? SheetValue.Share(counts.Done, counts.Scope) : (SheetValue)column.Count(counts)
                ),
                counts.Late,
                .. counts.Structure.Select(count => (SheetValue)count),
            ];
    }

    /// <summary>The filter uses the parameter names of the page's URL. "campaign" is the id of the launching case.</summary>
    internal static async Task<BoardView?> BoardAsync(
        CampaignQueries campaigns,
        Viewer viewer,
        ListFilter filter,
        string? cursor,
        Language language,
        CancellationToken cancel
    ) =>
        Guid.TryParse(filter[Campaign], out var id)
            ? await campaigns.BoardAsync(
                viewer,
                new CaseId(id),
                filter["step"],
                filter.Number("unit"),
                cursor,
                language,
                UnitsOf(filter),
                cancel
            )
            : null;

    internal static UnitFilter UnitsOf(ListFilter filter) =>
        new(filter["kind"], filter["area"], filter["mark"]) { Only = filter["only"], Procedure = filter["procedure"] };

    /// <summary>Returns the labels of the filters that are applied to the board.</summary>
    internal static IEnumerable<Text> FilterLabels(BoardView board, ListFilter filter) =>
        board
            .Choices.Select(choice => choice.Options.FirstOrDefault(option => option.Id == filter[choice.Name]))
            .Select(option => option is null ? null : new Text(option.Label))
            .OfType<Text>()
            .Concat(board.Procedures.Where(procedure => procedure.Shown).Select(procedure => new Text(procedure.Name)));
}
