using Procedures.Api.Storage.Access;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.TwoPeople;

/// <summary>Finds the second person: a committee's secretary or inspection head.</summary>
internal sealed class Approvers(OrganisationDirectory directory, DateOnly today)
{
    /// <summary>The approvers of an organisation and of those above it, the nearest first.</summary>
    public IEnumerable<Position> At(OrganisationId organisation)
    {
        var place = directory.Find(organisation)?.Id ?? directory.Root;
        return directory
            .AncestorsAt(place, today)
            .Prepend(place)
            .SelectMany(directory.AllPostsAt)
            .Where(post => GuardedPosts.Approves(post.Role) && post.Covers(today));
    }

    /// <summary>The posts whose holders may answer a request.</summary>
    public IEnumerable<Position> Of(PersonId asker, AccessChange change) =>
        At(change.Place).Where(post => post.Person != asker && !change.Concerned.Contains(post.Person));

    /// <summary>Those of the nearest level who are present and able.</summary>
    /// <param name="able">who can sign in and approve</param>
    public Position[] Nearest(IEnumerable<Position> posts, HashSet<PersonId> able)
    {
        var present = posts
            .DistinctBy(post => post.Person)
            .Where(post => able.Contains(post.Person) && !directory.IsAbsent(post.Person, today))
            .ToArray();
        return Array.FindAll(present, post => post.Organisation == present[0].Organisation);
    }

    /// <summary>The posts whose holders may confirm an account: all approvers above its owner, except the one who saw its password.</summary>
    public IEnumerable<Position> Confirming(Account account, OrganisationId cell) =>
        directory
            .PostsOf(account.Person, today)
            .Select(post => post.Organisation)
            .DefaultIfEmpty(cell)
            .SelectMany(At)
            .Where(post => post.Person != account.Person && post.Person != account.Unconfirmed?.SeenBy);
}
