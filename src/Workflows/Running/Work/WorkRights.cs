using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Says who may act in a case, and by which right.</summary>
internal sealed class WorkRights(Run run) : RunPart(run)
{
    /// <summary>
    /// Whether the actor has a part in the case: as an administrator, as somebody who may start it, or by having work in it now.
    /// </summary>
    internal bool IsHandler() =>
        By.Administrator
        || State.WorkItems.Values.Any(item => item.Assignees.Any(assignee => assignee.Person == By.Person))
        || Run.Requests.IsAsker
        || IsActorAmong(Definition.Start.Who);

    /// <summary>Whether one of these posts or people is the actor. False for the clock.</summary>
    internal bool IsActorAmong(IEnumerable<Who> allowed) =>
        By.Person is { } person && Run.Routing.Assignees(allowed).Any(assignee => assignee.Person == person);

    /// <summary>
    /// Besides the named posts, a handler at their level or above may raise an interrupt. A takeover is recorded as the
    /// act of the named post, so nobody else may raise that.
    /// </summary>
    internal bool MayRaise(Interrupt interrupt)
    {
        if (Definition.RequestRole is RequestRole.Answers)
            return Run.Requests.MayReturn;
        if (interrupt.IsForAnyHandler && IsHandler())
            return true;
        var named = Run.Routing.Assignees(interrupt.Who).ToArray();
        if (named.Any(assignee => assignee.Person == By.Person))
            return true;
        if (interrupt.TakesOver || !IsHandler())
            return false;
        return By.Administrator || named.Length == 0 || named.Any(assignee => HoldsPostOver(assignee.Organisation));
    }

    private bool HoldsPostOver(OrganisationId organisation) =>
        By.Person is { } person
        && Facts
            .Organisations.PostsOf(person, Today)
            .Any(post => Facts.Organisations.IsWithin(organisation, post.Organisation, Today));

    /// <summary>Whether a command is about a step that the subject may handle in their own case.</summary>
    internal bool IsStepForSubject(Command command) =>
        command switch
        {
            WorkItemCommand work => State.WorkItems.GetValueOrDefault(work.WorkItem) is { } item
                && Definition.Step(item.Step).IsForConcerned,
            TakeBack _ => State.Last is { } last
                && Definition.Nodes.GetValueOrDefault(last.Step) is HumanStep { IsForConcerned: true },
            RaiseInterrupt raise => Definition
                .Interrupts.FirstOrDefault(interrupt => interrupt.Id == raise.Interrupt)
                ?.Who.Any(who => who.Own) == true,
            _ => false,
        };

    /// <summary>Returns the right through which the actor acts on a work item. Refuses if there is none.</summary>
    internal string RequireRightTo(WorkItem item, HumanStep step)
    {
        RefuseUnless(item.InWriting is null, WrittenRounds.BeingAsked);
        RefuseUnless(By.Person is null || By.Person != Concerned || step.IsForConcerned, Refusal.PersonConcerned);
        if (item.Assignees.FirstOrDefault(candidate => candidate.Person == By.Person) is { } assignee)
        {
            RefuseUnless(item.ClaimedBy is null || item.ClaimedBy == By.Person, Refusal.ClaimedByAnother(item));
            return assignee.How;
        }
        // A second person who confirms a vote has an account, so nobody confirms on that person's behalf.
        RefuseUnless(item.Pending is null && MayActOnBehalf(step), Refusal.NotYours);
        RefuseUnless(item.ClaimedBy is null || item.ClaimedBy == By.Person, Refusal.ClaimedByAnother(item));
        return Holder.OnBehalf;
    }

    /// <summary>The organisation officer of the grassroots organisation may enter any step of a cell on behalf of people without an account.</summary>
    internal bool MayActOnBehalf(HumanStep step) =>
        State.Circle is null
        && By.Person is { } person
        && step.Who.Any(who => who.Of == "cell" || who.Person is not null)
        && Run.Routing.PlaceOf("grassroots") is { } grassroots
        && Facts
            .Organisations.Route(
                Roles.OrganisationOfficer,
                grassroots,
                Today,
                Run.Involvement.Excluded,
                step.Class.IsNeedToKnow()
            )
            .Any(holder => holder.Person == person);
}
