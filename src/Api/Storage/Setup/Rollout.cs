using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Setup;

/// <summary>From when and for whom a procedure opens cases by itself.</summary>
public sealed record Rollout(DateOnly Day)
{
    /// <summary>A period that has begun before <see cref="Day"/> gets no case.</summary>
    public bool FromNextPeriod { get; init; }

    /// <summary>Only these organisations and those below them take part. Empty: the whole province does.</summary>
    public IReadOnlyList<OrganisationId> Pilots { get; init; } = [];

    /// <summary>Pilots that had begun before this day was set. They go on as they began.</summary>
    public IReadOnlyList<Rollout> Earlier { get; init; } = [];

    public DateOnly EarliestDay() => Earlier.Select(pilot => pilot.Day).Append(Day).Min();

    /// <summary>Whether a case may open today in an organisation.</summary>
    /// <param name="period">null: the case belongs to no period, or the period is not known yet</param>
    public bool Opens(OrganisationId organisation, Period? period, OrganisationDirectory directory, DateOnly today)
    {
        if (Day <= today && Includes(period) && Includes(organisation, directory, today))
            return true;
        return Earlier.Any(pilot => pilot.Opens(organisation, period, directory, today));
    }

    /// <summary>Returns this rollout as the replacement of another. A pilot that has begun and still takes part is not interrupted.</summary>
    public Rollout After(Rollout? before, OrganisationDirectory directory, DateOnly today)
    {
        if (before is null)
            return this;
        var earlier = new List<Rollout>();
        foreach (var begun in before.Earlier.Append(before).Where(rollout => rollout.Day <= today))
        {
            OrganisationId[] staying = [.. begun.Pilots.Where(pilot => Includes(pilot, directory, today))];
            if (staying.Length > 0)
                earlier.Add(begun with { Pilots = staying, Earlier = [] });
        }
        return this with { Earlier = earlier };
    }

    private bool Includes(Period? period) => period is null || Day <= (FromNextPeriod ? period.Start : period.End);

    private bool Includes(OrganisationId organisation, OrganisationDirectory directory, DateOnly today) =>
        Pilots.Count == 0 || Pilots.Any(pilot => directory.IsWithin(organisation, pilot, today));
}
