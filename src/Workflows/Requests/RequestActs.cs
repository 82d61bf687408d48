using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>
/// What the engine does automatically for a request: it sends the first form, passes a request on, and repeats it.
/// </summary>
internal sealed class RequestActs(Run run) : RunPart(run)
{
    /// <summary>
    /// A request that opens with its questions is sent in the same command. So is a request that goes through a
    /// committee.
    /// </summary>
    internal void Begin(OpenCase openCase)
    {
        if (Definition.RequestRole is not { } role || State.WorkItems.Values.FirstOrDefault() is not { } item)
            return;
        if (role == RequestRole.Asks && openCase.Data.Property(RequestFields.Questions) is not null)
            Send(item, RequestSteps.Send, openCase.Data);
        else if (role == RequestRole.Answers && PassesOn)
            Send(item, RequestSteps.PassOn, Run.Offers.Offer(item, typed: null, isRepeatedRow: true).Prefill);
    }

    private bool PassesOn =>
        AskedValues.GetValue(State, AskedValues.PassesOn).YesNo == true
        && !OrganisationTypes.IsCell(Facts.Organisations.TypeAt(State.Organisation, Today));

    private void Send(WorkItem item, string outcome, JsonElement form)
    {
        var how = By.Person is null ? Deadline.ByItself : Holder.Colleague;
        try
        {
            Run.Completion.Enter(
                item,
                Definition.Step(item.Step),
                CompleteWorkItem.Create(item.Id, outcome, form, By),
                how
            );
        }
        catch (RefusedException) when (By.Person is null)
        {
            // nobody would see the refusal of an automatic action, so the form stays open for a person
        }
    }

    /// <summary>Opens the next request when the wait for it ends. A chosen unit that has merged is asked through its successor.</summary>
    internal void RepeatAfter(string waitStepId)
    {
        if (
            waitStepId != RequestSteps.Repeat
            || Definition.RequestRole is not RequestRole.Asks
            || State.Visits.GetValueOrDefault(RequestSteps.Ask) is not { Record: { } record } sent
            || Facts.Organisations.Get(State.Organisation).Dissolved < Today
        )
            return;
        var request = UnitRequest.From(sent.Data);
        var series = record.Deserialize<RequestSeries>(CaseJson.Options)!;
        var form = JsonObject.Create(sent.Data.Clone())!;
        form[RequestIntake.Series] = JsonObject.Create(record.Clone());
        form[RequestFields.Due] = series.DueIfSentOn(Today, request.Rhythm, Calendar).ToIso();
        if (request.Scope == RequestScope.Chosen)
            form[RequestFields.Units] = new JsonArray([
                .. ResolveCurrentUnits(request.Units)
                    .Select(unit => new JsonObject { [RequestFields.Unit] = unit.Value }),
            ]);
        Emit(
            new OtherOpened(waitStepId, Definition.Id, State.Organisation, State.Subject, Settled.SerializeRecord(form))
        );
    }

    private IEnumerable<OrganisationId> ResolveCurrentUnits(ImmutableArray<OrganisationId> chosen)
    {
        var tree = Facts.Organisations;
        var units = chosen
            .Select(unit => tree.SuccessorAt(unit, Today) ?? unit)
            .Intersect(tree.WithinAt(State.Organisation, Today).Where(unit => unit != State.Organisation))
            .ToArray();
        return units.Where(unit => !tree.AncestorsAt(unit, Today).Intersect(units).Any());
    }

    /// <summary>Whether the actor works for the committee that asks.</summary>
    internal bool IsAsker =>
        Definition.RequestRole is RequestRole.Asks
        && By.Person is { } person
        && RequestRights.CommitteesOf(person, Facts.Organisations, Today).Contains(State.Organisation);

    internal bool MayReturn =>
        By.Person is { } person && RequestRights.MayReturn(person, State, Facts.Organisations, Today);

    /// <summary>Only a committee asks, and only a request opens an answer.</summary>
    internal bool MayOpen =>
        Definition.RequestRole is RequestRole.Asks
        && !OrganisationTypes.IsCell(Facts.Organisations.TypeAt(State.Organisation, Today))
        && (IsAsker || Run.Rights.IsActorAmong(Definition.Start.Who));
}
