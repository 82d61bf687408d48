using Procedures.Api.Storage.Reports.Leading;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>A unit's admissions against the plan and against last year.</summary>
internal static class TargetViews
{
    private const string PaceDaysRule = "figures.pace-days";

    public static TargetView Build(Overview overview)
    {
        var (unit, metrics, _, context) = overview;
        var today = context.Today;
        var soFar = FigurePeriod.YearTo(today);
        var lastYear = FigurePeriod.Year(today.Year - 1);
        var admitted = metrics.Find(unit, Figure.Admitted);
        var admittedLastYear = metrics.Admitted(unit, lastYear);
        var pace = overview.Pace;

        // a typed or locked number has no admission dates, so it has no chart and no forecast
        var isCounted = admitted.Address is not null;
        var window = TargetPace.Window(today, context.Rules.GetValue(PaceDaysRule, today).Count);
        var forecast =
            isCounted && metrics.Admitted(unit, window) is { Note: null, Number.N: { } recent }
                ? pace?.Forecast(window, recent)
                : null;
        var planMethod = context.Say(
            "Kế hoạch chia đều chỉ tiêu theo ngày.",
            "The plan spreads the target evenly across the year."
        );
        var forecastMethod = context.Say(
            $"Dự báo giữ mức bình quân từ {window.First.Print()} đến nay cho những ngày còn lại.",
            $"The forecast assumes that the average rate since {window.First.Print()} continues."
        );

        return new(
            overview.ToView(admitted),
            overview.ToView(metrics.Admitted(unit, soFar.YearBefore)),
            overview.ToView(admittedLastYear),
            context.Say(Verdict(overview)),
            today
        )
        {
            Signal = overview.IsYearStart ? overview.LastYearSignal : overview.PaceSignal,
            YearEnded = overview.IsYearStart ? LastYearResult(overview) : null,
            Planned = pace?.Planned,
            Forecast = forecast,
            Method =
                $"{(pace?.Planned is null || overview.IsYearStart ? "" : planMethod)} {(forecast is null ? "" : forecastMethod)}".Trim(),
            Months = isCounted ? RunningTotals(soFar, today.Month - 1) : [],
            MonthsBefore = admittedLastYear.Number.IsKnown ? RunningTotals(lastYear, 12) : [],
        };

        int[] RunningTotals(FigurePeriod period, int months)
        {
            var byMonth = metrics.Admissions(unit, period).CountBy(day => day.Month).ToArray();
            return
            [
                .. Enumerable
                    .Range(1, months)
                    .Select(last => byMonth.Where(month => month.Key <= last).Sum(month => month.Value)),
            ];
        }
    }

    public static Text Verdict(Overview overview)
    {
        if (!overview.Metrics.ThisYear.Targets.TryGetValue(overview.Unit, out var target))
            return new("Chưa ghi chỉ tiêu", "No target set");
        if (target == 0)
            return new("Chỉ tiêu năm nay là 0", "This year's target is 0");
        var behind = overview.IsYearStart ? null : overview.Pace?.Behind;
        var gap = overview.Context.Number(Math.Abs(behind ?? 0));
        return behind switch
        {
            null => new(
                $"Chỉ tiêu {overview.Context.Number(target)} người",
                $"Target: {overview.Context.Number(target)}"
            ),
            0 => new("Đúng tiến độ", "On track"),
            > 0 when overview.PaceSignal == Signal.Fine => new(
                $"Sát tiến độ, còn thiếu {gap} người",
                $"Nearly on track, {gap} short"
            ),
            > 0 => new($"Chậm {gap} người so với tiến độ", $"{gap} behind plan"),
            < 0 => new($"Vượt {gap} người so với tiến độ", $"{gap} ahead of plan"),
        };
    }

    /// <summary>Null if the register knows nothing of last year.</summary>
    private static EndedYearView? LastYearResult(Overview overview)
    {
        var result = overview.Metrics.AdmittedLastYear(overview.Unit);
        if (!result.Number.IsKnown)
            return null;
        var missing = overview.Context.Number(result.Number.Of - result.Number.N ?? 0);
        var verdict = overview.LastYearSignal switch
        {
            Signal.Fine when result.Number.N >= result.Number.Of => overview.Context.Say("Đạt chỉ tiêu", "Target met"),
            >= Signal.Fine => overview.Context.Say(
                $"Thiếu {missing} người so với chỉ tiêu",
                $"{missing} short of the target"
            ),
            _ => null,
        };
        return new(overview.ToView(result), verdict);
    }
}
