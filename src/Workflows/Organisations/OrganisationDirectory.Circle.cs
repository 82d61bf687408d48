namespace Procedures.Organisations;

public sealed partial class OrganisationDirectory
{
    /// <summary>
    /// As <see cref="Holders"/>, for work that is restricted. Nobody enters it on behalf of others, and no substitute gets it. If
    /// neither the holders of the post nor the role's chain at the organisation can act, the same post at the next organisation above gets
    /// the work. If everybody is away, the work waits with the nearest person who may know of it.
    /// </summary>
    public ImmutableArray<Holder> HoldersWithin(
        string role,
        OrganisationId organisation,
        DateOnly on,
        IReadOnlySet<PersonId> excluding
    )
    {
        (OrganisationId Place, string Role)[] chain =
        [
            .. Roles.ChainOf(role).Prepend(role).Select(next => (organisation, next)),
            .. AncestorsAt(organisation, on)
                .SelectMany(place =>
                    Roles.ChainOf(Roles.Above(role)).Prepend(Roles.Above(role)).Select(next => (place, next))
                ),
        ];
        PersonId? missing = null;
        foreach (var (place, next) in chain)
        {
            var found = At(role, next, place, on, excluding, restricted: true, out var away);
            missing ??= away;
            if (!found.IsEmpty)
                return missing is null || next == role
                    ? found
                    : [.. found.Select(holder => holder with { For = missing })];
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
                    HowOf(role, post.Role)
                )),
        ];
    }
}
