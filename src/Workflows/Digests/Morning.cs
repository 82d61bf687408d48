using Procedures.Deadlines;
using Procedures.Organisations;

namespace Procedures.Digests;

/// <summary>One of the reader's own open tasks.</summary>
/// <param name="Returned">true if the work was returned</param>
/// <param name="Restricted">restricted: the email says only that there is work</param>
/// <param name="Told">true if an email has already reported it to the person</param>
/// <param name="Came">when the person received it; null if others had it first</param>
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
    /// <summary>True if it opened automatically for a month or quarter. It appears beside other news, but never causes an email.</summary>
    public bool ComesRound { get; init; }

    /// <summary>All deadlines that apply to the task. <see cref="Due"/> is the date of the binding one.</summary>
    public WorkLimits Limits { get; init; } = WorkLimits.None;

    /// <summary>The key of the shared sheet on which it is a row; null if it is on none.</summary>
    public string? Sheet { get; init; }

    /// <summary>True if this work is a reason to send an email.</summary>
    public bool IsNews => !Told && !ComesRound;
}

/// <summary>The overdue items of a unit below a leader.</summary>
/// <param name="Days">the working days by which the most overdue item is late</param>
/// <param name="Holders">the assignees of the most overdue item</param>
public sealed record LateUnit(OrganisationId Unit, int Late, int Days, ImmutableArray<PersonId> Holders);

/// <summary>The content of one person's morning email.</summary>
/// <param name="IsNews">false if nothing is new to the reader, so no email is sent</param>
/// <param name="Tells">the deadlines that the email reports, to be stored as reported</param>
public sealed record MorningPlan(
    bool IsNews,
    ImmutableArray<OwnWork> Tasks,
    int MoreTasks,
    ImmutableArray<LateUnit> Units,
    ImmutableArray<CaseId> Parked,
    int Restricted,
    ImmutableArray<ReportedDeadline> Tells
);

/// <summary>
/// Plans at most one email per person and working morning, and only if there is news: unreported work, a reminder, or a deadline that is
/// near, late, or due to be repeated. The email then lists everything: the reader's own work first, then who has overdue tasks below the reader.
/// </summary>
public static class Morning
{
    private const int MaxNamedRows = 3;

    /// <summary>The maximum length of each list in an email. The email links to the full lists.</summary>
    public const int MaxTasks = 10,
        MaxUnits = 10,
        MaxParked = 5;

    /// <param name="lines">the deadlines that concern the reader, from the <see cref="DigestBoard"/></param>
    /// <param name="hasReminder">true if a reminder or a notice waits for the reader</param>
    public static MorningPlan Plan(
        Leader reader,
        IReadOnlyCollection<OwnWork> ownTasks,
        IReadOnlyCollection<DigestLine> lines,
        bool hasReminder,
        OrganisationDirectory tree,
        DateOnly today
    )
    {
        var unrestricted = ownTasks
            .Where(work => !work.Restricted)
            .OrderBy(work => work.Due ?? DateOnly.MaxValue)
            .ThenBy(work => work.Told)
            .ToArray();
        ImmutableArray<OwnWork> listed = [.. GroupIntoLines(unrestricted).Take(MaxTasks).SelectMany(rows => rows)];
        var ownLines = lines.Where(line => line.Item.Handlers.Contains(reader.Person) && !line.Item.Secret).ToArray();
        var overdueBelow = lines
            .Where(line =>
                line.Consequence is Consequence.StatutoryLate or Consequence.InternalLate
                && !line.Item.Handlers.Contains(reader.Person)
            )
            .ToArray();
        var parked = lines.Where(line => line.Consequence == Consequence.Parked).ToArray();
        var hasNews =
            hasReminder
            || unrestricted.Any(work => work.IsNews)
            || ownLines
                .Where(line => line.Consequence != Consequence.DueSoon)
                .Concat(overdueBelow)
                .Concat(parked)
                .Any(line => line.IsNews && !line.Item.ComesRound);
        return new MorningPlan(
            hasNews,
            listed,
            unrestricted.Length - listed.Length,
            [.. LateUnits(overdueBelow, reader, tree, today).Take(MaxUnits)],
            [.. parked.Select(line => line.Item.Case).Distinct().Take(MaxParked)],
            ownTasks.Count(work => work.Restricted),
            [
                .. ownLines
                    .Concat(overdueBelow)
                    .Concat(parked)
                    .Where(line => line.IsNews)
                    .Select(line => new ReportedDeadline(
                        line.Item.Case,
                        line.Item.Deadline,
                        line.Consequence,
                        line.Item.Due,
                        today
                    )),
            ]
        );
    }

    /// <summary>Groups tasks into the lines of an email. The rows of a shared sheet are one line, unless they are few enough to name.</summary>
    public static IEnumerable<OwnWork[]> GroupIntoLines(IEnumerable<OwnWork> tasks) =>
        tasks
            .GroupBy(work => work.Sheet ?? $"{work.Case}-{work.Item}")
            .SelectMany(rows =>
                rows.Count() > MaxNamedRows
                    ?
                    [
                        [.. rows],
                    ]
                    : rows.Chunk(1)
            );

    private static IEnumerable<LateUnit> LateUnits(
        DigestLine[] lines,
        Leader reader,
        OrganisationDirectory tree,
        DateOnly today
    ) =>
        from line in lines
        group line.Item by UnitOf(line.Item, reader, tree, today) into items
        let mostOverdue = items.MaxBy(item => item.DaysLate(today))!
        let unit = new LateUnit(items.Key, items.Count(), mostOverdue.DaysLate(today), mostOverdue.Handlers)
        orderby unit.Days descending, unit.Late descending
        select unit;

    /// <summary>
    /// Returns the unit that the reader deals with: the one directly below the reader's organisation, or that organisation itself.
    /// </summary>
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
