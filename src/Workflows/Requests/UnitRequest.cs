using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>Which units a committee asks.</summary>
public enum RequestScope
{
    /// <summary>All units directly below it.</summary>
    Below,

    /// <summary>
    /// All cells below it. The province asks the units directly below it instead, and the committees among them pass the
    /// request on to their cells automatically.
    /// </summary>
    Cells,

    /// <summary>The units that the officer has ticked. None of them is below another.</summary>
    Chosen,
}

/// <summary>How often a request is sent.</summary>
public enum RequestRhythm
{
    Once,
    Monthly,
    Quarterly,
}

/// <summary>
/// What a committee has asked. A request is a case whose workflow has <see cref="RequestRole.Asks"/>. Its step
/// <see cref="RequestSteps.Collect"/> is a campaign with one <see cref="RequestAnswer"/> for each unit. If the system knows
/// all its figures, the case ends at once and has no campaign. Each repetition is a new case.
/// </summary>
/// <param name="Due">the last day for an answer that is on time</param>
public sealed record UnitRequest(string Name, ImmutableArray<Question> Questions, DateOnly Due)
{
    /// <summary>The officer's guidance for the units.</summary>
    public string? Note { get; init; }
    public RequestScope Scope { get; init; }

    /// <summary>For <see cref="RequestScope.Chosen"/>.</summary>
    public ImmutableArray<OrganisationId> Units { get; init; } = [];
    public RequestRhythm Rhythm { get; init; }

    /// <summary>
    /// Returns what a case asks of the units below it: a request that was sent, or an answer that was passed on. Otherwise null.
    /// </summary>
    public static UnitRequest? Find(CaseState @case, Definition definition) =>
        definition.RequestRole switch
        {
            RequestRole.Asks when @case.Visits.GetValueOrDefault(RequestSteps.Ask) is { } sent => From(sent.Data),
            RequestRole.Answers
                when @case.Visits.GetValueOrDefault(RequestSteps.Answer) is { Outcome: RequestSteps.PassOn } passed =>
                PassedOn(@case, passed.Data),
            _ => null,
        };

    /// <summary>Reads a valid form of <see cref="RequestSteps.Ask"/>.</summary>
    internal static UnitRequest From(JsonElement form) =>
        new(
            Value.TextAt(form, RequestFields.Name) ?? "",
            Question.ListOf(form.Property(RequestFields.Questions)),
            Value.GetValue(form, RequestFields.Due).Day ?? default
        )
        {
            Note = Value.TextAt(form, RequestFields.Note),
            Scope = RequestFields.EnumAt(form, RequestFields.Scope, RequestScope.Below),
            Units =
            [
                .. Value
                    .GetValue(form, $"{RequestFields.Units}.{RequestFields.Unit}")
                    .Items.Select(unit => unit.Whole)
                    .OfType<int>()
                    .Select(id => new OrganisationId(id)),
            ],
            Rhythm = RequestFields.EnumAt(form, RequestFields.Repeats, RequestRhythm.Once),
        };

    internal static UnitRequest PassedOn(CaseState answer, JsonElement form) =>
        new(answer.Name, AskedValues.QuestionsOf(answer), Value.GetValue(form, RequestFields.PassDue).Day ?? default)
        {
            Scope = RequestFields.EnumAt(form, RequestFields.PassTo, RequestScope.Below),
        };

    /// <summary>Whether the committees that are asked pass the request on to their cells automatically.</summary>
    public bool GoesThroughCommittees(OrganisationId asker, OrganisationDirectory tree) =>
        Scope == RequestScope.Cells && asker == tree.Root;

    /// <summary>Returns the units whose answers the request adds up. None of them is below another.</summary>
    public IEnumerable<OrganisationId> UnitsOf(OrganisationId asker, OrganisationDirectory tree, DateOnly day) =>
        Scope == RequestScope.Chosen ? Units : UnitsIn(Scope, asker, tree, day);

    internal static IEnumerable<OrganisationId> UnitsIn(
        RequestScope scope,
        OrganisationId asker,
        OrganisationDirectory tree,
        DateOnly day
    ) =>
        scope == RequestScope.Cells
            ? tree.WithinAt(asker, day).Where(unit => unit != asker && OrganisationTypes.IsCell(tree.TypeAt(unit, day)))
            : tree.ChildrenAt(asker, day);
}
