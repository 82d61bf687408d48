using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Digests;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>A statutory limit at risk, as it concerns one leader on one morning.</summary>
/// <param name="IsNews">the leader has not been warned yet, or was warned earlier and now only a few days
/// remain</param>
/// <param name="CausesMail">it cannot wait for the leader's next email</param>
internal sealed record LimitWarning(MorningWarning Line, bool IsNews, bool CausesMail);

/// <summary>Decides which leaders are warned about each statutory limit before it passes.</summary>
internal sealed class LimitWarnings
{
    private const int MaxStaffWarnings = 30;
    private const int MaxLowerUnitWarnings = 5;

    private readonly ReferenceData referenceData;
    private readonly DateOnly today;
    private readonly int fewDays;
    private readonly IReadOnlySet<PersonId> dailyReaders;
    private readonly Dictionary<OrganisationId, PersonId[][]> leadersByRank = [];
    private readonly ILookup<OrganisationId, Running> byResponsibleUnit;
    private readonly Running[] atRisk;

    /// <param name="limits">the statutory limits that have not passed, the earliest first</param>
    /// <param name="dailyReaders">the people who can get an email about their units on any working morning</param>
    public LimitWarnings(
        IEnumerable<OverdueItem> limits,
        IReadOnlySet<PersonId> dailyReaders,
        ReferenceData referenceData,
        DateOnly today
    )
    {
        (this.dailyReaders, this.referenceData, this.today) = (dailyReaders, referenceData, today);
        fewDays = MorningMails.DueSoonDays(referenceData, today);
        Running[] all = [.. limits.Select(AssessRisk)];
        atRisk = Array.FindAll(all, limit => limit.IsAtRisk);
        byResponsibleUnit = all.SelectMany(limit => ResponsibleUnits(limit.Item), (limit, unit) => (limit, unit))
            .ToLookup(pair => pair.unit, pair => pair.limit);
    }

    private OrganisationDirectory Tree => referenceData.Directory;

    /// <summary>
    /// Returns the limits for which the reader is responsible. In a brief, the most urgent ones of lower units follow.
    /// </summary>
    public ImmutableArray<LimitWarning> For(MorningRecipient reader, IEnumerable<ReportedDeadline> reported)
    {
        var reportedOn = reported
            .Where(line => line.Consequence == Consequence.DueSoon)
            .ToDictionary(line => (line.Case, line.Deadline, line.Due), line => (DateOnly?)line.On);
        // A province's leaders are responsible for the heads of all its committees, which would mean an email every
        // day.
        var leadsProvince = reader.BriefUnit == Tree.Root;
        var looksAhead = reader.IsBriefDue && (leadsProvince || reader.Rhythm == MailRhythm.Weekly);
        Running[] staffLimits =
        [
            .. reader
                .Leader.Leads.SelectMany(unit => byResponsibleUnit[unit])
                .Where(limit => limit.IsAtRisk || (looksAhead && DaysLeft(limit, reader.NextBriefDay!.Value) < fewDays))
                .Where(IsReaderUninvolved)
                .Distinct()
                .OrderBy(limit => limit.Item.Due),
        ];
        if (!reader.IsBriefDue)
            return [.. staffLimits.Select(WarningOf).Where(warning => warning.IsNews).Take(MaxStaffWarnings)];

        var unitPath = Tree.PathAt(reader.BriefUnit!.Value, today);
        var lowerUnitWarnings = atRisk
            .Where(limit =>
                limit.Item.UnitPath.StartsWith(unitPath, StringComparison.Ordinal) && IsReaderUninvolved(limit)
            )
            .Except(staffLimits)
            .Select(limit => new LimitWarning(limit.Line, IsNews: false, CausesMail: false));
        return
        [
            .. staffLimits.Select(WarningOf).Take(MaxStaffWarnings),
            .. lowerUnitWarnings.Take(MaxLowerUnitWarnings),
        ];

        bool IsReaderUninvolved(Running limit) => !IsInvolved(reader.Person, limit.Item);

        LimitWarning WarningOf(Running limit)
        {
            var lastReportedOn = reportedOn.GetValueOrDefault(
                (limit.Item.Case.Id, limit.Item.Deadline, limit.Item.Due)
            );
            var isNear = DaysLeft(limit, today) <= fewDays;
            var isNews = lastReportedOn is null || (isNear && DaysLeft(limit, lastReportedOn.Value) > fewDays);
            var cannotWait = leadsProvince
                ? isNear && lastReportedOn is null && PlacesOf(limit.Item).Contains(Tree.Root)
                : isNear || reader.BriefUnit is null;
            var isFirstToWarn = ResponsibleUnits(limit.Item)
                .Any(unit => FirstToWarn(unit, limit.Item) == reader.Person);
            return new(limit.Line, isNews, isNews && cannotWait && isFirstToWarn);
        }
    }

    /// <summary>If there are parallel tasks, the risk comes from the one that needs the most days.</summary>
    private Running AssessRisk(OverdueItem item)
    {
        var definition = referenceData.Definitions.Find(item.Case.DefinitionVersion)!;
        var limit = new TimeLimit(item.IsSpan ? LimitKind.Span : LimitKind.Step, item.Of, item.Due, Statutory: true);
        var tasks = item.Assignees.Select(assignee => (assignee.Step, assignee.StepDue)).Distinct();
        var risk = tasks
            .DefaultIfEmpty((Step: "", StepDue: null))
            .Select(task => RiskAt(task.Step, task.StepDue))
            .OfType<LimitRisk>()
            .MaxBy(found => found.DaysNeeded ?? 0);
        var line = new MorningWarning(
            item.Case.Id,
            item.Deadline,
            risk ?? new(limit, DaysNeeded: null),
            [.. item.Assignees.Select(assignee => new MorningAssignee(assignee.Person, assignee.Step)).Distinct()]
        );
        return new(item, line, IsAtRisk: risk is not null);

        LimitRisk? RiskAt(string step, DateOnly? stepDue)
        {
            WorkLimits limits = new(
                item.IsSpan && stepDue is { } due ? [new(LimitKind.Step, step, due, Statutory: false), limit] : [limit]
            );
            return LimitRisk.Find(step, limits, definition, today, CalendarOf(item), rule =>
                referenceData.Rules.TryAt(rule, today, out var value, referenceData.Province) ? value : null
            );
        }
    }

    /// <summary>
    /// Returns the assignees' units and the units above them. It stops at the first unit that has somebody to warn and
    /// whose head is not involved.
    /// </summary>
    private IEnumerable<OrganisationId> ResponsibleUnits(OverdueItem item)
    {
        foreach (var place in PlacesOf(item))
        {
            foreach (var unit in Tree.AncestorsAt(place, today).Prepend(place))
            {
                yield return unit;
                if (FirstToWarn(unit, item) is not null && !LeadersOf(unit)[0].Any(head => IsInvolved(head, item)))
                    break;
            }
        }
    }

    /// <summary>
    /// The leaders of an assignee in another branch may not see the case, so the case's own unit is used instead.
    /// </summary>
    private IEnumerable<OrganisationId> PlacesOf(OverdueItem item) =>
        item
            .Assignees.Select(assignee => assignee.Organisation)
            .Where(place => Tree.IsWithin(item.Case.Organisation, place, today))
            .DefaultIfEmpty(item.Case.Organisation)
            .Distinct();

    /// <summary>
    /// One leader of a unit gets an email for a warning. The others see the warning in their next email.
    /// </summary>
    private PersonId? FirstToWarn(OrganisationId unit, OverdueItem item) =>
        LeadersOf(unit)
            .SelectMany(ofRank => ofRank)
            .Where(leader => dailyReaders.Contains(leader) && !IsInvolved(leader, item))
            .Cast<PersonId?>()
            .FirstOrDefault();

    /// <summary>Returns the holders of each leading post, or their substitutes. The highest post comes first.</summary>
    private PersonId[][] LeadersOf(OrganisationId unit)
    {
        if (leadersByRank.TryGetValue(unit, out var known))
            return known;
        var byRank =
            from role in Tree.Roles.Leading
            where Tree.PostAt(unit, role, today).Any()
            orderby Tree.Roles.Find(role)!.Order
            let holders = Tree.Holders(role, unit, today).Where(holder => holder.How != Holder.OnBehalf)
            select holders.Select(holder => holder.Person).ToArray();
        return leadersByRank[unit] = [.. byRank];
    }

    private static bool IsInvolved(PersonId person, OverdueItem item) =>
        item.IsAssignedTo(person) || item.Subject == person;

    private int DaysLeft(Running limit, DateOnly day) => limit.Line.Risk.Limit.DaysLeft(day, CalendarOf(limit.Item));

    private WorkingCalendar CalendarOf(OverdueItem item) => referenceData.CalendarOf(item.Case.Organisation, today);

    private sealed record Running(OverdueItem Item, MorningWarning Line, bool IsAtRisk);
}
