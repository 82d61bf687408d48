using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Leading.Duties;

/// <summary>Which duties the units have, and which of them lapsed. It is the same for every viewer.</summary>
internal sealed record DutyStatus(ProcedureUse Use, LapsedDuties Lapses)
{
    /// <summary>The statutory deadlines that end soon, by the path of each unit.</summary>
    public required ByUnit<NearLimits> NearLimits { get; init; }

    public required DefinitionCatalogue Definitions { get; init; }
}

/// <summary>A yearly campaign that is due, and that nobody has opened or dismissed.</summary>
/// <param name="Role">the post to which it is suggested</param>
/// <param name="Since">when it was first suggested; null: its year is over</param>
internal sealed record UnlaunchedDuty(Definition Procedure, Period Year, string? Role, DateOnly? Since);

/// <summary>Finds missed duties. A duty is a recurring procedure, such as a quarterly meeting or a yearly campaign.</summary>
[Singleton]
public sealed class DutyStatusReader(
    DutyStore store,
    NearLimitStore limits,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    internal async Task<DutyStatus> ReadAsync(OrganisationId top)
    {
        var current = referenceData.Current;
        var today = clock.Today;
        var thresholds = Thresholds.Read(current, today);
        var path = current.Directory.PathPrefixAt(top, today);
        var lapses = await store.LapsesAsync(path, LapsedDuties.PeriodsToLoad(current, today, thresholds));
        var closedInBulk = await store.BulkLapsesAsync(path, since: today.AddDays(-thresholds.LapseDays));
        return new(current.InUse, new(lapses, closedInBulk, current, today))
        {
            NearLimits = await limits.ByUnitAsync(path, today),
            Definitions = current.Definitions,
        };
    }

    /// <summary>
    /// Returns the unit's yearly campaigns that are due but not launched. Last year's are reported for as long as
    /// lapsed duties are.
    /// </summary>
    internal async Task<IReadOnlyList<UnlaunchedDuty>> UnlaunchedAsync(
        OrganisationId unit,
        ProcedureUse use,
        Thresholds thresholds
    )
    {
        var today = clock.Today;
        var unlaunched = new List<UnlaunchedDuty>();
        foreach (var (procedure, opening) in YearlyCampaignsOf(unit))
        {
            if (!use.HasBegun(procedure.Id, unit, today) || !use.OpenedRecurringCases(unit, by: today, today))
                continue;
            var (settled, suggestedSince) = await store.SuggestedAsync(procedure.Id, unit);
            var role = opening.Suggest!.To.FirstOrDefault()?.Role;
            var thisYear = opening.Every!.CalendarPeriodOn(today)!;
            var lastYear = opening.Every.CalendarPeriodOn(today.AddYears(-1))!;

            // an office that began in the last months of a year may have done that year's campaign on paper
            var wasInUse = use.OpenedRecurringCases(unit, by: lastYear.End.AddDays(-thresholds.LapseDays), today);
            if (wasInUse && today <= lastYear.End.AddDays(thresholds.LapseDays) && !settled.Contains(lastYear.Id))
                unlaunched.Add(new(procedure, lastYear, role, Since: null));

            var isDue =
                suggestedSince.TryGetValue(thisYear.Id, out var since) && since.AddDays(thresholds.LaunchDays) <= today;
            if (isDue && !settled.Contains(thisYear.Id))
                unlaunched.Add(new(procedure, thisYear, role, since));
        }
        return unlaunched;
    }

    /// <summary>Only suggestions that launch a campaign are duties. Others, such as awards, are optional.</summary>
    private IEnumerable<(Definition Procedure, Opening Opening)> YearlyCampaignsOf(OrganisationId unit)
    {
        var current = referenceData.Current;
        return from procedure in current.Definitions.Published
            from opening in procedure.Start.Openings
            where opening is { OfOrganisations: true, Suggest: not null, Every.Unit: Recurrence.Year }
            where !procedure.Class.IsNeedToKnow() && procedure.LaunchesCampaign()
            where Openings.CanHold(opening.Scope, procedure, current.Facts(), unit, clock.Now)
            select (procedure, opening);
    }
}
