using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>
/// Builds the context of views from the cached directory, calendar and rules, the case clock, and the sign-in names of the people shown.
/// </summary>
[Singleton]
public sealed class ViewContexts(
    ReferenceDataCache referenceData,
    CaseClock clock,
    AccountStore accounts,
    DefinitionStore definitions
)
{
    public ViewContext Context(Viewer viewer, Language language) =>
        Context(viewer, language, new Dictionary<PersonId, string>());

    /// <summary>A context that can name the assignees of these cases by their sign-in names.</summary>
    public async Task<ViewContext> ContextAsync(Viewer viewer, Language language, params IEnumerable<CaseState> cases)
    {
        var people = cases
            .SelectMany(@case => @case.WorkItems.Values)
            .SelectMany(item => item.Assignees)
            .Select(assignee => assignee.Person)
            .Distinct()
            .ToArray();
        if (people.Length == 0)
            return Context(viewer, language);
        var found = (await accounts.ListByPeopleAsync(people)).Values.ToArray();
        var userNames = found.ToDictionary(account => account.Person, account => account.UserName);
        return Context(viewer, language, userNames) with
        {
            AssigneeNames = found.ToDictionary(account => account.Person, account => account.Name),
            Unconfirmed =
            [
                .. found.Where(account => account.Unconfirmed is not null).Select(account => account.Person),
            ],
        };
    }

    public Viewer ProvinceReader() => ReaderOf(referenceData.Current.Directory.Root);

    /// <summary>Returns a viewer who sees a unit and all below it, but no restricted case.</summary>
    public Viewer ReaderOf(OrganisationId unit)
    {
        var post = new ViewerPost("", unit, referenceData.Current.Directory.PathPrefixAt(unit, clock.Today));
        return new("", default, "", "", [post], false, clock.Today) { Now = clock.Now };
    }

    public DefinitionCatalogue Definitions => referenceData.Current.Definitions;

    public Definition Definition(CaseState @case) =>
        definitions.Get(@case.Procedure, @case.DefinitionVersion).ForCase(@case);

    private ViewContext Context(Viewer viewer, Language language, IReadOnlyDictionary<PersonId, string> userNames)
    {
        var current = referenceData.Current;
        return new ViewContext(
            viewer,
            language,
            clock.Now,
            current.Directory,
            current.Competence,
            current.Rules,
            current.Calendars,
            userNames
        )
        {
            InUse = current.InUse,
            Province = current.Province,
            Namesakes = current.Namesakes,
        };
    }
}
