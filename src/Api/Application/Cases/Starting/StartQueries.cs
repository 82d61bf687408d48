using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Starting;

/// <summary>Finds what a viewer may start, and about whom. Each subject is checked with a dry run before it is offered.</summary>
[Singleton]
public sealed class StartQueries(
    DefinitionStore definitions,
    CaseRunner runner,
    CaseStore cases,
    MemberStore members,
    ChoiceQueries choices,
    ViewContexts views
)
{
    /// <summary>Returns the procedures that the viewer's posts may start somewhere. It does not read the database.</summary>
    public IEnumerable<Definition> Startable(Viewer viewer)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        return definitions.Published.Where(definition => StartPermissions.OrganisationsFor(definition, context).Any());
    }

    /// <summary>
    /// Lists the procedures on offer. If the only possible subject would be refused, the procedure is left out or links to the existing
    /// case.
    /// </summary>
    public async Task<IReadOnlyList<StartOffer>> OffersAsync(Viewer viewer, GivenSubject given, Language language)
    {
        var context = views.Context(viewer, language);
        var only = await PlaceOfAsync(viewer, given);
        if (given != GivenSubject.None && only is null)
            return [];
        var offers = new List<StartOffer>();
        foreach (var definition in definitions.Published)
        {
            var isAboutMember = definition.SubjectKind == Subject.Member;
            Situation[] situations =
            [
                .. definition.Situations.Where(situation =>
                    given.Member is null || isAboutMember || situation.NamesMember
                ),
            ];
            if (given.Member is not null && !isAboutMember && situations.Length == 0)
                continue;
            var places = PlacesOffered(definition, context, only, maxCount: 2);
            if (places.Length == 0)
                continue;
            if (isAboutMember && !await HasEligibleMemberAsync(definition, given, only, context))
                continue;
            var hindrance = places is [var place]
                ? await HindranceAsync(definition, place, given.Member, context, DefaultPeriod(definition, context))
                : null;
            if (hindrance is null or { Address: not null })
                offers.Add(new StartOffer(definition, situations, hindrance));
        }
        return offers;
    }

    /// <summary>Null when there is no such procedure.</summary>
    /// <param name="words">the search text of the chooser</param>
    public async Task<StartForm?> FormAsync(
        Viewer viewer,
        string procedure,
        string? situation,
        GivenSubject given,
        string? words,
        Language language
    )
    {
        if (definitions.Latest(procedure) is not { } definition)
            return null;
        var context = views.Context(viewer, language);
        var places = PlacesOffered(definition, context, await PlaceOfAsync(viewer, given), int.MaxValue);
        var roles = definition.Start.Who.Select(who => who.Role).OfType<string>().Distinct();
        var periods = definition.Start.Every is null
            ? NamedPeriod(definition, given.Period, context)
            : PeriodsOf(definition, context.Today);
        var form = new StartForm(
            definition.ForOutsiders(),
            definition.Situations.FirstOrDefault(candidate => candidate.Id == situation)
        )
        {
            Periods = periods,
            Period = periods.FirstOrDefault(period => period.Id == given.Period) ?? DefaultPeriod(definition, context),
            MayStart = places.Length > 0,
            IsInUse = context.Uses(candidate => candidate.Id == definition.Id),
            Starters = string.Join(", ", roles.Select(context.RoleInSentence)),
        };
        if (!form.MayStart)
            return form;
        var found = form.ChoosesMember
            ? await choices.SearchPeopleAsync(
                viewer,
                MembersFor(definition, given, context) with
                {
                    Query = words,
                    Cells = CellFilter(places, context),
                },
                language
            )
            : await choices.SearchOrganisationsAsync(viewer, places, words, language);
        var checkedChoices = new List<Choice>();
        foreach (var choice in found.Items)
        {
            int? member = form.ChoosesMember ? choice.Id : null;
            var hindrance = await HindranceAsync(definition, choice.Place, member, context, form.Period);
            checkedChoices.Add(choice with { Hindrance = hindrance });
        }
        return form with
        {
            Choices = found with { Items = [.. checkedChoices.OrderBy(choice => choice.Hindrance is not null)] },
        };
    }

    /// <summary>The organisation, or the member's cell. Null for a member beyond the viewer's reach.</summary>
    public async Task<OrganisationId?> PlaceOfAsync(Viewer viewer, GivenSubject given)
    {
        if (given.Member is { } member)
            return (await members.FindAsync(viewer.ForReads(), new PersonId(member), viewer.Today))?.Record.Cell;
        return given.Organisation is { } organisation ? new OrganisationId(organisation) : null;
    }

    /// <summary>Returns the URL to show after opening a case: the first form if the viewer is its assignee, otherwise the case.</summary>
    public async Task<string> AddressAfterOpeningAsync(Viewer viewer, CaseId opened)
    {
        var found = await cases.FindAsync(viewer.ForReads(), opened);
        return AssignedFormAddress(found?.State, viewer) ?? $"/cases/{opened}?done=opened";
    }

    /// <summary>Returns the URL of a form that is assigned to the viewer in the case; null if there is none.</summary>
    internal static string? AssignedFormAddress(CaseState? state, Viewer viewer)
    {
        var assigned = state?.WorkItems.Values.FirstOrDefault(item =>
            item.Assignees.Any(assignee => assignee.Person == viewer.Person)
        );
        return assigned is null ? null : $"/work-items/{new WorkItemKey(state!.Id, assigned.Id)}";
    }

    /// <summary>Checks a procedure that is only for some members. Returns false if it is certain that no member here qualifies.</summary>
    private async Task<bool> HasEligibleMemberAsync(
        Definition definition,
        GivenSubject given,
        OrganisationId? at,
        ViewContext context
    )
    {
        if (definition.Start.For is [] or [MemberStates.Expelled])
            return true;
        var filter = MembersFor(definition, given, context) with { Organisation = at };
        var found = await members.ListAsync(context.Viewer.ForReads(), filter);
        if (found.Next is not null)
            return true;
        foreach (var member in found.Items)
            if (
                await HindranceAsync(definition, member.Cell, member.Person.Value, context)
                is null
                    or { Case: not null }
            )
                return true;
        return false;
    }

    private static Period[] PeriodsOf(Definition definition, DateOnly today)
    {
        if (definition.Start.Every?.CalendarPeriodOn(today) is not { } running)
            return [];
        return [definition.Start.Every.CalendarPeriodOn(running.Start.AddDays(-1))!, running];
    }

    /// <summary>
    /// A procedure with openings offers only the period that the link names, and only if that period is near today.
    /// </summary>
    private static Period[] NamedPeriod(Definition definition, string? named, ViewContext context)
    {
        if (named is null)
            return [];
        var facts = new Facts(context.Organisations, context.Competence, context.Rules, context.Calendars);
        var outlook = new Outlook(definition, facts, context.Organisations.Root, context.Now);
        return [.. outlook.NearPeriods().Where(period => period.Id == named).Take(1)];
    }

    /// <summary>
    /// The default period: the previous one while a case for it is still suggested, or else the current one.
    /// </summary>
    private static Period? DefaultPeriod(Definition definition, ViewContext context)
    {
        if (PeriodsOf(definition, context.Today) is not [var last, var running])
            return null;
        var facts = new Facts(context.Organisations, context.Competence, context.Rules, context.Calendars);
        return Openings.IsInSeason(definition, last, facts, context.Now) ? last : running;
    }

    /// <summary>A campaign is offered for the viewer's own units, not for each unit below whose post is vacant.</summary>
    private static OrganisationId[] PlacesOffered(
        Definition definition,
        ViewContext context,
        OrganisationId? only,
        int maxCount
    )
    {
        if (only is null && definition.AdoptsCases)
        {
            var units = context.Viewer.Posts.Select(post => post.Organisation).Distinct();
            OrganisationId[] viewerUnits =
            [
                .. units.SelectMany(unit => StartPermissions.OrganisationsFor(definition, context, unit)),
            ];
            if (viewerUnits.Length > 0)
                return viewerUnits;
        }
        return [.. StartPermissions.OrganisationsFor(definition, context, only).Take(maxCount)];
    }

    private static MemberFilter MembersFor(Definition definition, GivenSubject given, ViewContext context)
    {
        var directory = context.Organisations;
        var kinds = definition.Start.For;
        IEnumerable<PersonId>? people = given.Member is { } member ? [new PersonId(member)] : null;
        if (kinds.Any(directory.Roles.IsKnown))
        {
            var posts = people?.SelectMany(person => directory.AllPostsOf(person))
                ?? OrganisationSearch
                    .InReach(context)
                    .SelectMany(id => kinds.SelectMany(role => directory.PostAt(id, role, context.Today)));
            people = posts
                .Where(post => kinds.Contains(post.Role) && post.Covers(context.Today))
                .Select(post => post.Person);
        }
        string[] states = [.. kinds.Where(MemberStates.IsMember)];
        return new MemberFilter(State: states is [var state] ? state : null)
        {
            People = people?.ToArray(),
            WithExpelled = kinds.Contains(MemberStates.Expelled),
        };
    }

    /// <summary>
    /// Returns the places as a filter, or null if they include every cell in the viewer's reach. This avoids sending thousands of ids to
    /// the database.
    /// </summary>
    private static OrganisationId[]? CellFilter(OrganisationId[] places, ViewContext context)
    {
        var others = OrganisationSearch.InReach(context).Except(places);
        return others.Any(id => OrganisationTypes.IsCell(context.Organisations.TypeAt(id, context.Today)))
            ? places
            : null;
    }

    /// <summary>Returns why the case cannot be opened. Null if it can, or if its subject is not known yet.</summary>
    private async Task<Hindrance?> HindranceAsync(
        Definition definition,
        OrganisationId place,
        int? member,
        ViewContext context,
        Period? period = null
    )
    {
        if (context.Viewer.IsUnconfirmed && definition.Class.IsNeedToKnow())
            return new Hindrance(context.Say(context.Viewer.WhyUnconfirmed.Sentence));
        var subject = definition.SubjectKind switch
        {
            Subject.OrganisationKind => new Subject(Subject.OrganisationKind, null, place, ""),
            Subject.Member when member is { } id => new Subject(Subject.Member, new PersonId(id), null, ""),
            _ => null,
        };
        if (subject is null)
            return null;
        var viewer = context.Viewer;
        if (subject.Person == viewer.Person)
            return new Hindrance(
                context.Say("Hồ sơ về đồng chí do người khác lập.", "A case about you must be started by someone else.")
            );
        var command = new OpenCase(CaseIds.New(), place, subject, CaseJson.Empty)
        {
            By = Actors.FromViewer(viewer, place, context),
            Period = period?.Id,
        };
        if (await runner.PreviewOpeningAsync(definition.Id, command) is not { } refused)
            return null;
        if (refused.Refusal.Code == CampaignRefusals.CoveredCode)
            return new Hindrance(context.Say(refused.Refusal.Sentence)) { Campaign = refused.Other };
        if (refused.Other is { } other && await cases.FindAsync(viewer.ForReads(), other) is { State: var existing })
            return new Hindrance(context.Say(ExistingCaseText(existing)), other);
        return new Hindrance(context.Say(refused.Refusal.Sentence));
    }

    private static Text ExistingCaseText(CaseState existing) =>
        existing.Occasion?.Period?.Name is { } period
            ? new(
                $"Đã có hồ sơ {existing.Number} cho {period.Vi}",
                $"Already has case {existing.Number} for {period.En}"
            )
            : new($"Đang có hồ sơ {existing.Number}", $"Already has an open case: {existing.Number}");
}
