using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reports;

/// <param name="Id">the id with which the version is requested</param>
public sealed record StatisticsVersion(string Id, int Version, bool InForce, bool Shown);

/// <param name="Words">"Tuổi khi lập hồ sơ dưới 30"</param>
public sealed record AppliedFilter(ReportFilter Filter, string Words);

/// <summary>The line of a table by unit in which a case counts.</summary>
/// <param name="IsExact">it has only the organisation's own cases, and none from below it</param>
internal readonly record struct UnitGroup(OrganisationId Unit, bool IsExact);

/// <summary>The cases that a query selects for one reader, with all that both views of a report need.</summary>
public sealed class ReportSelection
{
    public required ReportQuery Query { get; init; }

    public string Name => Context.Say(Shown.Name);

    /// <summary>Its unit and its period, in words.</summary>
    public required string Scope { get; init; }

    public required IReadOnlyList<StatisticsVersion> Versions { get; init; }

    public required IReadOnlyList<ReportColumn> Columns { get; init; }

    public required IReadOnlyList<AppliedFilter> Filters { get; init; }

    public int Count => Cases.Count;

    /// <summary>The procedure's cases are restricted, so no report counts them.</summary>
    public bool IsRestricted => Shown.Class.IsNeedToKnow();

    /// <summary>The columns that the reader has chosen, or else the procedure's amounts.</summary>
    public IReadOnlyList<ReportColumn> Chosen =>
        field ??= Query.Columns.IsEmpty
            ? [.. Columns.Where(column => column.IsMoney).Take(MaxDefaultColumns)]
            : [.. Query.Columns.Select(Find).OfType<ReportColumn>()];

    /// <summary>The version whose diagram is shown.</summary>
    internal Definition Shown { get; init; } = default!;

    internal ViewContext Context { get; init; } = default!;

    internal ReportColumns Names { get; init; } = default!;

    internal List<ReportedCase> Cases { get; init; } = [];

    internal Func<OrganisationId, UnitGroup> GroupOf { get; init; } = default!;

    private const int MaxDefaultColumns = 2;

    public ReportColumn? Find(string? id) => Columns.FirstOrDefault(column => column.Id == id);

    /// <summary>The options of a choice: those of its field, and any other that a selected case has.</summary>
    public IEnumerable<(string Id, string Name)> OptionsOf(ReportColumn column)
    {
        if (column.Type is not (ReportType.Choice or ReportType.Choices))
            return [];
        var used = Cases.Select(column.Read).Distinct().SelectMany(cell => cell.Options).Order(StringComparer.Ordinal);
        return column.Options.Union(used).Select(id => (id, column.NameOf(id)));
    }

    internal string NameOf(UnitGroup group) =>
        group.IsExact ? Context.Organisation(group.Unit).Label : Context.OrganisationName(group.Unit);

    internal ReportQuery Narrowed(UnitGroup group) =>
        group.IsExact
            ? Query.With(new ReportFilter(ReportColumns.Unit, ReportFilter.Is, group.Unit.ToString()))
            : Query with
            {
                Unit = group.Unit.Value,
            };
}
