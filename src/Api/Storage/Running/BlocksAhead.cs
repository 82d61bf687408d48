using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Procedures.Api.Storage.FactLoading;

namespace Procedures.Api.Storage.Running;

/// <summary>The changes of earlier blocks that cannot be read from the database yet.</summary>
/// <param name="Numbers">the numbers that the last decided block has used. Holding the block itself would keep all earlier blocks in
/// memory</param>
/// <param name="Unread">what the earlier blocks change; null if there are none</param>
/// <param name="Beside">how many more numbers count as used by a block that is still being decided</param>
internal sealed record Preceding(
    IReadOnlyDictionary<(string Prefix, int Year), (int First, int Next)>? Numbers,
    Unwritten? Unread,
    int Beside
)
{
    public static readonly Preceding None = new(null, null, 0);
}

/// <summary>
/// Decides blocks of openings ahead of the writer. A block is plain if every subject got a case and nothing else changed. After a plain
/// block, two blocks are decided at once. The second assumes that the first is plain too, and is decided again if it is not. The work ends
/// at the last block, at a block that leaves room for other users, or at a block that fails.
/// </summary>
internal sealed class BlocksAhead : IAsyncDisposable
{
    // enough blocks to keep working while a large commit waits for the disk
    private const int Most = 16;

    private readonly Channel<OpeningBlock> decided = Channel.CreateBounded<OpeningBlock>(Most);
    private readonly string procedure;
    private readonly Func<OpeningPlan?, Task<OpeningPlan>> plan;
    private readonly Func<OpeningPlan, Preceding, Task<OpeningBlock>> decide;
    private readonly ILogger log;
    private readonly Task deciding;
    private int committed;

    /// <param name="after">the last plan that was written</param>
    /// <param name="plan">returns the plan that follows a given plan</param>
    /// <param name="decide">decides a block on its own thread</param>
    public BlocksAhead(
        string procedure,
        OpeningPlan? after,
        Func<OpeningPlan?, Task<OpeningPlan>> plan,
        Func<OpeningPlan, Preceding, Task<OpeningBlock>> decide,
        ILogger log
    )
    {
        (this.procedure, this.plan, this.decide) = (procedure, plan, decide);
        this.log = log;
        deciding = Task.Run(() => DecideAsync(after));
    }

    /// <summary>Whether all blocks are taken and no more will come.</summary>
    public bool IsOver { get; private set; }

    /// <returns>null if the block must be decided inside its commit</returns>
    public async Task<OpeningBlock?> TakeAsync()
    {
        var block = await decided.Reader.WaitToReadAsync() && decided.Reader.TryRead(out var first) ? first : null;
        IsOver = block is null || IsLast(block.Plan);
        return block;
    }

    /// <summary>Returns the next block without taking it, or null if none arrives in time.</summary>
    public async Task<OpeningBlock?> PeekAsync(TimeSpan patience)
    {
        if (decided.Reader.Count == 0)
            await Task.WhenAny(decided.Reader.WaitToReadAsync().AsTask(), Task.Delay(patience));
        return decided.Reader.TryPeek(out var block) ? block : null;
    }

    /// <summary>Records that this many more blocks are committed and readable by everybody.</summary>
    public void Committed(int blocks) => Interlocked.Add(ref committed, blocks);

    public async ValueTask DisposeAsync()
    {
        decided.Writer.TryComplete();
        await deciding;
    }

    private static bool IsLast(OpeningPlan plan) => plan.Size == 0 || plan.LeavesRoom;

    private async Task DecideAsync(OpeningPlan? after)
    {
        var unread = new List<Unwritten>();
        var last = default(OpeningBlock);
        Begun? first = null,
            second = null;
        try
        {
            while (last is null || !IsLast(last.Plan))
            {
                first ??= Begin(await plan(last?.Plan ?? after), null);
                if (last is { IsPlain: true } && !IsLast(first.Plan))
                    second = Begin(await plan(first.Plan), first);
                last = await first.Block;
                unread.Add(last.Unwritten);
                await decided.Writer.WriteAsync(last);
                if (!last.IsPlain)
                    await EndAsync(second);
                (first, second) = (last.IsPlain ? second : null, null);
            }
        }
#pragma warning disable CA1031 // the block is decided again inside its commit, where a fault ends the launch's round
        catch (Exception fault)
#pragma warning restore CA1031
        {
            // these say that the block needs what is still being written, or that nobody wants more blocks
            if (fault is not (AskedTooEarly or ChannelClosedException or OperationCanceledException))
                log.LogWarning(fault, "Cases of {Procedure} could not be decided ahead of their commit.", procedure);
            await EndAsync(first);
            await EndAsync(second);
        }
        decided.Writer.TryComplete();

        Begun Begin(OpeningPlan next, Begun? beside)
        {
            unread.RemoveRange(0, Interlocked.Exchange(ref committed, 0));
            Unwritten[] parts = beside is null ? [.. unread] : [.. unread, beside.IfPlain];
            return new(
                next,
                Unwritten.Of(procedure, next.Openings),
                decide(next, new(last?.Numbers, parts.Length > 0 ? Unwritten.Of(parts) : null, beside?.Plan.Size ?? 0))
            );
        }
    }

    /// <summary>Waits for a block that is no longer needed, and ignores its errors.</summary>
    private static async Task EndAsync(Begun? begun) =>
        await (begun?.Block ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <param name="IfPlain">what the block changes if it turns out to be plain</param>
    private sealed record Begun(OpeningPlan Plan, Unwritten IfPlain, Task<OpeningBlock> Block);
}
