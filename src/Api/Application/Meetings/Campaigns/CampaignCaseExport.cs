using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Meetings.Campaigns;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Exports the list behind a number of a board: each organisation or person, the state of its case, and who has the case.</summary>
[Singleton]
public sealed class CampaignCaseExport(CampaignQueries campaigns) : IListExport
{
    private const double WideColumn = 36;

    public string Id => "campaign-cases";
    public Text RowNoun { get; } = new("trường hợp", "cases");
    public Text Name { get; } = new("danh sách trong đợt công tác", "campaign case list");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (await BoardExport.BoardAsync(campaigns, viewer, filter, null, language, cancel) is not { } board)
            return null;
        var show = filter["show"] ?? SubCaseFilter.All;
        var id = new CaseId(Guid.Parse(board.Id));
        return new(
            new(board.Unit.Name),
            [
                new(board.OfPeople ? language.Say("Họ và tên", "Name") : language.Say("Đơn vị", "Unit"), WideColumn),
                .. board.OfPeople
                    ? [new SheetColumn(language.Say("Chi bộ", "Cell"), WideColumn)]
                    : Array.Empty<SheetColumn>(),
                .. board.Table.Select(column => new SheetColumn(column.Name)),
                new(language.Say("Đang ở bước", "Step"), WideColumn),
                new(language.Say("Người giữ", "Assignee"), 28),
                new(language.Say("Tình trạng", "Status"), WideColumn),
                new(language.Say("Số hồ sơ", "Case"), 16),
            ],
            Paged
                .AllAsync(
                    cursor =>
                        campaigns.SubCasesAsync(
                            viewer,
                            id,
                            board.Step,
                            board.Unit.Id,
                            new SubCaseFilter(show, cursor, BoardExport.UnitsOf(filter)),
                            language,
                            cancel
                        ),
                    cancel
                )
                .Select<SubCaseView, SheetValue[]>(subCase =>
                    [
                        subCase.Name,
                        .. board.OfPeople ? [subCase.Organisation.Label] : Array.Empty<SheetValue>(),
                        .. board.Table.Select((_, index) => (SheetValue)subCase.Shown.ElementAtOrDefault(index)),
                        subCase.Waits,
                        subCase.Holder,
                        subCase.Words,
                        subCase.Number,
                    ]
                )
        )
        {
            Title = new(board.Name),
            Headline = board.Headline,
            Filters =
            [
                new(SubCaseListTitles.NameOf(show, board, language)),
                .. BoardExport.FilterLabels(board, filter),
            ],
            IsOfPeople = board.OfPeople,
        };
    }
}
