using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

/// <summary>Where a viewer is among those who may start a procedure. The engine has the last word; this says what to offer him.</summary>
internal static class Starters
{
    /// <summary>The cells (for a case about an organisation: the organisations) at which he may open a case, the nearest first. They are found as far as they are asked for.</summary>
    public static IEnumerable<OrganisationId> PlacesOf(Definition definition, ViewContext context)
    {
        var (directory, today) = (context.Organisations, context.Today);
        return (
            from held in PostsOf(definition, context)
            from id in held.Of == Places.Cell ? [held.At] : directory.WithinAt(held.At, today)
            where
                definition.SubjectKind == Subject.OrganisationKind
                || OrganisationTypes.IsCell(directory.TypeAt(id, today))
            where
                IsByTable(held.Of)
                    ? RowsAt(id).Any(row => Named(row, held.Of) == held.At)
                    : directory.Place(held.Of, id, today) == held.At
            select id
        ).Distinct();

        // whom the case will be about is not known yet, and for some another body is competent
        IEnumerable<Competence?> RowsAt(OrganisationId id) =>
            definition.SubjectKind == Subject.Member
                ? CompetenceTargets.All.Select(target =>
                    context.Competence.Find(definition.Matter, id, today, directory, target.Equals)
                )
                : [context.Competence.Find(definition.Matter, id, today, directory)];
    }

    /// <summary>Whether he might have opened this very case.</summary>
    public static bool Include(CaseState @case, Definition definition, ViewContext context) =>
        PostsOf(definition, context)
            .Any(held =>
                held.At
                == (
                    IsByTable(held.Of)
                        ? Competent(held.Of, @case, definition, context)
                        : context.Organisations.Place(held.Of, @case.Organisation, context.Today)
                )
            );

    /// <summary>Who has last handled the case as its decider or proposer; before anybody has, the one for most people.</summary>
    private static OrganisationId? Competent(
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
        ?? Named(
            context.Competence.Find(definition.Matter, @case.Organisation, context.Today, context.Organisations),
            place
        );

    private static bool IsByTable(string place) => place is Places.Decider or Places.Proposer;

    private static OrganisationId? Named(Competence? row, string place) =>
        place == Places.Decider ? row?.Decider : row?.Proposer;

    /// <summary>His posts that start it, each with what its organisation has to be to the case.</summary>
    private static IEnumerable<(OrganisationId At, string Of)> PostsOf(Definition definition, ViewContext context) =>
        from post in context.Viewer.Posts.OrderByDescending(post => post.Path.Length)
        from who in definition.Start.Who
        where who.Role is { } role && (post.Role == role || StandsIn(post, role, who.Of, definition, context))
        select (post.Organisation, who.Of ?? Places.Cell);

    /// <summary>The province's own officers do not stand in for those of a grassroots organisation: it is none.</summary>
    private static bool StandsIn(
        ViewerPost post,
        string role,
        string? place,
        Definition definition,
        ViewContext context
    )
    {
        var directory = context.Organisations;
        if (
            (place == Places.Grassroots && post.Organisation == directory.Root)
            || !directory.Roles.ChainOf(role).Contains(post.Role)
        )
            return false;
        // a restricted case is opened by the next post, not by a substitute
        var holders = definition.HasCircle
            ? directory.HoldersWithin(role, post.Organisation, context.Today, excluding: new HashSet<PersonId>())
            : directory.Holders(role, post.Organisation, context.Today);
        return holders.Any(holder => holder.Person == context.Viewer.Person);
    }
}
