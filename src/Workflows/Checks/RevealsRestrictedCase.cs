using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Checks;

/// <summary>
/// Finds what would reveal a restricted case: a reminder schedule or notice for somebody who has no work in the case, or cases that query each other
/// although one is restricted. Nothing is revealed at run time, so that part of the workflow has no effect.
/// </summary>
internal sealed class RevealsRestrictedCase() : WarningCheck("leaves-circle")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        [.. graph.Definition.HasCircle ? CheckMails(graph) : [], .. CheckReminders(graph), .. CheckRelatedCases(graph)];

    private IEnumerable<DefinitionProblem> CheckReminders(WorkflowGraph graph)
    {
        foreach (var schedule in graph.Schedules.Where(schedule => schedule.IsRestricted))
        {
            foreach (var (path, _) in schedule.Notes)
                yield return Warning(
                    schedule.Node,
                    path,
                    $"{schedule.Name.Vi}: thư về việc hạn chế người biết không nêu nội dung, nên lời nhắc này không được gửi.",
                    $"{schedule.Name.En}: emails about restricted tasks contain no details, so this message "
                        + "will not be sent."
                );
            foreach (var (path, _) in schedule.Recipients.Where(recipient => recipient.To != ScheduledReminder.Handler))
                yield return Warning(
                    schedule.Node,
                    path,
                    $"{schedule.Name.Vi}: đây là việc hạn chế người biết, nên người không xử lý có thể không được nhắc.",
                    $"{schedule.Name.En}: this task is restricted, so people other than the assignee might "
                        + "not be reminded."
                );
        }
    }

    private IEnumerable<DefinitionProblem> CheckMails(WorkflowGraph graph)
    {
        IEnumerable<(string? Node, string Path, string? Ladder)> schedules =
        [
            .. graph.Steps.Select(step => ((string?)step.Id, "deadline.ladder", step.Deadline?.Ladder)),
            .. graph
                .Definition.Spans.Index()
                .Select(span => ((string?)null, $"spans[#{span.Index}].ladder", span.Item.Ladder)),
        ];
        foreach (var (node, path, id) in schedules)
            if (
                graph.Facts.Rule(id)?.Content is ReminderScheduleRule { Ladder: var reminderSchedule }
                && reminderSchedule.Rungs.SelectMany(reminder => reminder.To).Any(to => to != ScheduledReminder.Handler)
            )
                yield return Warning(
                    node,
                    path,
                    $"{DescribePlace(graph, node).Vi}: mốc nhắc “{id}” báo cả người không xử lý; hồ sơ này chỉ nhắc người xử lý.",
                    $"{DescribePlace(graph, node).En}: the reminder schedule “{id}” includes other recipients, but in "
                        + "a restricted case only the assignee is reminded."
                );

        var assignees = graph.Steps.SelectMany(step => step.Who).SelectMany(WithFallbacks).ToArray();
        foreach (var notice in graph.Definition.Nodes.Values)
        foreach (var (index, to) in notice.MailsTo.Index())
            if (
                WithFallbacks(to)
                    .Any(who =>
                        who.Members is not null
                        || who.Every
                        || !assignees.Any(handler =>
                            (handler.Role, handler.Of, handler.Person) == (who.Role, who.Of, who.Person)
                        )
                    )
            )
                yield return Warning(
                    notice.Id,
                    $"to[#{index}]",
                    $"{DescribePlace(notice).Vi}: thư gửi cho người không có việc trong hồ sơ, nên sẽ không được gửi.",
                    $"{DescribePlace(notice).En}: the email will not be sent, because the recipient has no task in the case."
                );
    }

    private IEnumerable<DefinitionProblem> CheckRelatedCases(WorkflowGraph graph)
    {
        foreach (var (index, related) in graph.Definition.Related.Index())
            if (
                graph.Facts.Procedures?.Invoke(related.Procedure) is { } other
                && (other.Class.IsNeedToKnow() || graph.Definition.HasCircle)
            )
                yield return Warning(
                    null,
                    $"related[#{index}].procedure",
                    $"“{other.Name.Vi}”: hồ sơ chỉ người cần biết mới được xem và hồ sơ khác không hỏi nhau.",
                    $"“{other.Name.En}”: restricted and unrestricted cases cannot refer to each other."
                );
    }

    private static IEnumerable<Who> WithFallbacks(Who who) =>
        who.OrElse is { } other ? WithFallbacks(other).Prepend(who) : [who];
}
