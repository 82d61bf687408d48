using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Finds the steps that belong to a province outside the system. An officer enters them from the province's paper.</summary>
internal sealed class OutsideSteps(Run run) : RunPart(run)
{
    private bool IsProvinceOutside => Facts.Organisations.StandaloneAt(Today) is not null;

    /// <summary>Whether the step's body, or else every post that the step names, is at such a province.</summary>
    internal bool Includes(HumanStep step, Token token)
    {
        if (!IsProvinceOutside || step.IsUnattended)
            return false;
        if (Run.Routing.SeatOf(step) is { } seat)
            return Facts.Organisations.IsProvinceOutsideSystem(seat.Organisation, Today);
        var acting = Run.Routing.ActingBody(token);
        var before = Run.Routing.HandlerBefore(token);
        var named = step.Who.Where(who => who.When?.Holds(Values()) != false).ToArray();
        var found = named.Where(who => who.Person is not null || Run.Routing.PlaceOf(who, acting, before) is not null);
        return found.Any() && found.All(who => Includes(who, acting, before));
    }

    /// <summary>
    /// Whether an alternative names a post of such a province. The administrator's post does not count: it is placed
    /// there only formally.
    /// </summary>
    internal bool Includes(Definitions.Who who, OrganisationId? acting, OrganisationId? before) =>
        IsProvinceOutside
        && who is { Person: null, Role: not (null or Roles.Administrator) }
        && Facts.Organisations.IsProvinceOutsideSystem(Run.Routing.PlaceOf(who, acting, before), Today);

    /// <summary>
    /// Returns the step whose form the task shows: the defined step, or an entry from the province's paper.
    /// </summary>
    internal HumanStep StepOf(WorkItem item)
    {
        var step = Definition.Step(item.Step);
        var isOutside =
            IsProvinceOutside
            && item is { Pending: null, InWriting: null }
            && step is { Opens: false, Campaign: null }
            && State.Tokens.TryGetValue(item.Token, out var token)
            && Includes(step, token);
        return isOutside ? OutsideForm.Build(step, Definition) : step;
    }
}
