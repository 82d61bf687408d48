using Procedures.Api.Storage.Access;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Access.TwoPeople;

/// <summary>Finds the second person: a committee's secretary or inspection head.</summary>
internal sealed class Approvers(OrganisationDirectory directory, DateOnly today)
{
    /// <summary>The approvers of an organisation and of those above it, the nearest first.</summary>
    public IEnumerable<Position> ListNearest(OrganisationId organisation) =>
        PostsAtAndAbove(organisation).Where(post => GuardedPosts.CanApprove(post.Role));

    /// <summary>The posts whose holders may answer a request.</summary>
    public IEnumerable<Position> ListFor(PersonId requester, AccessChange change) =>
        ListNearest(change.Place).Where(post => post.Person != requester && !change.Concerned.Contains(post.Person));

    /// <summary>The active approvers of the nearest level who are not absent.</summary>
    /// <param name="active">who can sign in and approve</param>
    public Position[] Nearest(IEnumerable<Position> posts, HashSet<PersonId> active)
    {
        var present = posts
            .DistinctBy(post => post.Person)
            .Where(post => active.Contains(post.Person) && !directory.IsAbsent(post.Person, today))
            .ToArray();
        return Array.FindAll(present, post => post.Organisation == present[0].Organisation);
    }

    /// <summary>Whether the post confirms any accounts.</summary>
    public static bool CanConfirm(string role) => GuardedPosts.CanApprove(role) || IsAssistant(role);

    /// <summary>The posts whose holders may confirm an account, the nearest first. Whoever saw its password may not.</summary>
    public IEnumerable<Position> ConfirmersOf(Account account, OrganisationId cell)
    {
        Position[] held = [.. directory.PostsOf(account.Person, today)];
        OrganisationId[] places = [.. held.Select(post => post.Organisation).DefaultIfEmpty(cell)];
        var seenBy = account.Unconfirmed?.SeenBy;
        // A secretary who printed the slips needs a colleague in the commune. That colleague never confirms a password
        // that went by email, because organisation officers enter the addresses.
        var mayAssistantsConfirm = seenBy is not null && !held.Any(post => NeedsApprover(post.Role));
        return places
            .SelectMany(ListNearest)
            .Concat(mayAssistantsConfirm ? AssistantsAbove(places) : [])
            .Where(post => post.Person != account.Person && post.Person != seenBy)
            .OrderByDescending(post => directory.AncestorsAt(post.Organisation, today).Count);
    }

    /// <summary>Whether a post of this person approves, confirms, inspects or administers, now or from a later day.</summary>
    public bool HasPostWithSecondFactor(PersonId person) =>
        directory
            .AllPostsOf(person)
            .Where(post => post.To is null || post.To >= today)
            .Any(post => NeedsApprover(post.Role) || IsAssistant(post.Role));

    private static bool IsAssistant(string role) =>
        role is Roles.StandingDeputySecretary or Roles.OrganisationHead or Roles.OrganisationOfficer;

    private bool NeedsApprover(string role) =>
        GuardedPosts.CanApprove(role) || directory.Roles.IsInspection(role) || role == Roles.Administrator;

    private IEnumerable<Position> AssistantsAbove(OrganisationId[] places) =>
        PostsAtAndAbove(places[0])
            .Where(post => IsAssistant(post.Role))
            .Where(post => places.All(place => directory.IsWithin(place, post.Organisation, today)));

    /// <summary>
    /// Today's posts at an organisation and above it. For the province, a standalone committee's posts count too.
    /// </summary>
    private IEnumerable<Position> PostsAtAndAbove(OrganisationId organisation)
    {
        var place = directory.Find(organisation)?.Id ?? directory.Root;
        if (place == directory.Root)
            place = directory.OfficeAt(today);
        return directory
            .AncestorsAt(place, today)
            .Prepend(place)
            .SelectMany(directory.AllPostsAt)
            .Where(post => post.Covers(today));
    }
}
