using Procedures.Running;

namespace Procedures.Api.Storage.Secrecy;

/// <summary>
/// Follows a case's tokens through its history and omits the hidden stretches. A stretch runs from the line into a secret step to the next
/// visible place. There the token seems to come from where it was last seen. A fork into one open and one secret branch is shown as a
/// single path.
/// </summary>
/// <param name="before">the open step from which a case came</param>
internal sealed class TokenTrail(Secrets secrets, Func<string?, string?> before)
{
    /// <summary>The hidden tokens, each with the node at which it was last seen.</summary>
    private readonly Dictionary<int, string?> away = [];

    /// <summary>Tokens and scopes that exist only because of a secret branch, each mapped to the one that would have continued.</summary>
    private readonly Dictionary<int, int> tokens = [],
        scopes = [];

    public IEnumerable<CaseEvent> Follow(ImmutableArray<CaseEvent> events)
    {
        var passed = new HashSet<string>();
        var needless = Needless(events);
        for (var at = 0; at < events.Length; at++)
            switch (events[at])
            {
                case TokenPlaced { Token: var token }:
                    if (Hides(token, events, at))
                    {
                        away.TryAdd(token.Id, token.Via);
                        passed.Add(token.Node);
                        break;
                    }
                    passed.Remove(token.Node);
                    yield return new TokenPlaced(
                        token with
                        {
                            Id = VisibleId(tokens, token.Id),
                            Scope = VisibleId(scopes, token.Scope),
                            From = before(token.From),
                            Via = away.Remove(token.Id, out var seen) ? seen : token.Via,
                        }
                    );
                    break;
                case TokenConsumed { Token: var token }:
                    if (!away.Remove(token) && !needless.Contains(at))
                        yield return new TokenConsumed(VisibleId(tokens, token));
                    break;
                case ScopeOpened opened:
                    if (!needless.Contains(at))
                        yield return opened;
                    break;
                case TokenFaulted { Token: var token } faulted:
                    yield return away.ContainsKey(token)
                        ? new TokenFaulted(token, Secrets.InTrouble)
                        : faulted with
                        {
                            Token = VisibleId(tokens, token),
                        };
                    break;
                case TokenRepaired { To: { } to } repaired when secrets.HasStep(to):
                    yield return repaired with
                    {
                        To = null,
                    };
                    break;
                case RouteTaken { Node: var node }:
                    if (!passed.Contains(node))
                        yield return events[at];
                    break;
                case WorkItemOpened { Item: var item } when tokens.ContainsKey(item.Token):
                    yield return new WorkItemOpened(item with { Token = tokens[item.Token] });
                    break;
                default:
                    yield return events[at];
                    break;
            }
    }

    private static int VisibleId(Dictionary<int, int> others, int id) => others.GetValueOrDefault(id, id);

    /// <summary>
    /// Returns the indexes of events that exist only because of a secret branch: the scope of a fork with one visible branch, and the end
    /// of the token that forked.
    /// </summary>
    private HashSet<int> Needless(ImmutableArray<CaseEvent> events)
    {
        var needless = new HashSet<int>();
        for (var at = 0; at < events.Length; at++)
        {
            if (events[at] is not ScopeOpened { Scope: var scope })
                continue;
            var end = at + 1;
            var open = new List<int>();
            for (
                ;
                end < events.Length && events[end] is TokenPlaced { Token: var branch } && branch.Scope == scope.Id;
                end++
            )
                if (!Hides(branch, events, end))
                    open.Add(branch.Id);
            if (
                open.Count != 1
                || end - at <= 2
                || end == events.Length
                || events[end] is not TokenConsumed { Token: var forked }
            )
                continue;
            tokens[open[0]] = VisibleId(tokens, forked);
            scopes[scope.Id] = VisibleId(scopes, scope.Parent);
            needless.UnionWith([at, end]);
        }
        return needless;
    }

    /// <summary>
    /// Checks whether a token is hidden. A node that only directs the flow is as secret as the place where the token goes next. If the
    /// token waits at that node, it is as secret as the place that it came from.
    /// </summary>
    private bool Hides(Token token, ImmutableArray<CaseEvent> events, int at)
    {
        if (secrets.HasStep(token.Node))
            return true;
        if (!secrets.Steers(token.Node))
            return false;
        var next = events
            .Skip(at + 1)
            .OfType<TokenPlaced>()
            .FirstOrDefault(placed => placed.Token.Id == token.Id && !secrets.Steers(placed.Token.Node));
        return next is null ? away.ContainsKey(token.Id) : secrets.HasStep(next.Token.Node);
    }
}
