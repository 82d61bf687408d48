using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Rules;

/// <summary>From when and for whom a procedure opens cases automatically. It is stored as JSON.</summary>
public sealed record FirstDay(DateOnly Day)
{
    /// <summary>A period that has begun before <see cref="Day"/> gets no case.</summary>
    public bool FromNextPeriod { get; init; }

    /// <summary>
    /// A case opens even if it was planned for a day before <see cref="Day"/>. The demo uses this, because its office
    /// has a history.
    /// </summary>
    public bool OpensEarlierPlans { get; init; }

    /// <summary>Only these organisations and those below them take part. Empty: the whole province does.</summary>
    public IReadOnlyList<OrganisationId> Pilots { get; init; } = [];

    /// <summary>These units of the <see cref="RolloutSwitches"/> do not take part.</summary>
    public IReadOnlyList<OrganisationId> Except { get; init; } = [];

    /// <summary>The pilots that had already begun when this date was set. They keep their start dates.</summary>
    public IReadOnlyList<FirstDay> Earlier { get; init; } = [];

    public DateOnly EarliestDay() => Earlier.Select(pilot => pilot.Day).Append(Day).Min();

    /// <summary>Whether a case may open today in an organisation.</summary>
    /// <param name="period">null: the case belongs to no period, or the period is not known yet</param>
    public bool Opens(OrganisationId organisation, Period? period, OrganisationDirectory directory, DateOnly today)
    {
        if (Day <= today && Includes(period) && Includes(organisation, directory, today))
            return true;
        return Earlier.Any(pilot => pilot.Opens(organisation, period, directory, today));
    }

    /// <summary>Combines this first day with another one. The units of the other one keep their start dates.</summary>
    public FirstDay CombineWith(FirstDay? other) => this with { Earlier = [.. other?.Waves() ?? []] };

    /// <summary>Takes units of the <see cref="RolloutSwitches"/> out. Returns null if no unit is left.</summary>
    public FirstDay? Without(OrganisationId[] units, OrganisationDirectory directory, DateOnly today)
    {
        FirstDay[] waves = [.. Waves().Select(wave => wave.WaveWithout(units, directory, today)).OfType<FirstDay>()];
        return waves is [.. var earlier, var last] ? last with { Earlier = earlier } : null;
    }

    private IEnumerable<FirstDay> Waves() => Earlier.Append(this with { Earlier = [] });

    private FirstDay? WaveWithout(OrganisationId[] units, OrganisationDirectory directory, DateOnly today)
    {
        if (Pilots.Count == 0 || Pilots.Contains(directory.Root))
        {
            OrganisationId[] except = [.. Except.Union(units)];
            return RolloutSwitches.UnitsOn(today, directory).All(except.Contains)
                ? null
                : this with
                {
                    Except = except,
                };
        }
        OrganisationId[] staying =
        [
            .. Pilots.Where(pilot => !units.Contains(RolloutSwitches.UnitOf(pilot, directory, today))),
        ];
        return staying.Length == 0 ? null : this with { Pilots = staying };
    }

    private bool Includes(Period? period) => period is null || Day <= (FromNextPeriod ? period.Start : period.End);

    private bool Includes(OrganisationId organisation, OrganisationDirectory directory, DateOnly today)
    {
        if (Except.Count > 0 && Except.Contains(RolloutSwitches.UnitOf(organisation, directory, today)))
            return false;
        return Pilots.Count == 0 || Pilots.Any(pilot => directory.IsWithin(organisation, pilot, today));
    }
}
