using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Reports;

/// <param name="Late">how many of the open tasks are past their due date</param>
/// <param name="MedianWorkingDays">from the arrival of the work until it was entered; null if none is done</param>
public sealed record StepTotalView(string Step, int Done, int Open, int Late, int? MedianWorkingDays);

/// <summary>Sums up each step over all cases and versions of a procedure, for the designer's flowchart.</summary>
[Singleton]
public sealed class StepTotals(StepTotalStore store, ReferenceDataCache referenceData, CaseClock clock)
{
    public async Task<StepTotalView[]> ListAsync(string procedure, CancellationToken cancel)
    {
        QueryValues.Procedure(procedure, referenceData.Current.Definitions, evenIfOff: true);
        var totals = await store.ListAsync(procedure, clock.Today, cancel);
        return [.. totals.GroupBy(total => total.Step).Select(ViewOf)];
    }

    private StepTotalView ViewOf(IGrouping<string, StepTotal> step)
    {
        var calendar = referenceData.Current.Calendars.Province;
        var done = step.Where(total => total.DoneOn is not null)
            .Select(total => (Days: calendar.WorkingDaysBetween(total.OpenedOn, total.DoneOn!.Value), total.Count))
            .OrderBy(total => total.Days)
            .ToArray();
        var count = done.Sum(total => total.Count);
        var days = done.SelectMany(total => Enumerable.Repeat(total.Days, total.Count));
        return new(
            Step: step.Key,
            Done: count,
            Open: step.Sum(total => total.Count) - count,
            Late: step.Sum(total => total.Late),
            MedianWorkingDays: count == 0 ? null : days.ElementAt(count / 2)
        );
    }
}
