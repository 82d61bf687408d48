using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reports;

namespace Procedures.Api.Application.Reports;

/// <summary>The view "Cases" of a report: groups with their sums, or the cases themselves.</summary>
/// <param name="Columns">for groups, the columns that are summed; for a list, the columns of each row</param>
/// <param name="Groups">empty for a list</param>
/// <param name="Rows">one page of cases, the newest first; empty for groups</param>
/// <param name="Next">send it as <c>cursor</c> to get the following page; null on the last page</param>
public sealed record CaseTableView(
    IReadOnlyList<ReportColumn> Columns,
    IReadOnlyList<CaseGroupView> Groups,
    CaseGroupView Total,
    IReadOnlyList<CaseLineView> Rows,
    string? Next
)
{
    /// <summary>Always true, because an incomplete report is refused.</summary>
    public bool IsComplete { get; init; } = true;
}

/// <param name="Key">the id of the unit or the option; null for the total, and for the cases without a value</param>
/// <param name="Sums">by the id of the column; null if no case has a value</param>
/// <param name="MedianDays">of the cases that have reached an end and were not stopped</param>
/// <param name="Address">the list of its cases</param>
public sealed record CaseGroupView(
    string? Key,
    string Name,
    int Cases,
    IReadOnlyDictionary<string, decimal?> Sums,
    decimal? MedianDays,
    string Address
)
{
    /// <summary>For a unit with others below it: the same table within that unit.</summary>
    [JsonIgnore]
    public string? AddressWithin { get; init; }

    /// <summary>What its bar shows: the first sum, or else the count.</summary>
    [JsonIgnore]
    public decimal Size => Sums.Count == 0 ? Cases : Sums.Values.First() ?? 0;
}

/// <param name="Values">by the id of the column: a number, an ISO date, a text, an id, or a list of ids</param>
/// <param name="Words">the same values, formatted for display</param>
public sealed record CaseLineView(
    string Id,
    string Number,
    string Name,
    IReadOnlyDictionary<string, JsonElement?> Values,
    IReadOnlyDictionary<string, string> Words
);

/// <summary>Makes the view "Cases" of a report.</summary>
[Singleton]
public sealed class CaseTables(ReportStore store, PersonStore people)
{
    public const int PageSize = 50;

    public static readonly ImmutableArray<string> StandardListColumns =
    [
        ReportColumns.Unit,
        ReportColumns.Opened,
        ReportColumns.Result,
    ];

    public async Task<CaseTableView> BuildAsync(
        ReportSelection selection,
        string? cursor,
        int size,
        CancellationToken cancel
    )
    {
        var start = Cursor.ReadNumber(cursor) ?? 0;
        size = Cursor.ClampSize(size);
        var total = CaseGroups.TotalOf(selection);
        if (selection.Query.Group != ReportQuery.None)
            return new(CaseGroups.ColumnsOf(selection), CaseGroups.Build(selection), total, Rows: [], Next: null);

        var columns = ColumnsOf(selection);
        var page = NewestFirst(selection).Skip(start).Take(size).ToArray();
        var next = selection.Count - page.Length > start ? $"{start + page.Length}" : null;
        return new(columns, Groups: [], total, await LinesAsync(page, columns, selection.Context, cancel), next);
    }

    /// <summary>A list also shows the values by which it is filtered.</summary>
    internal static ReportColumn[] ColumnsOf(ReportSelection selection)
    {
        var filtered = selection.Query.Filters.Select(filter => filter.Column).Where(id => id != ReportColumns.Month);
        var ids = StandardListColumns.Union(selection.Chosen.Select(column => column.Id)).Union(filtered);
        return [.. ids.Select(id => selection.Find(id)!)];
    }

    internal static IOrderedEnumerable<ReportedCase> NewestFirst(ReportSelection selection) =>
        selection
            .Cases.OrderByDescending(@case => @case.OpenedAt.Milliseconds)
            .ThenByDescending(@case => @case.Id.Value);

    internal async Task<List<CaseLineView>> LinesAsync(
        ReportedCase[] cases,
        ReportColumn[] columns,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var summaries = await store.SummariesAsync(cases.Select(@case => @case.Id), cancel);
        var memberCells = columns
            .Where(column => column.Type == ReportType.Member)
            .SelectMany(column => cases.Select(column.Read));
        PersonId[] members = [.. memberCells.Select(MemberOf).OfType<PersonId>().Distinct()];
        var names = members.Length == 0 ? [] : await people.NamesAsync(members, cancel);
        return [.. cases.Where(@case => summaries.ContainsKey(@case.Id)).Select(LineOf)];

        CaseLineView LineOf(ReportedCase @case) =>
            new(
                @case.Id.ToString(),
                summaries[@case.Id].Number,
                context.CaseName(summaries[@case.Id]),
                columns.ToDictionary(column => column.Id, column => JsonOf(column.Read(@case), column.Type)),
                columns.ToDictionary(column => column.Id, column => DisplayTextOf(column.Read(@case), column))
            );

        string DisplayTextOf(ReportCell cell, ReportColumn column) =>
            column.Type == ReportType.Member && MemberOf(cell) is { } member
                ? names.GetValueOrDefault(member, "")
                : column.Print(cell, context.Language);
    }

    private static PersonId? MemberOf(ReportCell cell) =>
        int.TryParse(cell.Text, CultureInfo.InvariantCulture, out var id) ? new PersonId(id) : null;

    private static JsonElement? JsonOf(ReportCell cell, ReportType type)
    {
        if (cell.IsEmpty)
            return null;
        return type switch
        {
            ReportType.Number => JsonSerializer.SerializeToElement(cell.Number),
            ReportType.Date => JsonSerializer.SerializeToElement(cell.Day),
            ReportType.Choices => JsonSerializer.SerializeToElement(cell.Options),
            ReportType.Choice or ReportType.Text or ReportType.Member => JsonSerializer.SerializeToElement(cell.Text),
        };
    }
}
