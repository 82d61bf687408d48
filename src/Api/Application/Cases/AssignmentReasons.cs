using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>Says why a task is the viewer's: "vì đồng chí là bí thư chi bộ".</summary>
internal static class AssignmentReasons
{
    /// <summary>The engine's value for an assignee who has the task by name, not by post.</summary>
    private const string AsPerson = "person";

    public static string Describe(ImmutableArray<Assignee> assignees, bool isConfirmer, ViewContext context)
    {
        if (assignees.FirstOrDefault(assignee => assignee.Person == context.Viewer.Person) is not { } assignment)
            return DescribeWaitingFor(assignees.Select(assignee => assignee.Role), context);
        return isConfirmer
            ? context.Say("vì đồng chí được chọn làm người xác nhận", "because you were chosen to confirm the result")
            : Describe(assignment.Role, assignment.How, context);
    }

    public static string Describe(string role, string how, ViewContext context)
    {
        var post = context.RoleInSentence(role);
        return how switch
        {
            Holder.AsSubstitute => context.Say(
                $"vì đồng chí được phân công thay {post} đang vắng",
                $"because you are standing in for the {post}, who is away"
            ),
            Holder.AsDeputy => context.Say(
                $"vì đồng chí là {post}, làm thay cấp trưởng",
                $"because you are the {post} and are acting for the head"
            ),
            Holder.Colleague => context.Say("vì việc này được giao cho đồng chí", "because it was assigned to you"),
            Holder.OnBehalf => context.Say(
                $"nhập thay, vì đồng chí là {post} và đơn vị chưa có người giữ việc này",
                $"on the unit's behalf, because you are the {post} and the post there is vacant"
            ),
            AsPerson when context.Organisations.Roles.IsCasePerson(role) => context.Say(
                $"vì đồng chí là {post} trong hồ sơ này",
                $"because you are the {post} in this case"
            ),
            AsPerson => context.Say("vì hồ sơ nêu tên đồng chí", "because you are named in the case"),
            _ => context.Say($"vì đồng chí là {post}", $"because you are the {post}"),
        };
    }

    /// <summary>For a row of a list: "thay bí thư chi bộ". Null unless the viewer works in somebody's place.</summary>
    public static string? DescribeBriefly(string role, string? how, ViewContext context)
    {
        var post = context.RoleInSentence(role);
        return how switch
        {
            Holder.AsSubstitute => context.Say($"thay {post}", $"standing in for the {post}"),
            Holder.AsDeputy => context.Say("làm thay cấp trưởng", "acting for the head"),
            Holder.Colleague => context.Say("được giao cho đồng chí", "assigned to you"),
            Holder.OnBehalf => context.Say("nhập thay", "on the unit's behalf"),
            _ => null,
        };
    }

    /// <summary>"đang chờ bí thư đảng ủy".</summary>
    public static string DescribeWaitingFor(IEnumerable<string> roles, ViewContext context)
    {
        var names = string.Join(context.Say(", ", " or the "), roles.Distinct().Select(context.RoleInSentence));
        return names.Length == 0 ? "" : context.Say($"đang chờ {names}", $"waiting for the {names}");
    }
}
