using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Joins the branches of a fork, and handles returns out of them. A scope holds the tokens of one fork; scope 0 is the whole case. The
/// tokens of an overdue side path (<see cref="Token.Host"/>) join only each other. See docs/reference/engine.md#tokens.
/// </summary>
internal sealed partial class Run
{
    /// <summary>
    /// Fires one join, if any is ready. Its tokens merge into one. If the join ends the scope, that token continues in the parent scope.
    /// </summary>
    private bool TryFireJoin()
    {
        foreach (
            var atJoin in State
                .Tokens.Values.Where(token => definition[token.Node] is FlowJoin && token.Fault is null)
                .GroupBy(token => (token.Node, Scope: JoiningScope(token), token.Host))
        )
        {
            var (node, scope, overdueTask) = atJoin.Key;
            var join = (FlowJoin)definition[node];
            var arrived = atJoin.ToArray();
            var others = State
                .Tokens.Values.Where(token =>
                    token.Host == overdueTask && !arrived.Contains(token) && IsWithin(token.Scope, scope)
                )
                .ToArray();
            var coming = others.Where(token => token.Node == node || CanComeTo(node, token.Node, scope)).ToArray();
            var isComplete = join.Mode switch
            {
                JoinMode.WaitAllActive => coming.Length == 0,
                // After a return into one branch, the fork is no longer open, so no other branch will come.
                JoinMode.WaitAll => arrived.Select(token => token.Via).Distinct().Count()
                    >= definition.Map.CountIncoming(node)
                    || (!BranchesMeetAt(scope, node) && coming.Length == 0),
                JoinMode.WaitAny => true,
            };
            var isStuck = !isComplete && coming.Length == 0;
            if (!isComplete && !isStuck)
                continue;
            if (join.Mode == JoinMode.WaitAny)
                foreach (var other in LosingTokens())
                    if (State.Tokens.ContainsKey(other.Id))
                        Close(other, $"Nhánh khác đã đến “{join.Label.Vi}” trước.");
            foreach (var token in arrived.Skip(1))
                Emit(new TokenConsumed(token.Id));
            var onward = arrived[0] with { Scope = ScopeEndsAt(scope, node) ? State.Scopes[scope].Parent : scope };
            Emit(new TokenPlaced(onward));
            if (isComplete)
                Leave(onward, "Done", onward.From);
            else
                Park(
                    onward,
                    new Text(
                        $"“{join.Label.Vi}” chờ đủ mọi nhánh, nhưng có nhánh không còn đi tới được.",
                        $"“{join.Label.En}” is waiting for all branches, but one can no longer reach it."
                    )
                );
            return true;

            Token[] LosingTokens()
            {
                if (ScopeEndsAt(scope, node))
                    return others;
                return BranchesMeetAt(scope, node) ? coming : [];
            }
        }
        return false;
    }

    /// <summary>Returns the outermost scope whose branches meet at the token's join, or else the token's scope.</summary>
    private int JoiningScope(Token token)
    {
        var joining = token.Scope;
        for (var scope = token.Scope; scope != 0; scope = State.Scopes[scope].Parent)
            if (BranchesMeetAt(scope, token.Node))
                joining = scope;
        return joining;
    }

    private string ForkOf(int scope) => State.Scopes[scope].Fork;

    private bool BranchesMeetAt(int scope, string join) => scope != 0 && definition.Forks.Gathers(ForkOf(scope), join);

    private bool ScopeEndsAt(int scope, string join) => scope != 0 && definition.Forks.EndsScope(ForkOf(scope), join);

    /// <summary>Whether a token of the scope can come to the join, by lines and returns, without leaving the scope on the way.</summary>
    private bool CanComeTo(string join, string from, int scope) =>
        scope == 0 ? definition.Map.CanReach(from, join) : definition.Forks.CanReachJoin(ForkOf(scope), from, join);

    /// <summary>Whether a scope is the other one or is inside it. Everything is inside scope 0.</summary>
    internal bool IsWithin(int scope, int outer)
    {
        for (; scope != outer; scope = State.Scopes[scope].Parent)
            if (scope == 0)
                return false;
        return true;
    }

    /// <summary>
    /// Takes a token back to a step. If the target is before the fork, or is the forking step itself, the sibling branches are closed,
    /// and the fork opens them again later. Branches that have not joined yet are closed too, if the target leads to their fork. It
    /// changes no completed step: see <see cref="Lapse"/>.
    /// </summary>
    internal void GoBack(Token token, string target, string? from, Returned? returned)
    {
        var scope = token.Scope;
        while (scope != 0 && IsBefore(target, scope))
        {
            CloseAllBut(token, scope, target);
            scope = State.Scopes[scope].Parent;
        }
        foreach (
            var open in State
                .Scopes.Keys.Where(open =>
                    open != scope
                    && IsWithin(open, scope)
                    && !IsWithin(token.Scope, open)
                    && IsBefore(target, open, scope)
                )
                .ToArray()
        )
            CloseAllBut(token, open, target);
        Emit(new TokenPlaced(token with { Node = target, Scope = scope, From = from, Via = token.Node, Fault = null }));
        arrivals.Enqueue((token.Id, returned));
    }

    private bool IsBefore(string target, int scope, int enclosingScope = 0) =>
        definition.Forks.IsBefore(target, ForkOf(scope), enclosingScope == 0 ? null : ForkOf(enclosingScope));

    private void CloseAllBut(Token token, int scope, string target)
    {
        foreach (
            var sibling in State
                .Tokens.Values.Where(other => other.Id != token.Id && IsWithin(other.Scope, scope))
                .ToArray()
        )
            if (State.Tokens.ContainsKey(sibling.Id))
                Close(sibling, $"Hồ sơ trở lại bước “{definition[target].Label.Vi}”.");
    }
}
