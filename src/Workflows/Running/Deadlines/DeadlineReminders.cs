using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Sends the reminders of a deadline that are due, and finds their recipients.</summary>
internal sealed class DeadlineReminders(Run run) : RunPart(run)
{
    /// <summary>
    /// Several rows are due at once if they share a day, or if the host was down. Everybody whom they name is reminded.
    /// A row without a custom message leaves out the people whom a later row reminds anyway.
    /// </summary>
    internal void SendDue(Deadline deadline)
    {
        var due = Run
            .Counting.RemindersOf(deadline)
            .Where(row => !deadline.Sent.Contains(row.Index))
            .Where(row => Now >= Instant.StartOf(row.On) + DeadlineCounting.ReminderTimeOfDay)
            .Select(row => ReminderOf(deadline, row.Index, row.On, row.Rung))
            .ToArray();
        foreach (var (index, reminder) in due.Index())
        {
            var remindedLater = due.Skip(index + 1).SelectMany(later => later.To).Select(to => to.Person).ToHashSet();
            var recipients = reminder.To.RemoveAll(to => reminder.Note is null && remindedLater.Contains(to.Person));
            // a row that finds nobody is recorded too, so that the case can say so
            if (!recipients.IsEmpty || reminder.To.IsEmpty)
                Emit(reminder with { To = recipients });
        }
    }

    private Reminded ReminderOf(Deadline deadline, int index, DateOnly on, ScheduledReminder row)
    {
        var afterSending = Run.Counting.ScheduleNextTimer(
            deadline with
            {
                Sent = deadline.Sent.Union(Enumerable.Range(0, index + 1)),
            }
        );
        var daysLeft = Calendar.WorkingDaysBetween(Today, deadline.Due);
        var recipients = FindRecipients(deadline, row);
        var isDesigned = deadline.Plan.Designed is not null;
        return new Reminded(deadline.Id, deadline.Of, index, on, deadline.Due, daysLeft, recipients, afterSending.Next)
        {
            IsDesigned = isDesigned,
            Note = isDesigned && !IsRestricted(deadline) ? FillNote(row.Note) : null,
        };
    }

    /// <summary>A rule that has no value today must not stop the reminder, so it prints as dots.</summary>
    private Text? FillNote(Text? note)
    {
        if (note is null)
            return null;
        var values = Values();
        var withRules = Merge.FillRules(note, rule =>
            StepContext.Try(() => values.RuleInWords(rule), out _) ?? new("…")
        );
        return StepContext.Try(() => Merge.Fill(withRules, values), out _) ?? withRules;
    }

    private bool IsRestricted(Deadline deadline) =>
        State.Class.IsNeedToKnow() || IsSecret(deadline.IsSpan ? Run.Spans.SpanOf(deadline)?.StartsAt : deadline.Of);

    private bool IsSecret(string? step) => step is not null && Definition.SecretStepsIn(State).Contains(step);

    private ImmutableArray<Recipient> FindRecipients(Deadline deadline, ScheduledReminder row)
    {
        var assignees = OpenWorkCoveredBy(deadline).SelectMany(AssigneesOf).ToArray();
        var responsible = (Run.Spans.SpanOf(deadline)?.Who ?? [])
            .SelectMany(who => FindOrEmpty(() => Run.Routing.Addressees(who, null, IsRestricted(deadline))))
            .ToArray();
        // a span escalates from the unit that is responsible for it, not from the current assignee's
        var units = (responsible.Length > 0 ? responsible : assignees)
            .Select(handler => handler.Organisation)
            .Distinct()
            .ToArray();

        var recipients =
            from to in row.To
            from person in FindOrEmpty(() => PeopleNamed(to))
            select new Recipient(person.Person, person.Name, to);
        return [.. recipients.DistinctBy(recipient => recipient.Person)];

        IEnumerable<Assignee> PeopleNamed(string to) =>
            to.Split('@') switch
            {
                [ScheduledReminder.Handler] => responsible.Concat(assignees),
                [ScheduledReminder.Head] => units.SelectMany(unit => HeadsOf(unit)),
                [var role, var place] => PostHolders(role, place, units.Length > 0 ? units[0] : null),
                _ => Run.Routing.Addressees(
                    new Who(null, null, CasePersonPath(to), null),
                    null,
                    IsRestricted(deadline)
                ),
            };
    }

    /// <summary>If the rules cannot name one recipient, the others are still reminded.</summary>
    private static Assignee[] FindOrEmpty(Func<IEnumerable<Assignee>> find) =>
        StepContext.Try(() => find().ToArray(), out _) ?? [];

    /// <summary>
    /// The open work that a deadline waits for. The history names who was reminded, so a span that is not secret leaves
    /// out secret steps. A secret span leaves out the other steps, whose assignees must not learn of it.
    /// </summary>
    private IEnumerable<WorkItem> OpenWorkCoveredBy(Deadline deadline)
    {
        var open = State.WorkItems.Values;
        if (Run.Spans.SpanOf(deadline) is not { } span)
            return open.Where(item => item.Id == deadline.WorkItem);
        return open.Where(item => span.Covers(item.Step, Definition) && IsSecret(item.Step) == IsSecret(span.StartsAt));
    }

    internal static IEnumerable<Assignee> AssigneesOf(WorkItem item) =>
        item.Assignees.Where(assignee => item.ClaimedBy is null || assignee.Person == item.ClaimedBy);

    private ImmutableArray<Assignee> PostHolders(string role, string place, OrganisationId? unit) =>
        Run.Routing.PlaceOfPost(role, place, unit, before: null) is { } at ? Run.Routing.Holders(role, at) : [];

    private ImmutableArray<Assignee> HeadsOf(OrganisationId unit)
    {
        var isCell = OrganisationTypes.IsCell(Facts.Organisations.TypeAt(unit, Today));
        return Run.Routing.Holders(isCell ? Roles.CellSecretary : Roles.CommitteeSecretary, unit);
    }

    private string CasePersonPath(string person)
    {
        if (Places.IsPath(person))
            return person;
        if (Definition.Terms.ContainsKey(person))
            return $"terms.{person}";
        var inForms = State.Visits.Keys.Select(step => $"{step}.{person}");
        return inForms.FirstOrDefault(path => !Values().GetValue(path).IsEmpty) ?? $"subject.{person}";
    }
}
