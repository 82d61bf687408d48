using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>The clock, and what falls due on the way.</summary>
public sealed partial class SimulatedProvince
{
    /// <summary>The hour at which the daily job opens the cases that are due. It runs before the day's emails.</summary>
    private static readonly TimeSpan OpeningHour = TimeSpan.FromHours(6);

    /// <summary>The limit on simulated time. A clock that is moved to the next century would have to run through every day.</summary>
    private const int MaxYears = 30;

    private DateOnly lastOpening;

    /// <summary>
    /// Moves the clock forward and does everything that falls due on the way, in order: deadlines, reminders, waits,
    /// daily openings. Throws for an earlier time.
    /// </summary>
    public SimulatedRun AdvanceTo(Instant to)
    {
        if (to < Now)
            throw new ArgumentException($"The clock is at {Now} and cannot go back to {to}.", nameof(to));
        if (to.Day > start.Day.AddYears(MaxYears))
            throw new InvalidOperationException($"A scenario cannot span more than {MaxYears} years.");
        var mailsBefore = mails.Count;
        var casesBefore = cases.Count;
        var deadlinesFired = 0;
        while (true)
        {
            cancel.ThrowIfCancellationRequested();
            var due = NextDeadline();
            var opening = Instant.StartOf(lastOpening.AddDays(1)) + OpeningHour;
            if (due is { } next && next.At <= to && next.At <= opening)
            {
                if (next.At > Now)
                    Now = next.At;
                FireDeadline(next.Case, next.Deadline);
                deadlinesFired++;
            }
            else if (opening <= to)
            {
                if (opening > Now)
                    Now = opening;
                lastOpening = lastOpening.AddDays(1);
                OpenDaily();
            }
            else
                break;
        }
        Now = to;
        return new SimulatedRun(deadlinesFired, [.. cases.Skip(casesBefore)], [.. mails.Skip(mailsBefore)]);
    }

    /// <summary>
    /// Moves the clock to 08:00 of the next day with new work ("task"), an email ("mail") or an open deadline that is due ("deadline").
    /// Returns what happened, or null if nothing of that kind happens by the given last day.
    /// </summary>
    public SimulatedRun? AdvanceUntil(string what, DateOnly atMost)
    {
        var casesBefore = cases.Count;
        var mailsBefore = mails.Count;
        var deadlinesFired = 0;
        var items = Items();
        if (what == "deadline")
            return
                cases
                    .SelectMany(@case => @case.State.Deadlines.Values)
                    .Where(deadline => deadline is { Reminder: null, RestingWith: null } && deadline.Due > Today)
                    .Select(deadline => (DateOnly?)deadline.Due)
                    .Min()
                    is { } due
                && due <= atMost
                ? AdvanceTo(due)
                : null;
        for (var day = Today.AddDays(1); day <= atMost; day = day.AddDays(1))
        {
            deadlinesFired += AdvanceTo(day).Deadlines;
            if (what == "mail" ? mails.Count > mailsBefore : Items().Except(items).Any() || cases.Count > casesBefore)
                return new SimulatedRun(deadlinesFired, [.. cases.Skip(casesBefore)], [.. mails.Skip(mailsBefore)]);
        }
        return null;

        HashSet<(CaseId, int)> Items() =>
            [.. cases.SelectMany(@case => @case.State.WorkItems.Keys.Select(item => (@case.Id, item)))];
    }

    /// <summary>The day of a deadline's reminder, by its place in the workflow or the preset; null if there is no such row.</summary>
    public DateOnly? DayOfReminder(Deadline deadline, int row)
    {
        var reminders = deadline.Plan.Find(Rules, deadline.Start, scene.Province)?.Reminders(deadline.Due, Calendar);
        return reminders?.Select(reminder => (DateOnly?)reminder.On).ElementAtOrDefault(row);
    }

    /// <summary>Moves the clock to 08:00 on a date.</summary>
    public SimulatedRun AdvanceTo(DateOnly day) => AdvanceTo(Instant.StartOf(day) + TimeSpan.FromHours(8));

    private (Instant At, SimulatedCase Case, Deadline Deadline)? NextDeadline()
    {
        (Instant At, SimulatedCase Case, Deadline Deadline)? first = null;
        foreach (var @case in cases)
        foreach (var deadline in @case.State.Deadlines.Values)
            if (
                deadline.Next is { } at
                && deadline.RestingWith is null
                && (@case.State.Status != CaseStatus.Suspended || deadline.ComesInRest)
                && (first is null || at < first.Value.At)
            )
                first = (at, @case, deadline);
        return first;
    }

    private void FireDeadline(SimulatedCase @case, Deadline deadline)
    {
        Handle(@case, new TimePassed(deadline.Id) { By = Actor.Clock });
        // A deadline that fires and schedules the same instant again would block the clock for ever.
        if (@case.State.Deadlines.GetValueOrDefault(deadline.Id) is { Next: { } again } && again == deadline.Next)
            throw new InvalidOperationException(
                $"The deadline of {deadline.Of} in {@case.State.Number} does not move on from {again}."
            );
    }

    private void OpenDaily()
    {
        foreach (
            var definition in definitions.Values.Where(definition =>
                !definition.Start.Openings.IsEmpty
                && (Recurring is not { Procedure: var procedure } || definition.Id == procedure)
            )
        )
        {
            foreach (
                var organisation in Organisations
                    .All.Where(unit => Recurring is not { Place: var place } || unit.Id == place)
                    .ToArray()
            )
                OpenPeriods(
                    definition,
                    new Subject(Subject.OrganisationKind, null, organisation.Id, organisation.Name),
                    organisation.Id
                );
            foreach (var person in Register.Persons.Where(person => scene.Daily?.Contains(person) != false).ToArray())
                if (Register.Member(person, Today, Now) is { } member)
                    OpenPeriods(
                        definition,
                        new Subject(Subject.Member, member.Id, null, member.Name) { Facts = SubjectFacts.Of(member) },
                        member.Cell
                    );
        }
        foreach (var definition in definitions.Values.Where(definition => definition.Start.Daily is not null))
        foreach (var person in Register.Persons.Where(person => scene.Daily?.Contains(person) != false).ToArray())
            if (Register.Member(person, Today, Now) is { } member)
                OpenDaily(definition, member);
    }

    /// <summary>What a procedure would suggest today about somebody, or an organisation.</summary>
    public ImmutableArray<Suggestion> SuggestedAbout(string procedure, Subject subject, OrganisationId organisation) =>
        WithFacts(null, facts =>
            new OpeningCheck(definitions[procedure], facts, subject, organisation, Now)
                .Suggested(start.Day)
                .ToImmutableArray()
        );

    private void OpenPeriods(Definitions.Definition definition, Subject subject, OrganisationId organisation)
    {
        foreach (
            var occasion in WithFacts(null, facts =>
                new OpeningCheck(definition, facts, subject, organisation, Now).Due(start.Day, _ => false).ToArray()
            )
        )
            Open(definition.Id, organisation, subject, Actor.Clock, occasion: occasion);
    }

    private void OpenDaily(Definitions.Definition definition, MemberRecord member)
    {
        if (WithFacts(null, facts => DailyOpening.DayFor(definition, facts, member, Now)) is not { } day || day > Today)
            return;
        var key = WithFacts(null, facts => DailyOpening.Key(definition, facts, member, Now));
        if (!openedOnce.Add(key))
            return;
        Open(definition.Id, member.Cell, new Subject(Subject.Member, member.Id, null, member.Name), Actor.Clock);
    }
}
