using System.Runtime.InteropServices;
using Procedures.Api.Storage.Reports;
using Procedures.Running;

namespace Procedures.Api.Application.Reports;

/// <summary>Makes the view "Where they wait" of a report, in one pass over the tasks of its cases.</summary>
public sealed class StepStatistics
{
    public const string ByStep = "step";
    public const string ByUnit = "unit";
    public const string ByMonth = "month";

    private const int MaxReasons = 3;

    private readonly ReportSelection selection;
    private readonly DateOnly today;
    private readonly TaskCalendar calendar;

    // the store shares one string instance for each step id, so ids are compared by reference, without hashing their
    // text
    private readonly Dictionary<string, TaskTally> steps = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<UnitGroup, TaskTally> units = [];
    private readonly Dictionary<int, TaskTally> months = [];
    private readonly List<StepTime> returns = [];
    private readonly DayCounts durations = new();
    private int running;
    private int returned;
    private int metLimits;
    private int missedLimits;
    private int nearLimits;

    private StepStatistics(ReportSelection selection)
    {
        this.selection = selection;
        today = selection.Context.Today;
        calendar = new(selection.Context.Calendars.Province, today);
    }

    private ReportQuery Query => selection.Query;

    public static StepStatisticsView Build(ReportSelection selection)
    {
        var statistics = new StepStatistics(selection);
        foreach (var @case in selection.Cases)
        {
            statistics.AddCaseTotals(@case);
            statistics.AddTasks(@case);
        }
        return statistics.ToView();
    }

    private void AddCaseTotals(ReportedCase @case)
    {
        if (@case.Status == CaseStatus.Running)
            running++;
        if (@case.Days is { } days)
            durations.Add(days);
        var limit = ReportColumns.LimitOf(@case, today);
        if (limit == ReportColumns.Met)
            metLimits++;
        if (limit == ReportColumns.Missed)
            missedLimits++;
        if (@case.Limits.Next?.DayNumber - today.DayNumber is >= 0 and <= WholeCasesView.NearDays)
            nearLimits++;
    }

    private void AddTasks(ReportedCase @case)
    {
        if (@case.Tasks.IsEmpty)
            return;
        var unit = TallyOf(units, selection.GroupOf(@case.Organisation));
        var returnsBefore = returns.Count;
        foreach (ref readonly var task in @case.Tasks.AsSpan())
        {
            var days = calendar.CountDays(task);
            TallyOf(steps, task.Step).Add(task, days, today);
            TallyOf(months, ReportColumns.MonthNumberOf(task.OpenedOn)).Add(task, days, today);
            unit.Add(task, days, today);
            if (task.Return is not null)
                returns.Add(task);
        }
        if (returns.Count > returnsBefore)
            returned++;
    }

    private static TaskTally TallyOf<TKey>(Dictionary<TKey, TaskTally> tallies, TKey key)
        where TKey : notnull => CollectionsMarshal.GetValueRefOrAddDefault(tallies, key, out _) ??= new();

    private StepStatisticsView ToView()
    {
        var spots = selection.Shown.Layout.Spots;
        StepTimeView[] inOrder =
        [
            .. steps
                .Select(step => step.Value.AsStep(step.Key, selection.Names.StepName(step.Key)))
                .OrderBy(step => spots.GetValueOrDefault(step.Step).Y)
                .ThenBy(step => spots.GetValueOrDefault(step.Step).X)
                .ThenBy(step => step.Step, StringComparer.Ordinal),
        ];
        return new(
            Query.Procedure,
            selection.Name,
            selection.Shown.Version,
            selection.Count,
            selection.Versions,
            inOrder
        )
        {
            Bars = new Dictionary<string, TimeBarView[]>
            {
                [ByStep] = SlowestFirst(inOrder.Select(step => Bar(steps[step.Step], step.Name, ByStep, step.Step))),
                [ByUnit] = SlowestFirst(units.OrderBy(unit => unit.Key.Unit).Select(unit => UnitBar(unit.Key))),
                [ByMonth] = [.. months.Keys.Order().Select(MonthBar)],
            },
            Bottleneck = BottleneckOf(inOrder),
            Whole = new(running, durations.Count, durations.Median, durations.NineOfTen)
            {
                MetLimits = metLimits,
                MissedLimits = missedLimits,
                NearLimits = nearLimits,
                Returned = returned,
            },
            Returns =
            [
                .. inOrder.Select(ReturnsOf).Where(step => step.Count > 0).OrderByDescending(step => step.Count),
            ],
        };
    }

    private TimeBarView UnitBar(UnitGroup group) => Bar(units[group], selection.NameOf(group), ByUnit, $"{group.Unit}");

    private TimeBarView MonthBar(int month)
    {
        var id = ReportColumns.MonthId(month);
        return Bar(months[month], ReportColumns.MonthName(id), ByMonth, id);
    }

    private TimeBarView Bar(TaskTally tally, string name, string by, string key) =>
        tally.AsBar(name, Query.AddressOfTasks(by, key));

    /// <summary>Sorts the bars by the total days that their open tasks have waited, the highest first.</summary>
    private static TimeBarView[] SlowestFirst(IEnumerable<TimeBarView> bars) =>
        [
            .. bars.OrderByDescending(bar => Math.Round(bar.Open * bar.OpenDays ?? 0))
                .ThenByDescending(bar => bar.LongerDays),
        ];

    private Bottleneck? BottleneckOf(StepTimeView[] inOrder)
    {
        if (inOrder.MaxBy(step => step.TotalOpenDays) is not { TotalOpenDays: > 0 } slowest)
            return null;
        var openByUnit = new Dictionary<UnitGroup, int>();
        foreach (var @case in selection.Cases.Where(@case => @case.Status == CaseStatus.Running))
        foreach (ref readonly var task in @case.Tasks.AsSpan())
            if (task.DoneOn is null && task.Step == slowest.Step)
                CollectionsMarshal.GetValueRefOrAddDefault(openByUnit, selection.GroupOf(@case.Organisation), out _)++;
        var (unit, open) = openByUnit.OrderBy(pair => pair.Key.Unit).MaxBy(pair => pair.Value);
        return new(
            slowest.Step,
            slowest.Name,
            slowest.Open,
            slowest.OldestOpenDays!.Value,
            selection.NameOf(unit),
            open
        );
    }

    private ReturnsView ReturnsOf(StepTimeView step)
    {
        StepReturn[] stepReturns = [.. returns.Where(task => task.Step == step.Step).Select(task => task.Return!)];
        var reasons = stepReturns
            .Select(sentBack => StatisticsWords.ReasonOf(step.Step, sentBack, selection))
            .GroupBy(words => TextFolding.Fold(words).TrimEnd('.'))
            .Select(same => new ReturnReasonView(same.Min(StringComparer.Ordinal)!, same.Count()))
            .OrderByDescending(reason => reason.Count)
            .ThenBy(reason => reason.Words, StringComparer.Ordinal);
        var address = $"{Query.AddressOfTasks(ByStep, step.Step)}&only={TaskLists.Returned}";
        return new(step.Name, stepReturns.Length, [.. reasons.Take(MaxReasons)], address);
    }
}
