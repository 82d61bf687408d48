using System.Collections.Concurrent;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>Finds where a viewer may start a procedure. This only decides what is offered; the engine makes the final decision.</summary>
internal static class Starters
{
    private static readonly HashSet<PersonId> Nobody = [];

    private static readonly DirectoryCache<Seat, OrganisationId[]> ServedBy = new(
        (directory, day, seat) => [.. directory.WithinAt(seat.At, day).Where(id => seat.Serves(id, directory, day))]
    );

    /// <summary>At which organisations of a unit each person gets the work of a post, as its holder or in the holder's place.</summary>
    private static readonly DirectoryCache<
        (RoutedPost Post, OrganisationId Unit),
        ILookup<PersonId, OrganisationId>
    > RoutedPlaces = new(
        (directory, day, key) =>
            directory
                .WithinAt(key.Unit, day)
                .SelectMany(id => key.Post.HoldersAt(id, directory, day), (id, holder) => (holder.Person, At: id))
                .ToLookup(held => held.Person, held => held.At)
    );

    /// <summary>
    /// Caches a person's first two places. Finding that a person has no place, or only one, needs a walk of the whole tree below.
    /// </summary>
    private static readonly DirectoryCache<PersonId, ConcurrentDictionary<PlacesKey, OrganisationId[]>> FirstPlaces =
        new((_, _, _) => []);

    /// <summary>
    /// Returns the cells where the viewer may open a case (organisations, for a case about an organisation). The result is computed lazily.
    /// </summary>
    /// <param name="only">checks this organisation only</param>
    public static IEnumerable<OrganisationId> PlacesOf(
        Definition definition,
        ViewContext context,
        OrganisationId? only = null
    )
    {
        var places = Find(definition, context, only);
        if (only is not null || !context.Viewer.Sees(OrganisationDirectory.Everywhere))
            return places;
        var cacheKey = new PlacesKey(definition.VersionId, context.Competence, context.Rules, context.InUse.Board);
        var first = FirstPlaces
            .Get(context.Organisations, context.Today, context.Viewer.Person)
            .GetOrAdd(cacheKey, _ => [.. places.Take(2)]);
        return first.Length < 2 ? first : first.Concat(places.Skip(2));
    }

    private static IEnumerable<OrganisationId> Find(Definition definition, ViewContext context, OrganisationId? only)
    {
        var directory = context.Organisations;
        var today = context.Today;
        var facts = new Facts(directory, context.Competence, context.Rules, context.Calendars);
        OrganisationId[] units = [.. context.Viewer.Posts.Select(post => post.Organisation).Distinct().Order()];
        return (
            from who in definition.Start.Who
            where who.Role is not null
            let place = who.Of ?? Places.Cell
            from unit in units
            let seats = RoutedPlaces.Get(directory, today, (new RoutedPost(who.Role!, definition.HasCircle), unit))
            from seat in seats[context.Viewer.Person]
            from id in Served(seat, place)
            where IsOfferedAt(definition, directory.TypeAt(id, today))
            where context.InUse.At(definition.Id, id, today)
            where Applies(who, id)
            select id
        ).Distinct();

        IEnumerable<OrganisationId> Served(OrganisationId seat, string place)
        {
            var matter = IsByTable(place) ? definition.Matter : "";
            var key = new Seat(seat, place, context.Competence, matter, definition.SubjectKind == Subject.Member);
            if (only is not { } organisation)
                return ServedBy.Get(directory, today, key);
            return directory.IsWithin(organisation, seat, today) && key.Serves(organisation, directory, today)
                ? [organisation]
                : [];
        }

        // a condition about a person cannot be checked until the person is chosen
        bool Applies(Who who, OrganisationId id) =>
            who.When is null
            || definition.SubjectKind != Subject.OrganisationKind
            || Openings.CanHold(who.When, definition, facts, id, context.Now);
    }

    /// <summary>Whether cases of the procedure are offered at organisations of this type.</summary>
    private static bool IsOfferedAt(Definition definition, string type) =>
        definition.SubjectKind == Subject.OrganisationKind
            ? definition.Start.For.IsEmpty || definition.Start.For.Contains(type)
            : OrganisationTypes.IsCell(type);

    /// <summary>Whether the viewer is among those who could have opened this case.</summary>
    public static bool IncludesViewer(CaseState @case, Definition definition, ViewContext context) =>
        definition.Start.Who.Any(who =>
        {
            var place = who.Of ?? Places.Cell;
            var seat = IsByTable(place)
                ? CompetentOrganisation(place, @case, definition, context)
                : context.Organisations.Place(place, @case.Organisation, context.Today);
            if (who.Role is not { } role || seat is not { } at)
                return false;
            var holders = new RoutedPost(role, definition.HasCircle).HoldersAt(
                at,
                context.Organisations,
                context.Today
            );
            return context.Viewer.Holds(role, at) || holders.Any(holder => holder.Person == context.Viewer.Person);
        });

    /// <summary>
    /// Returns the organisation that last handled the case as decider or proposer. If none has yet, returns the one that is competent for
    /// most people.
    /// </summary>
    private static OrganisationId? CompetentOrganisation(
        string place,
        CaseState @case,
        Definition definition,
        ViewContext context
    ) =>
        @case
            .Visits.Where(visit => definition.IsHandledAt(visit.Key, place))
            .Select(visit => visit.Value)
            .MaxBy(visit => visit.Number)
            ?.Handler
        ?? OrganisationIn(
            context.Competence.Find(definition.Matter, @case.Organisation, context.Today, context.Organisations),
            place
        );

    private static bool IsByTable(string place) => place is Places.Decider or Places.Proposer;

    private static OrganisationId? OrganisationIn(Competence? row, string place) =>
        place == Places.Decider ? row?.Decider : row?.Proposer;

    /// <summary>What the places of a person depend on, beside the tree and the day.</summary>
    private sealed record PlacesKey(
        string Version,
        CompetenceTable Competence,
        RuleBook Rules,
        Switchboard Switchboard
    );

    /// <param name="InCircle">a restricted case is opened by the next post, not by a substitute</param>
    private sealed record RoutedPost(string Role, bool InCircle)
    {
        public ImmutableArray<Holder> HoldersAt(OrganisationId id, OrganisationDirectory directory, DateOnly day) =>
            InCircle ? directory.HoldersWithin(Role, id, day, Nobody) : directory.Holders(Role, id, day);
    }

    /// <summary>An organisation in the role that a workflow gives it, such as "grassroots" or "decider".</summary>
    private sealed record Seat(
        OrganisationId At,
        string Place,
        CompetenceTable Table,
        string Matter,
        bool IsAboutMember
    )
    {
        /// <summary>Whether this organisation has that role for a case at the given organisation.</summary>
        public bool Serves(OrganisationId id, OrganisationDirectory directory, DateOnly day)
        {
            if (!IsByTable(Place))
                return directory.Place(Place, id, day) == At;
            if (!IsAboutMember)
                return OrganisationIn(Table.Find(Matter, id, day, directory), Place) == At;
            // the subject is not known yet and the competent body depends on the subject, so try every competence target
            return OrganisationTypes.IsCell(directory.TypeAt(id, day))
                && CompetenceTargets.All.Any(target =>
                    OrganisationIn(Table.Find(Matter, id, day, directory, target.Equals), Place) == At
                );
        }
    }
}
