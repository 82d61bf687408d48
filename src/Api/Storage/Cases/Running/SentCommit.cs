using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// The last commit that an act sent to the database. The connection may break before the answer comes. The next try then looks for one of
/// its entries, because a commit stores all of them or none.
/// </summary>
internal sealed class SentCommit
{
    private (CaseId Case, int Entry, byte[] Head)? lastEntry;

    public ImmutableArray<RunResult> Results { get; private set; } = [];

    /// <param name="head">the hash of the last entry among the results</param>
    /// <param name="callerResultCount">how many of the results the caller gets; the rest belong to follow-up commands</param>
    public void Remember(IReadOnlyList<RunResult> results, byte[]? head, int callerResultCount = int.MaxValue)
    {
        Results = [.. results.Take(callerResultCount)];
        var last = results.OfType<RunResult.Done>().LastOrDefault(done => done.Wrote);
        lastEntry = last is null || head is null ? null : (last.Case.Id, last.Entry, head);
    }

    /// <summary>Forgets the commit after a lost race, because nothing of it was written.</summary>
    public void Forget() => lastEntry = null;

    public async Task<bool> HasArrivedAsync(ITransaction transaction)
    {
        if (lastEntry is not var (@case, entry, head))
            return false;
        var hashes = await transaction.ListAsync(StepStatements.ReadHash.With(@case, entry), row => row.Bytes(0));
        return hashes.Any(stored => stored.AsSpan().SequenceEqual(head));
    }
}
