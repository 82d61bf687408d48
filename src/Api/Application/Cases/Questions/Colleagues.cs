using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Questions;

/// <summary>Lists the people whom a viewer may want to ask about a case. The caller removes those without access.</summary>
internal static class Colleagues
{
    /// <summary>
    /// Returns the likeliest first: the other people in the viewer's earlier questions, the officers above, whoever
    /// works on the case, then the other officials.
    /// </summary>
    public static PersonId[] Candidates(
        FoundCase found,
        IEnumerable<Exchange> exchanges,
        Audience audience,
        ViewContext context
    )
    {
        var @case = found.State;
        var partners = exchanges.Reverse().Select(exchange => PartnerIn(exchange.Question, context.Viewer));
        var assignees = @case.WorkItems.Values.SelectMany(item => item.Assignees).Select(assignee => assignee.Person);
        var authors = @case.Visits.Values.Select(visit => (PersonId?)visit.By).OfType<PersonId>();

        // a reader who sees only some steps of a restricted case must not learn who else has access
        if (found.Definitions.Only is not null)
            return [.. partners.Union(assignees).Union(authors)];

        var directory = context.Organisations;
        var above = OrganisationAbove(@case, context);
        var officers = SelfAndAncestors(above)
            .SelectMany(place => directory.Holders(Roles.OrganisationOfficer, place, context.Today));
        var officials =
            from place in SelfAndAncestors(@case.Organisation)
            from post in directory.AllPostsAt(place).OrderBy(post => post.Id)
            where post.Covers(context.Today) && post.Role != Roles.Administrator
            select post.Person;
        var insiders = found.Definitions.ShowsSecrets ? audience.Insiders : [];
        return
        [
            .. partners
                .Union(officers.Select(officer => officer.Person))
                .Union(assignees)
                .Union(officials)
                .Union(authors)
                .Union(insiders),
        ];

        // The province is included only if it is directly above the viewer.
        IEnumerable<OrganisationId> SelfAndAncestors(OrganisationId start) =>
            directory
                .AncestorsAt(start, context.Today)
                .Prepend(start)
                .Where(place => place != directory.Root || place == above);
    }

    public static PersonId PartnerIn(CaseQuestion question, Viewer viewer) =>
        question.Asker == viewer.Person ? question.Colleague : question.Asker;

    public static ColleagueView ViewOf(Account account, CaseState @case, ViewContext context)
    {
        var directory = context.Organisations;
        var post = directory
            .PostsOf(account.Person, context.Today)
            .OrderByDescending(post => directory.IsWithin(@case.Organisation, post.Organisation, context.Today))
            .FirstOrDefault();
        var postWords = post is null
            ? null
            : $"{context.Role(post.Role, post.Organisation)}, {directory.LabelOf(post.Organisation).In(context.Language)}";
        var absence = directory.AbsenceOf(account.Person, context.Today);
        return new(account.Person.Value, account.Name, postWords, absence?.To);
    }

    /// <summary>Returns the committee above the post through which the viewer acts in the case.</summary>
    private static OrganisationId OrganisationAbove(CaseState @case, ViewContext context)
    {
        var actingOrganisation = Actors.FromViewer(context.Viewer, @case.Organisation, context).Organisation;
        return context
            .Organisations.Place("above", @case.Organisation, context.Today, actingBody: actingOrganisation)!
            .Value;
    }
}
