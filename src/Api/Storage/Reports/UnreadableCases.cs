using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Reports;

/// <summary>A case whose history is damaged.</summary>
/// <param name="Outline">what is known without its history: its organisation, its version, and when it was opened</param>
public sealed record UnreadableCase(string Procedure, string Number, ReportedCase Outline);

/// <summary>The cases that <see cref="ReportIndexer"/> could not read when it last tried.</summary>
[Singleton]
public sealed class UnreadableCases(IDatabase database)
{
    private const string Prefix = "unreported.";

    private static readonly Statement ReadIds = new($"select value from settings where name like '{Prefix}%'");
    private static readonly Statement Remove = new("delete from settings where name = $1:text");
    private static readonly ManyStatement ReadOutlines = new(
        $"""
        select id, organisation, definition_version, opened_at, procedure, number from {CaseRows.ForAnybody} c
        where id in ($keys:case)
        """
    );

    internal static readonly Call ClearCall = new Statement($"delete from settings where name like '{Prefix}%'").With();

    /// <summary>A restricted or a mistaken case is left out, as it is from every report.</summary>
    public async Task<List<UnreadableCase>> ListAsync(CancellationToken cancel)
    {
        var found = new List<UnreadableCase>();
        if (await IdsAsync(cancel) is [_, ..] ids)
            await database.ReadAllAsync(ReadOutlines.BuildQueries(ids, row => found.Add(Read(row))), cancel);
        return [.. found.OrderBy(@case => @case.Number, StringComparer.Ordinal)];
    }

    /// <summary>Returns the calls that record the result of trying these cases.</summary>
    internal async Task<Call[]> BuildRecordCallsAsync(CaseId[] tried, CaseId[] unreadable, CancellationToken cancel)
    {
        var repaired = (await IdsAsync(cancel)).Intersect(tried).Except(unreadable);
        return
        [
            .. repaired.Select(id => Remove.With(NameOf(id))),
            .. unreadable.Select(id => SettingStore.BuildSetCall(NameOf(id), id.Value.ToString())),
        ];
    }

    private Task<List<CaseId>> IdsAsync(CancellationToken cancel) =>
        database.ListAsync(ReadIds.With(), row => new CaseId(Guid.Parse(row.Text(0))), cancel);

    private static string NameOf(CaseId id) => $"{Prefix}{id.Value}";

    private static UnreadableCase Read(Row row) =>
        new(row.Text(4), row.Text(5), new(row.Case(0), row.Organisation(1), row.Text(2), row.Instant(3)));
}
