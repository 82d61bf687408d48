using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Timers that are not deadlines: reminders of rows and suspended cases, automatic completion, and closing dates.</summary>
internal sealed class Reminders(Run run) : RunPart(run)
{
    /// <summary>
    /// Schedules one email for each row of a configured reminder, at the rule's time after the row's date. Days in the past are skipped.
    /// </summary>
    internal void ScheduleRows(int item, HumanStep step)
    {
        foreach (var reminder in step.Reminders)
        {
            var number = 0;
            foreach (var row in Values().GetValue(reminder.Rows).Items.OfType<ObjectValue>())
            {
                number++;
                if (DayOf(reminder, row) is { } day && day > Today)
                    Schedule(
                        day,
                        string.Create(CultureInfo.InvariantCulture, $"{reminder.Id}:{number}"),
                        State.WorkItems[item]
                    );
            }
        }
    }

    /// <summary>The day that today's calendar gives to the timer of a row; null for any other timer.</summary>
    internal DateOnly? DayOfRow(Deadline timer, HumanStep step)
    {
        if (timer.Reminder?.Split(':') is not [var id, var number])
            return null;
        if (step.Reminders.FirstOrDefault(reminder => reminder.Id == id) is not { } rowReminder)
            return null;
        var rows = Values().GetValue(rowReminder.Rows).Items.OfType<ObjectValue>();
        var row = rows.ElementAtOrDefault(int.Parse(number, CultureInfo.InvariantCulture) - 1);
        return row is null ? null : DayOf(rowReminder, row);
    }

    private DateOnly? DayOf(RowReminder reminder, ObjectValue row)
    {
        if (Value.GetValue(row.Json, reminder.From).Day is not { } from)
            return null;
        var due = DeadlineArithmetic.Due(from, Rule(reminder.Rule, from).Duration.Duration, Calendar);
        return Calendar.LastWorkingDayOnOrBefore(due);
    }

    internal void Move(Deadline timer, DateOnly day)
    {
        if (day == timer.Due)
            return;
        var moved = timer with
        {
            Due = day,
            Next = Instant.StartOf(day) + DeadlineCounting.ReminderTimeOfDay,
            Explanation = ExplanationOf(day),
        };
        Emit(new DeadlineChanged(moved, "kept", null));
    }

    private static Text ExplanationOf(DateOnly day) => new($"Nhắc ngày {day.Print()}", $"Reminder on {day.Print()}");

    internal void Schedule(DateOnly day, string purpose, WorkItem? item) =>
        Emit(
            new DeadlineChanged(
                new Deadline
                {
                    Id = Run.NextId(),
                    Of = item?.Step ?? purpose,
                    WorkItem = item?.Id,
                    Token = item?.Token,
                    Reminder = purpose,
                    Start = Today,
                    Due = day,
                    OriginalDue = day,
                    Next = Instant.StartOf(day) + DeadlineCounting.ReminderTimeOfDay,
                    Explanation = ExplanationOf(day),
                },
                "started",
                null
            )
        );

    internal void Fire(Deadline timer)
    {
        if (Now < timer.Next)
            return;
        if (timer.Reminder == Deadline.ByItself)
        {
            Run.Deadlines.Cancel(timer);
            if (timer.WorkItem is { } itemId && State.WorkItems.TryGetValue(itemId, out var untouchedItem))
                Run.AutomaticCompletion.Complete(untouchedItem);
            return;
        }
        if (timer.Reminder == WrittenRound.Closing)
        {
            Run.WrittenRounds.CloseRound(timer);
            return;
        }
        if (timer.Reminder == Deadline.Closing)
        {
            Run.Periods.ClosePeriod(timer);
            return;
        }
        if (timer.Reminder == Deadline.Lapse)
            Run.HeldSanctions.HoldSanctions(timer.Due);
        else if (timer.Reminder == Deadline.Review)
            RemindOfReview(timer);
        else if (timer.WorkItem is { } id && State.WorkItems.TryGetValue(id, out var item))
            RemindOfRow(timer, item);
        Run.Deadlines.Cancel(timer);
    }

    private void RemindOfReview(Deadline timer)
    {
        var handlers = State
            .WorkItems.Values.Where(item => item.Id == timer.WorkItem)
            .SelectMany(item => item.Assignees);
        Emit(
            new NoticeSent(
                timer.Of,
                Recipient.FromAssigneesAsHandlers(handlers),
                new($"Xem lại hồ sơ tạm dừng {State.Number}", $"Review suspended case {State.Number}"),
                new(
                    $"Hồ sơ {State.Number} tạm dừng, hẹn xem lại ngày {timer.Due.Print()}.",
                    $"Case {State.Number} is suspended and was due for review on {timer.Due.Print()}."
                )
            )
        );
    }

    private void RemindOfRow(Deadline timer, WorkItem item)
    {
        var step = Definition.Step(item.Step);
        var parts = timer.Reminder!.Split(':');
        if (
            step.Reminders.FirstOrDefault(reminder => reminder.Id == parts[0]) is not { } rowReminder
            || IsAnswered(rowReminder, parts[1], item.Id)
        )
            return;
        var values = Values();
        var rows = values.GetValue(rowReminder.Rows).Items;
        var row = int.Parse(parts[1], CultureInfo.InvariantCulture) - 1;
        if (row < rows.Length && rows[row] is ObjectValue found)
            values = values.InRow(found);
        var addressees = rowReminder.To.SelectMany(who => Run.Routing.Addressees(who, null, step.Class.IsNeedToKnow()));
        var to = Recipient.FromAssignees(addressees);
        Emit(
            new NoticeSent(
                item.Step,
                to,
                Merge.Fill(rowReminder.Subject ?? step.Label, values),
                Merge.Fill(rowReminder.Body ?? step.Label, values)
            )
        );
    }

    private bool IsAnswered(RowReminder rowReminder, string row, int item) =>
        Facts.Draft(item) is { } draft
        && Value
            .GetValue(draft, rowReminder.Answers)
            .Items.OfType<ObjectValue>()
            .Any(answer =>
                Value.GetValue(answer.Json, rowReminder.Key).Print() == row
                && !Value.GetValue(answer.Json, rowReminder.Answered).IsEmpty
            );

    internal void EndReminders(WorkItem item)
    {
        foreach (
            var timer in State.Deadlines.Values.Where(deadline =>
                deadline.Reminder is not null && deadline.WorkItem == item.Id
            )
        )
            Run.Deadlines.Cancel(timer);
    }
}
