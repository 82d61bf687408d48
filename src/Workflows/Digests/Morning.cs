using System.Collections.Immutable;
using Procedures.Organisations;

namespace Procedures.Digests;

/// <summary>Open work of a person on a morning.</summary>
/// <param name="Returned">it came back</param>
/// <param name="Restricted">need-to-know: its mail says that there is something and nothing else</param>
/// <param name="Told">a mail has told him of it</param>
/// <param name="Came">when it came to him; null for what others had before him</param>
public sealed record OwnWork(
    CaseId Case,
    int Item,
    string Step,
    DateOnly? Due,
    bool Returned,
    bool Restricted,
    bool Told,
    Instant? Came = null
)
{
    /// <summary>It came by itself with its month or quarter: told beside other news, never alone.</summary>
    public bool ComesRound { get; init; }

    /// <summary>Whether it calls for a mail.</summary>
    public bool IsNews => !Told && !ComesRound;
}

/// <summary>What is late in a unit below a leader.</summary>
/// <param name="Days">working days that the latest is late</param>
/// <param name="Holders">who has the latest</param>
public sealed record LateUnit(OrganisationId Unit, int Late, int Days, ImmutableArray<PersonId> Holders);

/// <summary>What somebody is written on a morning.</summary>
/// <param name="IsNews">false: he knows all of it, and gets no mail</param>
/// <param name="Tells">the deadlines of which the mail tells, to be remembered</param>
public sealed record MorningPlan(
    bool IsNews,
    ImmutableArray<OwnWork> Tasks,
    int MoreTasks,
    ImmutableArray<LateUnit> Units,
    ImmutableArray<CaseId> Parked,
    int Restricted,
    ImmutableArray<ToldLine> Tells
);

/// <summary>
/// One mail a person and a working morning, and only when something in it is news: work that he was not told of, a deadline that is near, late, or late
/// again for so many days, a reminder. When there is news the mail tells the whole: his own work first, then who holds up what below him.
/// </summary>
public static class Morning
{
    /// <summary>More is not read; the rest is one click away.</summary>
    public const int MostTasks = 10,
        MostUnits = 10,
        MostParked = 5;

    /// <param name="lines">the deadlines that concern him, from his <see cref="DigestBoard"/></param>
    /// <param name="reminded">a reminder or a notice waits for him</param>
    public static MorningPlan Of(
        Leader reader,
        IReadOnlyCollection<OwnWork> own,
        IReadOnlyCollection<DigestLine> lines,
        bool reminded,
        OrganisationDirectory tree,
        DateOnly today
    )
    {
        var open = own.Where(work => !work.Restricted)
            .OrderBy(work => work.Due ?? DateOnly.MaxValue)
            .ThenBy(work => work.Told)
            .ToArray();
        var mine = lines.Where(line => line.Item.Handlers.Contains(reader.Person) && !line.Item.Secret).ToArray();
        var below = lines
            .Where(line =>
                line.Consequence is Consequence.StatutoryLate or Consequence.InternalLate
                && !line.Item.Handlers.Contains(reader.Person)
            )
            .ToArray();
        var parked = lines.Where(line => line.Consequence == Consequence.Parked).ToArray();
        var news =
            reminded
            || open.Any(work => work.IsNews)
            || mine.Where(line => line.Consequence != Consequence.DueSoon)
                .Concat(below)
                .Concat(parked)
                .Any(line => line.IsNews && !line.Item.ComesRound);
        return new MorningPlan(
            news,
            [.. open.Take(MostTasks)],
            Math.Max(0, open.Length - MostTasks),
            [
                .. below
                    .GroupBy(line => UnitOf(line.Item, reader, tree, today))
                    .Select(unit =>
                        (unit.Key, Count: unit.Count(), Latest: unit.MaxBy(line => line.Item.DaysLate(today))!)
                    )
                    .Select(unit => new LateUnit(
                        unit.Key,
                        unit.Count,
                        unit.Latest.Item.DaysLate(today),
                        unit.Latest.Item.Handlers
                    ))
                    .OrderByDescending(unit => unit.Days)
                    .ThenByDescending(unit => unit.Late)
                    .Take(MostUnits),
            ],
            [.. parked.Select(line => line.Item.Case).Distinct().Take(MostParked)],
            own.Count(work => work.Restricted),
            [
                .. mine.Concat(below)
                    .Concat(parked)
                    .Where(line => line.IsNews)
                    .Select(line => new ToldLine(
                        line.Item.Case,
                        line.Item.Deadline,
                        line.Consequence,
                        line.Item.Due,
                        today
                    )),
            ]
        );
    }

    /// <summary>Directly below what he leads, or that itself: the level that he speaks to.</summary>
    private static OrganisationId UnitOf(DigestItem item, Leader reader, OrganisationDirectory tree, DateOnly today)
    {
        var place = item.Places.IsEmpty ? tree.Root : item.Places[0];
        var unit = place;
        for (OrganisationId? at = place; at is { } organisation; at = tree.ParentAt(organisation, today))
        {
            if (reader.Leads.Contains(organisation))
                return unit;
            unit = organisation;
        }
        return place;
    }
}
