using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading.Duties;

/// <summary>A duty of one period that some organisations of a unit did not do.</summary>
/// <param name="Since">the day on which the first of them lapsed</param>
internal sealed record LapsedDuty(UnitFigure Figure, IReadOnlyList<OrganisationId> Organisations, DateOnly Since)
{
    /// <summary>For how many periods in a row it has lapsed somewhere in the unit, this one included.</summary>
    public int PeriodsInARow { get; init; } = 1;
}

/// <summary>The recurring duties that lapsed in a unit and below it.</summary>
internal sealed class LapsedDuties(
    IEnumerable<Lapse> lapses,
    IEnumerable<BulkLapse> closedInBulk,
    ReferenceData current,
    DateOnly today
)
{
    private readonly ByUnit<Lapse> byPath = new(lapses, lapse => lapse.UnitPath);
    private readonly ByUnit<BulkLapse> bulkByPath = new(closedInBulk, lapse => lapse.UnitPath);

    /// <summary>Returns the duties and periods to load, the latest period of each first.</summary>
    public static IEnumerable<(string Procedure, Period Period)> PeriodsToLoad(
        ReferenceData current,
        DateOnly today,
        Thresholds thresholds
    )
    {
        var reportedSince = today.AddDays(-thresholds.LapseDays);
        return (
            from definition in current.Definitions.Published
            from opening in definition.Start.Openings
            where opening is { OfOrganisations: true, Suggest: null, Every: not null, Closes: not null }
            // the meeting figures cover the earlier months
            let first = IsRegularMeeting(definition.Id, current) ? today.AddMonths(-2) : reportedSince.AddYears(-1)
            from period in PeriodsBack(opening.Every!, today, first)
            select (definition.Id, period)
        ).Distinct();
    }

    /// <summary>Counts the cases that lapsed after a date, automatically or in a bulk closing.</summary>
    public int CountSince(OrganisationId unit, DateOnly day)
    {
        var automatic = Within(unit).Count(lapse => lapse.On > day && !lapse.IsClosedInBulk);
        // The last brief was written in the morning, so a bulk closing on that same day came after it.
        var inBulk = bulkByPath[current.Directory.PathAt(unit, today)].Count(lapse => lapse.On >= day);
        return automatic + inBulk;
    }

    /// <summary>
    /// The latest lapsed period of each duty, unless it ended before <paramref name="endedFrom"/>. Regular meetings
    /// have their own news.
    /// </summary>
    public IEnumerable<LapsedDuty> Latest(OrganisationId unit, DateOnly endedFrom)
    {
        foreach (var duty in Within(unit).GroupBy(lapse => lapse.Procedure))
        {
            Period[] periods =
            [
                .. duty.Select(lapse => lapse.Period).Distinct().OrderByDescending(period => period.End),
            ];
            if (periods[0].End < endedFrom || IsRegularMeeting(duty.Key, current))
                continue;
            var earlier = periods
                .Zip(periods.Skip(1))
                .TakeWhile(pair => pair.Second.End.AddDays(1) == pair.First.Start);
            yield return Describe(unit, [.. duty.Where(lapse => lapse.Period == periods[0])]) with
            {
                PeriodsInARow = 1 + earlier.Count(),
            };
        }
    }

    /// <param name="duty">the key in the list's URL: "procedure/period"</param>
    public LapsedDuty? Find(OrganisationId unit, string? duty) =>
        Within(unit).Where(lapse => KeyOf(lapse) == duty).ToArray() is [_, ..] found ? Describe(unit, found) : null;

    private LapsedDuty Describe(OrganisationId unit, Lapse[] periodLapses)
    {
        var duty = current.Definitions.Latest(periodLapses[0].Procedure)!.Name;
        var period = periodLapses[0].Period.Name;
        OrganisationId[] organisations = [.. periodLapses.Select(lapse => UnitPaths.Last(lapse.UnitPath)).Distinct()];
        var figure = new UnitFigure(
            UnitFigure.Lapsed,
            new($"Bỏ lỡ “{duty.Vi}” {period.Vi}", $"“{duty.En}” missed for {period.En}"),
            new(organisations.Length),
            Addresses.WithQuery(
                $"/figures/list/{UnitFigure.Lapsed}",
                ("unit", $"{unit}"),
                ("duty", KeyOf(periodLapses[0]))
            )
        );
        return new(figure, organisations, periodLapses.Min(lapse => lapse.On));
    }

    private IEnumerable<Lapse> Within(OrganisationId unit) => byPath[current.Directory.PathAt(unit, today)];

    private static string KeyOf(Lapse lapse) => $"{lapse.Procedure}/{lapse.Period.Id}";

    private static bool IsRegularMeeting(string procedure, ReferenceData current) =>
        current.Definitions.ProceduresFeeding(FigureFeed.RegularMeetings).Contains(procedure);

    private static IEnumerable<Period> PeriodsBack(Recurrence every, DateOnly last, DateOnly first)
    {
        for (
            var period = every.CalendarPeriodOn(last);
            period?.End >= first;
            period = every.CalendarPeriodOn(period.Start.AddDays(-1))
        )
            yield return period;
    }
}
