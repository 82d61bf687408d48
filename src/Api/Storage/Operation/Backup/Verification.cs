using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Operation.Backup;

/// <param name="Faults">the first hundred mismatches, one sentence each</param>
public sealed record VerifyReport(
    int Cases,
    int Entries,
    int WorkItems,
    int Deadlines,
    int Mails,
    int Papers,
    int Meetings,
    int MemberRows,
    int Anchors,
    int Wrong,
    ImmutableArray<string> Faults
)
{
    public bool IsWhole => Wrong == 0;
}

/// <summary>
/// Replays every case and compares the result with the tables: chain, daily anchors, state, tasks, assignees, deadlines, emails,
/// papers, register rows, search index. The tables are a pure function of the entries, so a difference means that somebody changed the database directly.
/// The operator has no access to a restricted case. Such a case is checked but not counted, and a faulty one is reported only by
/// a mark.
/// </summary>
[Singleton]
public sealed class Verification(
    IDatabase database,
    ReferenceDataCache referenceData,
    AnchorStore anchors,
    SettingStore settings,
    CommandProgress progress
)
{
    /// <summary>The number of cases that are read together.</summary>
    private const int BatchSize = 100;

    /// <summary>The number of ids that are listed at a time.</summary>
    private const int BlockSize = 50 * BatchSize;

    /// <summary>Each batch takes a connection, and hosts may be serving from the same database.</summary>
    private static readonly int ParallelBatches = Math.Min(Environment.ProcessorCount + 1, 16);

    private sealed record CheckedCase(CaseId Id, bool IsRestricted, VerifyTally Found);

    private static readonly Statement ReadIds = new(
        $"select id from {CaseRows.ForSystem} where id > $1:case order by id limit $2:int"
    );
    private static readonly Statement IsRestricted = new(
        $"select 1 from {CaseRows.ForSystem} where id = $1:case and {ByClass.NeedToKnow}"
    );
    private static readonly Statement CountPersonRecords = new(
        "select count(*) from records where person in ($1:int, $3:int) and cause = $2:text"
    );
    private static readonly Statement CountOrganisationRecords = new(
        "select count(*) from records where organisation = $1:int and cause = $2:text"
    );

    // the index of causes leaves out imports, and a database uses that index only if the query leaves them out too
    private static readonly Statement CountMemberRows = new(
        "select count(*) from member_rows where cause = $1:text and cause <> 'import'"
    );

    private readonly IndexVerification searchIndex = new(database);

    public async Task<VerifyReport> RunAsync(TextWriter? log = null, CancellationToken cancel = default)
    {
        await referenceData.RefreshAsync(cancel);
        await searchIndex.BeginAsync(cancel);
        // one thread checks the sums and seals, while the others check the cases
        var tallies = await Task.WhenAll(CheckCasesAsync(cancel), Task.Run(() => CheckTotalsAsync(cancel), cancel));
        var findings = new VerifyTally();
        foreach (var tally in tallies)
            findings.Add(tally, mark: null);
        var report = findings.Report();
        if (log is not null)
            await WriteReportAsync(report, log);
        return report;
    }

    private async Task<VerifyTally> CheckCasesAsync(CancellationToken cancel)
    {
        var findings = new VerifyTally();
        var last = new CaseId(Guid.Empty);
        progress.Begin("Số hồ sơ đã kiểm tra", "Cases verified");
        while (true)
        {
            var ids = await database.ListAsync(ReadIds.With(last, BlockSize), row => row.Case(0), cancel);
            var batches = ids.Chunk(BatchSize).ToArray();
            var found = new CheckedCase[batches.Length][];
            var parallel = new ParallelOptions { MaxDegreeOfParallelism = ParallelBatches, CancellationToken = cancel };
            await Parallel.ForAsync(0, batches.Length, parallel, async (at, _) =>
            {
                found[at] = await CheckBatchAsync(batches[at], cancel);
                lock (found)
                    progress.Advance(found[at].Count(@case => !@case.IsRestricted));
            });
            foreach (var @case in found.SelectMany(batch => batch))
                findings.Add(@case.Found, @case.IsRestricted ? new CaseMarks(settings).Compute(@case.Id) : null);
            if (ids.Count < BlockSize)
                break;
            last = ids[^1];
        }
        progress.Begin("Đang kiểm tra số tổng, nhật ký và dấu niêm phong", "Verifying totals, logs and anchors");
        return findings;
    }

    /// <summary>Checks what belongs to no single case.</summary>
    private async Task<VerifyTally> CheckTotalsAsync(CancellationToken cancel)
    {
        var findings = new VerifyTally();
        foreach (var fault in await SubCaseVerification.FindSumFaultsAsync(database, cancel))
            findings.Add(fault);
        foreach (var fault in await searchIndex.OtherFaultsAsync(cancel))
            findings.Add(fault);
        if (await AuditLog.Chain.FindBreakAsync(database, cancel) is { } entry)
            findings.Add($"the audit log breaks at entry {entry}");
        // a row number in the message would reveal how often restricted cases were read
        if (await AccessLog.Chain.FindBreakAsync(database, cancel) is not null)
            findings.Add("the access log was changed");
        var anchorReport = await anchors.CheckAsync(cancel);
        findings.Anchors = anchorReport.Anchors;
        foreach (var broken in anchorReport.Broken)
            findings.Add(
                $"the anchor of {broken.Day:yyyy-MM-dd} does not agree: an entry or paper up to that date was changed, added or removed"
            );
        return findings;
    }

    private static async Task WriteReportAsync(VerifyReport report, TextWriter log)
    {
        await log.WriteLineAsync(
            $"{Plural.Format(report.Cases, "case")}, {Plural.Format(report.Entries, "entry", "entries")}, "
                + $"{Plural.Format(report.WorkItems, "task")}, {Plural.Format(report.Deadlines, "deadline")}, "
                + $"{Plural.Format(report.Mails, "email")}, {Plural.Format(report.Papers, "paper")}, "
                + $"{Plural.Format(report.Meetings, "meeting")}, "
                + $"{Plural.Format(report.MemberRows, "register row")} replayed, {Plural.Format(report.Anchors, "anchor")}"
        );
        await log.WriteLineAsync("any restricted cases were checked too, but are not counted");
        foreach (var fault in report.Faults)
            await log.WriteLineAsync(fault);
        await log.WriteLineAsync(report.IsWhole ? "everything agrees" : Plural.Format(report.Wrong, "disagreement"));
    }

    /// <summary>A concurrent change can make a case look wrong, so such a case is checked again: a real fault shows every time.</summary>
    private async Task<CheckedCase[]> CheckBatchAsync(CaseId[] ids, CancellationToken cancel)
    {
        var found = await CheckAsync(ids, cancel);
        for (var at = 0; at < found.Length; at++)
        for (var retry = 0; found[at].Found.HasFaults && retry < 2; retry++)
            found[at] = (await CheckAsync([found[at].Id], cancel)).Single();
        return found;
    }

    /// <summary>
    /// One damaged case makes its whole batch unreadable, so the batch is halved until that case is found.
    /// </summary>
    private async Task<CheckedCase[]> CheckAsync(CaseId[] ids, CancellationToken cancel)
    {
        try
        {
            return await CheckRangeAsync(ids[0], ids[^1], cancel);
        }
        catch (Exception fault) when (DatabaseFaults.IsDamage(fault) && ids is [var id])
        {
            var found = new VerifyTally();
            // the exception's message may quote personal data, so only its type is named
            found.Add(id, $"its content cannot be read ({fault.GetType().Name})");
            return [new(id, await database.AnyAsync(IsRestricted.With(id), cancel), found)];
        }
        catch (Exception fault) when (DatabaseFaults.IsDamage(fault))
        {
            var half = ids.Length / 2;
            return [.. await CheckAsync(ids[..half], cancel), .. await CheckAsync(ids[half..], cancel)];
        }
    }

    private async Task<CheckedCase[]> CheckRangeAsync(CaseId first, CaseId last, CancellationToken cancel)
    {
        var found = new OrderedDictionary<CaseId, CheckedCase>();
        var subCases = new List<CaseState>();
        foreach (var stored in await CaseBatch.ReadAsync(database, first, last, cancel))
        {
            var findings = new VerifyTally { Cases = 1, Entries = stored.History.Count };
            found[stored.Id] = new(stored.Id, stored.IsRestricted, findings);
            VerifySeals(stored, findings);
            if (stored.IsDestroyed || stored.History.Count == 0)
                continue;
            if (await ReplayAsync(stored, findings, cancel) is { } subCase and not { Parent: null, AdoptedBy: null })
                subCases.Add(subCase);
        }
        foreach (var (id, fault) in await SubCaseVerification.FindRowFaultsAsync(database, subCases, cancel))
            found[id].Found.Add(id, fault);
        return [.. found.Values];
    }

    private static void VerifySeals(CaseAsStored stored, VerifyTally findings)
    {
        foreach (var paper in stored.AlteredPapers)
            findings.Add(stored.Id, $"the stored paper {paper} does not match its seal");
        if (stored.BrokenAt is { } at)
            findings.Add(stored.Id, $"the chain breaks at entry {at}");
        if (!stored.EndOfChain.AsSpan().SequenceEqual(stored.Head))
            findings.Add(stored.Id, "the end of the chain does not match the case");
    }

    /// <summary>Compares the rows with a replay of the entries, and returns the replayed state.</summary>
    private async Task<CaseState> ReplayAsync(CaseAsStored stored, VerifyTally findings, CancellationToken cancel)
    {
        var id = stored.Id;
        var replayed = new CaseRowSet();
        CaseState? state = null;
        foreach (var entry in stored.History)
        {
            var before = state;
            state = entry.ApplyTo(before);
            replayed.Apply(
                entry.Number,
                Projection.Compute(
                    before,
                    state,
                    entry,
                    referenceData.Current.Definitions.Find(state.DefinitionVersion),
                    stored.UnitPath,
                    moved: before is null || before.Organisation != state.Organisation
                )
            );
            if (entry.Events.Any(@event => @event is RegisterChanged))
                await VerifyRegisterAsync(id, entry, findings, cancel);
        }
        if (!StateMatches(stored, state!))
            findings.Add(id, "the state does not match the entries");
        if (!OpeningMatches(stored, state!))
            findings.Add(id, "its subject or period does not match its first entry");
        if (state!.Version != stored.Version || state.Status.ToId() != stored.Status)
            findings.Add(id, "the version or status does not match the state");
        stored.Tables.Compare(replayed, id, findings);
        if (!findings.HasFaults && !await searchIndex.AgreesAsync(stored, state, referenceData.Current.Definitions))
            findings.Add(id, $"the search index does not match the case; {IndexVerification.Advice}");
        return state;
    }

    /// <summary>A closed case keeps only a digest of its state, and a case with a single entry may keep nothing.</summary>
    private static bool StateMatches(CaseAsStored stored, CaseState state)
    {
        if (stored.State is { } packed)
            return Packed.Open(packed).SequenceEqual(CaseJson.WriteUtf8(state));
        return state.IsClosed
            ? Hashes.Compute(CaseJson.WriteUtf8(state)).AsSpan().SequenceEqual(stored.StateDigest)
            : stored.Version == 1;
    }

    private bool OpeningMatches(CaseAsStored stored, CaseState state)
    {
        if (state is not { Occasion: { } occasion, Outcome: not CaseEnds.Discarded })
            return stored.Openings.Count == 0;
        var subject = stored.History[0].Events.OfType<CaseOpened>().Single().Subject;
        return stored.Openings is [var opening]
            && opening.Period == occasion.Period?.Id
            && opening.Key.AsSpan().SequenceEqual(SubjectKeys.Create(subject, occasion, settings.SubjectKey));
    }

    private async Task VerifyRegisterAsync(CaseId id, CaseEntry entry, VerifyTally findings, CancellationToken cancel)
    {
        var allEffects = entry.Events.OfType<RegisterChanged>().SelectMany(changed => changed.Effects).ToArray();
        await VerifyRecordsAsync(id, entry, [.. allEffects.OfType<RecordEffect>()], findings, cancel);
        var memberEffectCount = allEffects.OfType<MemberEffect>().Count();
        if (memberEffectCount == 0)
            return;
        var cause = Concealed.Cause(MemberRow.CauseOf(id, entry.Number));
        var rowCount = await database.SingleAsync(CountMemberRows.With(cause), row => row.Int(0), cancel);
        findings.MemberRows += rowCount;
        if (rowCount < memberEffectCount)
            findings.Add(
                id,
                $"entry {entry.Number} made {Plural.Format(memberEffectCount, "register change")}, but the register has {rowCount}"
            );
    }

    private async Task VerifyRecordsAsync(
        CaseId id,
        CaseEntry entry,
        RecordEffect[] records,
        VerifyTally findings,
        CancellationToken cancel
    )
    {
        foreach (
            var ofSubject in records.GroupBy(effect =>
                (effect.Organisation, Person: effect.Organisation is null ? effect.Of : null)
            )
        )
        {
            var cause = MemberRow.CauseOf(id, entry.Number);
            var query = ofSubject.Key.Organisation is { } organisation
                ? CountOrganisationRecords.With(organisation, cause)
                : CountPersonRecords.With(ofSubject.Key.Person, cause, Concealed.Alias(ofSubject.Key.Person));
            var found = await database.SingleAsync(query, row => row.Int(0), cancel);
            if (found != ofSubject.Count())
                findings.Add(
                    id,
                    $"entry {entry.Number} created {Plural.Format(ofSubject.Count(), "record")}, but the register has {found}"
                );
        }
    }
}
