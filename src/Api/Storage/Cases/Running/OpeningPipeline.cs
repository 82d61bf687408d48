using Microsoft.Extensions.Logging;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// Opens many cases of one procedure, block after block. While one block is written, the next are decided from the data readable so far. A
/// block is written unchanged if that data is still the same. Otherwise it is decided again inside its own commit. If the database
/// benefits, blocks share a commit until somebody else is waiting.
/// </summary>
/// <param name="nextPlan">returns the first plan, or the plan after a block. Its flag is true inside the commit, and false in advance. The plan has no
/// openings when no subject is left</param>
public sealed class OpeningPipeline<TPlan>(
    CaseRunner runner,
    IDatabase database,
    string procedure,
    Func<Func<Query[], Task>, TPlan?, bool, Task<TPlan>> nextPlan,
    ILogger log,
    CancellationToken cancel
) : IAsyncDisposable
    where TPlan : OpeningPlan
{
    // a commit does not stay open for a block that takes longer to decide
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(50);

    private BlocksAhead? ahead;
    private TPlan? last;

    // almost no subject already has such a case, so this is checked only after a block could not be written as decided
    private bool checksExisting;

    // how many blocks in a row were written as decided and kept nobody waiting; that many may share the next commit
    private int undisturbedBlockCount;

    /// <summary>Opens the cases of one commit.</summary>
    /// <returns>the number of cases opened and the last plan; null if no subject is left</returns>
    public async Task<(int Count, TPlan Last)?> OpenAsync()
    {
        if (ahead is { IsOver: true })
            await DisposeAsync();
        var blocks = ahead ??= Begin(checksExisting);
        var decided = await blocks.TakeAsync();
        if (decided is { Plan.Size: 0 })
            return null;
        var waitsBefore = database.WaitCount;
        var written = new List<OpeningBlock>();
        var firstWritten = await runner.BlockOpener.OpenTogetherAsync(
            procedure,
            decided,
            async read => await nextPlan(read, last, true),
            CommitAsync,
            cancel
        );
        var wasStillValid = firstWritten == decided;
        var wasUndisturbed = wasStillValid && database.WaitCount == waitsBefore;
        last = (TPlan)written[^1].Plan;
        checksExisting |= !wasStillValid;
        undisturbedBlockCount = wasUndisturbed ? undisturbedBlockCount + written.Count : 0;
        // the blocks decided ahead are dropped if they rely on something unwritten, or are too large because somebody is waiting
        if (wasUndisturbed)
            blocks.MarkCommitted(written.Count);
        else
            await DisposeAsync();
        return last.Size == 0 ? null : (written.Sum(block => block.Count), last);

        async Task CommitAsync(ITransaction transaction, OpeningBlock first)
        {
            written = [first];
            var maxBlocks =
                first == decided && !first.Plan.YieldsToUsers
                    ? Math.Min(undisturbedBlockCount, database.BlocksInCommit)
                    : 1;
            while (written.Count < maxBlocks)
            {
                await written[^1].WriteAsync(transaction.WriteAsync);
                if (
                    database.WaitCount != waitsBefore
                    || await blocks.PeekAsync(MaxWait) is not { Plan.Size: > 0 } following
                    || !await following.IsStillValidAsync(transaction)
                )
                    break;
                written.Add((await blocks.TakeAsync())!);
            }
            await written[^1].WriteAsync(transaction.CommitAsync);
        }
    }

    /// <summary>Waits until no block is being decided.</summary>
    public async ValueTask DisposeAsync()
    {
        if (ahead is not null)
            await ahead.DisposeAsync();
        ahead = null;
    }

    private BlocksAhead Begin(bool shouldCheckExisting) =>
        new(
            procedure,
            last,
            async after => await nextPlan(database.Reader(cancel), (TPlan?)after, false),
            (plan, before) => runner.BlockOpener.DecideAheadAsync(procedure, plan, before, shouldCheckExisting, cancel),
            log
        );
}
