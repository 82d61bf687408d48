using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// Invents each committee's number of overdue tasks for the months before the demo's first cases, so that the dashboard's curves
/// span a year. No tasks are behind these numbers.
/// </summary>
internal sealed class DemoEarlierMonths(
    WeekFigureStore weeks,
    ReferenceDataCache referenceData,
    CaseClock clock,
    DemoPast past
)
{
    private const int MonthsOfCurve = 12;

    /// <summary>A cell has an overdue task at the end of this share of all months, as in the simulated ones.</summary>
    private const int OverduePercent = 55;

    public Task SaveAsync()
    {
        var tree = referenceData.Current.Directory;
        var thisMonth = new DateOnly(clock.FirstDay.Year, clock.FirstDay.Month, 1);
        var monthEnds = Enumerable
            .Range(0, MonthsOfCurve - 1)
            .Select(monthsAgo => thisMonth.AddMonths(-monthsAgo).AddDays(-1))
            .Where(day => day < past.From);
        return weeks.SaveAsync(
            from unit in tree.All
            where !IsCell(unit.Id)
            from day in monthEnds
            select (unit.Id, FiguresOf(unit.Id, day))
        );
    }

    private WeekFigures FiguresOf(OrganisationId committee, DateOnly day)
    {
        var numbers = referenceData
            .Current.Directory.ChildrenAt(committee, clock.FirstDay)
            .ToDictionary(WeekKeys.ForOverdueAt, child => OverdueCountAt(child, day));
        numbers[WeekKeys.Late] = OverdueCountAt(committee, day);
        return new(day, numbers);
    }

    private long OverdueCountAt(OrganisationId unit, DateOnly day) =>
        referenceData
            .Current.Directory.WithinAt(unit, clock.FirstDay)
            .Count(within => IsCell(within) && DemoTree.Hash(within.Value * 31 + day.DayNumber) % 100 < OverduePercent);

    private bool IsCell(OrganisationId unit) =>
        OrganisationTypes.IsCell(referenceData.Current.Directory.TypeAt(unit, clock.FirstDay));
}
