using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds mistakes in a step, outcome or event that opens cases of a procedure: the procedure is not published, it lacks the named fields or
/// steps, or the case would wait for ever.
/// </summary>
internal sealed class OpenedProcedure() : ErrorCheck("opened-procedure")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        [
            .. graph
                .Definition.Nodes.Values.Where(node => node.Campaign is not null)
                .SelectMany(node => Find(graph, node, node.Campaign!)),
            .. graph.Steps.SelectMany(step =>
                step.Outcomes.SelectMany(outcome =>
                    CheckSequels(graph, step.Id, $"outcomes[{outcome.Id}].opens", outcome.Opens)
                )
            ),
            .. graph
                .Definition.Interrupts.Index()
                .SelectMany(indexed =>
                    CheckSequels(graph, null, $"interrupts[#{indexed.Index}].opens", indexed.Item.Opens)
                ),
        ];

    private IEnumerable<DefinitionProblem> CheckSequels(
        WorkflowGraph graph,
        string? node,
        string path,
        ImmutableArray<Sequel> opens
    ) =>
        graph.Facts.Procedures is not { } findLatestVersion
            ? []
            : opens
                .Index()
                .SelectMany(indexed =>
                    // a case may open the next case of its own procedure
                    (
                        indexed.Item.Procedure == graph.Definition.Id
                            ? graph.Definition
                            : findLatestVersion(indexed.Item.Procedure)
                    )
                        is not { } target
                        ? [NotPublished(graph, node, $"{path}[#{indexed.Index}].procedure", indexed.Item.Procedure)]
                        : UnknownFields(graph, node, $"{path}[#{indexed.Index}]", target, indexed.Item.Data.Keys)
                );

    private DefinitionProblem NotPublished(WorkflowGraph graph, string? node, string path, string procedure) =>
        Error(
            node,
            path,
            $"{DescribePlace(graph, node).Vi}: quy trình “{procedure}” chưa được công bố.",
            $"{DescribePlace(graph, node).En}: the procedure “{procedure}” is not published."
        );

    /// <summary>Reports values that are passed to fields which the first form does not have.</summary>
    private IEnumerable<DefinitionProblem> UnknownFields(
        WorkflowGraph graph,
        string? node,
        string path,
        Definition target,
        IEnumerable<string> fieldIds
    ) =>
        target.FirstHumanStep() is not { } form
            ? []
            : fieldIds
                .Where(field => form.Field(field) is null)
                .Select(field =>
                    Error(
                        node,
                        $"{path}.data.{field}",
                        $"{DescribePlace(graph, node).Vi}: biểu mẫu đầu của “{target.Name.Vi}” không có mục “{field}”.",
                        $"{DescribePlace(graph, node).En}: the first form of “{target.Name.En}” has no field “{field}”."
                    )
                );

    private IEnumerable<DefinitionProblem> Find(WorkflowGraph graph, Node node, Campaign campaign)
    {
        if (campaign is { Waits: Campaign.All, Until: null })
            yield return Warning(
                node.Id,
                "until",
                $"{DescribePlace(node).Vi} chờ tất cả mà không có ngày kết thúc; một hồ sơ bỏ quên sẽ giữ lại cả đợt.",
                $"{DescribePlace(node).En} waits for all sub-cases and has no end date. One forgotten case will hold up "
                    + "the whole campaign."
            );
        foreach (
            var (path, of) in campaign
                .Milestones.Select(milestone => ($"milestones[{milestone.Id}].of", milestone.Of))
                .Concat(campaign.Results.Select(named => ($"results[{named.Id}].of", named.Of)))
        )
            if (of is not null && campaign.Opens.All(opens => opens.Procedure != of))
                yield return Error(
                    node.Id,
                    path,
                    $"{DescribePlace(node).Vi} không mở quy trình “{of}”.",
                    $"{DescribePlace(node).En} does not open “{of}”."
                );
        if (
            campaign.Noted is { } noted
            && (RecordKinds.Find(noted.Record) is not { } kind || kind.Values.All(value => value.Id != noted.Reason))
        )
            yield return Error(
                node.Id,
                "noted",
                $"{DescribePlace(node).Vi}: loại ghi nhận “{noted.Record}” không có giá trị “{noted.Reason}”.",
                $"{DescribePlace(node).En}: the record type “{noted.Record}” has no field “{noted.Reason}”."
            );
        if (graph.Facts.Procedures is not { } findLatestVersion)
            yield break;
        foreach (var (index, opens) in campaign.Opens.Index())
        {
            if (opens.Procedure == graph.Definition.Id)
            {
                yield return Error(
                    node.Id,
                    $"opens[#{index}].procedure",
                    $"{DescribePlace(node).Vi} mở chính quy trình này.",
                    $"{DescribePlace(node).En} opens the procedure it belongs to."
                );
                continue;
            }
            if ((opens.Drawn ?? findLatestVersion(opens.Procedure)) is not { } target)
            {
                yield return NotPublished(graph, node.Id, $"opens[#{index}].procedure", opens.Procedure);
                continue;
            }
            foreach (var problem in UnknownFields(graph, node.Id, $"opens[#{index}]", target, opens.Data.Keys))
                yield return problem;
            foreach (var problem in CheckMilestones(node, campaign, target))
                yield return problem;
            foreach (
                var (column, path) in campaign
                    .Table?.Columns.SelectMany(column =>
                        new[] { column.Of, column.Typed }.Distinct().Select(path => (column, path))
                    )
                    .Where(entry => !HasValueAt(entry.path, target, graph.Facts.Known.Roles))
                    ?? []
            )
                yield return Error(
                    node.Id,
                    $"table.columns[{column.Id}].{(path == column.Of ? "of" : "typed")}",
                    $"{DescribePlace(node).Vi}: “{target.Name.Vi}” không có “{path}”.",
                    $"{DescribePlace(node).En}: “{target.Name.En}” has no “{path}”."
                );
        }
    }

    private IEnumerable<DefinitionProblem> CheckMilestones(Node node, Campaign campaign, Definition target)
    {
        string? previousStep = null;
        foreach (var milestone in campaign.Milestones.Where(milestone => Campaign.AppliesTo(milestone.Of, target.Id)))
        {
            foreach (var reached in milestone.Reached.Where(reached => !HasStepOrOutcome(target, reached)))
                yield return Error(
                    node.Id,
                    $"milestones[{milestone.Id}].reached",
                    $"{DescribePlace(node).Vi}: “{target.Name.Vi}” không có bước “{reached}”.",
                    $"{DescribePlace(node).En}: “{target.Name.En}” has no step “{reached}”."
                );
            if (
                milestone.Reached.Select(reached => reached.Split('.')[0]).FirstOrDefault(target.Nodes.ContainsKey)
                is not { } step
            )
                continue;
            if (
                previousStep is not null
                && previousStep != step
                && target.Map.Leads(step, previousStep)
                && !target.Map.Leads(previousStep, step)
            )
                yield return Warning(
                    node.Id,
                    $"milestones[{milestone.Id}]",
                    $"{DescribePlace(node).Vi}: mốc “{milestone.Label.Vi}” đạt trước mốc đứng trên nó.",
                    $"{DescribePlace(node).En}: “{milestone.Label.En}” is reached before the milestone above it."
                );
            previousStep = step;
        }
    }

    private static bool HasValueAt(string path, Definition target, Organisations.Roles roles) =>
        SystemPaths.Find(path, roles) is not null
        || path.Split('.', 2) is [var step, var field]
            && (
                step == "terms"
                    ? target.Terms.ContainsKey(field)
                    : target.Nodes.GetValueOrDefault(step) is HumanStep human && human.Field(field) is not null
            );

    private static bool HasStepOrOutcome(Definition target, string reached) =>
        (
            reached.StartsWith(Milestone.Opened, StringComparison.Ordinal)
                ? [reached[Milestone.Opened.Length..]]
                : reached.Split('.')
        )
            is [var step, .. var rest]
        && target.Nodes.GetValueOrDefault(step) is HumanStep human
        && (rest is not [var outcome] || human.Outcome(outcome) is not null);
}
