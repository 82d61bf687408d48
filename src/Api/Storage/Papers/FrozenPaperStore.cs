using System.Text;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;

namespace Procedures.Api.Storage.Papers;

/// <summary>A paper as it is stored.</summary>
/// <param name="Case">the case that issued it, or the campaign whose cases it lists</param>
/// <param name="Listed">how many cases it lists</param>
/// <param name="IsOpen">it contains nothing from restricted steps</param>
/// <param name="Content">JSON</param>
public sealed record FrozenPaper(CaseId Case, string Paper, int Listed, bool IsOpen, string Content)
{
    /// <summary>When it was frozen. The store sets it.</summary>
    public Instant At { get; init; }
}

/// <summary>
/// Stores papers as they were issued, and the queue of cases whose papers wait to be stored. The caller checks access.
/// </summary>
[Singleton]
public sealed class FrozenPaperStore(IDatabase database)
{
    internal const string Columns = "case_id, paper, listed, is_open, content, at, seal";

    private static readonly Statement ReadLatest = new(
        $"select {Columns} from frozen_papers where case_id = $1:case and paper = $2:text order by listed desc limit 1"
    );
    private static readonly Statement Add = new(
        $"insert into frozen_papers ({Columns}) values ($1:case, $2:text, $3:int, $4:flag, $5:bytes, $6:long, $7:bytes) on conflict do nothing"
    );
    private static readonly Statement Enqueue = new(
        "insert into papers_to_freeze (case_id, entry) values ($1:case, $2:int)"
    )
    {
        PutsRow = true,
    };

    // newly issued papers do not wait behind the backlog of an upgrade
    private static readonly Statement ReadWaiting = new(
        "select case_id, entry from papers_to_freeze order by entry desc limit $1:int"
    );
    private static readonly Statement Dequeue = new(
        "delete from papers_to_freeze where case_id = $1:case and entry = $2:int"
    );

    public async Task<FrozenPaper?> FindAsync(CaseId @case, string paper, CancellationToken cancel) =>
        (await database.ListAsync(ReadLatest.With(@case, paper), Read, cancel)).SingleOrDefault();

    /// <returns>the stored paper. If two hosts freeze it at once, the first write is kept</returns>
    public async Task<FrozenPaper> AddAsync(FrozenPaper paper, Instant now, CancellationToken cancel)
    {
        var row = Add.With(
            paper.Case,
            paper.Paper,
            paper.Listed,
            paper.IsOpen,
            database.Cipher.Encrypt(Packed.Pack(paper.Content)),
            now,
            SealOf(paper, now)
        );
        await database.WriteAsync([row, StepStatements.QueueForSearch.With(paper.Case)], cancel);
        return (await FindAsync(paper.Case, paper.Paper, cancel))!;
    }

    public Task<List<(CaseId Case, int Entry)>> WaitingAsync(int count, CancellationToken cancel) =>
        database.ListAsync(ReadWaiting.With(count), row => (row.Case(0), row.Int(1)), cancel);

    public Task DequeueAsync(IEnumerable<(CaseId Case, int Entry)> done, CancellationToken cancel) =>
        database.WriteAsync([.. done.Select(row => Dequeue.With(row.Case, row.Entry))], cancel);

    /// <summary>Returns the call to write together with the entry that issues a paper.</summary>
    internal static Call BuildEnqueueCall(CaseId @case, int entry) => Enqueue.With(@case, entry);

    /// <summary>Reads a row of <see cref="Columns"/>. Null if it no longer fits its seal.</summary>
    internal static FrozenPaper? ReadIntact(Row row)
    {
        try
        {
            var paper = Read(row);
            return SealOf(paper, paper.At).AsSpan().SequenceEqual(row.Bytes(6)) ? paper : null;
        }
        catch (Exception unreadable) when (unreadable is InvalidDataException or ZstdSharp.ZstdException)
        {
            return null;
        }
    }

    internal static FrozenPaper Read(Row row) =>
        new(
            row.Case(0),
            row.Text(1),
            row.Int(2),
            row.Flag(3),
            Encoding.UTF8.GetString(Packed.Open(row.DecryptedBytes(4)))
        )
        {
            At = row.Instant(5),
        };

    private static byte[] SealOf(FrozenPaper paper, Instant at)
    {
        object[] envelope = [paper.Case.ToString(), paper.Paper, paper.Listed, paper.IsOpen, at.Milliseconds];
        return Hashes.Compute(JsonSerializer.SerializeToUtf8Bytes(envelope), Encoding.UTF8.GetBytes(paper.Content));
    }
}
