using Procedures.Deadlines;
using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>
/// Finds a schedule that reminds no leader. Restricted work is exempt, because leaders may have no access to it.
/// </summary>
internal sealed class NoLeaderReminded() : WarningCheck("no-leader-reminded")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        from schedule in graph.Schedules
        where schedule is { CanBeLate: true, IsRestricted: false }
        where schedule.Recipients.All(recipient => recipient.To != ScheduledReminder.Head)
        where !schedule.Posts.Any(post => graph.Facts.Known.Roles.Leading.Contains(post.Who.Role!))
        select Warning(
            schedule.Node,
            schedule.Path,
            $"{schedule.Name.Vi}: không lần nhắc nào báo lãnh đạo. Đề nghị thêm một lần nhắc sau hạn cho người đứng đầu.",
            $"{schedule.Name.En}: no reminder goes to a leader. Add one for the head of the unit after the due date."
        );
}
