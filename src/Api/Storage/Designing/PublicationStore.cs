using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Designing;

/// <summary>A group of running cases: those of a version that wait at a step. A null step stands for those whose step is shown to nobody.</summary>
public sealed record CaseGroup(string Version, string? Step);

/// <param name="Move">the groups that migrate to the new version</param>
/// <param name="Mapping">steps that vanished, each with the step that takes its place</param>
/// <param name="Total">how many cases were to move when the migration was requested</param>
public sealed record RequestedMigration(
    ImmutableArray<CaseGroup> Move,
    ImmutableSortedDictionary<string, string> Mapping,
    string Reason,
    int Total
);

/// <summary>A case that stayed on its version, and why.</summary>
public sealed record StayedCase(string Case, string Sentence);

/// <summary>A move of running cases to a corrected version, which can still be undone.</summary>
/// <param name="From">the versions whose cases were to move</param>
public sealed record CorrectionMove(string Procedure, string Version, ImmutableArray<string> From, string Reason);

public sealed record Publication(
    string VersionId,
    string Procedure,
    string? Previous,
    Instant At,
    PersonId Person,
    RequestedMigration Asked,
    int Moved,
    ImmutableArray<StayedCase> Failed,
    Instant? UndoneAt
);

/// <summary>An open case, with the data that publishing needs.</summary>
/// <param name="Shown">whether the viewer may know of it; a hidden restricted case moves with its group but is not counted</param>
public sealed record OpenCaseRow(CaseId Id, string Version, bool Shown);

/// <summary>Publications, and the running cases that they move.</summary>
[Singleton]
public sealed class PublicationStore(IDatabase database)
{
    private const string Columns = "version_id, procedure, previous, at, person, asked, moved, failed, undone_at";
    private const string SettledSetting = "cases-settled.";
    private const string MovedSetting = "cases-moved.";

    private static readonly Statement ReadLatest = new(
        $"select {Columns} from publications where procedure = $1:text order by at desc limit 1"
    );
    private static readonly Statement InsertRow = new(
        "insert into publications (version_id, procedure, previous, at, person, asked, moved, failed) values ($1:text, $2:text, $3:text, $4:long, $5:int, $6:text, 0, '[]') on conflict do nothing"
    );
    private static readonly Statement Progress = new(
        "update publications set moved = moved + $2:int where version_id = $1:text"
    );
    private static readonly Statement Stayed = new(
        "update publications set failed = $2:text where version_id = $1:text"
    );
    private static readonly Statement Undone = new(
        "update publications set undone_at = $2:long where version_id = $1:text"
    );
    private static readonly Statement ReadOpen = new(
        $"select id, definition_version, class from {CaseRows.ForSystem} where procedure = $1:text and status = $2:text"
    );
    private static readonly Statement ReadOfVersion = new(
        $"select id from {CaseRows.ForSystem} where definition_version = $1:text"
    );
    private static readonly Statement CountOpen = new(
        $"select definition_version, count(*) from {CaseRows.ForAnybody} c where procedure = $1:text and status in ('running', 'suspended') group by definition_version"
    );
    private static readonly Statement ReadSettled = new(
        $"select name, value from settings where name like '{SettledSetting}%'"
    );
    private static readonly Statement ReadMoves = new(
        $"select value from settings where name like '{MovedSetting}%' order by name"
    );
    private static readonly Statement ForgetMove = new("delete from settings where name in ($1:text, $2:text)");

    /// <summary>Counts the open cases of a procedure by version. Restricted cases are left out.</summary>
    public async Task<Dictionary<string, int>> OpenByVersionAsync(
        string procedure,
        CancellationToken cancel = default
    ) =>
        (
            await database.ListAsync(CountOpen.With(procedure), row => (row.Text(0), (int)row.Long(1)), cancel)
        ).ToDictionary();

    /// <summary>By procedure: the shipped version for which the administrator has decided whether running cases move to it.</summary>
    public async Task<Dictionary<string, string>> SettledOriginsAsync(CancellationToken cancel = default) =>
        (
            await database.ListAsync(
                ReadSettled.With(),
                row => (row.Text(0)[SettledSetting.Length..], row.Text(1)),
                cancel
            )
        ).ToDictionary();

    public static Call BuildSettleCall(string procedure, string origin) =>
        SettingStore.BuildSetCall(SettledSetting + procedure, origin);

    /// <summary>The last move to a corrected version in each procedure, unless it was undone.</summary>
    public async Task<IReadOnlyList<CorrectionMove>> CorrectionMovesAsync(CancellationToken cancel = default) =>
        await database.ListAsync(ReadMoves.With(), row => Read<CorrectionMove>(row.Text(0)), cancel);

    public static Call BuildRecordMoveCall(CorrectionMove move) =>
        SettingStore.BuildSetCall(MovedSetting + move.Procedure, JsonSerializer.Serialize(move, CaseJson.Options));

    /// <summary>Forgets an undone move, so that the administrator is asked about its cases again.</summary>
    public static Call BuildForgetMoveCall(CorrectionMove move) =>
        ForgetMove.With(MovedSetting + move.Procedure, SettledSetting + move.Procedure);

    public async Task<Publication?> LatestAsync(string procedure, CancellationToken cancel = default) =>
        await database.OneAsync<Publication?>(
            ReadLatest.With(procedure),
            row =>
                new(
                    row.Text(0),
                    row.Text(1),
                    row.TextOrNull(2),
                    row.Instant(3),
                    row.Person(4),
                    Read<RequestedMigration>(row.Text(5)),
                    row.Int(6),
                    Read<ImmutableArray<StayedCase>>(row.Text(7)),
                    row.InstantOrNull(8)
                ),
            cancel
        );

    public static Call BuildInsertCall(Publication publication) =>
        InsertRow.With(
            publication.VersionId,
            publication.Procedure,
            publication.Previous,
            publication.At,
            publication.Person,
            JsonSerializer.Serialize(publication.Asked, CaseJson.Options)
        );

    public Task AddMovedAsync(string versionId, int moved) => database.WriteAsync([Progress.With(versionId, moved)]);

    public Task RecordStayedAsync(string versionId, IReadOnlyList<StayedCase> stayed) =>
        database.WriteAsync([Stayed.With(versionId, JsonSerializer.Serialize(stayed, CaseJson.Options))]);

    public static Call BuildMarkUndoneCall(string versionId, Instant at) => Undone.With(versionId, at);

    /// <summary>The open cases of a procedure that are on another version than this one.</summary>
    public async Task<IReadOnlyList<OpenCaseRow>> OpenCasesAsync(
        string procedure,
        string? exceptVersion,
        ReadScope scope,
        CancellationToken cancel = default
    )
    {
        var rows = new List<(CaseId Id, string Version, Confidentiality Class)>();
        Query QueryForStatus(CaseStatus status) => new(ReadOpen.With(procedure, status), row =>
            {
                if (row.Text(1) != exceptVersion)
                    rows.Add((row.Case(0), row.Text(1), (Confidentiality)row.Int(2)));
            });
        await database.ReadAsync(cancel, QueryForStatus(CaseStatus.Running), QueryForStatus(CaseStatus.Suspended));
        if (!rows.Any(row => row.Class.IsNeedToKnow()))
            return [.. rows.Select(row => new OpenCaseRow(row.Id, row.Version, true))];
        await using var db = database.Open();
        var accessible = (await AccessFilter.CasesWithAccess(db, scope).Distinct().ToListAsync(cancel)).ToHashSet();
        return
        [
            .. rows.Select(row => new OpenCaseRow(
                row.Id,
                row.Version,
                !row.Class.IsNeedToKnow() || accessible.Contains(row.Id)
            )),
        ];
    }

    public async Task<IReadOnlyList<CaseId>> ListForVersionAsync(
        string versionId,
        CancellationToken cancel = default
    ) => await database.ListAsync(ReadOfVersion.With(versionId), row => row.Case(0), cancel);

    /// <summary>Returns the current states of some cases.</summary>
    public async Task<IReadOnlyCollection<CaseState>> StatesAsync(
        IEnumerable<CaseId> cases,
        CancellationToken cancel = default
    ) => (await StoredCases.ReadAsync(database.Reader(cancel), cases)).Values;

    /// <summary>Counts the cases of each version that the reader may see, and how many of them still run.</summary>
    public async Task<IReadOnlyDictionary<string, (int All, int Open)>> CountAsync(
        string procedure,
        ReadScope scope,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var counted = await db.CasesVisibleTo(scope)
            .Where(row => row.Procedure == procedure)
            .GroupBy(row => new { row.DefinitionVersion, Open = row.ClosedAt == null })
            .Select(group => new
            {
                group.Key.DefinitionVersion,
                group.Key.Open,
                Count = group.Count(),
            })
            .ToListAsync(cancel);
        return counted
            .GroupBy(tally => tally.DefinitionVersion)
            .ToDictionary(
                group => group.Key,
                group => (group.Sum(tally => tally.Count), group.Where(tally => tally.Open).Sum(tally => tally.Count))
            );
    }

    private static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, CaseJson.Options)!;
}
