using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Who gets the work of a step: posts at places, persons of the case, never the person concerned, never nobody.</summary>
internal sealed partial class Run
{
    private ImmutableArray<Assignee> Assignees(HumanStep step, Token token)
    {
        if (step.IsUnattended)
            return [];
        var (acting, before) = (ActingBody(token), HandlerBefore(token));
        var restricted = step.Class.IsNeedToKnow();
        ImmutableArray<Assignee> found =
        [
            .. step
                .Who.Where(who => who.Part is null || who.Part == PartDueAt(step, token))
                .SelectMany(who => Assignees(who, acting, before, restricted))
                .DistinctBy(one => one.Person),
        ];
        return found.IsEmpty ? LastResort(step) : found;
    }

    /// <summary>Who gets the work of a step that finds nobody.</summary>
    private ImmutableArray<Assignee> LastResort(HumanStep step) =>
        Holders(
            State.Circle is null || IsPersonnel ? Roles.OrganisationOfficer : Roles.InspectionHead,
            facts.Organisations.Place("grassroots", State.Organisation, Today)!.Value,
            own: false,
            step.Class.IsNeedToKnow()
        );

    /// <summary>The part of the token's open work, or the part that opens next.</summary>
    private string? PartDueAt(HumanStep step, Token token) =>
        State.WorkItems.Values.FirstOrDefault(item => item.Token == token.Id && item.Step == step.Id)?.Part
        ?? NextPartOf(step)?.Id;

    private Part? NextPartOf(HumanStep step) =>
        State.Parts?.GetValueOrDefault(step.Id) is { } begun ? step.Part(begun.Next) : step.First(new Look(this, step));

    /// <param name="acting">from which "above" is counted</param>
    /// <param name="before">who handled the step before</param>
    /// <param name="restricted">the step is need-to-know, whatever the class of its case</param>
    private ImmutableArray<Assignee> Assignees(
        Who who,
        OrganisationId? acting,
        OrganisationId? before = null,
        bool restricted = false
    )
    {
        if (who.When is { } when && !when.Holds(Values()))
            return [];
        if (who.Person is { } path)
            return CasePerson(path, who.Own, restricted) is { } person ? person
                : who.OrElse is { } other ? Assignees(other, acting, before, restricted)
                : [];
        return who.Role is not null && PlaceOf(who.Of ?? "cell", acting, before) is { } place
            ? Holders(who.Role!, place, who.Own, restricted)
            : [];
    }

    /// <param name="own">the person concerned may be among them</param>
    private ImmutableArray<Assignee> Holders(
        string role,
        OrganisationId place,
        bool own = false,
        bool restricted = false
    ) =>
        [
            .. (
                State.Circle is null
                    ? Routed(role, place, own ? [] : Excluded, restricted || State.Class.IsNeedToKnow())
                    : facts.Organisations.HoldersWithin(role, place, Today, Excluded)
            ).Select(holder => new Assignee(holder.Person, holder.Name, holder.Role, holder.Organisation, holder.How)),
        ];

    /// <summary>Who gets the work of a post. A substitute who cannot sign in any more counts as none.</summary>
    private ImmutableArray<Holder> Routed(
        string role,
        OrganisationId place,
        IReadOnlySet<PersonId> excluded,
        bool restricted
    )
    {
        var holders = facts.Organisations.Route(role, place, Today, excluded, restricted);
        var gone = holders
            .Where(holder => holder.How == Holder.AsSubstitute && !facts.HasAccount(holder.Person))
            .Select(holder => holder.Person)
            .Except(excluded)
            .ToArray();
        return gone.Length == 0 ? holders : Routed(role, place, excluded.Concat(gone).ToHashSet(), restricted);
    }

    /// <summary>Whether a command is about a step that the person concerned may handle in his own case.</summary>
    internal bool IsOwnStep(Command command) =>
        command switch
        {
            WorkItemCommand work => State.WorkItems.GetValueOrDefault(work.WorkItem) is { } item
                && definition.Step(item.Step).IsForConcerned,
            TakeBack _ => State.Last is { } last
                && definition.Nodes.GetValueOrDefault(last.Step) is HumanStep { IsForConcerned: true },
            RaiseInterrupt raise => definition
                .Interrupts.FirstOrDefault(one => one.Id == raise.Interrupt)
                ?.Who.Any(who => who.Own) == true,
            _ => false,
        };

    /// <summary>How a person whom the case names gets its work.</summary>
    private const string AsPerson = "person";

    /// <summary>A person named in a field of the case, when he can sign in himself and is not the person concerned; his substitute while he is away.</summary>
    private ImmutableArray<Assignee>? CasePerson(string path, bool own = false, bool restricted = false)
    {
        if (Values().At(path).Number is not { } id)
            return null;
        var person = new PersonId((int)id);
        if (
            (State.Circle is null ? person == Concerned && !own : Excluded.Contains(person))
            || !facts.HasAccount(person)
        )
            return null;
        var role = path.Split('.')[^1];
        if (!facts.Organisations.IsAbsent(person, Today))
            return [new Assignee(person, facts.Member(person, Today)?.Name ?? "", role, State.Organisation, AsPerson)];
        // need-to-know work never follows a substitute
        if (restricted || State.Class.IsNeedToKnow())
            return null;
        return
            facts.Organisations.SubstituteOf(person, Today, Excluded) is { } substitute && facts.HasAccount(substitute)
            ?
            [
                new Assignee(
                    substitute,
                    facts.Organisations.NameOf(substitute) ?? facts.Member(substitute, Today)?.Name ?? "",
                    role,
                    State.Organisation,
                    Holder.AsSubstitute
                ),
            ]
            : null;
    }

    /// <summary>The organisation a place word means for this case today; null where there is none (no sectional committee).</summary>
    /// <param name="before">who handled the step before</param>
    internal OrganisationId? PlaceOf(string of, OrganisationId? acting = null, OrganisationId? before = null) =>
        of switch
        {
            Places.Handler => before ?? State.Organisation,
            _ when Places.IsPath(of) => Values().At(of).Whole is { } named
            && facts.Organisations.Find(new OrganisationId(named)) is { } organisation
                ? organisation.Id
                : null,
            "decider" => DeciderToday(),
            "proposer" => CompetenceOn(State.EventDate).Proposer,
            Places.Former => FormerCell(State.EventDate),
            _ => facts.Organisations.Place(of, State.Organisation, Today, acting),
        };

    /// <summary>The next committee above an organisation; null at the province.</summary>
    internal OrganisationId? AboveOf(OrganisationId organisation) =>
        organisation == facts.Organisations.Root ? null : facts.Organisations.Place(Places.Above, organisation, Today);

    /// <summary>The body competent on the case's latest event date: papers decide, not the day of typing.</summary>
    private OrganisationId DeciderToday() => CompetenceOn(State.EventDate).Decider;

    /// <summary>The organisation whose step the token came from (or whose step has run over): "above" is counted from it.</summary>
    private OrganisationId? ActingBody(Token token)
    {
        var step = token.Host is { } host && State.WorkItems.TryGetValue(host, out var item) ? item.Step : token.From;
        if (step is null || !definition.Nodes.TryGetValue(step, out var node) || node is not HumanStep human)
            return null;
        // the body that has acted, whoever is competent after it
        if (
            token.Host is null
            && human.CompetentAs is not null
            && State.Visits.GetValueOrDefault(step)?.Body is { } acted
        )
            return acted.Organisation;
        if (SeatOf(human) is { } seat)
            return seat.Organisation;
        return
            human.Who.FirstOrDefault(who => who.Of is not null && who.When?.Holds(Values()) != false) is { Of: { } of }
            && of != "above"
            ? PlaceOf(of)
            : null;
    }

    /// <summary>The body that acts at a step, as of the case's latest event date; null: persons do.</summary>
    internal Seat? SeatOf(HumanStep step) => step.Seat(new Look(this, step) { On = State.EventDate });

    /// <summary>The bodies as the competence table names them now, for a step at which one of them acts.</summary>
    private CompetentBodies? BodiesFor(HumanStep step) => step.CompetentAs is null ? null : BodiesOn(State.EventDate);

    private CompetentBodies BodiesOn(DateOnly on)
    {
        var table = CompetenceOn(on);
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
    /// The competence table on the event date. When it names another body than when the item opened, nothing of what was typed counts: the case
    /// is routed anew and the person is told why. Null when nothing changed.
    /// </summary>
    private Accepted? Reroute(WorkItem item, HumanStep step, DateOnly on)
    {
        if (step.CompetentAs is not { } part || on > Today)
            return null;
        var table = CompetenceOn(on);
        var then = item.Bodies ?? BodiesOn(State.EventDate);
        var (was, @is) =
            part == Places.Proposer
                ? ((then.Proposer, then.ProposerBody), (table.Proposer, table.ProposerBody))
                : ((then.Decider, then.DeciderBody), ((OrganisationId?)table.Decider, table.DeciderBody));
        if (was == @is)
            return null;
        var competent = table.InWords(on, facts.Organisations);
        var reason = new Text(
            $"{competent.Vi} Kết quả vừa nhập không được ghi nhận; hồ sơ đã chuyển đến đúng cấp.",
            $"{competent.En} What was entered does not count; the case has gone to the right body."
        );
        var to = step.Reroute ?? step.Id;
        Emit(new Rerouted(item.Id, step.Id, to, on, reason));
        CloseItem(item, reason.Vi);
        GoBack(
            State.Tokens[item.Token],
            to,
            State.Tokens[item.Token].From,
            new Returned(step.Id, by.Name, reason.Vi, now)
        );
        Settle();
        return Accept(new Answer(Answer.Rerouted, reason));
    }

    /// <summary>Through which right the person acts on a work item; refuses when there is none.</summary>
    private string RightTo(WorkItem item, HumanStep step)
    {
        RefuseUnless(item.InWriting is null, BeingAsked);
        RefuseUnless(by.Person is null || by.Person != Concerned || step.IsForConcerned, Refusal.PersonConcerned);
        if (item.Assignees.FirstOrDefault(one => one.Person == by.Person) is { } assignee)
        {
            RefuseUnless(item.ClaimedBy is null || item.ClaimedBy == by.Person, Refusal.ClaimedByAnother(item));
            return assignee.How;
        }
        // A second person who confirms a vote has an account: nobody does it for him.
        RefuseUnless(item.Pending is null && IsOnBehalf(step), Refusal.NotYours);
        RefuseUnless(item.ClaimedBy is null || item.ClaimedBy == by.Person, Refusal.ClaimedByAnother(item));
        return Holder.OnBehalf;
    }

    /// <summary>The organisation officer of the grassroots organisation may enter any step of a cell on behalf of people without an account.</summary>
    private bool IsOnBehalf(HumanStep step) =>
        State.Circle is null
        && by.Person is { } person
        && step.Who.Any(who => who.Of == "cell" || who.Person is not null)
        && PlaceOf("grassroots") is { } grassroots
        && facts
            .Organisations.Route(Roles.OrganisationOfficer, grassroots, Today, Excluded, step.Class.IsNeedToKnow())
            .Any(holder => holder.Person == person);
}
