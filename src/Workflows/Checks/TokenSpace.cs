using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// The possible positions of a case's tokens. It follows the engine's semantics (docs/reference/engine.md#tokens) but
/// ignores people, forms and dates. At every choice it tries all options. A state is the situation after a step, when
/// every token waits.
/// </summary>
/// <param name="isExcluded">true for a step and outcome that must not be taken, to find where a case can get without them</param>
internal sealed class TokenSpace(Definition definition, Func<string, string, bool>? isExcluded = null)
{
    /// <summary>The forks whose branches are explored one after the other, instead of in every order.</summary>
    public HashSet<string> IndependentForks { get; init; } = [];

    /// <summary>A token: its node, its scope, and the node that it came from. Joins that wait for all lines need the last one.</summary>
    internal readonly record struct Token(string Node, Scope? Scope, string? Via);

    /// <summary>A fork that was opened, inside another one or in the case itself.</summary>
    internal sealed class Scope(string fork, Scope? parent)
    {
        public string Fork => fork;
        public Scope? Parent => parent;

        public bool IsWithin(Scope? outer)
        {
            if (outer is null)
                return true;
            for (var at = this; at is not null; at = at.Parent)
                if (ReferenceEquals(at, outer))
                    return true;
            return false;
        }
    }

    /// <summary>A possible result of a step: the tokens that wait. Without tokens, the case is over.</summary>
    /// <param name="Starved">the join that waited for a branch which can no longer come</param>
    /// <param name="IsParked">a port without a line: the token waits for an administrator</param>
    internal sealed record State(ImmutableArray<Token> Tokens, string? Starved = null, bool IsParked = false)
    {
        public static readonly State Over = new([]);

        /// <summary>A key that is equal for states with the same possible future.</summary>
        public string Key { get; } = string.Join('|', Tokens.Select(KeyOf).Order(StringComparer.Ordinal));

        private static string KeyOf(Token token)
        {
            var name = token.Via is null ? token.Node : $"{token.Node}<{token.Via}";
            for (var scope = token.Scope; scope is not null; scope = scope.Parent)
                name += $"/{scope.Fork}";
            return name;
        }
    }

    /// <summary>The nodes that any token has reached.</summary>
    public HashSet<string> Visited { get; } = [];

    /// <summary>True if the limit on tokens or moves was reached, so the result is incomplete.</summary>
    public bool IsExhausted { get; private set; }

    /// <summary>Returns the states that can result from placing a token at a node.</summary>
    /// <param name="host">the step to which this side path belongs; a return to that step ends the path</param>
    public IEnumerable<State> Begin(string node, string? host = null) => Settle([], [new(node, null, null)], host);

    /// <summary>Returns the indexes of the tokens that can move. The others wait at a join.</summary>
    public int[] ActiveIndexes(State state) =>
        [.. Enumerable.Range(0, state.Tokens.Length).Where(at => definition[state.Tokens[at].Node] is not FlowJoin)];

    /// <summary>
    /// Returns all possible next states. If a token can move without affecting the others, only that token moves.
    /// This does not change what can happen later.
    /// </summary>
    public IEnumerable<State> Next(State state, int[] activeIndexes, string? host = null)
    {
        // the token that moved last goes on, so that one branch is finished before the next begins
        var independent = Array.FindLastIndex(activeIndexes, at =>
            IsIndependent(state.Tokens[at]) && !HasExcludedOutcome(state.Tokens[at].Node)
        );
        return (independent < 0 ? activeIndexes : [activeIndexes[independent]])
            .SelectMany(at => ResultsOfCompleting(state, at, host))
            .Select(next => next.State);
    }

    private bool HasExcludedOutcome(string node) =>
        isExcluded is not null
        && definition[node] is HumanStep step
        && step.Outcomes.Any(outcome => isExcluded(node, outcome.Id));

    /// <summary>Returns every possible result of completing the node at a token, by outcome. A return also names its target.</summary>
    public IEnumerable<(string Port, string? Target, State State)> ResultsOfCompleting(
        State state,
        int tokenIndex,
        string? host = null
    )
    {
        var token = state.Tokens[tokenIndex];
        var others = state.Tokens.RemoveAt(tokenIndex);
        if (definition[token.Node] is not HumanStep step)
        {
            foreach (var ports in definition[token.Node].PortCombinations)
            foreach (var next in Leave(token, ports, others, host))
                yield return (ports.FirstOrDefault(""), null, next);
            yield break;
        }
        if (step.OnlyWhen is not null && definition.PortWhenSkipped(step) is { } onward)
            foreach (var next in Leave(token, [onward], others, host))
                yield return (Node.Skipped, null, next);
        foreach (var outcome in step.Outcomes.Where(outcome => isExcluded?.Invoke(step.Id, outcome.Id) != true))
        {
            foreach (var target in outcome.ReturnsTo.Where(definition.Nodes.ContainsKey))
            foreach (var next in GoBack(token, target, others, host))
                yield return (outcome.Id, target, next);
            if (outcome.SuspendsUntil is not null)
                yield return (outcome.Id, null, state);
            else if (
                definition.Map.From(token.Node, outcome.Id).IsEmpty
                && (!outcome.ReturnsTo.IsEmpty || outcome.ExtendsHost is not null)
            )
            {
                if (outcome.ExtendsHost is not null)
                    foreach (var next in Settle(others, [], host))
                        yield return (outcome.Id, null, next);
            }
            else
                foreach (var next in Leave(token, [outcome.Id], others, host))
                    yield return (outcome.Id, null, next);
        }
        if (step.Reroute is { } reroute && definition.Nodes.ContainsKey(reroute))
            foreach (var next in GoBack(token, reroute, others, host))
                yield return ("rerouted", reroute, next);
    }

    /// <summary>
    /// Checks whether completing the node moves only this token, inside its branch.
    /// If so, the other tokens can wait without changing what can happen later.
    /// </summary>
    private bool IsIndependent(Token token)
    {
        if (token.Scope is null)
            return false;
        if (IsInIndependentForks(token))
            return true;
        var key = (token.Scope.Fork, token.Node);
        return independenceCache.TryGetValue(key, out var cached)
            ? cached
            : independenceCache[key] = IsIndependent(key);
    }

    private bool IsInIndependentForks(Token token) =>
        token.Scope is not null && SelfAndAncestors(token.Scope).All(scope => IndependentForks.Contains(scope.Fork));

    /// <summary>Whether the token's next move is a choice that can be tried later, alone. Trying all choices together would multiply them.</summary>
    private bool CanChooseLater(Token token) =>
        definition[token.Node] is FlowDecision or FlowSwitch && IsInIndependentForks(token);

    private readonly Dictionary<(string Fork, string Node), bool> independenceCache = [];

    private bool IsIndependent((string Fork, string Node) at) =>
        definition[at.Node] switch
        {
            HumanStep step => step.Reroute is null
                && step.Outcomes.All(outcome =>
                    outcome.ReturnsTo.All(to =>
                        definition.Forks.IsInside(at.Fork, to) && (to == at.Node || definition.Map.Leads(to, at.Node))
                    )
                    && definition.Map.From(at.Node, outcome.Id) is var lines
                    && lines.Length <= 1
                    && lines.All(line => StaysIndependent(at.Fork, line.To, []))
                ),
            { Holds: true } node => node.Ports.All(port =>
                definition.Map.From(at.Node, port) is [var line] && StaysIndependent(at.Fork, line.To, [])
            ),
            _ => false,
        };

    private bool StaysIndependent(string fork, string node, ImmutableHashSet<string> seen) =>
        definition[node] switch
        {
            { Holds: true } => true,
            _ when seen.Contains(node) => true,
            // one token goes on by one line
            { Ports.IsEmpty: false }
            and not (FlowJoin or FlowFork) when definition[node].PortCombinations.All(ports => ports.Length == 1) =>
                definition[node]
                    .Ports.All(port =>
                        definition.Map.From(node, port) is [var line] && StaysIndependent(fork, line.To, seen.Add(node))
                    ),
            _ => false,
        };

    private List<State> Leave(Token token, ImmutableArray<string> ports, ImmutableArray<Token> others, string? host) =>
        TokensLeaving(token, ports) is { } arriving ? Settle(others, arriving, host) : [Parked(others)];

    private static State Parked(ImmutableArray<Token> others) => new(others) { IsParked = true };

    /// <summary>The tokens that leave by these ports; null: a port without a line.</summary>
    private ImmutableArray<Token>? TokensLeaving(Token token, IReadOnlyCollection<string> ports)
    {
        var lines = ports.Select(port => definition.Map.From(token.Node, port)).ToArray();
        if (lines.Length == 0 || lines.Any(portLines => portLines.IsEmpty))
            return null;
        if (lines is [[var only]] && definition[token.Node] is not FlowFork)
            return [new(only.To, token.Scope, Via(only))];
        var scope = new Scope(token.Node, token.Scope);
        return [.. lines.SelectMany(portLines => portLines).Select(line => new Token(line.To, scope, Via(line)))];
    }

    private string? Via(Line line) => definition[line.To] is FlowJoin { Mode: JoinMode.WaitAll } ? line.From : null;

    private List<State> GoBack(Token token, string target, ImmutableArray<Token> others, string? host)
    {
        var forks = definition.Forks;
        var scope = token.Scope;
        while (scope is not null && forks.IsBefore(target, scope.Fork, null))
        {
            others = others.RemoveAll(other => IsIn(other, scope));
            scope = scope.Parent;
        }
        var targetScope = scope;
        var scopesToClose = others
            .SelectMany(other => SelfAndAncestors(other.Scope))
            .Where(otherScope =>
                !ReferenceEquals(otherScope, targetScope)
                && otherScope.IsWithin(targetScope)
                && token.Scope?.IsWithin(otherScope) != true
                && forks.IsBefore(target, otherScope.Fork, targetScope?.Fork)
            )
            .ToArray();
        foreach (var otherScope in scopesToClose)
            others = others.RemoveAll(other => IsIn(other, otherScope));
        return Settle(others, [new(target, targetScope, null)], host);
    }

    /// <summary>
    /// A branch that leads back to its own fork nests scopes without end, and each state takes longer to compute.
    /// </summary>
    private static bool IsNestedEndlessly(Token token) =>
        SelfAndAncestors(token.Scope).Count(scope => scope.Fork == token.Scope!.Fork) > MaxNestings;

    private const int MaxNestings = 3;

    private static bool IsIn(Token token, Scope? scope) => scope is null || token.Scope?.IsWithin(scope) == true;

    private static IEnumerable<Scope> SelfAndAncestors(Scope? scope)
    {
        for (; scope is not null; scope = scope.Parent)
            yield return scope;
    }

    /// <summary>Moves the arriving tokens until all of them wait, trying every answer of each condition. Then lets the joins continue.</summary>
    private List<State> Settle(ImmutableArray<Token> waiting, ImmutableArray<Token> arriving, string? host)
    {
        var found = new Dictionary<string, State>();
        var seen = new HashSet<string>();
        var open = new Stack<(ImmutableArray<Token> Waiting, ImmutableArray<Token> Arriving)>([(waiting, arriving)]);
        while (open.TryPop(out var current))
        {
            var tokenCount = current.Waiting.Length + current.Arriving.Length;
            workLeft -= tokenCount;
            if (tokenCount > MaxTokens || current.Arriving.Any(IsNestedEndlessly) || workLeft < 0)
            {
                IsExhausted = true;
                continue;
            }
            var isAutomatic =
                !current.Arriving.IsEmpty && definition[current.Arriving[0].Node] is not ({ Holds: true } or FlowJoin);
            // only automatic nodes can form a loop here
            if (isAutomatic && !seen.Add(new State(current.Waiting).Key + "!" + new State(current.Arriving).Key))
                continue;
            if (current.Arriving.IsEmpty)
            {
                var settled = FireReadyJoin(current.Waiting);
                if (settled.Onward is { } onward)
                    open.Push(onward);
                else
                    found.TryAdd(settled.State!.Key + settled.State.Starved, settled.State);
                continue;
            }
            var token = current.Arriving[0];
            var stillArriving = current.Arriving.RemoveAt(0);
            Visited.Add(token.Node);
            if (token.Node == host)
            {
                open.Push((current.Waiting, stillArriving));
                continue;
            }
            switch (definition[token.Node])
            {
                case { Holds: true } or FlowJoin:
                    open.Push((current.Waiting.Add(token), stillArriving));
                    break;
                case var _ when CanChooseLater(token):
                    open.Push((current.Waiting.Add(token), stillArriving));
                    break;
                case EndNode:
                    open.Push((current.Waiting, stillArriving));
                    break;
                case FinishNode:
                    found.TryAdd("", State.Over);
                    break;
                case UnknownNode:
                    found.TryAdd("parked", Parked(current.Waiting));
                    break;
                case var node:
                    foreach (var ports in node.PortCombinations)
                        if (TokensLeaving(token, ports) is { } next)
                            open.Push((current.Waiting, stillArriving.AddRange(next)));
                        else
                            found.TryAdd("parked", Parked(current.Waiting));
                    break;
            }
        }
        return [.. found.Values];
    }

    /// <summary>A case has more tokens than lines only when a fork inside a loop keeps creating them.</summary>
    private int MaxTokens => definition.Lines.Length + 1;

    /// <summary>The remaining budget. Each move costs one unit for each token in its state.</summary>
    private long workLeft = 1_000_000;

    /// <summary>Fires one join that is ready. If none is ready, the tokens stay unchanged.</summary>
    private (State? State, (ImmutableArray<Token>, ImmutableArray<Token>)? Onward) FireReadyJoin(
        ImmutableArray<Token> tokens
    )
    {
        var forks = definition.Forks;
        foreach (
            var gathered in tokens
                .Where(token => definition[token.Node] is FlowJoin)
                .GroupBy(token => (token.Node, Scope: GatheringScope(token)))
        )
        {
            var (node, scope) = gathered.Key;
            var mode = ((FlowJoin)definition[node]).Mode;
            var arrived = gathered.ToArray();
            var remaining = tokens.RemoveAll(token => token.Node == node && GatheringScope(token) == scope);
            var others = remaining.Where(token => IsIn(token, scope)).ToArray();
            var stillComing = others
                .Where(token =>
                    token.Node == node
                    || (
                        scope is null
                            ? definition.Map.CanReach(token.Node, node)
                            : forks.CanReachJoin(scope.Fork, token.Node, node)
                    )
                )
                .ToArray();
            var gathersScope = scope is not null && forks.Gathers(scope.Fork, node);
            var endsScope = scope is not null && forks.EndsScope(scope.Fork, node);
            var isReady = mode switch
            {
                JoinMode.WaitAllActive => stillComing.Length == 0,
                JoinMode.WaitAll => arrived.Select(token => token.Via).Distinct().Count()
                    >= definition.Map.CountIncoming(node)
                    || (!gathersScope && stillComing.Length == 0),
                JoinMode.WaitAny => true,
            };
            if (!isReady && stillComing.Length > 0)
                continue;
            if (!isReady)
                return (new State(remaining, node), null);
            if (mode == JoinMode.WaitAny)
                foreach (
                    var other in endsScope ? others
                    : gathersScope ? stillComing
                    : []
                )
                    remaining = remaining.Remove(other);
            var onward = arrived[0] with { Scope = endsScope ? scope!.Parent : scope };
            return TokensLeaving(onward, ["Done"]) is { } next ? (null, (remaining, next)) : (Parked(remaining), null);
        }
        return (new State(tokens), null);
    }

    private Scope? GatheringScope(Token token)
    {
        var gathering = token.Scope;
        for (var scope = token.Scope; scope is not null; scope = scope.Parent)
            if (definition.Forks.Gathers(scope.Fork, token.Node))
                gathering = scope;
        return gathering;
    }
}
