using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Meetings;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings;

/// <summary>Exports which meetings each cell held in a year.</summary>
[Singleton]
public sealed class MeetingExport(MeetingFigures figures) : IListExport
{
    /// <summary>
    /// The filter value for cells that held all their meetings. Any other value is a period, and selects the cells that met in it.
    /// </summary>
    public const string NoneMissed = "kept";

    public string Id => "meetings";
    public Text RowNoun { get; } = new("chi bộ", "cells");
    public Text Name { get; } = new("bảng sinh hoạt chi bộ", "table of cell meetings");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        var view = await figures.CountAsync(
            viewer,
            QueryValues.Year(filter.Number("year"), viewer.Today),
            language,
            filter.Number("organisation") is { } unit ? new OrganisationId(unit) : null,
            cancel
        );
        var show = filter["show"];
        return new(
            null,
            [
                new(language.Say("Chi bộ", "Cell"), 44),
                .. view.Periods.Select(period => new SheetColumn(period.Name, 14)),
                new(language.Say("Đủ các kỳ", "All meetings held"), 10),
            ],
            FilterCells(view, show)
                .ToAsyncEnumerable()
                .Select<CellMeetingsView, SheetValue[]>(cell =>
                    [
                        cell.Above,
                        .. view.Periods.Select(period =>
                            (SheetValue)(
                                cell.Results.TryGetValue(period.Period, out var outcome)
                                    ? ResultOf(outcome).In(language)
                                    : null
                            )
                        ),
                        cell.Keeps ? language.Say("có", "yes") : null,
                    ]
                )
        )
        {
            Title = new($"Sinh hoạt chi bộ năm {view.Year}", $"Cell meetings in {view.Year}"),
            Filters =
                show == NoneMissed ? [new("chi bộ duy trì nền nếp", "cells that meet regularly")]
                : view.Periods.FirstOrDefault(figure => figure.Period == show) is { } period
                    ? [new($"đã họp {period.Name}", $"met in {period.Name}")]
                : [],
        };
    }

    public static IEnumerable<CellMeetingsView> FilterCells(MeetingFiguresView view, string? show) =>
        QueryValues.OneOf("show", show, view.Periods.Select(period => period.Period).Prepend(NoneMissed)) switch
        {
            null => view.Cells,
            NoneMissed => view.Cells.Where(cell => cell.Keeps),
            var period => view.Cells.Where(cell => cell.Results.GetValueOrDefault(period) == PeriodMeeting.Held),
        };

    /// <param name="outcome">null: it may still be entered</param>
    public static Text ResultOf(string? outcome) =>
        outcome switch
        {
            PeriodMeeting.Held => new("Đã họp", "Held"),
            PeriodEnds.NotHeld => new("Không họp", "Not held"),
            PeriodEnds.NoEntry => new("Chưa có thông tin", "Not recorded"),
            null => new("Đang mở", "Open"),
            _ => ClosingReasons.NameOf(outcome) ?? new(outcome),
        };
}
