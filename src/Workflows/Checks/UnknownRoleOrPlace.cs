using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A post, a body or a place that is not known.</summary>
internal sealed class UnknownRoleOrPlace() : ErrorCheck("unknown-role-or-place")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        CheckPosts(graph).Concat(CheckStepsAndPapers(graph));

    private IEnumerable<DefinitionProblem> CheckPosts(WorkflowGraph graph)
    {
        var known = graph.Facts.Known;
        foreach (var (node, path, who) in PostsIn(graph))
        {
            var isNotice = node is not null && !graph.Definition[node].MailsTo.IsEmpty;
            if (who.Role is { } role && !known.Roles.IsKnown(role))
                yield return UnknownPost(graph, node, $"{path}.role", role);
            if (who.Members is { } members)
            {
                if (!Places.IsKnown(members))
                    yield return UnknownPlace(graph, node, $"{path}.members", members);
                else if (!isNotice)
                    yield return Error(
                        node,
                        $"{path}.members",
                        $"{DescribePlace(graph, node).Vi}: chỉ thư thông báo gửi được cho mọi đảng viên của một tổ chức.",
                        $"{DescribePlace(graph, node).En}: only a notice can be sent to all members of an organisation."
                    );
            }
            if (who.Every && (who.Of is not (Places.Cell or Places.Grassroots) || !isNotice))
                yield return Error(
                    node,
                    $"{path}.every",
                    $"{DescribePlace(graph, node).Vi}: chỉ thư thông báo gửi được cho mọi chi bộ hoặc mọi đảng ủy cơ sở.",
                    $"{DescribePlace(graph, node).En}: only a notice can be sent to every cell or every grassroots committee."
                );
            if (who.Under is { } under && !Places.IsKnown(under))
                yield return UnknownPlace(graph, node, $"{path}.under", under);
            if (who.Of is { } of && !Places.IsKnown(of) && !Places.IsPath(of))
                yield return UnknownPlace(graph, node, $"{path}.of", of);
        }
    }

    private IEnumerable<DefinitionProblem> CheckStepsAndPapers(WorkflowGraph graph)
    {
        var known = graph.Facts.Known;
        foreach (var (node, use) in graph.Uses)
            if (use is PlaceUse { Word: var place } && !Places.IsKnown(place))
                yield return UnknownPlace(graph, node.Id, use.Path, place);
            else if (
                use is KindUse { OfBody: { } body, Votes: var votes }
                && !(votes ? known.Bodies.Drawn.Contains(body) : known.Bodies.IsKnown(body))
            )
                yield return Error(
                    node.Id,
                    use.Path,
                    $"{DescribePlace(node).Vi}: không có tập thể {(votes ? "biểu quyết " : "")}“{body}”.",
                    $"{DescribePlace(node).En}: there is no {(votes ? "voting " : "")}body “{body}”."
                );
            else if (use is KindUse { OfPost: { } post } && !known.Roles.IsKnown(post))
                yield return UnknownPost(graph, node.Id, use.Path, post);
        foreach (var (node, path, paper) in graph.Papers)
        {
            if (
                paper.Issuer is not (IssuedDocument.Handler or PrintedPaper.Body or "")
                && !Places.IsKnown(paper.Issuer)
            )
                yield return UnknownPlace(graph, node, $"{path}.issuer", paper.Issuer);
            if (paper.Signs is { } signs && !known.Roles.IsKnown(signs))
                yield return UnknownPost(graph, node, $"{path}.signs", signs);
        }
    }

    /// <summary>Returns every post that a definition names, including the fallback posts.</summary>
    internal static IEnumerable<(string? Node, string Path, Who Who)> PostsIn(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        List<(string? Node, string Path, ImmutableArray<Who> Who)> lists = [(null, "start.who", definition.Start.Who)];
        foreach (var (index, opening) in definition.Start.Openings.Index())
            lists.Add((null, $"start.openings[#{index}].alert.to", opening.AlertTo));
        foreach (var (index, opening) in definition.Start.Openings.Index())
            lists.Add((null, $"start.openings[#{index}].suggest.to", opening.Suggest?.To ?? []));
        foreach (var (index, span) in definition.Spans.Index())
        {
            lists.Add((null, $"spans[#{index}].who", span.Who));
            lists.Add((null, $"spans[#{index}].extendedBy", span.ExtendedBy));
        }
        foreach (var (index, interrupt) in definition.Interrupts.Index())
            lists.Add((null, $"interrupts[#{index}].who", interrupt.Who));
        foreach (var step in graph.Steps)
            lists.Add((step.Id, "who", step.Who));
        foreach (var step in graph.Steps)
        foreach (var reminder in step.Reminders)
            lists.Add((step.Id, $"reminders[{reminder.Id}].to", reminder.To));
        foreach (var (node, use) in graph.UsesOf<PostsUse>())
            lists.Add((node.Id, use.Path, use.Who));

        foreach (var (node, path, all) in lists)
        foreach (var (index, first) in all.Index())
        {
            var at = $"{path}[#{index}]";
            for (var who = first; who is not null; (who, at) = (who.OrElse, $"{at}.orElse"))
                yield return (node, at, who);
        }
        foreach (var schedule in graph.Schedules)
        foreach (var (path, who) in schedule.Posts)
            yield return (schedule.Node, path, who);
    }

    private DefinitionProblem UnknownPost(WorkflowGraph graph, string? node, string path, string post) =>
        Error(
            node,
            path,
            $"{DescribePlace(graph, node).Vi}: không có chức danh “{post}”.",
            $"{DescribePlace(graph, node).En}: there is no post “{post}”."
        );

    private DefinitionProblem UnknownPlace(WorkflowGraph graph, string? node, string path, string place) =>
        Error(
            node,
            path,
            $"{DescribePlace(graph, node).Vi}: không có nơi “{place}”.",
            $"{DescribePlace(graph, node).En}: there is no level “{place}”."
        );
}
