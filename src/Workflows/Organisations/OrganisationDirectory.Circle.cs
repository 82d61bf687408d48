namespace Procedures.Organisations;

public sealed partial class OrganisationDirectory
{
    /// <summary>
    /// As <see cref="Holders"/>, for a restricted task. It goes to no substitute, and does not fall back to the
    /// organisation officers. It tries the post and its stand-ins, first here and then at each organisation above. If
    /// everybody is away, the task waits for the first of them.
    /// </summary>
    public ImmutableArray<Holder> HoldersOfRestrictedTask(
        string role,
        OrganisationId organisation,
        DateOnly on,
        IReadOnlySet<PersonId> excluding
    )
    {
        (OrganisationId Place, string Role)[] chain =
        [
            .. Roles.StandInChainOf(role).Prepend(role).Select(next => (organisation, next)),
            .. AncestorsAt(organisation, on)
                .SelectMany(place =>
                    Roles
                        .StandInChainOf(Roles.MatchingPostAbove(role))
                        .Prepend(Roles.MatchingPostAbove(role))
                        .Select(next => (place, next))
                ),
        ];
        PersonId? absentHolder = null;
        foreach (var (place, next) in chain)
        {
            var found = AvailableHolders(role, next, place, on, excluding, restricted: true, out var away);
            absentHolder ??= away;
            if (!found.IsEmpty)
                return absentHolder is null || next == role
                    ? found
                    : [.. found.Select(holder => holder with { For = absentHolder })];
        }
        return
        [
            .. chain
                .SelectMany(link => PostAt(link.Place, link.Role, on))
                .Where(post => !post.OnPaper && !excluding.Contains(post.Person))
                .Take(1)
                .Select(post => new Holder(
                    post.Person,
                    post.Name,
                    post.Role,
                    post.Organisation,
                    AssignmentReasonOf(role, post.Role)
                )),
        ];
    }
}
