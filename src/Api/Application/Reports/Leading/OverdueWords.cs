using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>Describes where overdue tasks are stuck.</summary>
internal static class OverdueWords
{
    /// <summary>Names the step with the most overdue tasks, and its main assignee.</summary>
    public static string DescribeCause(OverdueGroup group, OverdueTasks late, ViewContext context)
    {
        var largest = late.BySteps(group)[0].Items;
        var step = context.Say(late.StepName(largest[0]));
        var procedure = context.Say(late.ProcedureName(largest[0]));
        var place = procedure.Contains(step, StringComparison.Ordinal) ? $"“{step}”" : $"“{step}” ({procedure})";
        var which = largest.Count switch
        {
            1 when group.Items.Count == 1 => context.Say("đang", "the task is"),
            1 => context.Say("việc lâu nhất", "the oldest is"),
            var count when count == group.Items.Count => context.Say("tất cả đều", "all are"),
            var count => context.Say($"{context.Number(count)} việc", $"{context.Number(count)} are"),
        };
        var stuck = context.Say($"{which} ở bước {place}", $"{which} at the step {place}");
        return SituationWords.JoinNonEmpty(stuck, DescribeMainAssignee(AssigneeTasks.Group(largest), group, context));
    }

    /// <summary>Names the main assignee, or counts the assignees. Empty if there are none.</summary>
    public static string DescribeAssignees(OverdueGroup group, ViewContext context)
    {
        var assignees = AssigneeTasks.Group(group.Items);
        if (assignees.Length == 0)
            return "";
        var people = context.Number(assignees.Length);
        return DescribeMainAssignee(assignees, group, context)
            ?? context.Say($"do {people} người giữ", $"assigned to {people} people");
    }

    /// <summary>Names the person with the most tasks. Null if there is a tie.</summary>
    /// <param name="listed">the tasks in the linked list; the person's count covers all of them</param>
    private static string? DescribeMainAssignee(AssigneeTasks[] assignees, OverdueGroup listed, ViewContext context)
    {
        if (assignees is not [var largest, ..] || assignees.ElementAtOrDefault(1)?.Items.Count == largest.Items.Count)
            return null;
        var count = listed.Items.Count(item => item.IsAssignedTo(largest.Person));
        var sentence = context.Say(
            $"{largest.Assignee.Name} giữ {count} việc",
            $"{Plural.Format(count, "task")} assigned to {largest.Assignee.Name}"
        );
        return count == largest.Items.Count
            ? sentence
            : sentence + context.Say(", kể cả ở bước khác", ", including those at other steps");
    }
}
