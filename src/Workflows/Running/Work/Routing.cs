using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Finds the assignees of a step: holders of posts, or people named in the case. The subject is excluded, unless the step is meant for
/// them. If the workflow names nobody, a fallback post gets the task.
/// </summary>
internal sealed class Routing(Run run) : RunPart(run)
{
    internal ImmutableArray<Assignee> Assignees(HumanStep step, Token token)
    {
        if (step.IsUnattended)
            return [];
        if (Run.Outside.Includes(step, token))
            return WithStandInsIfNobodyCanSignIn(skipped => OnBehalfOfProvince(step, skipped));
        var acting = ActingBody(token);
        var before = HandlerBefore(token);
        var restricted = step.Class.IsNeedToKnow();
        var isNeedToKnow = restricted || State.Class.IsNeedToKnow();
        return WithStandInsIfNobodyCanSignIn(skipped =>
        {
            List<Assignee> found = [];
            foreach (var who in step.Who.Where(who => who.Part is null || who.Part == PartDueAt(step, token)))
            {
                if (Run.Outside.Includes(who, acting, before))
                    continue;
                var assignees = Assignees(who, acting, before, restricted, skipped);
                // restricted work that somebody already has is not shown to more people because another post is vacant
                var needsNoStandIn = isNeedToKnow && found.Count > 0 && who.Role is not null;
                found.AddRange(needsNoStandIn ? WithoutStandIns(assignees, PlaceOf(who, acting, before)) : assignees);
            }
            return found.Count == 0
                ? FallbackAssignees(step, skipped)
                : [.. found.DistinctBy(assignee => assignee.Person)];
        });
    }

    /// <summary>
    /// If no assignee can sign in, those who would get the work of a vacant post get it as well. The administrator does
    /// not: they are shown who needs an account, and would otherwise have all the work of a new office.
    /// </summary>
    /// <param name="find">finds the assignees as if the given people held no post</param>
    private ImmutableArray<Assignee> WithStandInsIfNobodyCanSignIn(
        Func<IReadOnlySet<PersonId>?, ImmutableArray<Assignee>> find
    )
    {
        var holders = find(null);
        if (holders.Any(CanSignIn))
            return holders;
        var skipped = new HashSet<PersonId>();
        var next = holders;
        while (!next.Any(CanSignIn) && next.Any(assignee => !skipped.Contains(assignee.Person)))
        {
            skipped.UnionWith(next.Select(assignee => assignee.Person));
            next = find(skipped);
        }
        return holders.AddRange(next.Where(standIn => CanSignIn(standIn) && standIn.Role != Roles.Administrator));

        bool CanSignIn(Assignee assignee) => !Facts.Organisations.WithoutAccount.Contains(assignee.Person);
    }

    /// <summary>Keeps the holders of a post at that place, and their deputies.</summary>
    private static ImmutableArray<Assignee> WithoutStandIns(
        ImmutableArray<Assignee> assignees,
        OrganisationId? place
    ) => assignees.RemoveAll(assignee => assignee.How == Holder.OnBehalf || assignee.Organisation != place);

    /// <summary>
    /// Returns the assignees of the first form. Nobody can enter a restricted step on behalf of others. So whoever
    /// opens a restricted case gets that form too, and does not lose the case that they have just opened.
    /// </summary>
    internal ImmutableArray<Assignee> AssigneesOfFirstForm(HumanStep step, Token token)
    {
        var assignees = Assignees(step, token);
        if (State.Circle is null || step.IsUnattended || assignees.Any(assignee => assignee.Person == By.Person))
            return assignees;
        var opener = Assignees(Definition.Start.Who).FirstOrDefault(holder => holder.Person == By.Person);
        return opener is null ? assignees : assignees.Add(opener with { How = Holder.Colleague });
    }

    internal IEnumerable<Assignee> Assignees(IEnumerable<Who> named) =>
        named.SelectMany(who => Assignees(who, acting: null));

    /// <summary>Returns the fallback assignees for a step whose rules find nobody.</summary>
    private ImmutableArray<Assignee> FallbackAssignees(HumanStep step, IReadOnlySet<PersonId>? skipped = null) =>
        Holders(
            FallbackPost,
            Facts.Organisations.Place("grassroots", State.Organisation, Today)!.Value,
            allowsSubject: false,
            step.Class.IsNeedToKnow(),
            skipped
        );

    /// <summary>Returns who enters a step of a province that is outside the system.</summary>
    private ImmutableArray<Assignee> OnBehalfOfProvince(HumanStep step, IReadOnlySet<PersonId>? skipped)
    {
        var office = Facts.Organisations.OfficeAt(Today);
        var officers = Holders(FallbackPost, office, allowsSubject: false, step.Class.IsNeedToKnow(), skipped);
        return [.. officers.Select(officer => officer with { How = Holder.OnBehalf })];
    }

    private string FallbackPost =>
        State.Circle is null || Run.Access.IsPersonnel ? Roles.OrganisationOfficer : Roles.InspectionHead;

    /// <summary>The part of the token's open work, or the part that opens next.</summary>
    private string? PartDueAt(HumanStep step, Token token) =>
        State.WorkItems.Values.FirstOrDefault(item => item.Token == token.Id && item.Step == step.Id)?.Part
        ?? NextPartOf(step)?.Id;

    internal Part? NextPartOf(HumanStep step) =>
        State.Parts?.GetValueOrDefault(step.Id) is { } parts
            ? step.Part(parts.Next)
            : step.FirstPart(new StepContext(Run, step));

    /// <param name="acting">the organisation from which "above" is counted</param>
    /// <param name="before">the organisation that handled the previous step</param>
    /// <param name="restricted">the step is restricted, whatever the class of its case</param>
    /// <param name="skipped">people whose posts count as vacant</param>
    internal ImmutableArray<Assignee> Assignees(
        Who who,
        OrganisationId? acting,
        OrganisationId? before = null,
        bool restricted = false,
        IReadOnlySet<PersonId>? skipped = null
    )
    {
        if (who.When is { } when && !when.Holds(Values()))
            return [];
        if (who.Person is { } path)
            return PersonNamedInCase(path, who.Own, restricted)
                ?? (who.OrElse is { } other ? Assignees(other, acting, before, restricted, skipped) : []);
        if (who.Role is null || PlaceOf(who, acting, before) is not { } place)
            return [];
        // a cell that was named in a form may have merged since
        if (who.Of is { } of && Places.IsPath(of))
            place = Facts.Organisations.SuccessorAt(place, Today) ?? place;
        return Holders(who.Role, place, who.Own, restricted, skipped);
    }

    /// <summary>
    /// Finds who gets an email. The subject may not handle their own case, but an email that names them reaches
    /// them, and never their substitute. About restricted work it does so only if the workflow says "own".
    /// </summary>
    internal ImmutableArray<Assignee> Addressees(Who who, OrganisationId? acting, bool restricted = false)
    {
        if (who.Person is not { } path || who.When?.Holds(Values()) == false)
            return Assignees(who, acting);
        var mayKnow = !restricted && !State.Class.IsNeedToKnow();
        if (
            mayKnow
            && Concerned is { } person
            && Values().GetValue(path).Whole == person.Value
            && Facts.HasAccount(person)
        )
            return [new Assignee(person, State.Subject.Name, path.Split('.')[^1], State.Organisation, AsPerson)];
        return PersonNamedInCase(path, who.Own, restricted)
            ?? (who.OrElse is { } other ? Addressees(other, acting, restricted) : []);
    }

    /// <param name="allowsSubject">the case's subject may be among them</param>
    internal ImmutableArray<Assignee> Holders(
        string role,
        OrganisationId place,
        bool allowsSubject = false,
        bool restricted = false,
        IReadOnlySet<PersonId>? skipped = null
    )
    {
        IReadOnlySet<PersonId> excluded =
            allowsSubject && State.Circle is null ? ImmutableHashSet<PersonId>.Empty : Run.Involvement.Excluded;
        if (skipped is not null)
            excluded = excluded.Concat(skipped).ToHashSet();
        var holders = State.Circle is null
            ? HoldersWithAccount(role, place, excluded, restricted || State.Class.IsNeedToKnow())
            : Facts.Organisations.HoldersOfRestrictedTask(role, place, Today, excluded);
        return
        [
            .. holders.Select(holder =>
                NewAssignee(holder.Person, holder.Name, holder.Role, holder.Organisation, holder.How)
            ),
        ];
    }

    /// <summary>
    /// Work under a lost post gives no access. So a former holder who gets the work of that post again, as a substitute
    /// or by name, gets it as a stand-in. Their earlier cases stay closed to them.
    /// </summary>
    internal Assignee NewAssignee(PersonId person, string name, string post, OrganisationId organisation, string how)
    {
        var assignee = new Assignee(person, name, post, organisation, how);
        return HasLostPost(assignee) ? assignee with { Role = Roles.StandInFor(post) } : assignee;
    }

    internal bool HasLostPost(Assignee assignee) =>
        assignee.How != AsPerson
        && Facts.Organisations.LostPostsOf(assignee.Person, Today).Contains((assignee.Role, assignee.Organisation));

    /// <summary>Whether an assignee can still sign in and open the work.</summary>
    internal bool HasAccess(Assignee assignee) => Facts.HasAccount(assignee.Person) && !HasLostPost(assignee);

    /// <summary>Who gets the work of a post. A substitute who cannot sign in any more counts as none.</summary>
    private ImmutableArray<Holder> HoldersWithAccount(
        string role,
        OrganisationId place,
        IReadOnlySet<PersonId> excluded,
        bool restricted
    )
    {
        var holders = Facts.Organisations.Route(role, place, Today, excluded, restricted);
        var withoutAccount = holders
            .Where(holder => holder.How == Holder.AsSubstitute && !Facts.HasAccount(holder.Person))
            .Select(holder => holder.Person)
            .Except(excluded)
            .ToArray();
        return withoutAccount.Length == 0
            ? holders
            : HoldersWithAccount(role, place, excluded.Concat(withoutAccount).ToHashSet(), restricted);
    }

    /// <summary>How a person whom the case names gets its work.</summary>
    internal const string AsPerson = "person";

    /// <summary>
    /// Returns the person named in a field of the case, who must have an account and not be the subject.
    /// During an absence it returns the substitute.
    /// </summary>
    internal ImmutableArray<Assignee>? PersonNamedInCase(
        string path,
        bool allowsSubject = false,
        bool restricted = false
    )
    {
        if (Values().GetValue(path).Number is not { } id)
            return null;
        var person = new PersonId((int)id);
        if (
            (State.Circle is null ? person == Concerned && !allowsSubject : Run.Involvement.Excluded.Contains(person))
            || !Facts.HasAccount(person)
        )
            return null;
        var role = path.Split('.')[^1];
        if (!Facts.Organisations.IsAbsent(person, Today))
            return [new Assignee(person, Facts.Member(person, Today)?.Name ?? "", role, State.Organisation, AsPerson)];
        // restricted work never goes to a substitute
        if (restricted || State.Class.IsNeedToKnow())
            return null;
        return
            Facts.Organisations.SubstituteOf(person, Today, Run.Involvement.Excluded) is { } substitute
            && Facts.HasAccount(substitute)
            ?
            [
                NewAssignee(
                    substitute,
                    Facts.Organisations.NameOf(substitute) ?? Facts.Member(substitute, Today)?.Name ?? "",
                    role,
                    State.Organisation,
                    Holder.AsSubstitute
                ),
            ]
            : null;
    }

    /// <summary>Resolves a place of the workflow, such as "cell" or "decider", to an organisation; null if there is none.</summary>
    /// <param name="before">the organisation that handled the previous step</param>
    internal OrganisationId? PlaceOf(string of, OrganisationId? acting = null, OrganisationId? before = null) =>
        of switch
        {
            Places.Handler => before ?? State.Organisation,
            _ when Places.IsPath(of) => Values().GetValue(of).Whole is { } named
            && Facts.Organisations.Find(new OrganisationId(named)) is { } organisation
                ? organisation.Id
                : null,
            "decider" => CurrentDecider(),
            "proposer" => Run.Competence.On(State.EventDate).Proposer,
            Places.Former => Run.RegisterValues.FormerCell(State.EventDate),
            _ => Facts.Organisations.Place(of, State.Organisation, Today, acting),
        };

    /// <summary>Returns the organisation in which the post of an alternative is looked up; null if there is none.</summary>
    internal OrganisationId? PlaceOf(Who who, OrganisationId? acting = null, OrganisationId? before = null) =>
        PlaceOfPost(who.Role, who.Of ?? Places.Cell, acting, before);

    internal OrganisationId? PlaceOfPost(string? role, string of, OrganisationId? acting, OrganisationId? before) =>
        role is not null && of == Places.Grassroots
            ? Facts.Organisations.PlaceOfPost(role, of, State.Organisation, Today)
            : PlaceOf(of, acting, before);

    /// <summary>The next committee above an organisation; null at the province.</summary>
    internal OrganisationId? AboveOf(OrganisationId organisation) =>
        organisation == Facts.Organisations.Root ? null : Facts.Organisations.Place(Places.Above, organisation, Today);

    /// <summary>The body that is competent on the case's latest event date. The date on paper counts, not the day of typing.</summary>
    private OrganisationId CurrentDecider() => Run.Competence.On(State.EventDate).Decider;

    /// <summary>Returns the organisation whose step the token came from (or whose step is overdue). "Above" is counted from it.</summary>
    internal OrganisationId? ActingBody(Token token)
    {
        var step = token.Host is { } host && State.WorkItems.TryGetValue(host, out var item) ? item.Step : token.From;
        if (step is null || !Definition.Nodes.TryGetValue(step, out var node) || node is not HumanStep human)
            return null;
        // uses the body that actually acted, even if another one is competent now
        if (
            token.Host is null
            && human.CompetentAs is not null
            && State.Visits.GetValueOrDefault(step)?.Body is { } acted
        )
            return acted.Organisation;
        if (SeatOf(human) is { } seat)
            return seat.Organisation;
        var first = human.Who.FirstOrDefault(who => who.Of is not null && who.When?.Holds(Values()) != false);
        return first is { Of: not Places.Above } ? PlaceOf(first) : null;
    }

    /// <summary>The body that acts at a step, as of the case's latest event date; null: persons do.</summary>
    internal Seat? SeatOf(HumanStep step) => step.Seat(new StepContext(Run, step) { On = State.EventDate });

    /// <summary>The bodies as the competence table names them now, for a step at which one of them acts.</summary>
    internal CompetentBodies? BodiesFor(HumanStep step) => step.CompetentAs is null ? null : BodiesOn(State.EventDate);

    private CompetentBodies BodiesOn(DateOnly on)
    {
        var table = Run.Competence.On(on);
        return new(
            table.Case,
            table.Proposer,
            table.ProposerBody,
            table.Decider,
            table.DeciderBody,
            table.DeciderRule,
            table.ProposerRule
        );
    }

    /// <summary>
    /// Checks the competence table on the event date. If it names another body than when the item opened, the typed
    /// form is dropped, the case is re-routed, and the person gets the reason. Returns null if nothing changed.
    /// </summary>
    internal Accepted? Reroute(WorkItem item, HumanStep step, DateOnly on)
    {
        if (step.CompetentAs is not { } part || on > Today)
            return null;
        var table = Run.Competence.On(on);
        var atOpening = item.Bodies ?? BodiesOn(State.EventDate);
        var (oldBody, newBody) =
            part == Places.Proposer
                ? ((atOpening.Proposer, atOpening.ProposerBody), (table.Proposer, table.ProposerBody))
                : ((atOpening.Decider, atOpening.DeciderBody), ((OrganisationId?)table.Decider, table.DeciderBody));
        if (oldBody == newBody)
            return null;
        var competent = table.Describe(on, Facts.Organisations);
        var reason = new Text(
            $"{competent.Vi} Kết quả vừa nhập không được ghi nhận; hồ sơ đã chuyển đến đúng cấp.",
            $"{competent.En} Your entries were not recorded, and the case has been sent to that body."
        );
        var to = step.Reroute ?? step.Id;
        Emit(new Rerouted(item.Id, step.Id, to, on, reason));
        Run.WorkItems.Close(item, reason.Vi);
        Run.GoBack(
            State.Tokens[item.Token],
            to,
            State.Tokens[item.Token].From,
            new Returned(step.Id, By.Name, reason.Vi, Now)
        );
        Run.Settle();
        return Accept(new Answer(Answer.Rerouted, reason));
    }

    /// <summary>
    /// Returns the organisation for which the actor handles a work item: that of the body or the post, even if somebody
    /// stands in for its holder. Null: the case's own.
    /// </summary>
    internal OrganisationId? HandledAt(WorkItem item, HumanStep step, Seat? seat)
    {
        if (step.IsOutside)
            return Facts.Organisations.Root;
        var place = seat?.Organisation
            ?? (
                item.Assignees.FirstOrDefault(assignee => assignee.Person == By.Person)
                    is { How: not Holder.OnBehalf } actorAssignee
                    ? actorAssignee.Organisation
                    : HandledAt(step.Who, State.Tokens[item.Token])
            );
        return place == State.Organisation ? null : place;
    }

    /// <summary>
    /// Returns the handling organisation from a list of who may act. Work done on behalf of a post counts at that post's organisation.
    /// </summary>
    internal OrganisationId? HandledAt(IEnumerable<Who> who, Token? token)
    {
        var (acting, before) = token is null ? (null, null) : (ActingBody(token), HandlerBefore(token));
        Who[] posts =
        [
            .. who.Where(candidate => candidate.Role is not null && candidate.When?.Holds(Values()) != false),
        ];
        var post = posts.FirstOrDefault(candidate =>
            Assignees(candidate, acting, before).Any(assignee => assignee.Person == By.Person)
        ) ?? posts.FirstOrDefault();
        var place = post is null ? null : PlaceOf(post, acting, before);
        return place == State.Organisation ? null : place;
    }

    /// <summary>The organisation that handled the step, or raised the event, from which the token came.</summary>
    internal OrganisationId? HandlerBefore(Token token) =>
        (token.From ?? token.Via) is { } step && State.Visits.TryGetValue(step, out var visit)
            ? visit.Handler ?? State.Organisation
            : null;

    /// <summary>A colleague who got the work by name keeps it while able to open it. The other assignees follow their posts.</summary>
    internal ImmutableArray<Assignee> AssigneesWithColleagues(WorkItem item)
    {
        var named = item.Assignees.RemoveAll(holder => holder.How != Holder.Colleague);
        var colleagues = named.RemoveAll(colleague => !HasAccess(colleague));
        var isTheirsAlone = !colleagues.IsEmpty && named.Length == item.Assignees.Length;
        if (isTheirsAlone)
            return colleagues;
        var holders = AssigneesToday(item)
            .ExceptBy(colleagues.Select(assignee => assignee.Person), holder => holder.Person);
        return [.. holders, .. colleagues];
    }

    /// <exception cref="RuleFaultException">the rules name nobody</exception>
    internal ImmutableArray<Assignee> AssigneesByRules(WorkItem item) =>
        Assignees(Definition.Step(item.Step), State.Tokens[item.Token]);

    /// <summary>Returns today's assignees. If the rules name nobody, the work stays with those who have it.</summary>
    internal ImmutableArray<Assignee> AssigneesToday(WorkItem item)
    {
        try
        {
            return AssigneesByRules(item);
        }
        catch (RuleFaultException)
        {
            var staying = item.Assignees.RemoveAll(holder => !HasAccess(holder));
            return staying.IsEmpty ? FallbackAssignees(Definition.Step(item.Step)) : staying;
        }
    }
}
