using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Cases.Projecting;

/// <summary>The rows outside the case's own row that one entry changes. Each row is complete, so writing it again changes nothing.</summary>
internal sealed record ProjectedRows(
    ImmutableArray<WorkItemRow> WorkItems,
    ImmutableArray<WorkItemAssigneeRow> Assignees,
    ImmutableArray<DeadlineRow> Deadlines,
    ImmutableArray<int> EndedDeadlines,
    ImmutableArray<MailRow> Mails,
    ImmutableArray<PaperRow> Papers,
    ImmutableArray<string> LapsedPapers,
    ImmutableArray<MeetingRow> Meetings,
    int? VoidMeetingsFrom
)
{
    /// <summary>Who may know the case from now on, or no longer.</summary>
    public ImmutableArray<AccessGrantRow> AccessGrants { get; init; } = [];

    /// <summary>The former assignees of work in a case with an access list. They keep no link to that work.</summary>
    public ImmutableArray<(int Item, PersonId Person)> FormerAssignees { get; init; } = [];

    /// <summary>Those of <see cref="Papers"/> that replace a void paper on its line in the book.</summary>
    public ImmutableArray<PaperIssued> PapersEnteredAgain { get; init; } = [];

    /// <summary>The entry gives the case its first list of people with access.</summary>
    public bool CreatesAccessList { get; init; }

    /// <summary>The number of the first entry that was undone. All later entries are undone too.</summary>
    public int? TakenBack { get; init; }

    /// <summary>Deadlines whose due date has changed since somebody was reminded.</summary>
    public ImmutableArray<Deadline> Moved { get; init; } = [];
}

/// <summary>An email that an entry causes. Its address comes from the register.</summary>
/// <param name="Content">the content; it is not stored, because the entry holds it</param>
public sealed record MailRow(
    string Key,
    string Kind,
    CaseId CaseId,
    Confidentiality Class,
    PersonId Person,
    string Name,
    MailModel Content
);

/// <summary>
/// Derives a case's table rows from its entries, as a pure function. The same function writes them with the step and checks them in a
/// replay.
/// </summary>
public static class Projection
{
    internal static ProjectedRows Compute(
        CaseState? before,
        CaseState after,
        CaseEntry entry,
        Definition? definition,
        string unitPath,
        bool moved
    )
    {
        // another version may have made a step more secret, so the case's rows are written again
        moved |=
            before is not null && (before.DefinitionVersion != after.DefinitionVersion || before.Class != after.Class);
        var formerAssignees = new List<(int, PersonId)>();
        var firstUndone = FirstEntryUndoneBy(entry);
        var items = new List<WorkItemRow>();
        var assignees = new List<WorkItemAssigneeRow>();
        foreach (var (id, item) in AffectedItems(before, after, entry))
        {
            var current = after.WorkItems.GetValueOrDefault(id);
            if (current is not null && !moved && before is not null && IsUnchanged(before, after, current))
                continue;
            var row = RowOf(after, item, current is not null, entry, definition, unitPath);
            items.Add(row);
            if (after.Circle is not null)
            {
                assignees.AddRange(current is null ? [] : AssigneesOf(after.Id, item, open: true));
                formerAssignees.AddRange(
                    (before?.WorkItems.GetValueOrDefault(id)?.Assignees ?? [])
                        .Where(assignee =>
                            current?.Assignees.Any(remaining => remaining.Person == assignee.Person) != true
                        )
                        .Select(assignee => (id, assignee.Person))
                        .Distinct()
                );
                continue;
            }
            assignees.AddRange(AssigneesOf(after.Id, item, current is not null));
            if (
                current is not null
                && before?.WorkItems.GetValueOrDefault(id) is { } previous
                && previous.Assignees != current.Assignees
            )
                assignees.AddRange(
                    previous
                        .Assignees.Where(former => current.Assignees.All(assignee => assignee.Person != former.Person))
                        .DistinctBy(former => former.Person)
                        .Select(former => AssigneeOf(after.Id, previous, former, WorkItemAssigneeRow.Past))
                );
        }
        var deadlines = ImmutableArray.CreateBuilder<DeadlineRow>(after.Deadlines.Count);
        foreach (var (id, deadline) in after.Deadlines)
            if (moved || !ReferenceEquals(before?.Deadlines.GetValueOrDefault(id), deadline))
                deadlines.Add(RowOf(after, deadline, definition, unitPath));
        return new(
            [.. items],
            [.. assignees],
            deadlines.DrainToImmutable(),
            before is null ? [] : [.. before.Deadlines.Keys.Where(id => !after.Deadlines.ContainsKey(id))],
            [.. Mails(after, entry, definition)],
            entry.Events.OfKind<PaperIssued>() is { IsEmpty: false } papers
                ? [.. papers.Where(issued => issued.TakesNumber).Select(issued => RowOf(after.Id, issued))]
                : [],
            entry.Events.OfKind<Lapsed>() is { IsEmpty: false } lapses
                ? [.. lapses.SelectMany(lapsed => lapsed.Codes)]
                : [],
            Meetings(after, entry, definition),
            VoidMeetingsFrom(before, entry)
        )
        {
            AccessGrants = (before?.Circle ?? after.Circle) is null
                ? []
                : [.. ProjectAccessGrants(before, after, entry)],
            FormerAssignees = [.. formerAssignees],
            PapersEnteredAgain = [.. entry.Events.OfKind<PaperIssued>().Where(issued => issued.Replaces is not null)],
            CreatesAccessList = before is { Circle: null } && after.Circle is not null,
            TakenBack = firstUndone,
            Moved = [.. MovedDeadlines(before, after, firstUndone is not null)],
        };
    }

    /// <summary>A vote that was undone or voided does not count as a meeting.</summary>
    private static int? VoidMeetingsFrom(CaseState? before, CaseEntry entry)
    {
        foreach (var @event in entry.Events)
            switch (@event)
            {
                case TakenBack:
                    return before?.Last?.Event;
                case CaseRewound rewound:
                    return rewound.Entry;
                case CaseDiscarded:
                    return 1;
            }
        return null;
    }

    /// <summary>The first entry that this one undoes.</summary>
    private static int? FirstEntryUndoneBy(CaseEntry entry) =>
        entry.Events.FirstOrDefault(@event => StateRestoredBy(@event) is not null) is { } first
            ? StateRestoredBy(first)!.Version + 1
            : null;

    private static CaseState? StateRestoredBy(CaseEvent @event) =>
        @event switch
        {
            TakenBack takenBack => takenBack.Before,
            MigrationUndone undone => undone.Before,
            CaseRewound rewound => rewound.Before,
            _ => null,
        };

    /// <summary>
    /// Returns the deadlines whose sent reminders are out of date. Reminders of an ended deadline stay valid, unless an undo ended it.
    /// </summary>
    private static IEnumerable<Deadline> MovedDeadlines(CaseState? before, CaseState after, bool isTakenBack) =>
        before is null
            ? []
            : before.Deadlines.Values.Where(previous =>
                !previous.Sent.IsEmpty
                && (
                    after.Deadlines.GetValueOrDefault(previous.Id) is { } current
                        ? current.Due != previous.Due
                        : isTakenBack
                )
            );

    /// <summary>How secret a step is: as the workflow defines it, but never less than its case.</summary>
    public static Confidentiality ClassOf(string step, Confidentiality @case, Definition? definition)
    {
        if (definition?.Nodes.GetValueOrDefault(step) is HumanStep { Class: { } stepClass } && stepClass > @case)
            return stepClass;
        // a span reveals the step that began it
        if (definition?.Spans.FirstOrDefault(span => span.Id == step)?.StartsAt is not { } startStep)
            return @case;
        var start = definition.Nodes.GetValueOrDefault(startStep);
        return start is HumanStep { Class: { } startClass } && startClass > @case ? startClass : @case;
    }

    /// <summary>
    /// Returns the access list's rows that the entry changed. A removed row ends at the entry's time, unless it had
    /// expired earlier.
    /// </summary>
    private static IEnumerable<AccessGrantRow> ProjectAccessGrants(CaseState? before, CaseState after, CaseEntry entry)
    {
        var previous = before?.Circle ?? AccessListChanged.EmptyAccessList;
        var current = after.Circle ?? AccessListChanged.EmptyAccessList;
        if (ReferenceEquals(previous, current))
            yield break;
        foreach (var row in current.Values)
            if (previous.GetValueOrDefault(row.Id) != row)
                yield return AccessGrantRow.From(after.Id, row, row.Until);
        foreach (var row in previous.Values)
            if (!current.ContainsKey(row.Id))
                yield return AccessGrantRow.From(
                    after.Id,
                    row,
                    row.Until is { } expiry && expiry < entry.At ? expiry : entry.At
                );
    }

    private static IEnumerable<(int Id, WorkItem Item)> AffectedItems(
        CaseState? before,
        CaseState after,
        CaseEntry entry
    )
    {
        foreach (var (id, item) in after.WorkItems)
            yield return (id, item);
        if (before is not null)
            foreach (var (id, item) in before.WorkItems)
                if (!after.WorkItems.ContainsKey(id))
                    yield return (id, item);
        // An item may come and go within one entry; then only its opening event knows it.
        foreach (var opened in entry.Events.OfKind<WorkItemOpened>())
            if (!after.WorkItems.ContainsKey(opened.Item.Id) && before?.WorkItems.ContainsKey(opened.Item.Id) != true)
                yield return (opened.Item.Id, opened.Item);
    }

    private static bool IsUnchanged(CaseState before, CaseState after, WorkItem current) =>
        ReferenceEquals(before.WorkItems.GetValueOrDefault(current.Id), current)
        && (
            current.Deadline is not { } deadline
            || ReferenceEquals(
                before.Deadlines.GetValueOrDefault(deadline),
                after.Deadlines.GetValueOrDefault(deadline)
            )
        );

    private static WorkItemRow RowOf(
        CaseState after,
        WorkItem item,
        bool open,
        CaseEntry entry,
        Definition? definition,
        string unitPath
    )
    {
        var done = open ? null : entry.Events.OfKind<WorkItemCompleted>().LastOrDefault(e => e.WorkItem == item.Id);
        var deadline = open && item.Deadline is { } id ? after.Deadlines.GetValueOrDefault(id) : null;
        return new WorkItemRow
        {
            CaseId = after.Id,
            Item = item.Id,
            Step = item.Step,
            Class = ClassOf(item.Step, after.Class, definition),
            State =
                open ? WorkItemRow.Open
                : done is not null ? WorkItemRow.Done
                : WorkItemRow.Closed,
            Version = item.Version,
            ClaimedBy = item.ClaimedBy,
            Returned = item.Returned is not null,
            OpenedAt = item.OpenedAt,
            DoneAt = open ? null : done?.At ?? entry.At,
            DoneBy = after.Circle is null ? done?.By : null,
            Outcome = done?.Outcome,
            Due = deadline?.Due,
            Statutory = deadline?.Statutory ?? false,
            UnitPath = unitPath,
            SheetGroup = item.Together?.Key.ToString(),
            Part = item.Part,
        };
    }

    private static IEnumerable<WorkItemAssigneeRow> AssigneesOf(CaseId @case, WorkItem item, bool open) =>
        item.Assignees is [var only]
            ? [AssigneeOf(@case, item, only, open ? BoxOf(item, only) : WorkItemAssigneeRow.Past)]
            : item
                .Assignees.DistinctBy(assignee => assignee.Person)
                .Select(assignee =>
                    AssigneeOf(@case, item, assignee, open ? BoxOf(item, assignee) : WorkItemAssigneeRow.Past)
                );

    private static WorkItemAssigneeRow AssigneeOf(CaseId @case, WorkItem item, Assignee assignee, string box) =>
        new()
        {
            CaseId = @case,
            Item = item.Id,
            Person = assignee.Person,
            Role = assignee.Role,
            Organisation = assignee.Organisation,
            How = assignee.How,
            Box = box,
            Returned = item.Returned is not null,
        };

    private static string BoxOf(WorkItem item, Assignee assignee)
    {
        if (item.ClaimedBy is { } by)
            return by == assignee.Person ? WorkItemAssigneeRow.Mine : WorkItemAssigneeRow.Taken;
        return item.Assignees.All(other => other.Person == assignee.Person)
            ? WorkItemAssigneeRow.Mine
            : WorkItemAssigneeRow.Queue;
    }

    private static DeadlineRow RowOf(CaseState after, Deadline deadline, Definition? definition, string unitPath) =>
        new()
        {
            CaseId = after.Id,
            Deadline = deadline.Id,
            Of = deadline.Of,
            Class = ClassOf(deadline.Of, after.Class, definition),
            IsSpan = deadline.IsSpan,
            IsWait = deadline.IsWait,
            IsReminder = deadline.Reminder is not null,
            WorkItem = deadline.WorkItem,
            Statutory = deadline.Statutory,
            Start = deadline.Start,
            Due = deadline.Due,
            WorkingDays = deadline.Length is { Unit: DeadlineUnit.WorkingDays } length ? length.Amount : null,
            ExtendedBy = deadline.ExtendedBy + deadline.RestedFor,
            Passed = deadline.Passed,
            ExcusedUntil = deadline.ExcusedUntil,
            Resting = deadline.RestingWith is not null,
            NextAt = deadline.RestingWith is null ? deadline.Next : null,
            UnitPath = unitPath,
        };

    private static PaperRow RowOf(CaseId @case, PaperIssued issued) =>
        new()
        {
            Issuer = issued.Paper.Issuer,
            Series = issued.Series,
            Book = issued.Term > 0 ? issued.Term : issued.Year,
            Number = issued.Paper.Number,
            Serial = PaperNumbers.SerialOf(issued.Paper.Number),
            CaseId = @case,
            Code = issued.Paper.Code,
            Step = issued.Paper.Step,
            PaperDate = issued.Paper.Date,
        };

    /// <summary>Returns the meeting rows of an entry. A corrected meeting replaces its earlier row.</summary>
    private static ImmutableArray<MeetingRow> Meetings(CaseState after, CaseEntry entry, Definition? definition)
    {
        ImmutableArray<MeetingRow> meetings = [];
        foreach (var @event in entry.Events)
            if (@event is WorkItemCompleted { Body: { } seat, Next: null } done)
                Add(
                    done.Step,
                    seat,
                    done.On,
                    entry.Number,
                    CoveredDuties.MeetingOf(after, done.Data, done.Record, done.Sitting)
                );
            else if (@event is StepCorrected corrected && after.Visits[corrected.Step] is { Body: { } body } visit)
                Add(
                    corrected.Step,
                    body,
                    visit.EventDate,
                    corrected.Entry,
                    CoveredDuties.MeetingOf(after, corrected.Data, corrected.Record, visit.Sitting)
                );
        return meetings;

        void Add(string step, Seat seat, DateOnly day, int number, JsonElement sheet) =>
            meetings = meetings.Add(
                new()
                {
                    Organisation = seat.Organisation,
                    Body = seat.Body,
                    Day = day,
                    CaseId = after.Id,
                    Entry = number,
                    Class = ClassOf(step, after.Class, definition),
                    Sheet = sheet.GetRawText(),
                }
            );
    }

    public static IEnumerable<MailRow> Mails(CaseState after, CaseEntry entry, Definition? definition) =>
        entry.Events.Any(@event => @event is Reminded or NoticeSent or MeetingCalled or ColleagueEvent)
            ? entry.Events.SelectMany((@event, index) => Mails(after, entry, @event, index, definition))
            : [];

    private static IEnumerable<MailRow> Mails(
        CaseState after,
        CaseEntry entry,
        CaseEvent @event,
        int index,
        Definition? definition
    )
    {
        return @event switch
        {
            Reminded reminded => reminded
                .To.DistinctBy(to => to.Person)
                .Select(to => RowOf(to, MailKinds.Reminder, reminded.Of, ReminderMail.From(reminded, to))),
            NoticeSent notice => notice
                .To.DistinctBy(to => to.Person)
                .Select(to =>
                    RowOf(
                        to,
                        MailKinds.Notice,
                        notice.Step,
                        new NoticeMail(notice.Step, to.As, notice.Subject, notice.Body)
                    )
                ),
            MeetingCalled called => called
                .To.DistinctBy(to => to.Person)
                .Select(to => RowOf(to, MailKinds.Invitation, called.Step, InvitationOf(called))),
            QuestionAsked or QuestionAnswered => [MailOf((ColleagueEvent)@event, after, entry, definition)],
            _ => [],
        };

        MailRow RowOf(Recipient to, string kind, string step, MailModel content)
        {
            var key = @event is Reminded reminder
                ? ReminderKey.Create(after.Id, reminder, to.Person)
                : string.Create(CultureInfo.InvariantCulture, $"{after.Id}/{entry.Number}.{index}/{to.Person}");
            return new(key, kind, after.Id, ClassOf(step, after.Class, definition), to.Person, to.Name, content);
        }

        InvitationMail InvitationOf(MeetingCalled called)
        {
            var reason = called.Reason ?? entry.Events.OfKind<WorkItemCompleted>().LastOrDefault()?.Comment;
            return new(called with { Reason = reason }, entry.Number, entry.At);
        }
    }

    /// <summary>Returns the email that tells the colleague of a question, or the asker of its answer.</summary>
    private static MailRow MailOf(
        ColleagueEvent colleagueEvent,
        CaseState after,
        CaseEntry entry,
        Definition? definition
    )
    {
        var question = colleagueEvent.Question;
        var isAnswer = colleagueEvent is QuestionAnswered;
        var receiver = isAnswer ? question.Asker : question.Colleague;
        return new(
            $"{after.Id}/{question.Id}/{receiver}",
            MailKinds.Question,
            after.Id,
            ClassOf(question.Step ?? "", after.Class, definition),
            receiver,
            isAnswer ? question.AskerName : question.ColleagueName,
            new QuestionMail(question.Step, entry.PersonName, isAnswer)
        );
    }
}
