using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Leading;

namespace Procedures.Api.Application.Leading;

/// <summary>A part of the late work. A number and the list behind it are made from the same filter.</summary>
public sealed record LateFilter(OrganisationId Unit)
{
    /// <summary>Only the unit's own cases, not those below it.</summary>
    public bool Itself { get; init; }

    public PersonId? Holder { get; init; }

    /// <summary>One case, with the cases that it opened as a campaign.</summary>
    public CaseId? Case { get; init; }

    /// <summary>"admission/appraisal": a procedure with a step or a span.</summary>
    public string? Step { get; init; }

    public string Address => AddressOf("/late");

    public string UrgeAddress => AddressOf("/late/urge");

    public string HandOverAddress => AddressOf("/late/hand-over");

    internal static string StepOf(LateItem item) => $"{item.Procedure}/{item.Of}";

    internal bool Keeps(LateItem item) =>
        (!Itself || item.Case.Organisation == Unit)
        && (Holder is null || item.IsHeldBy(Holder.Value))
        && (Case is null || item.Case.Id == Case || item.Parent == Case)
        && (Step is null || StepOf(item) == Step);

    private string AddressOf(string page) =>
        Addresses.With(
            page,
            ("organisation", $"{Unit}"),
            ("itself", Itself ? "true" : null),
            ("holder", $"{Holder}"),
            ("case", $"{Case}"),
            ("step", Step)
        );
}
