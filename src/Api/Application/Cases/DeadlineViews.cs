using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>Shows a deadline: how much is left, in words.</summary>
internal static class DeadlineViews
{
    public const string Running = "running",
        Soon = "soon",
        Late = "late",
        Paused = "paused",
        Waiting = "waiting",
        Reached = "reached";

    /// <summary>A deadline is near when this many working days, or fewer, are left.</summary>
    private const int DueSoonDays = 2;

    public static DeadlineView Build(Deadline deadline, CaseState @case, Definition definition, ViewContext context)
    {
        var span = deadline.IsSpan ? definition.Spans.FirstOrDefault(candidate => candidate.Id == deadline.Of) : null;
        var name = span?.Name ?? definition.Nodes.GetValueOrDefault(deadline.Of)?.Label ?? new Text(deadline.Of);
        var calendar = context.CalendarOf(@case.Organisation);
        var isPaused = !deadline.IsWait && (deadline.RestingWith is not null || @case.Status == CaseStatus.Suspended);
        var daysLeft =
            isPaused && deadline is { Length: not null, KeepsItsDay: false }
                ? deadline.RestingWith
                    ?? calendar.WorkingDaysBetween(@case.Suspension?.On ?? context.Today, deadline.Due)
                : calendar.WorkingDaysBetween(context.Today, deadline.Due);
        var length = calendar.WorkingDaysBetween(deadline.Start, deadline.Due) - deadline.RestedFor;
        var allowed = Math.Max(0, length);
        var used = Math.Max(0, length - daysLeft);
        var state = StateOf(deadline.Due, daysLeft, context.Today) switch
        {
            _ when deadline.IsWait => Waiting,
            _ when isPaused => Paused,
            Late when span is { ComesByItself: true } => Reached,
            var byDate => byDate,
        };
        // the day after the due date is late, even if only days off have passed since
        if (state == Late && daysLeft >= 0)
            daysLeft = -1;
        var mayExtend =
            span is { Extension: not null }
            && deadline.Extensions == 0
            && deadline.RestingWith is null
            && context.Today <= deadline.Due
            && (
                span.ExtendedBy.IsEmpty
                || span.ExtendedBy.Any(who => who.Role is { } role && context.Viewer.HoldsAny([role]))
            );
        var words =
            state == Paused && deadline.Length is null
                ? context.Say(
                    $"Tạm dừng, vẫn là ngày {deadline.Due.Print()}",
                    $"Paused, still due on {deadline.Due.Print()}"
                )
                : LongText(state, daysLeft, deadline.Due, context);
        // the legal due date still applies, but the text says why nobody could have met it
        if (state == Late && deadline.IsExcusedOn(context.Today))
            words = context.Say("Quá hạn do sửa quy định, chưa tính chậm", "Overdue by a corrected rule; excused");
        else if (state == Late && definition.Start.OpensByItself && deadline.Due < @case.OpenedAt.Day)
            words = context.Say(
                $"Hạn {deadline.Due.Print()} đã qua trước khi mở hồ sơ",
                $"Due on {deadline.Due.Print()}, before the case was opened"
            );
        else if (
            state == Late
            && deadline.WorkItem is { } id
            && @case.WorkItems.GetValueOrDefault(id)?.OpenedOn > deadline.Due
            && deadline.Statutory
        )
            words = context.Say(
                $"Hạn {deadline.Due.Print()} đã qua trước khi việc đến",
                $"Due on {deadline.Due.Print()}, before the task was assigned"
            );
        return new DeadlineView(
            deadline.Id,
            deadline.Of,
            context.Say(name),
            deadline.Start,
            deadline.Due,
            context.Say(deadline.Explanation),
            deadline.Statutory,
            state,
            daysLeft,
            used,
            allowed,
            deadline.Extensions,
            mayExtend,
            words
        )
        {
            Rule = CaseLabels.BasisRule(deadline.Rule, deadline.Start, context),
        };
    }

    /// <summary>Returns the deadline of the task's step; null if it has none.</summary>
    public static DeadlineView? FindForTask(
        WorkItem item,
        CaseState @case,
        Definition definition,
        ViewContext context
    ) =>
        item.Deadline is { } id && @case.Deadlines.TryGetValue(id, out var deadline)
            ? Build(deadline, @case, definition, context)
            : null;

    /// <summary>Returns a deadline for a row of a list: the due date and the time left, without the explanation.</summary>
    public static DeadlineView? FindForRow(
        DateOnly? due,
        bool statutory,
        string step,
        OrganisationId organisation,
        Definition definition,
        ViewContext context
    )
    {
        if (due is not { } day)
            return null;
        var daysLeft = context.CalendarOf(organisation).WorkingDaysBetween(context.Today, day);
        var state = StateOf(day, daysLeft, context.Today);
        if (state == Late && daysLeft >= 0)
            daysLeft = -1;
        return new DeadlineView(
            Id: 0,
            step,
            CaseLabels.Step(step, definition, context).Name,
            Start: day,
            Due: day,
            Explanation: "",
            statutory,
            state,
            daysLeft,
            DaysUsed: 0,
            DaysAllowed: 0,
            Extensions: 0,
            MayExtend: false,
            ShortText(state, daysLeft, context)
        );
    }

    private static string StateOf(DateOnly due, int daysLeft, DateOnly today)
    {
        if (today > due)
            return Late;
        return daysLeft <= DueSoonDays ? Soon : Running;
    }

    private static string ShortText(string state, int daysLeft, ViewContext context) =>
        state switch
        {
            Late => context.Say(
                $"Quá hạn {-daysLeft} ngày làm việc",
                $"{Plural.Format(-daysLeft, "working day")} overdue"
            ),
            _ when daysLeft == 0 => context.Say("Hôm nay", "Today"),
            _ => context.Say($"Còn {daysLeft} ngày làm việc", $"{Plural.Format(daysLeft, "working day")} left"),
        };

    /// <summary>The deadline that a case's clock shows: an overdue one first, then the statutory one, then the nearest.</summary>
    public static DeadlineView? MostUrgent(IEnumerable<DeadlineView> deadlines) =>
        deadlines
            .Where(deadline => deadline.State is not (Waiting or Reached))
            .OrderBy(deadline => deadline.State == Late ? 0 : 1)
            .ThenBy(deadline => deadline.Statutory ? 0 : 1)
            .ThenBy(deadline => deadline.Due)
            .FirstOrDefault();

    private static string LongText(string state, int daysLeft, DateOnly due, ViewContext context) =>
        state switch
        {
            Waiting => context.Say($"Chờ đến {due.Print()}", $"Waiting until {due.Print()}"),
            Reached => context.Say("Đã đến ngày", "Date reached"),
            Paused when daysLeft < 0 => context.Say(
                $"Tạm dừng, đã quá hạn {-daysLeft} ngày làm việc",
                $"Paused, {Plural.Format(-daysLeft, "working day")} overdue"
            ),
            Paused => context.Say(
                $"Tạm dừng, còn {daysLeft} ngày làm việc",
                $"Paused, {Plural.Format(daysLeft, "working day")} left"
            ),
            _ => context.Say(LimitWords.DescribeDaysLeft(daysLeft)),
        };
}
