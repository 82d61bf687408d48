using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>
/// Runs a workflow in one place through every outcome that it can reach, filling in only the required fields. The workflow must have
/// passed the checks. See docs/reference/engine.md#the-rehearsal.
/// </summary>
public sealed class Rehearsal
{
    private readonly Definition definition;
    private readonly List<RehearsalFinding> findings = [];
    private readonly List<PaperMoment> papers = [];
    private readonly HashSet<string> reached = [];
    private readonly HashSet<string> reachedNodes = [];

    /// <param name="judge">may downgrade a dead end to a stop, given the case at that point</param>
    /// <param name="targets">the nodes that matter most, such as new steps</param>
    internal Rehearsal(
        Walk start,
        Func<Walk, RehearsalFinding, RehearsalFinding> judge,
        CancellationToken cancel,
        params IEnumerable<string> targets
    )
    {
        definition = start.Case.Definition;
        var explorer = new Explorer(definition, cancel);
        foreach (var walk in explorer.Explore(start, targets.Where(node => !reachedNodes.Contains(node))))
        {
            reachedNodes.UnionWith(walk.NewlyReached);
            foreach (var @event in walk.NewEvents)
                Record(walk, @event);
        }
        findings.AddRange(
            explorer
                .Stops.Where(stop => IsWorthReporting(stop.At, stop.Finding))
                .Select(stop => judge(stop.At, stop.Finding))
        );
        Moves = explorer.Moves;
        IsCutShort = explorer.IsCutShort;
    }

    /// <summary>The most serious finding of each step, with the shortest scenario.</summary>
    public ImmutableArray<RehearsalFinding> Findings =>
        [
            .. findings
                .OrderBy(finding => finding.Kind)
                .ThenBy(finding => finding.Steps.Count)
                .DistinctBy(finding => finding.Node),
        ];

    /// <summary>The moments at which papers were made. Only a host can print them.</summary>
    public IReadOnlyList<PaperMoment> Papers => papers;

    /// <summary>How many forms, waits and events were tried.</summary>
    public int Moves { get; }

    /// <summary>The workflow has more paths than one rehearsal tries.</summary>
    public bool IsCutShort { get; }

    /// <summary>The outcomes and branches that a case has taken, as "step:port".</summary>
    public IReadOnlySet<string> Reached => reached;

    /// <summary>The nodes at which a case has been. A skipped step does not count.</summary>
    public IReadOnlySet<string> ReachedNodes => reachedNodes;

    /// <summary>The nodes that are new in a draft, or that ask for or do something else than before.</summary>
    /// <param name="version">null: the procedure is new</param>
    public static ImmutableArray<string> ChangedNodes(Definition? version, Definition draft)
    {
        var inOrder = draft.Layout.Phases.SelectMany(phase => phase.Steps).Select(step => step.Id);
        return [.. version is null ? inOrder : inOrder.Except(NodeSources.UnchangedNodeIds(version, draft))];
    }

    /// <summary>Every outcome and branch of a workflow, as "step:port".</summary>
    public static IEnumerable<string> OutcomesOf(Definition workflow) =>
        from node in workflow.Nodes.Values
        where node is HumanStep or FlowDecision or FlowSwitch
        from port in node.Ports
        where port != HumanStep.Overdue
        select $"{node.Id}:{port}";

    /// <summary>Whether two versions have the same forms, conditions and lines. Then the later one brings no new dead end.</summary>
    public static bool HaveSamePaths(Definition version, Definition next)
    {
        return NodeSources.AreSame(version, next) && Routes(version).SetEquals(Routes(next));

        static HashSet<string> Routes(Definition workflow) =>
            [
                .. workflow.Lines.Select(line => line.ToString()),
                .. workflow.Terms.Select(term => $"{term.Key} = {term.Value.ToJson()}"),
                .. workflow.Interrupts.Select(interrupt => $"{interrupt.Id} > {interrupt.GoTo}"),
            ];
    }

    /// <summary>Rehearses a new case. Returns null if nobody can open one in this place about this subject.</summary>
    /// <param name="definitions">all procedures, with the workflow in place of its version in force</param>
    /// <exception cref="MissingPeopleException">The place lacks a person whom the rehearsal needs.</exception>
    public static Rehearsal? Run(
        Definition workflow,
        ScenarioGiven given,
        ScenarioSetting setting,
        IEnumerable<Definition> definitions,
        CancellationToken cancel
    ) => Towards([], workflow, given, setting, definitions, cancel);

    /// <summary>Like <see cref="Run"/>, but first chooses outcomes and values that lead to these nodes.</summary>
    public static Rehearsal? Towards(
        IEnumerable<string> targets,
        Definition workflow,
        ScenarioGiven given,
        ScenarioSetting setting,
        IEnumerable<Definition> definitions,
        CancellationToken cancel
    ) =>
        Open(workflow, given, setting, definitions, cancel) is { } opened
            ? new(opened, (_, finding) => finding, cancel, targets)
            : null;

    internal static Walk? Open(
        Definition workflow,
        ScenarioGiven given,
        ScenarioSetting setting,
        IEnumerable<Definition> definitions,
        CancellationToken cancel
    )
    {
        var variant = new ScenarioCase("", given, []);
        var scenario = new Scenario(0, "", workflow.Id, [variant]);
        var empty = new Walk(ScenarioRun.Run(scenario, variant, setting, definitions, checksReplay: false, cancel), []);
        return workflow
            .Start.Who.Where(who => who.Role is not null)
            .Select(who => $"{who.Role}@{who.Of}")
            .Prepend(null)
            .Select(opener => empty.Then(new() { Do = "open", By = opener }))
            .FirstOrDefault(opened => opened.Failure is null);
    }

    /// <summary>If another path has taken the step's first outcome, a refused form only shows that the invented answers do not fit together.</summary>
    private bool IsWorthReporting(Walk at, RehearsalFinding finding) =>
        finding.Kind == FindingKind.DeadEnd
        || at.Failure is null
        || !reached.Contains($"{finding.Node}:{definition[finding.Node].Ports[0]}");

    private void Record(Walk walk, CaseEvent @event)
    {
        switch (@event)
        {
            case RouteTaken route:
                reached.Add($"{route.Node}:{route.Port}");
                break;
            case WorkItemCompleted done:
                reached.Add($"{done.Step}:{done.Outcome}");
                if (definition.Papers.Any(paper => paper.IsOf(done.Step, done.Outcome)))
                    papers.Add(new(done.Step, walk.Run, walk.Steps));
                break;
            case NoticeSent { To.IsEmpty: true } notice
                when definition.Nodes.GetValueOrDefault(notice.Step) is { MailsTo.IsEmpty: false } node:
                Text sentence = new(
                    $"Thông báo “{node.Label.Vi}” không đến ai: người nhận để trống, không có ở nơi này hoặc chưa có tài khoản.",
                    $"The notice “{node.Label.En}” will not reach anyone: the recipient is not set, does not "
                        + "exist here or has no account."
                );
                findings.Add(new(FindingKind.NoticeToNobody, node.Id, sentence, walk.Steps));
                break;
        }
    }
}
