using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Moves tokens. The rules are described in docs/reference/engine.md#tokens.</summary>
internal sealed partial class Run
{
    /// <summary>More moves than this in one step is a loop without a human step.</summary>
    private const int MaxMoves = 1000;

    private readonly Queue<(int Token, Returned? Returned)> arrivals = new();

    private int moves;

    /// <summary>Runs all arrived tokens until they wait, then fires the joins, then checks whether the case has ended.</summary>
    internal void Settle()
    {
        do
        {
            while (!State.IsClosed && arrivals.TryDequeue(out var arrival))
                if (State.Tokens.TryGetValue(arrival.Token, out var token))
                    ArriveOrPark(token, arrival.Returned);
        } while (!State.IsClosed && TryFireJoin());
        if (!State.IsClosed && State.Tokens.IsEmpty)
            Finish("ended", withdrawn: false);
    }

    internal Token Place(
        string node,
        int scope,
        string? from,
        string? via = null,
        int? host = null,
        Returned? returned = null
    )
    {
        var token = new Token(NextId(), node, scope, from, via, host);
        Emit(new TokenPlaced(token));
        arrivals.Enqueue((token.Id, returned));
        return token;
    }

    internal void Move(Token token, string node, string? from, Returned? returned = null)
    {
        Emit(new TokenPlaced(token with { Node = node, From = from, Via = token.Node, Fault = null }));
        arrivals.Enqueue((token.Id, returned));
    }

    /// <summary>The token arrives at its node once more.</summary>
    internal void Retry(Token token) => arrivals.Enqueue((token.Id, null));

    /// <summary>Leaves a node by a port: one line moves the token, several open a scope, none parks it.</summary>
    internal void Leave(Token token, string port, string? from, Returned? returned = null)
    {
        if (ParkIfLooping(token))
            return;
        var lines = definition.Map.From(token.Node, port);
        if (lines.IsEmpty)
            Park(token, $"Kết quả “{port}” của bước “{definition[token.Node].Label.Vi}” chưa được nối tới bước nào.");
        else if (lines.Length == 1)
            Move(token, lines[0].To, from, returned);
        else
            Branch(token, [port], from);
    }

    /// <summary>
    /// One token for every line of the ports, in a new scope. A port without a line parks the token: a branch is never dropped.
    /// </summary>
    internal void Branch(Token token, ImmutableArray<string> ports, string? from)
    {
        if (ParkIfLooping(token))
            return;
        var unconnected = ports.FirstOrDefault(port => definition.Map.From(token.Node, port).IsEmpty);
        if (unconnected is not null || ports.IsEmpty)
        {
            Park(token, $"Nhánh “{unconnected}” của “{definition[token.Node].Label.Vi}” chưa được nối tới bước nào.");
            return;
        }
        var scope = new BranchScope(NextId(), token.Scope, token.Node);
        Emit(new ScopeOpened(scope));
        foreach (var line in ports.SelectMany(port => definition.Map.From(token.Node, port)))
            Place(line.To, scope.Id, from, via: token.Node, host: token.Host);
        Emit(new TokenConsumed(token.Id));
    }

    private bool ParkIfLooping(Token token)
    {
        if (++moves <= MaxMoves)
            return false;
        Park(
            token,
            new Text(
                "Quy trình chạy vòng mà không dừng ở bước nào có người xử lý.",
                "The case is stuck in a loop of automatic steps."
            )
        );
        return true;
    }

    internal void Park(Token token, string reason) => Emit(new TokenFaulted(token.Id, reason));

    internal void Park(Token token, Text reason, IReadOnlyList<Definitions.Term>? lacking = null) =>
        Emit(new TokenFaulted(token.Id, reason.Vi) { English = reason.En, Lacking = lacking });

    /// <summary>Lets a token arrive at its node. If the rules cannot answer, discards what began there and parks the token.</summary>
    private void ArriveOrPark(Token token, Returned? returned)
    {
        var stateBefore = State;
        var eventCountBefore = events.Count;
        var arrivalCountBefore = arrivals.Count;
        try
        {
            Arrive(token, returned);
        }
        catch (RuleFaultException fault)
        {
            State = stateBefore;
            events.Count = eventCountBefore;
            var others = arrivals.Take(arrivalCountBefore).ToArray();
            arrivals.Clear();
            foreach (var other in others)
                arrivals.Enqueue(other);
            Park(token, fault.Sentence);
        }
    }

    private void Arrive(Token token, Returned? returned)
    {
        // A side token that returns to its host's step is consumed, because the host never left that step.
        if (token.Host is { } host && State.WorkItems.TryGetValue(host, out var item) && item.Step == token.Node)
        {
            Emit(new TokenConsumed(token.Id));
            return;
        }
        var node = definition[token.Node];
        if (IsSkipped(node, returned) && definition.PortWhenSkipped(node) is { } port)
        {
            Emit(new RouteTaken(node.Id, Node.Skipped));
            Leave(token, port, token.From);
            return;
        }
        node.Arrive(this, token, returned);
    }

    /// <summary>A step to which the case is returned is done again, whatever its condition says now.</summary>
    private bool IsSkipped(Node node, Returned? returned)
    {
        var isRepeated = returned is not null && State.Visits.ContainsKey(node.Id);
        return !isRepeated && node.OnlyWhen?.Holds(Values()) == false;
    }

    /// <summary>Returns the route that a token would take if it arrived now: <see cref="Node.Skipped"/>, or what the node chooses.</summary>
    internal ImmutableArray<string> RouteAt(Node node) =>
        IsSkipped(node, returned: null) ? [Node.Skipped] : node.ChooseRoute(Values());

    /// <summary>Records the route that the token takes, and leaves by one port or by several at once.</summary>
    internal void TakeRoute(Token token, ImmutableArray<string> ports)
    {
        foreach (var port in ports)
            Emit(new RouteTaken(token.Node, port));
        if (ports is [var only])
            Leave(token, only, token.From);
        else
            Branch(token, ports, token.From);
    }

    /// <summary>
    /// Removes a token with everything that belongs to it: its work item, its deadlines and the side paths that its step opened.
    /// </summary>
    internal void Close(Token token, string reason)
    {
        WorkItems.CloseAllOf(token, reason);
        if (State.Tokens.ContainsKey(token.Id))
            Emit(new TokenConsumed(token.Id));
    }

    internal void CloseSidePaths(int host, string reason)
    {
        foreach (var side in State.Tokens.Values.Where(token => token.Host == host))
            Close(side, reason);
    }

    internal void Finish(string outcome, bool withdrawn)
    {
        var reason = withdrawn ? "Hồ sơ đã rút." : "Hồ sơ đã kết thúc.";
        foreach (var item in State.WorkItems.Values)
            if (State.WorkItems.ContainsKey(item.Id))
                WorkItems.Close(item, reason);
        foreach (var deadline in State.Deadlines.Values.Where(deadline => !Spans.OutlivesCase(deadline)))
            Deadlines.Cancel(deadline);
        HeldSanctions.ReleaseSanctions();
        Emit(new CaseFinished(outcome, withdrawn, now));
        Periods.AlertIfMissed(outcome);
        arrivals.Clear();
    }

    /// <summary>Visited steps that the target leads to: they count as not done when the case goes back to it.</summary>
    internal IEnumerable<string> VisitedFrom(string target) =>
        State
            .Visits.Where(visit =>
                !visit.Value.Lapsed && (visit.Key == target || definition.Map.Leads(target, visit.Key))
            )
            .Select(visit => visit.Key);

    /// <summary>The steps to do again after a return. Those before the target stay done, even if a loop could lead back to them.</summary>
    internal IEnumerable<string> RepeatedFrom(string target) =>
        VisitedFrom(target).Where(step => !definition.Map.MustPass(definition.First, step, target));

    /// <summary>
    /// Marks papers and steps as lapsed. A deadline of those steps that waits for a supplement ends, so the step gets a new one.
    /// </summary>
    internal void Lapse(ImmutableArray<string> codes, ImmutableArray<string> steps, string reason)
    {
        if (codes.IsEmpty && steps.IsEmpty)
            return;
        Emit(new Lapsed(codes, steps, reason));
        foreach (
            var paused in State.Deadlines.Values.Where(deadline =>
                deadline.AwaitsSupplement && steps.Contains(deadline.Of)
            )
        )
            Deadlines.Cancel(paused);
    }
}
