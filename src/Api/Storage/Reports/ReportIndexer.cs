using Microsoft.Extensions.Logging;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports;

/// <summary>
/// Keeps the table report_cases in step with the cases. Each entry queues its case, and the indexer writes its row
/// later,
/// one block in each commit. It may be stopped at any point. Hosts take turns.
/// </summary>
[Singleton]
public sealed class ReportIndexer(
    IDatabase database,
    ReferenceDataCache referenceData,
    UnreadableCases unreadable,
    NamedLocks locks,
    ILogger<ReportIndexer> log
)
{
    private const string LockName = "report index";
    private const int BlockSize = 500;

    /// <summary>A reader waits for at most this many queued changes.</summary>
    private const int MaxAwaited = 2_000;

    private static readonly Statement ReadStamp = new("select format, serial from report_stamp");

    // with a parameter as its limit, PostgreSQL may sort the whole queue
    private static readonly Statement ReadBlock = new(
        $"select id, case_id from report_queue order by id limit {BlockSize}"
    );
    private static readonly Statement CountQueued = new(
        $"select count(*) from (select id from report_queue order by id limit {MaxAwaited + 1}) queued"
    );
    private static readonly Statement CountFewCases = new(
        $"select count(*) from (select 1 from {CaseRows.ForSystem} limit {MaxAwaited + 1}) few"
    );
    private static readonly ManyStatement ReadLengths = new(
        $"select id, version from {CaseRows.ForSystem} where id in ($keys:case)"
    );
    private static readonly ManyStatement Dequeue = new("delete from report_queue where id in ($keys:long)");
    private static readonly Statement QueueAll = new(
        $"""
        insert into report_queue (case_id) select id from {CaseRows.ForSystem}
        where {ByClass.Unrestricted} or id in (select case_id from report_cases) order by opened_at desc
        """
    )
    {
        IsLong = true,
    };
    private static readonly Statement SetFormat = new("update report_stamp set format = $1:int");
    private static readonly Statement SetSerial = new("update report_stamp set serial = $1:long");
    private static readonly Statement Put = new(
        """
        insert into report_cases (case_id, procedure, organisation, serial, content)
        values ($1:case, $2:text, $3:int, $4:long, $5:bytes) on conflict (case_id) do update
        set organisation = excluded.organisation, serial = excluded.serial, content = excluded.content
        """
    )
    {
        PutsRow = true,
    };

    // the empty row tells other hosts to forget the case
    private static readonly ManyStatement ClearContent = new(
        "update report_cases set serial = $1:long, content = null where case_id in ($keys:case) and content is not null"
    );

    /// <summary>Deletes all rows, for a database that no host has open. The next host makes them again.</summary>
    internal static readonly Call[] ClearCalls =
    [
        new Statement("delete from report_cases") { IsLong = true }.With(),
        new Statement("delete from report_queue") { IsLong = true }.With(),
        UnreadableCases.ClearCall,
        SetFormat.With(0),
    ];

    /// <param name="Serial">grows with every block. Each row has the serial of the block that wrote it last</param>
    private sealed record Stamp(int Format, long Serial)
    {
        public bool IsCurrent => Format == ReportedCaseFormat.Version;
    }

    /// <summary>Whether an entry may change the row of its case.</summary>
    internal static bool MayChangeRow(CaseState? before, CaseState after) =>
        !after.Class.IsNeedToKnow() || before?.Class.IsNeedToKnow() == false;

    public async Task CatchUpAsync(CancellationToken cancel = default)
    {
        if (await StatusAsync(cancel) is ({ IsCurrent: true }, 0))
            return;
        while (await locks.WithLockAsync(LockName, () => IndexBlockAsync(cancel)))
            cancel.ThrowIfCancellationRequested();
    }

    /// <summary>Marks all rows to be rebuilt. Reports wait until that is done.</summary>
    public Task RestartAsync() => locks.WithLockAsync(LockName, () => database.WriteAsync([SetFormat.With(0)]));

    /// <summary>Writes what is queued, unless that would take long, as after an upgrade.</summary>
    /// <returns>a serial that covers every entry made before the call; null if too many are queued</returns>
    internal async Task<long?> CatchUpForReaderAsync(CancellationToken cancel)
    {
        var (stamp, queued) = await StatusAsync(cancel);
        if (stamp.IsCurrent && queued == 0)
            return stamp.Serial;
        if (!stamp.IsCurrent)
            queued += await database.SingleAsync(CountFewCases.With(), row => row.Long(0), cancel);
        if (queued > MaxAwaited)
            return null;

        await CatchUpAsync(cancel);
        return (await StatusAsync(cancel)).Stamp.Serial;
    }

    private async Task<(Stamp Stamp, long Queued)> StatusAsync(CancellationToken cancel)
    {
        Stamp? stamp = null;
        long queued = 0;
        // the queue is read first, so that the serial covers every case that has already left the queue
        await database.ReadAsync(
            cancel,
            new Query(CountQueued.With(), row => queued = row.Long(0)),
            new Query(ReadStamp.With(), row => stamp = new(row.Int(0), row.Long(1)))
        );
        return (stamp!, queued);
    }

    /// <returns>whether more may be waiting</returns>
    private async Task<bool> IndexBlockAsync(CancellationToken cancel)
    {
        var (stamp, _) = await StatusAsync(cancel);
        if (!stamp.IsCurrent)
        {
            await database.WriteAsync([QueueAll.With(), SetFormat.With((int)ReportedCaseFormat.Version)], cancel);
            return true;
        }
        var block = await database.ListAsync(ReadBlock.With(), row => (Id: row.Long(0), Case: row.Case(1)), cancel);
        if (block.Count == 0)
            return false;

        CaseId[] cases = [.. block.Select(queued => queued.Case).Distinct()];
        var damaged = new List<CaseId>();
        var reported = await ReadAsync(cases, damaged, cancel);
        var recording = await unreadable.BuildRecordCallsAsync(cases, [.. damaged], cancel);
        var serial = stamp.Serial + 1;
        var putting = reported.Select(found => BuildPutCall(found.Procedure, found.Case, serial));
        var emptying = ClearContent.Calls(cases.Except(reported.Select(found => found.Case.Id)), serial);
        var dequeuing = Dequeue.Calls(block.Select(queued => queued.Id));
        await database.WriteAsync(
            [.. JoinedCalls.Join(putting), .. emptying, .. recording, .. dequeuing, SetSerial.With(serial)],
            cancel
        );
        return block.Count == BlockSize;
    }

    private Call BuildPutCall(string procedure, ReportedCase @case, long serial)
    {
        var content = database.Cipher.Encrypt(ReportedCaseFormat.Write(@case));
        return Put.With(@case.Id, procedure, @case.Organisation, serial, content);
    }

    /// <summary>A damaged case gets no row, and does not hold up the others. The reports that need it wait.</summary>
    /// <param name="damaged">gets the cases that cannot be read</param>
    private async Task<List<(string Procedure, ReportedCase Case)>> ReadAsync(
        CaseId[] cases,
        List<CaseId> damaged,
        CancellationToken cancel
    )
    {
        try
        {
            return await ReadUndamagedAsync(cases, cancel);
        }
        catch (Exception fault) when (DatabaseFaults.IsDamage(fault))
        {
            var half = cases.Length / 2;
            if (half > 0)
                return
                [
                    .. await ReadAsync(cases[..half], damaged, cancel),
                    .. await ReadAsync(cases[half..], damaged, cancel),
                ];
            log.LogError(
                fault,
                "Case {Case} cannot be read, so the reports that need it wait.",
                cases.FirstOrDefault()
            );
            damaged.AddRange(cases);
            return [];
        }
    }

    private async Task<List<(string Procedure, ReportedCase Case)>> ReadUndamagedAsync(
        CaseId[] cases,
        CancellationToken cancel
    )
    {
        // the lengths are read before the histories, so a complete history is never shorter than its length
        var lengths = new Dictionary<CaseId, int>();
        await database.ReadAllAsync(ReadLengths.BuildQueries(cases, row => lengths[row.Case(0)] = row.Int(1)), cancel);
        var histories = cases.ToDictionary(id => id, _ => new List<CaseEntry>());
        var reading = StoredCases.ReadHistories.BuildQueries(cases, row =>
            histories[row.Case(row.LastColumn)].Add(Entries.Read(row))
        );
        await database.ReadAllAsync(reading, cancel);

        // another host may have published the version of one of these cases
        var definitions = (await referenceData.RefreshAsync(cancel)).Definitions;
        var found = new List<(string, ReportedCase)>();
        foreach (var (id, length) in lengths)
        {
            var history = histories[id];
            if (history.Count < length || StoredCases.Fold(history) is not { } state)
                throw new InvalidDataException($"The history of case {id} is incomplete.");
            // use the id of the stored rows, because the entries may have been copied from another case
            if (ReportedCases.Build(state with { Id = id }, history, definitions) is { } reported)
                found.Add((state.Procedure, reported));
        }
        return found;
    }
}
