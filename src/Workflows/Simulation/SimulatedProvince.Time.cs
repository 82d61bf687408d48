using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>The clock, and what falls due on the way.</summary>
public sealed partial class SimulatedProvince
{
    /// <summary>The limit on simulated time. A clock that is moved to the next century would have to run through every day.</summary>
    private const int MaxYears = 30;

    private DateOnly lastOpeningDay;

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
            var opening = Instant.StartOf(lastOpeningDay.AddDays(1)) + OpeningHour;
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
                lastOpeningDay = lastOpeningDay.AddDays(1);
                OpenDueCases();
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
    public SimulatedRun? AdvanceUntil(string eventKind, DateOnly lastDay)
    {
        if (eventKind == "deadline")
            return NextDueDate() is { } due && due <= lastDay ? AdvanceTo(due) : null;

        var casesBefore = cases.Count;
        var mailsBefore = mails.Count;
        var tasksBefore = OpenTaskIds();
        var deadlinesFired = 0;
        for (var day = Today.AddDays(1); day <= lastDay; day = day.AddDays(1))
        {
            deadlinesFired += AdvanceTo(day).Deadlines;
            var hasHappened = eventKind == "mail" ? mails.Count > mailsBefore : HasNewWork();
            if (hasHappened)
                return new SimulatedRun(deadlinesFired, [.. cases.Skip(casesBefore)], [.. mails.Skip(mailsBefore)]);
        }
        return null;

        bool HasNewWork() => cases.Count > casesBefore || !OpenTaskIds().IsSubsetOf(tasksBefore);
    }

    /// <summary>The day of a deadline's reminder, by its place in the workflow or the preset; null if there is no such row.</summary>
    public DateOnly? DayOfReminder(Deadline deadline, int row)
    {
        var reminders = deadline.Plan.Find(Rules, deadline.Start, scene.Province)?.Reminders(deadline.Due, Calendar);
        return reminders?.Select(reminder => (DateOnly?)reminder.On).ElementAtOrDefault(row);
    }

    /// <summary>Moves the clock to 08:00 on a date.</summary>
    public SimulatedRun AdvanceTo(DateOnly day) => AdvanceTo(Instant.StartOf(day) + TimeSpan.FromHours(8));

    private HashSet<(CaseId, int)> OpenTaskIds() =>
        [.. cases.SelectMany(@case => @case.State.WorkItems.Keys.Select(item => (@case.Id, item)))];

    /// <summary>The first day after today on which a running deadline ends.</summary>
    private DateOnly? NextDueDate() =>
        cases
            .SelectMany(@case => @case.State.Deadlines.Values)
            .Where(deadline => deadline is { Reminder: null, RestingWith: null } && deadline.Due > Today)
            .Min(deadline => (DateOnly?)deadline.Due);

    /// <summary>The deadline that fires first. In a tie, the oldest case comes first.</summary>
    private (Instant At, SimulatedCase Case, Deadline Deadline)? NextDeadline()
    {
        (Instant At, SimulatedCase Case, Deadline Deadline)? first = null;
        foreach (var @case in cases)
        foreach (var deadline in @case.State.Deadlines.Values)
        {
            var isSuspended = @case.State.Status == CaseStatus.Suspended && !deadline.ComesInRest;
            if (deadline.Next is not { } at || deadline.RestingWith is not null || isSuspended)
                continue;
            if (first is null || at < first.Value.At)
                first = (at, @case, deadline);
        }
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
}
