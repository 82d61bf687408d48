using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

internal sealed partial class Run
{
    /// <summary>The values between steps: on the case's latest event date.</summary>
    internal IValues Values() => new CaseValues(this, null, null, State.EventDate, []);

    /// <summary>The values while a form is read: its own fields first, on its own event date.</summary>
    internal IValues Values(HumanStep step, JsonElement data, string? outcome = null) =>
        new CaseValues(this, step.Id, data, EventDateOf(step, data), [], outcome);

    /// <summary>Where the case is being moved, while a move is looked at.</summary>
    internal OrganisationId? MovesTo { get; private set; }

    /// <summary>Whether the case's organisation and the other stand under the same committee directly under the province today.</summary>
    internal bool SameCommune(OrganisationId other) => DirectCommittee(State.Organisation) == DirectCommittee(other);

    private OrganisationId DirectCommittee(OrganisationId organisation) =>
        facts
            .Organisations.AncestorsAt(organisation, Today)
            .Prepend(organisation)
            .LastOrDefault(one => one != facts.Organisations.Root, organisation);

    /// <summary>The next number of the series of the step's paper, as the clerk would write it.</summary>
    internal string? NextNumber(string? step) =>
        step is not null && definition.Nodes.GetValueOrDefault(step) is HumanStep { Issues: { } paper } human
            ? paper.NumberAfter(new Look(this, human), Today)
            : null;

    /// <summary>The day the step happened on paper: its event date field, else today.</summary>
    internal DateOnly EventDateOf(HumanStep step, JsonElement data) =>
        step.EventDate is { } field
        && data.ValueKind == JsonValueKind.Object
        && data.TryGetProperty(field, out var value)
        && Value.From(value).Day is { } day
            ? day
            : Today;
}
