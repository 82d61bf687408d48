using System.Threading.Channels;
using Procedures.Api.Storage.FactLoading;

namespace Procedures.Api.Storage.Running;

/// <summary>What comes before a block and cannot be read yet.</summary>
/// <param name="Numbers">those of the latest that is decided: they are gone. Not the block itself, or each would keep all before it.</param>
/// <param name="Unread">what they change; null: there are none</param>
/// <param name="Beside">so many more numbers are taken to be gone, by a block that is still being decided</param>
internal sealed record Preceding(
    IReadOnlyDictionary<(string Prefix, int Year), (int First, int Next)>? Numbers,
    Unwritten? Unread,
    int Beside
)
{
    public static readonly Preceding None = new(null, null, 0);
}

/// <summary>
/// Decides about blocks of openings, ahead of whoever writes them. After a plain block, in which everybody got his case and nothing else came of it, two are decided at once: the second as if
/// the first were plain too, and once more if it was not. It ends with the last block, with one that leaves room for others, and with one that fails.
/// </summary>
internal sealed class BlocksAhead : IAsyncDisposable
{
    // enough to go on while a large commit ends and the disk is waited for
    private const int Most = 16;

    private readonly Channel<OpeningBlock> decided = Channel.CreateBounded<OpeningBlock>(Most);
    private readonly string procedure;
    private readonly Func<OpeningPlan?, Task<OpeningPlan>> plan;
    private readonly Func<OpeningPlan, Preceding, Task<OpeningBlock>> decide;
    private readonly Task deciding;
    private int committed;

    /// <param name="after">the latest that was written</param>
    /// <param name="plan">for whom after that one</param>
    /// <param name="decide">on a thread of its own</param>
    public BlocksAhead(
        string procedure,
        OpeningPlan? after,
        Func<OpeningPlan?, Task<OpeningPlan>> plan,
        Func<OpeningPlan, Preceding, Task<OpeningBlock>> decide
    )
    {
        (this.procedure, this.plan, this.decide) = (procedure, plan, decide);
        deciding = Task.Run(() => DecideAsync(after));
    }

    /// <summary>All are taken, and none will come.</summary>
    public bool IsOver { get; private set; }

    /// <returns>null: it is decided within its commit</returns>
    public async Task<OpeningBlock?> TakeAsync()
    {
        var block = await decided.Reader.WaitToReadAsync() && decided.Reader.TryRead(out var first) ? first : null;
        IsOver = block is null || IsLast(block.Plan);
        return block;
    }

    /// <summary>The one that would be taken; null when there is none within that time.</summary>
    public async Task<OpeningBlock?> PeekAsync(TimeSpan patience)
    {
        if (decided.Reader.Count == 0)
            await Task.WhenAny(decided.Reader.WaitToReadAsync().AsTask(), Task.Delay(patience));
        return decided.Reader.TryPeek(out var block) ? block : null;
    }

    /// <summary>So many more of them can be read by everybody.</summary>
    public void Committed(int blocks) => Interlocked.Add(ref committed, blocks);

    public async ValueTask DisposeAsync()
    {
        decided.Writer.TryComplete();
        await deciding;
    }

    private static bool IsLast(OpeningPlan plan) => plan.Size == 0 || plan.LeavesRoom;

    private async Task DecideAsync(OpeningPlan? after)
    {
        var (unread, last) = (new List<Unwritten>(), default(OpeningBlock));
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
#pragma warning disable CA1031 // it asks for what is being written, the database is away, or nobody wants more: whoever writes the block finds out
        catch (Exception)
#pragma warning restore CA1031
        {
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

    /// <summary>Nobody wants it any more.</summary>
    private static async Task EndAsync(Begun? begun) =>
        await (begun?.Block ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <param name="IfPlain">what it changes then</param>
    private sealed record Begun(OpeningPlan Plan, Unwritten IfPlain, Task<OpeningBlock> Block);
}
