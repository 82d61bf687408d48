using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>A post on the form that staffs a unit.</summary>
/// <param name="Holder">who holds it, or is named for it in the list of members; null if it is vacant</param>
/// <param name="IsOptional">a vacant post that few organisations fill</param>
public sealed record StaffingRow(
    OrganisationId Place,
    string Role,
    string RoleName,
    PostRowView? Holder,
    string? Email,
    bool IsOptional
)
{
    public PostHolder Post => new(new(Holder?.Person ?? 0), Role, Place);

    /// <summary>The holder still lacks the post or an account.</summary>
    public bool IsOpen => Holder is { Offered: true } or { Account: "none" };
}

/// <param name="Members">suggestions for a name; empty if there are too many</param>
public sealed record StaffingGroup(
    OrganisationId Place,
    string Name,
    IReadOnlyList<StaffingRow> Rows,
    IReadOnlyList<Choice> Members
);

/// <param name="Open">the number of its posts that lack a holder or an account</param>
public sealed record StaffedUnit(int Id, string Name, int Open);

/// <summary>Lists the posts of a commune and of all organisations below it, for administrators.</summary>
[Singleton]
public sealed class StaffingQueries(PostQueries posts, ContactStore contacts, ChoiceQueries search, ViewContexts views)
{
    /// <summary>The province's own offices, and each organisation directly below it.</summary>
    public async Task<IReadOnlyList<StaffedUnit>> UnitsAsync(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var units = (await posts.RowsAsync(within: null, context)).GroupBy(row => row.Committee);
        return
        [
            .. units.Select(unit => new StaffedUnit(
                unit.Key.Value,
                context.OrganisationName(unit.Key),
                unit.Count(row => row.IsOpen)
            )),
        ];
    }

    public async Task<IReadOnlyList<StaffingGroup>> ApproversAsync(Viewer viewer, Language language)
    {
        var office = views.Context(viewer, language).Organisations.OfficeAt(viewer.Today);
        var top = (await ListAsync(viewer, office, language))[0];
        return [top with { Rows = [.. top.Rows.Where(row => GuardedPosts.CanApprove(row.Role))] }];
    }

    /// <summary>
    /// Proposes the first day of the new posts. A unit's first officials were in office before the system came, so it is the first day of
    /// the term, or null if that is unknown. Once the unit has officials, it is today.
    /// </summary>
    public DateOnly? ProposeFirstDay(Viewer viewer, OrganisationId unit)
    {
        var directory = views.Context(viewer, Language.Vietnamese).Organisations;
        var isStaffed = directory
            .AllPostsAt(unit)
            .Any(post => post.Role != Roles.Administrator && !GuardedPosts.CanApprove(post.Role));
        return isStaffed ? viewer.Today : StartOfTerm(unit) ?? StartOfTerm(directory.Root);

        DateOnly? StartOfTerm(OrganisationId place) =>
            OrganisationProfile.From(directory.Get(place), viewer.Today).Term?.From;
    }

    /// <summary>The unit comes first. Empty if there is no such unit.</summary>
    public async Task<IReadOnlyList<StaffingGroup>> ListAsync(Viewer viewer, OrganisationId unit, Language language)
    {
        var context = views.Context(viewer, language);
        var directory = context.Organisations;
        if (directory.Find(unit)?.Exists(viewer.Today) != true)
            return [];
        var found = await posts.RowsAsync(unit.Value, context, includeDescendants: unit != directory.Root);
        var listed = found.ConvertAll(row => PostQueries.ViewOf(row, context));
        var contactOf = await contacts.ListAsync(listed.Select(row => new PersonId(row.Person ?? 0)));

        var groups = new List<StaffingGroup>();
        foreach (var place in listed.GroupBy(row => new OrganisationId(row.Organisation.Id)))
        {
            var roles = directory
                .Roles.ListForType(directory.TypeAt(place.Key, viewer.Today))
                .Remove(Roles.Administrator);
            StaffingRow[] rows = [.. roles.SelectMany(role => RowsOf(role, place))];
            var needsNames = rows.Any(row => row is { Holder: null, IsOptional: false });
            var members = needsNames ? await search.SearchPeopleAsync(viewer, new(place.Key), language) : Choices.None;
            groups.Add(new(place.Key, place.First().Organisation.Name, rows, members.IsCut ? [] : members.Items));
        }
        return groups;

        IEnumerable<StaffingRow> RowsOf(string role, IGrouping<OrganisationId, PostRowView> place)
        {
            var isOptional = place.Key != unit && place.All(row => row.Role != role);
            var vacant = new StaffingRow(
                place.Key,
                role,
                context.Role(role, place.Key),
                Holder: null,
                Email: null,
                isOptional
            );
            return place
                .Where(row => row.Role == role && row.Person is not null)
                .Select(row =>
                    vacant with
                    {
                        Holder = row,
                        Email = contactOf.GetValueOrDefault(new(row.Person!.Value))?.Email,
                    }
                )
                .DefaultIfEmpty(vacant);
        }
    }
}
