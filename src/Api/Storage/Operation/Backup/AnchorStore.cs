using System.Buffers.Binary;
using System.Security.Cryptography;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// The seal of a period: a hash of every entry and frozen paper written in it, chained to the previous seal. The chain of a case reveals a
/// changed entry. Only this seal reveals a case that was rewritten from its first entry or deleted completely. A copy of the seal outside
/// the database can prove it.
/// </summary>
/// <param name="Until">entries written before it are sealed; those before the previous anchor are sealed by that anchor</param>
public sealed record Anchor(Instant Until, int Entries, int Cases, ImmutableArray<byte> Hash)
{
    /// <summary>The last rows of the two logs that it seals. Anchors of earlier releases seal none.</summary>
    internal (int Audit, int Access) LogEnds { get; init; }

    /// <summary>The last day it covers.</summary>
    public DateOnly Day => Until.Day.AddDays(-1);

    /// <summary>The hash in groups of eight hexadecimal digits, for people to compare.</summary>
    public string Code =>
        string.Join(' ', Convert.ToHexStringLower(Hash.AsSpan()).Chunk(8).Select(group => new string(group)));
}

/// <param name="Next">cursor of the next page; null on the last</param>
public sealed record AnchorListing(ImmutableArray<Anchor> Items, string? Next);

/// <param name="Entries">how many sealed entries were checked</param>
/// <param name="Broken">anchors that no longer agree with the entries, or with the anchor before</param>
public sealed record AnchorReport(int Anchors, int Entries, ImmutableArray<Anchor> Broken)
{
    public bool IsWhole => Broken.IsEmpty;
}

/// <summary>Seals the entries of all cases day by day, and checks whether the seals still match.</summary>
[Singleton]
public sealed class AnchorStore(IDatabase database)
{
    private const string Select = "select until, entries, cases, hash, audit_log_end, access_log_end from anchors";
    private static readonly Instant Beginning = new(long.MinValue);
    private static readonly Statement ReadLast = new($"{Select} order by until desc limit 1");
    private static readonly Statement ReadAll = new($"{Select} order by until");
    private static readonly Statement ReadPage = new(
        $"{Select} where until < $1:long order by until desc limit $2:int"
    );
    private static readonly Statement ReadPeriod = new(
        "select case_id, number, hash from case_events where at >= $1:long and at < $2:long order by case_id, number"
    )
    {
        IsLong = true,
    };
    private static readonly Statement ReadSealed = new(
        "select case_id, number, hash, at from case_events where at < $1:long order by case_id, number"
    )
    {
        IsLong = true,
    };

    private static readonly Statement ReadPapers = new(
        "select seal, at from frozen_papers where at >= $1:long and at < $2:long order by seal"
    );

    // no "on conflict": if two hosts race, the second must get an error
    private static readonly Statement Insert = new(
        "insert into anchors (until, entries, cases, hash, audit_log_end, access_log_end) values ($1:long, $2:int, $3:int, $4:bytes, $5:int, $6:int)"
    );

    /// <summary>Seals what was written before <paramref name="until"/> and is not sealed yet; null when that was done already, by this host or another.</summary>
    public async Task<Anchor?> SealAsync(Instant until, CancellationToken cancel = default)
    {
        var last = await database.OneAsync<Anchor?>(ReadLast.With(), ReadAnchor, cancel);
        if (last is not null && last.Until >= until)
            return null;
        using var seal = new Seal(last, until);
        var since = last?.Until ?? Beginning;
        await database.ReadAsync(
            cancel,
            new Query(ReadPeriod.With(since, until), row => seal.Add(row.Case(0), row.Int(1), row.Bytes(2))),
            new Query(ReadPapers.With(since, until), row => seal.AddHash(row.Bytes(0)))
        );
        var auditEnd = await AuditLog.Chain.LastNumberAsync(database, cancel);
        var accessEnd = await AccessLog.Chain.LastNumberAsync(database, cancel);
        await AddLogsAsync(seal, (auditEnd, accessEnd), cancel);
        var anchor = seal.Close() with { LogEnds = (auditEnd, accessEnd) };
        try
        {
            await database.WriteAsync(
                [Insert.With(anchor.Until, anchor.Entries, anchor.Cases, anchor.Hash.ToArray(), auditEnd, accessEnd)],
                cancel
            );
            return anchor;
        }
        catch (LostRaceException)
        {
            return null;
        }
    }

    /// <summary>Returns a page of anchors, the newest first.</summary>
    public async Task<AnchorListing> ListAsync(string? cursor, int size = 31, CancellationToken cancel = default)
    {
        var before = Cursor.ReadNumberAndText(cursor) is var (until, _) ? until : long.MaxValue;
        var page = await database.ListAsync(ReadPage.With(before, size + 1), ReadAnchor, cancel);
        return new(
            [.. page.Take(size)],
            page.Count > size ? Cursor.Write(page[size - 1].Until.Milliseconds, "") : null
        );
    }

    /// <summary>Recomputes every seal and compares it with the stored one. Reads every entry once.</summary>
    public async Task<AnchorReport> CheckAsync(CancellationToken cancel = default)
    {
        var anchors = await database.ListAsync(ReadAll.With(), ReadAnchor, cancel);
        if (anchors.Count == 0)
            return new(0, 0, []);
        // each seal is chained to the stored previous anchor, so that one broken anchor does not break all later ones
        var seals = anchors
            .Select((anchor, index) => new Seal(index == 0 ? null : anchors[index - 1], anchor.Until))
            .ToArray();
        var ends = anchors.Select(anchor => anchor.Until.Milliseconds).ToArray();
        await database.ReadAsync(
            cancel,
            new Query(ReadSealed.With(anchors[^1].Until), row =>
                SealOf(row.Long(3)).Add(row.Case(0), row.Int(1), row.Bytes(2))
            ),
            new Query(ReadPapers.With(Beginning, anchors[^1].Until), row => SealOf(row.Long(1)).AddHash(row.Bytes(0)))
        );
        foreach (var (seal, anchor) in seals.Zip(anchors))
            await AddLogsAsync(seal, anchor.LogEnds, cancel);
        var recomputed = seals.Select(seal => seal.Close()).ToArray();
        foreach (var seal in seals)
            seal.Dispose();
        return new(
            anchors.Count,
            recomputed.Sum(anchor => anchor.Entries),
            [.. anchors.Where((anchor, index) => !anchor.Hash.AsSpan().SequenceEqual(recomputed[index].Hash.AsSpan()))]
        );

        Seal SealOf(long at)
        {
            var position = Array.BinarySearch(ends, at);
            return seals[position >= 0 ? position + 1 : ~position];
        }
    }

    private static Anchor ReadAnchor(Row row) =>
        new(row.Instant(0), row.Int(1), row.Int(2), [.. row.Bytes(3)]) { LogEnds = (row.Int(4), row.Int(5)) };

    /// <summary>The hash of a log's row covers all rows before it.</summary>
    private async Task AddLogsAsync(Seal seal, (int Audit, int Access) ends, CancellationToken cancel)
    {
        seal.AddHash(await AuditLog.Chain.HashAtAsync(database, ends.Audit, cancel));
        seal.AddHash(await AccessLog.Chain.HashAtAsync(database, ends.Access, cancel));
    }

    /// <summary>An anchor that is being computed. Entries must be added in the order of their cases.</summary>
    private sealed class Seal : IDisposable
    {
        private readonly IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        private readonly byte[] envelope = new byte[20];
        private readonly Instant until;
        private CaseId? lastCase;
        private int entries,
            cases;

        public Seal(Anchor? before, Instant until)
        {
            this.until = until;
            hash.AppendData(before is null ? EventChain.Start : before.Hash.AsSpan());
            Span<byte> end = stackalloc byte[8];
            BinaryPrimitives.WriteInt64BigEndian(end, until.Milliseconds);
            hash.AppendData(end);
        }

        public void Add(CaseId @case, int number, byte[] entry)
        {
            if (@case != lastCase)
                cases++;
            lastCase = @case;
            entries++;
            @case.Value.TryWriteBytes(envelope, bigEndian: true, out _);
            BinaryPrimitives.WriteInt32BigEndian(envelope.AsSpan(16), number);
            hash.AppendData(envelope);
            hash.AppendData(entry);
        }

        /// <summary>The papers follow all entries, in the order of their own seals. The logs come last.</summary>
        public void AddHash(byte[] seal) => hash.AppendData(seal);

        public Anchor Close() => new(until, entries, cases, [.. hash.GetHashAndReset()]);

        public void Dispose() => hash.Dispose();
    }
}
