using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Figures.Statistics;

/// <summary>How long the steps of a procedure take, as a workbook.</summary>
internal sealed class StepTimeExport(StepStatistics statistics, ProcedureQueries procedures) : IListExport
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
        var version = filter["version"] ?? StatisticsQuery.AllVersions;
        // If no procedure is given, use the first one, as the page does.
        var procedure = filter["procedure"]
            ?? procedures.List(viewer, language).Select(listed => listed.Id).FirstOrDefault();
        if (procedure is null)
            return null;
        var query = new StatisticsQuery(procedure, version, filter.Number("organisation"), filter["period"]);
        if (await statistics.OfAsync(viewer, query, language, cancel) is not { } found)
            return null;
        var versions =
            version == StatisticsQuery.AllVersions
                ? new Text("mọi phiên bản", "all versions")
                : new($"phiên bản {found.Version}", $"version {found.Version}");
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
                    ]
                )
        )
        {
            Title = new("Thời gian xử lý các bước", "Step durations"),
            Filters =
            [
                new(
                    $"{versions.Vi}, tính trên {found.Cases} hồ sơ gần nhất",
                    $"{versions.En}, based on the latest {Plural.Of(found.Cases, "case")}"
                ),
            ],
        };
    }
}
