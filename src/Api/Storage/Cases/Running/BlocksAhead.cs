using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Procedures.Api.Storage.Cases.FactLoading;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>The changes of earlier blocks that cannot be read from the database yet.</summary>
/// <param name="Numbers">the numbers that the last decided block has used. Holding the block itself would keep all earlier blocks in
/// memory</param>
/// <param name="Uncommitted">what the earlier blocks change; null if there are none</param>
/// <param name="ReservedNumbers">how many more numbers count as used by a block that is still being decided</param>
internal sealed record PrecedingBlocks(
    IReadOnlyDictionary<(string Prefix, int Year), (int First, int Next)>? Numbers,
    UnwrittenChanges? Uncommitted,
    int ReservedNumbers
)
{
    public static readonly PrecedingBlocks None = new(null, null, 0);
}

/// <summary>
/// Decides blocks of openings ahead of the writer. A block goes as planned if every subject gets a case and nothing else changes.
/// After such a block, two are decided at once. The second is decided again if the first does not go as planned. The work ends
/// at the last block, at a block that yields to other users, or at a block that fails.
/// </summary>
internal sealed class BlocksAhead : IAsyncDisposable
{
    // enough blocks to keep working while a large commit waits for the disk
    private const int MaxBlocks = 16;

    private readonly Channel<OpeningBlock> decidedBlocks = Channel.CreateBounded<OpeningBlock>(MaxBlocks);
    private readonly string procedure;
    private readonly Func<OpeningPlan?, Task<OpeningPlan>> plan;
    private readonly Func<OpeningPlan, PrecedingBlocks, Task<OpeningBlock>> decide;
    private readonly ILogger log;
    private readonly Task deciding;
    private int newlyCommittedCount;

    /// <param name="after">the last plan that was written</param>
    /// <param name="plan">returns the plan that follows a given plan</param>
    /// <param name="decide">decides a block on its own thread</param>
    public BlocksAhead(
        string procedure,
        OpeningPlan? after,
        Func<OpeningPlan?, Task<OpeningPlan>> plan,
        Func<OpeningPlan, PrecedingBlocks, Task<OpeningBlock>> decide,
        ILogger log
    )
    {
        this.procedure = procedure;
        this.plan = plan;
        this.decide = decide;
        this.log = log;
        deciding = Task.Run(() => DecideAsync(after));
    }

    /// <summary>Whether all blocks are taken and no more will come.</summary>
    public bool IsOver { get; private set; }

    /// <returns>null if the block must be decided inside its commit</returns>
    public async Task<OpeningBlock?> TakeAsync()
    {
        var block =
            await decidedBlocks.Reader.WaitToReadAsync() && decidedBlocks.Reader.TryRead(out var first) ? first : null;
        IsOver = block is null || IsLast(block.Plan);
        return block;
    }

    /// <summary>Returns the next block without taking it, or null if none arrives in time.</summary>
    public async Task<OpeningBlock?> PeekAsync(TimeSpan timeout)
    {
        if (decidedBlocks.Reader.Count == 0)
        {
            Task arrival = decidedBlocks.Reader.WaitToReadAsync().AsTask();
            await arrival.WaitAsync(timeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        return decidedBlocks.Reader.TryPeek(out var block) ? block : null;
    }

    /// <summary>Records that this many more blocks are committed and readable by everybody.</summary>
    public void MarkCommitted(int blocks) => Interlocked.Add(ref newlyCommittedCount, blocks);

    public async ValueTask DisposeAsync()
    {
        decidedBlocks.Writer.TryComplete();
        await deciding;
    }

    private static bool IsLast(OpeningPlan plan) => plan.Size == 0 || plan.YieldsToUsers;

    private async Task DecideAsync(OpeningPlan? after)
    {
        var uncommitted = new List<UnwrittenChanges>();
        var last = default(OpeningBlock);
        PendingBlock? first = null,
            second = null;
        try
        {
            while (last is null || !IsLast(last.Plan))
            {
                first ??= Begin(await plan(last?.Plan ?? after), null);
                if (last is { WentAsPlanned: true } && !IsLast(first.Plan))
                    second = Begin(await plan(first.Plan), first);
                last = await first.Block;
                uncommitted.Add(last.Unwritten);
                await decidedBlocks.Writer.WriteAsync(last);
                if (!last.WentAsPlanned)
                    await DiscardAsync(second);
                first = last.WentAsPlanned ? second : null;
                second = null;
            }
        }
#pragma warning disable CA1031 // the block is decided again inside its commit, where a fault ends the launch's round
        catch (Exception fault)
#pragma warning restore CA1031
        {
            // these faults are expected: the block needs data that is still being written, or nobody wants more blocks
            if (fault is not (FactNotWrittenException or ChannelClosedException or OperationCanceledException))
                log.LogWarning(fault, "Cases of {Procedure} could not be decided ahead of their commit.", procedure);
            await DiscardAsync(first);
            await DiscardAsync(second);
        }
        decidedBlocks.Writer.TryComplete();

        PendingBlock Begin(OpeningPlan next, PendingBlock? parallelBlock)
        {
            uncommitted.RemoveRange(0, Interlocked.Exchange(ref newlyCommittedCount, 0));
            UnwrittenChanges[] parts = parallelBlock is null
                ? [.. uncommitted]
                : [.. uncommitted, parallelBlock.PlannedChanges];
            return new(
                next,
                UnwrittenChanges.From(procedure, next.Openings),
                decide(
                    next,
                    new(
                        last?.Numbers,
                        parts.Length > 0 ? UnwrittenChanges.Combine(parts) : null,
                        parallelBlock?.Plan.Size ?? 0
                    )
                )
            );
        }
    }

    /// <summary>Waits for a block that is no longer needed, and ignores its errors.</summary>
    private static async Task DiscardAsync(PendingBlock? pending) =>
        await (pending?.Block ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <param name="PlannedChanges">what the block changes if it goes as planned</param>
    private sealed record PendingBlock(OpeningPlan Plan, UnwrittenChanges PlannedChanges, Task<OpeningBlock> Block);
}
