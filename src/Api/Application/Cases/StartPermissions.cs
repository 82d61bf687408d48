using System.Collections.Concurrent;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Finds the organisations where a viewer may start a procedure. This only decides what is offered; the engine makes
/// the final decision. A "relation" is one of <see cref="Places"/>, such as the case's cell or its decider.
/// </summary>
public static class StartPermissions
{
    private static readonly HashSet<PersonId> Nobody = [];

    private static readonly DirectoryCache<RelatedOrganisation, OrganisationId[]> ServedBy = new(
        (directory, day, postOrganisation) =>
            [.. directory.WithinAt(postOrganisation.At, day).Where(id => postOrganisation.Serves(id, directory, day))]
    );

    /// <summary>At which organisations of a unit each person gets the work of a post, as its holder or in the holder's place.</summary>
    private static readonly DirectoryCache<
        (RoutedPost Post, OrganisationId Unit),
        ILookup<PersonId, OrganisationId>
    > OrganisationsByAssignee = new(
        (directory, day, key) =>
            directory
                .WithinAt(key.Unit, day)
                .SelectMany(id => key.Post.HoldersAt(id, directory, day), (id, holder) => (holder.Person, At: id))
                .ToLookup(held => held.Person, held => held.At)
    );

    /// <summary>
    /// Most callers only ask whether there are none, one or several, so two results are enough. They are cached because
    /// finding fewer than two needs a walk of the whole tree.
    /// </summary>
    private static readonly DirectoryCache<
        PersonId,
        ConcurrentDictionary<CacheKey, OrganisationId[]>
    > FirstTwoOrganisations = new((_, _, _) => []);

    /// <summary>
    /// Returns the cells where the viewer may open a case (organisations, for a case about an organisation). The result is computed lazily.
    /// </summary>
    /// <param name="only">checks this organisation only</param>
    public static IEnumerable<OrganisationId> OrganisationsFor(
        Definition definition,
        ViewContext context,
        OrganisationId? only = null
    )
    {
        var organisations = Find(definition, context, only);
        if (only is not null || !context.Viewer.Sees(OrganisationDirectory.Everywhere))
            return organisations;
        var cacheKey = new CacheKey(definition.VersionId, context.Competence, context.Rules, context.InUse.Board);
        var first = FirstTwoOrganisations
            .Get(context.Organisations, context.Today, context.Viewer.Person)
            .GetOrAdd(cacheKey, _ => [.. organisations.Take(2)]);
        return first.Length < 2 ? first : first.Concat(organisations.Skip(2));
    }

    private static IEnumerable<OrganisationId> Find(Definition definition, ViewContext context, OrganisationId? only)
    {
        var directory = context.Organisations;
        var today = context.Today;
        if (definition.RequestRole is RequestRole.Asks)
            return RequestRights
                .CommitteesOf(context.Viewer.Person, directory, today)
                .Where(committee => only is null || committee == only);
        var facts = new Facts(directory, context.Competence, context.Rules, context.Calendars);
        OrganisationId[] units = [.. context.Viewer.Posts.Select(post => post.Organisation).Distinct().Order()];
        return (
            from who in definition.Start.Who
            where who.Role is not null
            let relation = who.Of ?? Places.Cell
            from unit in units
            let postOrganisations = OrganisationsByAssignee.Get(
                directory,
                today,
                (new RoutedPost(who.Role!, definition.HasCircle), unit)
            )
            from postOrganisation in postOrganisations[context.Viewer.Person]
            from id in OrganisationsServedBy(postOrganisation, who.Role!, relation)
            where IsOfferedAt(definition, directory.TypeAt(id, today))
            where context.InUse.IsInUse(definition.Id, id, today)
            where Applies(who, id)
            select id
        ).Distinct();

        IEnumerable<OrganisationId> OrganisationsServedBy(OrganisationId postOrganisation, string role, string relation)
        {
            var matter = IsFromCompetenceTable(relation) ? definition.Matter : "";
            var key = new RelatedOrganisation(
                postOrganisation,
                role,
                relation,
                context.Competence,
                matter,
                definition.SubjectKind == Subject.Member
            );
            if (only is not { } organisation)
                return ServedBy.Get(directory, today, key);
            return
                directory.IsWithin(organisation, postOrganisation, today) && key.Serves(organisation, directory, today)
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
    public static bool ViewerCouldHaveOpened(CaseState @case, Definition definition, ViewContext context) =>
        definition.Start.Who.Any(who =>
        {
            if (who.Role is not { } role)
                return false;
            var relation = who.Of ?? Places.Cell;
            var postOrganisation = IsFromCompetenceTable(relation)
                ? CompetentOrganisation(relation, @case, definition, context)
                : context.Organisations.PlaceOfPost(role, relation, @case.Organisation, context.Today);
            if (postOrganisation is not { } at)
                return false;
            var holders = new RoutedPost(role, definition.HasCircle).HoldersAt(
                at,
                context.Organisations,
                context.Today
            );
            return context.Viewer.Holds(role, at) || holders.Any(holder => holder.Person == context.Viewer.Person);
        });

    /// <summary>
    /// Returns the organisation that last handled the case as decider or proposer. If none has yet, it uses the
    /// competence table, without the rows for special kinds of subject.
    /// </summary>
    private static OrganisationId? CompetentOrganisation(
        string relation,
        CaseState @case,
        Definition definition,
        ViewContext context
    ) =>
        @case
            .Visits.Where(visit => definition.IsHandledAt(visit.Key, relation))
            .Select(visit => visit.Value)
            .MaxBy(visit => visit.Number)
            ?.Handler
        ?? OrganisationIn(
            context.Competence.Find(definition.Matter, @case.Organisation, context.Today, context.Organisations),
            relation
        );

    private static bool IsFromCompetenceTable(string relation) => relation is Places.Decider or Places.Proposer;

    private static OrganisationId? OrganisationIn(Competence? row, string relation) =>
        relation == Places.Decider ? row?.Decider : row?.Proposer;

    /// <summary>What the result depends on, besides the person, the tree and the date.</summary>
    private sealed record CacheKey(
        string Version,
        CompetenceTable Competence,
        RuleBook Rules,
        RolloutSwitches Switchboard
    );

    /// <param name="IsRestricted">no substitute may act, so a deputy or the same post one level up does</param>
    private sealed record RoutedPost(string Role, bool IsRestricted)
    {
        public ImmutableArray<Holder> HoldersAt(OrganisationId id, OrganisationDirectory directory, DateOnly day) =>
            IsRestricted ? directory.HoldersOfRestrictedTask(Role, id, day, Nobody) : directory.Holders(Role, id, day);
    }

    /// <summary>An organisation in the role that a workflow gives it, such as "grassroots" or "decider".</summary>
    private sealed record RelatedOrganisation(
        OrganisationId At,
        string Role,
        string Relation,
        CompetenceTable Table,
        string Matter,
        bool IsAboutMember
    )
    {
        /// <summary>Whether this organisation has that role for a case at the given organisation.</summary>
        public bool Serves(OrganisationId id, OrganisationDirectory directory, DateOnly day)
        {
            if (!IsFromCompetenceTable(Relation))
                return directory.PlaceOfPost(Role, Relation, id, day) == At;
            if (!IsAboutMember)
                return OrganisationIn(Table.Find(Matter, id, day, directory), Relation) == At;
            // the subject is not known yet and the competent body depends on the subject, so try every competence target
            return OrganisationTypes.IsCell(directory.TypeAt(id, day))
                && CompetenceTargets.All.Any(target =>
                    OrganisationIn(Table.Find(Matter, id, day, directory, target.Equals), Relation) == At
                );
        }
    }
}
