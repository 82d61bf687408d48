using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Reports;

/// <summary>How long the steps of a procedure take, as a workbook.</summary>
[Singleton]
internal sealed class StepTimeExport(ReportSelector selector, ProcedureQueries procedures) : IListExport
{
    public string Id => "step-times";
    public Text RowNoun { get; } = new("bước", "steps");
    public Text Name { get; } = new("thời gian xử lý các bước", "table of step durations");

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        // If no procedure is given, use the first one, as the page does.
        var procedure = filter["procedure"] ?? procedures.Names(language).Select(listed => listed.Id).FirstOrDefault();
        if (procedure is null)
            return null;
        var query = ReportQuery.Read(filter) with { Procedure = procedure };
        if (await selector.SelectForExportAsync(viewer, query, language, cancel) is not { } selection)
            return null;

        var found = StepStatistics.Build(selection);
        return new(
            new(found.Name),
            [
                new(language.Say("Bước", "Step"), 50),
                new(language.Say("Số lần đã xong", "Done"), 12),
                new(language.Say("Đang mở", "Open"), 12),
                new(language.Say("Trung vị (ngày làm việc)", "Median (working days)"), 14),
                new(language.Say("P90 (ngày làm việc)", "P90 (working days)"), 14),
                new(language.Say("Trễ hạn", "Late"), 12),
                new(language.Say("Trễ hạn (%)", "Late (%)"), 12),
                new(language.Say("Đang mở lâu nhất (ngày làm việc)", "Oldest open (working days)"), 14),
            ],
            found
                .Steps.ToAsyncEnumerable()
                .Select<StepTimeView, SheetValue[]>(step =>
                    [
                        step.Name,
                        step.Done,
                        step.Open,
                        step.MedianWorkingDays,
                        step.NineOfTenWorkingDays,
                        step.Late,
                        SheetValue.Share(step.Late, step.Done + step.Open),
                        step.OldestOpenDays,
                    ]
                )
        )
        {
            Title = new("Thời gian xử lý các bước", "Step durations"),
            Filters =
            [
                new(selection.Scope),
                .. selection.Filters.Select(applied => new Text(applied.Words)),
                new(StatisticsWords.FormatCaseCount(found.Cases, language)),
            ],
        };
    }
}
