using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Follows one version of a workflow from its start, along the outcomes that a case has recorded, to see whether that leads to where
/// the case waits. It changes nothing.
/// </summary>
internal sealed class CaseWalk
{
    private readonly Run run;
    private readonly RoutesTaken taken;
    private readonly Func<Token, string> placeOf;
    private readonly Func<Node, bool> keepsRoute;
    private readonly ForwardOrder order;
    private readonly ILookup<string, Token> waiting;
    private readonly Queue<string> arriving = [];
    private readonly Dictionary<string, int> arrivals = [];
    private readonly List<string> missed = [];
    private readonly List<Node> passed = [];

    /// <param name="run">the case under the version to follow</param>
    /// <param name="placeOf">the node of that version at which a token waits</param>
    /// <param name="keepsRoute">whether the route that the case took at a node still applies; if not, its conditions
    /// are evaluated now</param>
    public CaseWalk(Run run, RoutesTaken taken, Func<Token, string> placeOf, Func<Node, bool> keepsRoute)
    {
        this.run = run;
        this.taken = taken;
        this.placeOf = placeOf;
        this.keepsRoute = keepsRoute;
        order = new(Definition);
        waiting = run.State.Tokens.Values.ToLookup(placeOf);
        foreach (var entrance in EntryNodes())
            arriving.Enqueue(entrance);
        while (arriving.TryDequeue(out var id))
        {
            arrivals[id] = arrivals.GetValueOrDefault(id) + 1;
            if (arrivals[id] == 1 && Definition.Nodes.TryGetValue(id, out var node))
                Visit(node);
        }
    }

    private Definition Definition => run.Definition;

    /// <summary>The nodes on the path that the case has neither done nor waits at.</summary>
    public IReadOnlyList<string> Missed => missed;

    /// <summary>The nodes that the case has done or gone through.</summary>
    public IReadOnlyList<Node> Passed => passed;

    /// <summary>The tokens to whose place the path does not lead.</summary>
    public IEnumerable<Token> Unreached =>
        waiting.Where(tokens => arrivals.GetValueOrDefault(tokens.Key) < tokens.Count()).SelectMany(tokens => tokens);

    /// <summary>The forks and joins whose branches do not fit the case's tokens, so that they would wait for ever or fire twice.</summary>
    public IEnumerable<string> Tangled =>
        passed
            .Where(node =>
                node is FlowJoin { Mode: not JoinMode.WaitAny } && missed.Any(step => Precedes(step, node.Id))
            )
            .Select(join => join.Id)
            .Concat(arrivals.Keys.Where(WaitsForMissingToken));

    /// <summary>Whether the node comes after a place where the case waits.</summary>
    public bool IsAhead(string node) => waiting.Any(tokens => IsOnMainPath(tokens) && Precedes(tokens.Key, node));

    /// <summary>Whether the case has done the node, and will come to it again.</summary>
    public bool WouldRepeat(Node node) =>
        DoesSomething(node) && HasDone(node) && !waiting.Contains(node.Id) && IsAhead(node.Id);

    /// <summary>Whether the node does more than choose or join paths.</summary>
    public static bool DoesSomething(Node node) =>
        node is not (StartNode or EndNode or FlowDecision or FlowSwitch or FlowFork or FlowJoin);

    /// <summary>The forks on the path that enclose other tokens than those which the case has in their branches.</summary>
    /// <param name="forkOf">the node of this version that stands for the fork of a scope</param>
    public IEnumerable<string> RegroupedForks(Func<BranchScope, string> forkOf)
    {
        var tokens = run.State.Tokens.Values.Where(token => token.Host is null).ToArray();
        var scopes = run.State.Scopes.Values.ToLookup(forkOf);
        var forks = passed
            .Select(node => node.Id)
            .Where(Definition.Forks.OpensScope)
            .Union(scopes.Select(fork => fork.Key));
        return forks.Where(IsRegrouped);

        bool IsRegrouped(string fork)
        {
            var inside = tokens.Where(token => Definition.Forks.IsInside(fork, placeOf(token))).ToArray();
            var inScope = tokens.Where(token => scopes[fork].Any(scope => run.IsWithin(token.Scope, scope.Id)));
            // a single token needs no scope, because its join has nothing to wait for
            return scopes.Contains(fork) ? !inside.SequenceEqual(inScope) : inside.Length > 1;
        }
    }

    /// <summary>The start, the targets of the interrupts that were raised, and the side paths that are open.</summary>
    private IEnumerable<string> EntryNodes()
    {
        var state = run.State;
        var targets = Definition
            .Interrupts.Where(interrupt => state.Visits.ContainsKey(interrupt.Id))
            .Select(interrupt => interrupt.GoTo)
            .OfType<string>();
        var sidePaths = state
            .WorkItems.Values.Where(item => state.Tokens.Values.Any(token => token.Host == item.Id))
            .SelectMany(item => Definition.Map.From(placeOf(state.Tokens[item.Token]), HumanStep.Overdue))
            .Select(line => line.To);
        return [Definition.First, .. targets.Distinct(), .. sidePaths];
    }

    private void Visit(Node node)
    {
        if (waiting.Contains(node.Id) && !node.Holds)
            return;
        var lastRoute = keepsRoute(node) ? taken.LastRouteAt(node.Id) : null;
        var route = lastRoute ?? run.RouteAt(node);
        if (route is [Node.Skipped])
        {
            Leave(node, [Definition.PortWhenSkipped(node) ?? Node.Skipped]);
            // the case does not wait where it would be skipped
            if (waiting.Contains(node.Id))
                missed.Add(node.Id);
        }
        else if (waiting.Contains(node.Id) || node is FlowJoin { Mode: not JoinMode.WaitAny } && IsAhead(node.Id))
        {
            return;
        }
        else if (DoesSomething(node) && !HasDone(node))
        {
            missed.Add(node.Id);
        }
        else
        {
            passed.Add(node);
            Leave(node, PortsOutOf(node, route));
        }
    }

    private bool HasDone(Node node) =>
        node is HumanStep
            ? run.IsDone(node.Id)
            : taken.HasLeft(node.Id) && taken.LastRouteAt(node.Id) is not [Node.Skipped];

    private ImmutableArray<string> PortsOutOf(Node node, ImmutableArray<string> route) =>
        node switch
        {
            HumanStep => [run.State.Visits[node.Id].Outcome],
            FlowDecision or FlowSwitch => route,
            _ => node.Ports,
        };

    private void Leave(Node node, ImmutableArray<string> ports)
    {
        foreach (var line in ports.SelectMany(port => Definition.Map.From(node.Id, port)))
            arriving.Enqueue(line.To);
    }

    /// <summary>Whether a join counts its branches, and one of them has arrived on this path but not in the case.</summary>
    private bool WaitsForMissingToken(string id) =>
        Definition.Nodes.GetValueOrDefault(id) is FlowJoin { Mode: JoinMode.WaitAll }
        && IsAhead(id)
        && arrivals[id] > waiting[id].Count();

    private bool Precedes(string node, string other) => order.From(node).Contains(other);

    private static bool IsOnMainPath(IEnumerable<Token> tokens) => tokens.Any(token => token.Host is null);
}
