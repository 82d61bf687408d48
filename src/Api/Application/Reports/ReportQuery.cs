using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Reports;

/// <summary>Which cases of a procedure a report is about, and how it shows them.</summary>
public sealed record ReportQuery(string Procedure)
{
    public const string CasesView = "cases";
    public const string WaitsView = "waits";
    public const string AllVersions = "all";
    public const string VersionInUse = "in-use";

    /// <summary>
    /// As the value of <see cref="Group"/>, it lists the cases without grouping. In <see cref="Columns"/>, it adds no
    /// columns.
    /// </summary>
    public const string None = "none";

    /// <summary>The parameter in which a form names the procedure that it was showing.</summary>
    public const string FormerProcedureParameter = "was";

    public string View { get; init; } = WaitsView;

    /// <summary>The id of a version, or <see cref="VersionInUse"/>. Null: all versions.</summary>
    public string? Version { get; init; }

    /// <summary>Null: all that the viewer sees.</summary>
    public int? Unit { get; init; }

    /// <summary>When the cases were opened; see <see cref="ReportPeriods"/>. Null: at any time.</summary>
    public string? Period { get; init; }

    public ImmutableArray<ReportFilter> Filters { get; init; } = [];

    /// <summary>The id of a column, <see cref="ReportColumns.Unit"/> or <see cref="None"/>.</summary>
    public string Group { get; init; } = ReportColumns.Unit;

    /// <summary>Empty: the procedure's amounts.</summary>
    public ImmutableArray<string> Columns { get; init; } = [];

    /// <summary>What a <see cref="ReportFilter.Contains"/> looks for. It may be a name, so no address shows it.</summary>
    public string? Words { get; init; }

    /// <summary>The encrypted form of <see cref="Words"/>, which a page puts into its links.</summary>
    public string? SealedWords { get; init; }

    public bool ListsCases => View == CasesView && Group == None;

    public string Address => AddressOf("/statistics");

    /// <summary>All that <see cref="Read(ListFilter)"/> needs to make this query again.</summary>
    public IReadOnlyDictionary<string, string> Saved =>
        Parameters
            .Append((Name: ListFilter.SearchParameter, Value: Words))
            .Where(parameter => !string.IsNullOrEmpty(parameter.Value))
            .ToDictionary(parameter => parameter.Name, parameter => parameter.Value!);

    /// <summary>The parameters of its address.</summary>
    public IEnumerable<(string Name, string? Value)> InAddress => Parameters.Append(("s", SealedWords));

    private (string Name, string? Value)[] Parameters =>
        [
            ("procedure", Procedure),
            ("view", View == WaitsView ? null : View),
            ("version", Version),
            ("organisation", Unit?.ToString(CultureInfo.InvariantCulture)),
            ("period", Period),
            ("filters", string.Join(',', Filters)),
            ("columns", string.Join(',', Columns)),
            ("group", Group == ReportColumns.Unit ? null : Group),
        ];

    public static ReportQuery Read(ListFilter parameters)
    {
        var query = new ReportQuery(parameters["procedure"] ?? "")
        {
            View = QueryValues.OneOf("view", parameters["view"], CasesView, WaitsView) ?? WaitsView,
            Unit = parameters.Number("organisation"),
            Period = parameters["period"],
        };
        // the columns and filters of one procedure mean nothing in another
        if (parameters[FormerProcedureParameter] is { } former && former != query.Procedure)
            return query;
        return query with
        {
            Version = parameters["version"] is AllVersions ? null : parameters["version"],
            Filters = [.. SplitList(parameters["filters"]).Select(ReportFilter.Read)],
            Columns = [.. SplitList(parameters["columns"])],
            Group = parameters["group"] ?? ReportColumns.Unit,
            Words = parameters[ListFilter.SearchParameter],
        };
    }

    public static ReportQuery Read(IReadOnlyDictionary<string, string> saved) =>
        Read(new ListFilter(saved.Select(pair => KeyValuePair.Create(pair.Key, (string?)pair.Value))));

    public string AddressOf(string path, params (string Name, string? Value)[] others) =>
        Addresses.WithQuery(path, [.. InAddress, .. others]);

    /// <summary>The list of the tasks of one step, unit or month.</summary>
    public string AddressOfTasks(string by, string key) => AddressOf("/statistics/cases", ("by", by), ("key", key));

    public ReportQuery With(params ReportFilter[] added) => this with { Filters = [.. Filters.Union(added)] };

    public ReportQuery Without(ReportFilter filter) =>
        filter.Test == ReportFilter.Contains
            ? this with
            {
                Filters = Filters.Remove(filter),
                Words = null,
                SealedWords = null,
            }
            : this with
            {
                Filters = Filters.Remove(filter),
            };

    /// <summary>A query has only one text to look for, so this replaces an earlier filter on a text.</summary>
    public ReportQuery WithTextFilter(string column)
    {
        var others = Filters.RemoveAll(filter => filter.Test == ReportFilter.Contains);
        return this with { Filters = others.Add(new(column, ReportFilter.Contains)) };
    }

    /// <summary>The list of the cases behind a number.</summary>
    public ReportQuery AsCaseList(params ReportFilter[] added) => With(added) with { View = CasesView, Group = None };

    private static IEnumerable<string> SplitList(string? text) =>
        (text ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct();
}
