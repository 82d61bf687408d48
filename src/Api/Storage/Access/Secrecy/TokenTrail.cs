using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>
/// Follows a case's tokens through its history and omits the hidden stretches. A stretch runs from the line into a secret step to the next
/// visible place. There the token seems to come from where it was last seen. A fork into one visible and one secret
/// branch is shown as a
/// single path.
/// </summary>
/// <param name="visibleStepBefore">returns the last visible step from which the case came</param>
internal sealed class TokenTrail(Secrets secrets, Func<string?, string?> visibleStepBefore)
{
    /// <summary>The hidden tokens, each with the node at which it was last seen.</summary>
    private readonly Dictionary<int, string?> hiddenTokens = [];

    /// <summary>Tokens and scopes that exist only because of a secret branch, each mapped to the one that would have continued.</summary>
    private readonly Dictionary<int, int> visibleTokenIds = [],
        visibleScopeIds = [];

    public IEnumerable<CaseEvent> Follow(ImmutableArray<CaseEvent> events)
    {
        var hiddenNodes = new HashSet<string>();
        var omitted = SecretForkEvents(events);
        for (var index = 0; index < events.Length; index++)
            switch (events[index])
            {
                case TokenPlaced { Token: var token }:
                    if (IsHidden(token, events, index))
                    {
                        hiddenTokens.TryAdd(token.Id, token.Via);
                        hiddenNodes.Add(token.Node);
                        break;
                    }
                    hiddenNodes.Remove(token.Node);
                    yield return new TokenPlaced(
                        token with
                        {
                            Id = VisibleId(visibleTokenIds, token.Id),
                            Scope = VisibleId(visibleScopeIds, token.Scope),
                            From = visibleStepBefore(token.From),
                            Via = hiddenTokens.Remove(token.Id, out var lastVisibleNode) ? lastVisibleNode : token.Via,
                        }
                    );
                    break;
                case TokenConsumed { Token: var token }:
                    if (!hiddenTokens.Remove(token) && !omitted.Contains(index))
                        yield return new TokenConsumed(VisibleId(visibleTokenIds, token));
                    break;
                case ScopeOpened opened:
                    if (!omitted.Contains(index))
                        yield return opened;
                    break;
                case TokenFaulted { Token: var token } faulted:
                    yield return hiddenTokens.ContainsKey(token)
                        ? new TokenFaulted(token, Secrets.FaultMessage)
                        : faulted with
                        {
                            Token = VisibleId(visibleTokenIds, token),
                        };
                    break;
                case TokenRepaired { To: { } to } repaired when secrets.HasStep(to):
                    yield return repaired with
                    {
                        To = null,
                    };
                    break;
                case RouteTaken { Node: var node }:
                    if (!hiddenNodes.Contains(node))
                        yield return events[index];
                    break;
                case WorkItemOpened { Item: var item } when visibleTokenIds.ContainsKey(item.Token):
                    yield return new WorkItemOpened(item with { Token = visibleTokenIds[item.Token] });
                    break;
                default:
                    yield return events[index];
                    break;
            }
    }

    private static int VisibleId(Dictionary<int, int> replacements, int id) => replacements.GetValueOrDefault(id, id);

    /// <summary>
    /// Returns the indexes of events that exist only because of a secret branch: the scope of a fork with one visible branch, and the end
    /// of the token that forked.
    /// </summary>
    private HashSet<int> SecretForkEvents(ImmutableArray<CaseEvent> events)
    {
        var omitted = new HashSet<int>();
        for (var index = 0; index < events.Length; index++)
        {
            if (events[index] is not ScopeOpened { Scope: var scope })
                continue;
            var end = index + 1;
            var visibleBranches = new List<int>();
            for (
                ;
                end < events.Length && events[end] is TokenPlaced { Token: var branch } && branch.Scope == scope.Id;
                end++
            )
                if (!IsHidden(branch, events, end))
                    visibleBranches.Add(branch.Id);
            if (
                visibleBranches.Count != 1
                || end - index <= 2
                || end == events.Length
                || events[end] is not TokenConsumed { Token: var forked }
            )
                continue;
            visibleTokenIds[visibleBranches[0]] = VisibleId(visibleTokenIds, forked);
            visibleScopeIds[scope.Id] = VisibleId(visibleScopeIds, scope.Parent);
            omitted.UnionWith([index, end]);
        }
        return omitted;
    }

    /// <summary>
    /// Checks whether a token is hidden. A node that only directs the flow is as secret as the place where the token goes next. If the
    /// token waits at that node, it is as secret as the place that it came from.
    /// </summary>
    private bool IsHidden(Token token, ImmutableArray<CaseEvent> events, int index)
    {
        if (secrets.HasStep(token.Node))
            return true;
        if (!secrets.IsFlowNode(token.Node))
            return false;
        var next = events
            .Skip(index + 1)
            .OfType<TokenPlaced>()
            .FirstOrDefault(placed => placed.Token.Id == token.Id && !secrets.IsFlowNode(placed.Token.Node));
        return next is null ? hiddenTokens.ContainsKey(token.Id) : secrets.HasStep(next.Token.Node);
    }
}
