using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>A case or a person, in the queue or in the index.</summary>
internal readonly record struct IndexKey(CaseId? Case, PersonId? Person)
{
    public static IndexKey Read(Row row) => new(row.CaseOrNull(0), row.PersonOrNull(1));
}

/// <summary>The cases and people whose rows in the search index may be out of date. Triggers on persons add the people.</summary>
internal static class SearchQueue
{
    public const int BlockSize = 500;

    /// <summary>Increase it when texts or their terms change. The index is then built again.</summary>
    private const int RulesVersion = 3;

    private static readonly Call RewriteTerms = WithoutTimeout(
        "insert into search_terms (search_terms) values ('rebuild')"
    );
    private static readonly Call[] DeleteAllCalls =
    [
        WithoutTimeout("delete from search_stamp"),
        WithoutTimeout("delete from search_queue"),
        WithoutTimeout("delete from search_texts"),
    ];

    private static readonly Statement ReadStamp = new("select stamp from search_stamp");
    private static readonly Statement PutStamp = new("insert into search_stamp (stamp) values ($1:text)");
    private static readonly Statement ReadAll = new("select case_id, person, id from search_queue order by id");

    // with a parameter as its limit, PostgreSQL may sort the whole queue
    private static readonly Statement ReadFirst = new($"{ReadAll.Sql} limit {BlockSize}");
    private static readonly ManyStatement Remove = new("delete from search_queue where id in ($keys:long)");
    private static readonly Call[] QueueAllCalls =
    [
        WithoutTimeout("insert into search_queue (person) select id from persons order by id"),
        WithoutTimeout(
            $"""
            insert into search_queue (case_id) select id from {CaseRows.ForSystem}
            where {ByClass.Unrestricted} and (period is null or version > 1 or closed_at is not null) order by opened_at, number
            """
        ),
    ];

    /// <summary>Whether an entry may change the rows of its case.</summary>
    public static bool MayChangeRows(CaseState? before, CaseState after, Definition definition)
    {
        if (before is null)
            return MayHaveRows(after);
        if (before.DefinitionVersion != after.DefinitionVersion || before.Class != after.Class)
            return true;
        return SourcesOf(before) != SourcesOf(after) && (MayHaveRows(after) || MayHaveRows(before));

        bool MayHaveRows(CaseState @case) =>
            IndexedText.HasTitle(@case) || (!@case.Class.IsNeedToKnow() && CaseTexts.MayExistIn(@case, definition));
    }

    /// <summary>
    /// The oldest <see cref="BlockSize"/> of rows, by their ids. Null if the index was not started with the current rules
    /// and key.
    /// </summary>
    public static Task<OrderedDictionary<long, IndexKey>?> FirstBlockAsync(
        IDatabase database,
        CancellationToken cancel = default
    ) => ReadAsync(database, ReadFirst, cancel);

    public static Task<OrderedDictionary<long, IndexKey>?> AllAsync(IDatabase database, CancellationToken cancel) =>
        ReadAsync(database, ReadAll, cancel);

    private static async Task<OrderedDictionary<long, IndexKey>?> ReadAsync(
        IDatabase database,
        Statement read,
        CancellationToken cancel
    )
    {
        var waiting = new OrderedDictionary<long, IndexKey>();
        string? stamp = null;
        await database.ReadAsync(
            cancel,
            new Query(ReadStamp.With(), row => stamp = row.Text(0)),
            new Query(read.With(), row => waiting.Add(row.Long(2), IndexKey.Read(row)))
        );
        return stamp == StampOf(database.Cipher) ? waiting : null;
    }

    public static IEnumerable<Call> BuildRemoveCalls(IEnumerable<long> ids) => Remove.Calls(ids);

    /// <summary>
    /// Empties the index, which is then built again. FTS5 is rebuilt before the deletion, because it cannot delete from
    /// a damaged index, and again after it, because it keeps the terms of deleted rows.
    /// </summary>
    public static Call[] BuildClearCalls(IDatabase database) =>
        database is SqliteStore ? [RewriteTerms, .. DeleteAllCalls, RewriteTerms] : DeleteAllCalls;

    public static Call[] BuildRestartCalls(IDatabase database) =>
        [.. BuildClearCalls(database), .. QueueAllCalls, PutStamp.With(StampOf(database.Cipher))];

    private static string StampOf(DataCipher cipher) => cipher.HashOfWord($"rules {RulesVersion}");

    private static Call WithoutTimeout(string sql) => new Statement(sql) { IsLong = true }.With();

    private static Sources SourcesOf(CaseState @case) =>
        new(
            @case.Visits,
            @case.Papers,
            @case.Disclosed,
            @case.Circle,
            @case.Organisation,
            @case.Subject.Name,
            @case.Title,
            @case.Outcome
        );

    /// <summary>What the rows are made from. An unchanged collection is the same object.</summary>
    private readonly record struct Sources(
        object Visits,
        object Papers,
        object? Disclosed,
        object? Circle,
        OrganisationId Organisation,
        string Subject,
        string? Title,
        string? Outcome
    );
}
