using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>A filter on overdue tasks. A number and the list behind it use the same filter.</summary>
public sealed record OverdueFilter(OrganisationId Unit)
{
    /// <summary>The value of the parameter "due" in an address that selects overdue tasks.</summary>
    public const string DueParameterValue = "late";

    /// <summary>Only the unit's own tasks, without those of lower units.</summary>
    public bool Itself { get; init; }

    /// <summary>
    /// If true, a task that waits at a higher level is counted at that level, not in the unit of its case.
    /// </summary>
    public bool WhereHeld { get; init; }

    /// <summary>Only the work that waits at a higher level.</summary>
    public bool HeldAbove { get; init; }

    /// <summary>Only missed statutory deadlines.</summary>
    public bool Statutory { get; init; }

    public PersonId? Holder { get; init; }

    /// <summary>One case, with the cases that it opened as a campaign.</summary>
    public CaseId? Case { get; init; }

    /// <summary>"admission/appraisal": a procedure with a step or a span.</summary>
    public string? Step { get; init; }

    /// <summary>Sends the follow-up to the assignees instead of the heads of their units.</summary>
    public bool ToHolders { get; init; }

    /// <summary>A follow-up of a whole unit goes to heads first.</summary>
    public bool GoesToHeads => this is { ToHolders: false, Holder: null, Case: null, Step: null, Statutory: false };

    public string Address => AddressOf("/cases");

    /// <summary>The list with a row for each task, however long it is.</summary>
    public string UngroupedAddress => $"{Address}&each=true";

    public string FollowUpAddress => AddressOf($"/units/{Unit}/urge") + (ToHolders ? "&holders=true" : "");

    public string HandOverAddress => AddressOf("/work/hand-over");

    internal Text PlaceName(string unitName)
    {
        if (HeldAbove)
            return new("Đang chờ cấp trên", "Waiting at a higher level");
        return Itself ? new($"Cán bộ của {unitName}", $"Officials at {unitName}") : new(unitName);
    }

    internal static string StepOf(OverdueItem item) => $"{item.Procedure}/{item.Of}";

    internal bool Matches(OverdueItem item) =>
        IsInPlace(item)
        && (!Statutory || item.IsStatutory)
        && (Holder is null || item.IsAssignedTo(Holder.Value))
        && (Case is null || item.Case.Id == Case || item.Parent == Case)
        && (Step is null || StepOf(item) == Step);

    /// <summary>The path of the case's unit. If every assignee is above that unit, the path of the lowest of them.</summary>
    internal static string ResponsibleUnitPath(OverdueItem item)
    {
        var path = item.UnitPath;
        return item.Assignees.IsEmpty ? path : path[..item.Assignees.Max(LengthUpTo)];

        int LengthUpTo(OverdueAssignee assignee)
        {
            var part = $"/{assignee.Organisation}/";
            var start = path.IndexOf(part, StringComparison.Ordinal);
            return start < 0 ? path.Length : start + part.Length;
        }
    }

    private bool IsInPlace(OverdueItem item)
    {
        if (!WhereHeld && !HeldAbove)
            return !Itself || item.Case.Organisation == Unit;
        var path = ResponsibleUnitPath(item);
        var isWithin = path.Contains($"/{Unit}/", StringComparison.Ordinal);
        if (HeldAbove)
            return !isWithin;
        return Itself ? UnitPaths.Last(path) == Unit : isWithin;
    }

    /// <summary>Reads what <see cref="AddressOf"/> writes.</summary>
    public OverdueFilter NarrowedBy(ListFilter address) =>
        this with
        {
            Itself = address.Flag("itself"),
            WhereHeld = address.Flag("held"),
            HeldAbove = address.Flag("above"),
            Statutory = address.Flag("statutory"),
            Holder = address.Number("holder") is { } person ? new PersonId(person) : null,
            Case = address["case"] is { } id ? ReadCase(id) : null,
            Step = address["step"],
            ToHolders = address.Flag("holders"),
        };

    private static CaseId ReadCase(string id) =>
        Guid.TryParse(id, out var guid) ? new(guid) : throw RefusedQueryException.WrongValue("case");

    private string AddressOf(string page) =>
        Addresses.WithQuery(
            page,
            ("due", DueParameterValue),
            ("organisation", $"{Unit}"),
            ("itself", Itself ? "true" : null),
            ("held", WhereHeld ? "true" : null),
            ("above", HeldAbove ? "true" : null),
            ("statutory", Statutory ? "true" : null),
            ("holder", $"{Holder}"),
            ("case", $"{Case}"),
            ("step", Step)
        );
}
