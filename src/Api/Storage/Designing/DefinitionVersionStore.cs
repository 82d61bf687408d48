using System.Security.Cryptography;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Designing;

/// <summary>What is known of a version beside its workflow.</summary>
/// <param name="Revision">increases with every save of the procedure</param>
/// <param name="PublishedAt">null: a draft</param>
/// <param name="Undone">its publication was undone before anybody acted under it</param>
/// <param name="IsLatest">no later version of the procedure exists</param>
public sealed record DefinitionVersion(
    string Id,
    string Procedure,
    int Version,
    bool Published,
    string Name,
    Instant CreatedAt,
    int Revision,
    Instant SavedAt,
    string AuthorName,
    Instant? PublishedAt,
    string? Reason,
    bool Undone,
    bool IsLatest
)
{
    public const string Draft = "draft",
        InForce = "published",
        Retired = "retired",
        TakenBack = "undone";

    /// <summary>It came with the program, and no person wrote it.</summary>
    public bool IsShipped { get; init; }

    /// <summary>The id of the shipped version from which it came; null in a procedure of the office's own.</summary>
    public string? Origin { get; init; }

    /// <summary>For a draft into which an update was merged: the version that held the office's changes.</summary>
    public string? MergedFrom { get; init; }

    public bool IsDraft => PublishedAt is null;
    public string State =>
        IsDraft ? Draft
        : Published ? InForce
        : Undone ? TakenBack
        : Retired;
}

/// <summary>A workflow to save, with the version and revision on which it is based.</summary>
/// <param name="Revision">null if the version's id alone identifies the base</param>
/// <param name="BaseVersion">the version that was edited; null if the revision alone identifies the base, or the procedure is new</param>
public sealed record DefinitionToSave(
    string Procedure,
    string? BaseVersion,
    int? Revision,
    string Name,
    Func<string, int, string> Json,
    PersonId Author,
    string AuthorName
)
{
    /// <summary>Null: it has the origin of the version that was edited.</summary>
    public DraftOrigin? Origin { get; init; }
}

/// <summary>Where the content of a draft comes from.</summary>
/// <param name="Shipped">the id of a shipped version</param>
/// <param name="MergedFrom">if an update was merged into it: the version that held the office's changes</param>
public sealed record DraftOrigin(string? Shipped, string? MergedFrom = null, UnmergedDraft? Before = null);

/// <summary>A draft as it was before an update was merged into it.</summary>
public sealed record UnmergedDraft(string? Origin, string Json);

/// <summary>The versions of all procedures, for designers. Cases use <see cref="DefinitionStore"/>, which has the published ones.</summary>
[Singleton]
public sealed class DefinitionVersionStore(
    IDatabase database,
    ReferenceDataCache referenceData,
    TimeProvider time,
    CaseClock clock
)
{
    private const string ColumnsWithoutOrigins =
        "version_id, procedure, version, published, name, created_at, revision, saved_at, author_name, published_at, reason, exists (select 1 from publications where publications.version_id = definitions.version_id and undone_at is not null), author is null";
    private const string Columns = $"{ColumnsWithoutOrigins}, origin, merged_from";

    private static readonly Statement ReadAll = new(
        $"select {Columns} from definitions order by procedure, version desc"
    );
    private static readonly Statement ReadAllWithoutOrigins = new(
        $"select {ColumnsWithoutOrigins}, null, null from definitions order by procedure, version desc"
    );
    private static readonly Statement ReadUnmerged = new(
        "select before_merge from definitions where version_id = $1:text"
    );
    private static readonly Statement ReadOfProcedure = new(
        $"select {Columns} from definitions where procedure = $1:text order by version desc"
    );
    private static readonly Statement ReadJson = new("select json from definitions where version_id = $1:text");
    private static readonly Statement Insert = new(
        """
        insert into definitions (version_id, procedure, version, published, name, json, created_at, revision, saved_at, author, author_name, origin, merged_from, before_merge)
        select $1:text, $2:text, $3:int, $4:flag, $5:text, $6:text, $7:long, $8:int, $7, $9:int, $10:text, $11:text, $12:text, $13:text where not exists (select 1 from definitions where procedure = $2 and version >= $3) on conflict do nothing
        """
    );
    private static readonly Statement Update = new(
        """
        update definitions set name = $3:text, json = $4:text, revision = revision + 1, saved_at = $5:long, author = $6:int, author_name = $7:text,
            origin = case when $8:flag then $9:text else origin end,
            merged_from = case when $8 then $10:text else merged_from end,
            before_merge = case when $8 then $11:text else before_merge end
        where version_id = $1:text and revision = $2:int and published_at is null
        """
    );
    private static readonly Statement PublishDraft = new(
        "update definitions set published = $3:flag, published_at = $4:long, reason = $5:text, author = $6:int, author_name = $7:text, before_merge = null where version_id = $1:text and revision = $2:int and published_at is null"
    );
    private static readonly Statement SetPublished = new(
        "update definitions set published = $2:flag where version_id = $1:text and published <> $2 and published_at is not null"
    );

    // the statement itself checks for cases, so a case that is opened in the meantime keeps its version
    private static readonly Statement Delete = new(
        $"delete from definitions where version_id = $1:text and not published and not exists (select 1 from {CaseRows.ForSystem} where definition_version = $1)"
    );
    private static readonly Statement ReadPublished = new(
        "select published from definitions where version_id = $1:text"
    );
    private static readonly Statement HasCases = new(
        $"select exists (select 1 from {CaseRows.ForSystem} where definition_version = $1:text)"
    );

    /// <summary>Returns the call that puts a version into force or out of it, for callers that write more in the same commit.</summary>
    public static Call BuildSetInForceCall(string versionId, bool inForce) => SetPublished.With(versionId, inForce);

    public static Query BuildIsInForceQuery(string versionId, Action<bool> found) =>
        new(ReadPublished.With(versionId), row => found(row.Flag(0)));

    public Instant Now => Instant.From(time.GetUtcNow());

    /// <summary>A new version's id, as Elsa's are: 64 random bits.</summary>
    public static string NewId() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));

    public Task<ImmutableArray<DefinitionVersion>> AllAsync(CancellationToken cancel = default) =>
        ReadAsync(ReadAll.With(), cancel);

    /// <summary>Reads a database that has not been migrated to data format 22.</summary>
    internal Task<ImmutableArray<DefinitionVersion>> AllWithoutOriginsAsync(CancellationToken cancel) =>
        ReadAsync(ReadAllWithoutOrigins.With(), cancel);

    /// <summary>Returns null unless an update was merged into this draft.</summary>
    public async Task<UnmergedDraft?> UnmergedAsync(string draftId, CancellationToken cancel = default) =>
        await database.OneAsync(ReadUnmerged.With(draftId), row => row.TextOrNull(0), cancel) is { } json
            ? JsonSerializer.Deserialize<UnmergedDraft>(json, CaseJson.Options)
            : null;

    /// <summary>The versions of a procedure, the latest first.</summary>
    public Task<ImmutableArray<DefinitionVersion>> ListAsync(string procedure, CancellationToken cancel = default) =>
        ReadAsync(ReadOfProcedure.With(procedure), cancel);

    public async Task<string?> JsonAsync(string versionId, CancellationToken cancel = default) =>
        await database.OneAsync(ReadJson.With(versionId), row => row.Text(0), cancel);

    /// <summary>Reads several workflows in one round trip, by version.</summary>
    public async Task<IReadOnlyDictionary<string, string>> JsonAsync(
        IEnumerable<string> versionIds,
        CancellationToken cancel = default
    )
    {
        var found = new Dictionary<string, string>();
        var queries = versionIds.Distinct().Select(id => new Query(ReadJson.With(id), row => found[id] = row.Text(0)));
        await database.ReadAllAsync(queries, cancel);
        return found;
    }

    /// <summary>
    /// Saves a draft over the one that was edited, or as a new version after a published one. The workflow gets the version's id and number.
    /// </summary>
    /// <returns>the version as saved; null when somebody has saved since, or the version seen is not the latest</returns>
    public async Task<DefinitionVersion?> SaveAsync(DefinitionToSave toSave, CancellationToken cancel = default)
    {
        var versions = await ListAsync(toSave.Procedure, cancel);
        var latest = versions.FirstOrDefault();
        if (!IsBasedOn(toSave, latest))
            return null;
        var (id, number) = latest is { IsDraft: true }
            ? (latest.Id, latest.Version)
            : (NewId(), (latest?.Version ?? 0) + 1);
        var json = toSave.Json(id, number);
        var origin = toSave.Origin ?? new(latest?.Origin);
        var unmerged = origin.Before is null ? null : JsonSerializer.Serialize(origin.Before, CaseJson.Options);
        var touched = await database.WriteAsync(
            [
                latest is { IsDraft: true }
                    ? Update.With(
                        id,
                        latest.Revision,
                        toSave.Name,
                        json,
                        Now,
                        toSave.Author,
                        toSave.AuthorName,
                        toSave.Origin is not null,
                        origin.Shipped,
                        origin.MergedFrom,
                        unmerged
                    )
                    : Insert.With(
                        id,
                        toSave.Procedure,
                        number,
                        false,
                        toSave.Name,
                        json,
                        Now,
                        (latest?.Revision ?? 0) + 1,
                        toSave.Author,
                        toSave.AuthorName,
                        origin.Shipped,
                        origin.MergedFrom,
                        unmerged
                    ),
            ],
            cancel
        );
        return touched[0] == 0
            ? null
            : (await ListAsync(toSave.Procedure, cancel)).FirstOrDefault(version => version.Id == id);
    }

    private static bool IsBasedOn(DefinitionToSave toSave, DefinitionVersion? latest)
    {
        if (latest is null)
            return toSave.Revision is null;
        if (toSave is { BaseVersion: null, Revision: null })
            return false;
        return (toSave.BaseVersion is null || toSave.BaseVersion == latest.Id)
            && (toSave.Revision is null || toSave.Revision == latest.Revision);
    }

    /// <summary>New cases begin with this draft from now on; the version before it is retired. <paramref name="otherCalls"/> is written with it.</summary>
    /// <param name="json">the workflow</param>
    /// <param name="writeAudit">writes the entries of the audit log, which are committed or rolled back with the publication</param>
    /// <returns>false when the draft was saved, published or deleted meanwhile</returns>
    public async Task<bool> PublishAsync(
        DefinitionVersion draft,
        string json,
        string? reason,
        PersonId author,
        string authorName,
        Func<ITransaction, Task> writeAudit,
        params Call[] otherCalls
    ) =>
        await ChangeInForceAsync(
            writeAudit,
            PublishDraft.With(draft.Id, draft.Revision, true, Now, reason, author, authorName),
            [
                DefinitionStore.Supersede.With(draft.Id, draft.Procedure, false),
                FirstDayStore.BuildFirstPublicationCall(draft.Procedure, draft.Id, clock.Today),
                .. SwitchStore.BuildFirstPublicationCalls(WorkflowDocument.Parse(json).ToDefinition()),
                .. otherCalls,
            ]
        );

    /// <summary>Puts a version that was published before back into force, in the place of another.</summary>
    public Task<bool> PutBackAsync(
        string versionId,
        string inPlaceOf,
        Func<ITransaction, Task> writeAudit,
        params Call[] otherCalls
    ) =>
        ChangeInForceAsync(
            writeAudit,
            SetPublished.With(inPlaceOf, false),
            [SetPublished.With(versionId, true), .. otherCalls]
        );

    /// <summary>Writes nothing unless the first call touches a row.</summary>
    private async Task<bool> ChangeInForceAsync(Func<ITransaction, Task> writeAudit, Call first, Call[] otherCalls)
    {
        var changed = await database.RunAsync(
            async transaction =>
            {
                await writeAudit(transaction);
                if (await transaction.WriteAsync([first]) is [0])
                    return false;
                await transaction.CommitAsync([.. otherCalls, ReferenceDataCache.BuildInvalidateCall()]);
                return true;
            },
            alone: true
        );
        await referenceData.RefreshAsync();
        return changed;
    }

    public async Task<bool> HasCasesAsync(string versionId, CancellationToken cancel = default) =>
        await database.OneAsync(HasCases.With(versionId), row => row.Flag(0), cancel);

    /// <summary>Deletes a version that is not in force and has no cases.</summary>
    public async Task<bool> DeleteAsync(string versionId, CancellationToken cancel = default)
    {
        var touched = await database.WriteAsync(
            [Delete.With(versionId), ReferenceDataCache.BuildInvalidateCall()],
            cancel
        );
        await referenceData.RefreshAsync(cancel);
        return touched[0] > 0;
    }

    private async Task<ImmutableArray<DefinitionVersion>> ReadAsync(Call call, CancellationToken cancel)
    {
        var found = ImmutableArray.CreateBuilder<DefinitionVersion>();
        await database.ReadAsync(cancel, new Query(call, row => found.Add(
                    new(
                        row.Text(0),
                        row.Text(1),
                        row.Int(2),
                        row.Flag(3),
                        row.Text(4),
                        row.Instant(5),
                        row.Int(6),
                        row.Instant(7),
                        row.Text(8),
                        row.InstantOrNull(9),
                        row.TextOrNull(10),
                        row.Flag(11),
                        IsLatest: found.Count == 0 || found[^1].Procedure != row.Text(1)
                    )
                    {
                        IsShipped = row.Flag(12) && !row.IsNull(9),
                        Origin = row.TextOrNull(13),
                        MergedFrom = row.TextOrNull(14),
                    }
                )));
        return found.ToImmutable();
    }
}
