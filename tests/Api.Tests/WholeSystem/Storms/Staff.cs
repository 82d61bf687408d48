using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Finds the people of an office who can sign in. Where nobody fits, the administrator tries it and is refused.</summary>
internal sealed class Staff(Office office)
{
    private static readonly string[] Officers = [Roles.OrganisationOfficer, Roles.ProvincialOrganisationOfficer];

    public IEnumerable<Position> Posts =>
        office
            .Tree.AllPosts.Where(post => post.Covers(office.Today) && CanSignIn(post.Person))
            .OrderBy(post => post.Id);

    public PersonId Administrator => Posts.First(post => post.Role == Roles.Administrator).Person;

    /// <summary>The second person for what an administrator may not do alone.</summary>
    public PersonId Approver => Nearest(office.Tree.Root, Roles.CommitteeSecretary);

    public bool CanSignIn(PersonId person) => office.Users.Contains(person);

    public IEnumerable<PersonId> HoldersOf(WorkItem item) =>
        item
            .Assignees.Select(assignee => assignee.Person)
            .Where(person => (item.ClaimedBy ?? person) == person && CanSignIn(person));

    public PersonId HolderOf(WorkItem? item) => FirstOrAdministrator(item is null ? [] : HoldersOf(item));

    /// <summary>An assignee of the case, or else the person who did its last step.</summary>
    public PersonId HandlerOf(CaseState @case) =>
        FirstOrAdministrator(
            @case
                .WorkItems.Values.SelectMany(HoldersOf)
                .Concat(@case.Visits.Values.OrderByDescending(visit => visit.Number).Select(visit => visit.By))
        );

    public PersonId OfficerOf(OrganisationId organisation) => Nearest(organisation, Officers);

    public PersonId ProvincialOfficer => OfficerOf(office.Tree.Root);

    /// <summary>The holder of one of these posts at the organisation, or at the nearest one above it.</summary>
    public PersonId Nearest(OrganisationId organisation, params string[] roles) =>
        FirstOrAdministrator(
            from place in office.Tree.AncestorsAt(organisation, office.Today).Prepend(organisation)
            from role in roles
            from post in office.Tree.PostAt(place, role, office.Today)
            select post.Person
        );

    public PersonId FirstOrAdministrator(IEnumerable<PersonId> people) =>
        people.Where(CanSignIn).Cast<PersonId?>().FirstOrDefault() ?? Administrator;

    public Viewer ViewerOf(PersonId person) =>
        Viewer.Create("", person, "", "", office.Tree, office.Today) with
        {
            Now = office.Now,
            HasUnconfirmedAccount = office.Unconfirmed.Contains(person),
        };
}
