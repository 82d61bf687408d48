using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Viewing;
using Procedures.Api.OfficeFiles.Excel;

namespace Procedures.Api.Application.Figures.Statistics;

/// <summary>How long the steps of a procedure take, as a workbook.</summary>
internal sealed class StepTimeList(StepStatistics statistics, ProcedureQueries procedures) : ITakenList
{
    public string Id => "step-times";
    public Text Lines { get; } = new("bước", "steps");
    public Text Name { get; } = new("thời gian xử lý các bước", "table of how long steps take");

    public async ValueTask<TakenList?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        string Say(string vi, string en) => language == Language.English ? en : vi;
        var version = filter["version"] ?? StatisticsQuery.AllVersions;
        // If no procedure is given, use the first one, as the page does.
        if (
            (
                filter["procedure"]
                ?? procedures.List(viewer, language).Select(otherProcedure => otherProcedure.Id).FirstOrDefault()
            )
                is not { } procedure
            || await statistics.OfAsync(
                viewer,
                new(procedure, version, filter.Number("organisation"), filter["period"]),
                language,
                cancel
            )
                is not { } found
        )
            return null;
        var versions =
            version == StatisticsQuery.AllVersions
                ? new Text("mọi phiên bản", "all versions")
                : new($"phiên bản {found.Version}", $"version {found.Version}");
        return new(
            new(found.Name),
            [
                new(Say("Bước", "Step"), 50),
                new(Say("Số lần đã xong", "Done"), 12),
                new(Say("Đang mở", "Open"), 12),
                new(Say("Trung vị (ngày làm việc)", "Median (working days)"), 14),
                new(Say("P90 (ngày làm việc)", "P90 (working days)"), 14),
                new(Say("Trễ hạn", "Late"), 12),
                new(Say("Trễ hạn (%)", "Late (%)"), 12),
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
            Title = new("Thời gian xử lý các bước", "How long steps take"),
            Narrowed =
            [
                new(
                    $"{versions.Vi}, tính trên {found.Cases} hồ sơ gần nhất",
                    $"{versions.En}, over the latest {found.Cases} cases"
                ),
            ],
        };
    }
}
