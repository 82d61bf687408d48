using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Running;

/// <summary>
/// Opens many cases of one procedure, block after block. While one is being written the next are decided, from what can be read until then; each is written as it is when nothing of that
/// has changed, and else decided again within a commit of its own. Where the database gains by it blocks share a commit, until somebody else waits.
/// </summary>
/// <param name="next">for whom after a block, or first of all, asked beforehand or within the commit; without openings when nobody is left</param>
public sealed class OpeningLine<TPlan>(
    CaseRunner runner,
    IDatabase database,
    string procedure,
    Func<Func<Query[], Task>, TPlan?, bool, Task<TPlan>> next,
    CancellationToken cancel
) : IAsyncDisposable
    where TPlan : OpeningPlan
{
    // a commit does not stay open for a block that takes longer to decide
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(50);

    private BlocksAhead? ahead;
    private TPlan? last;

    // almost nobody has such a case already: that is asked only after a block could not be written as it was decided
    private bool asks;

    // blocks in a row that were written as they were decided and kept nobody waiting: as many may share the next commit
    private int undisturbed;

    /// <summary>One commit.</summary>
    /// <returns>how many cases it has opened, and the last of its plans; null: nobody is left</returns>
    public async Task<(int Count, TPlan Last)?> OpenAsync()
    {
        if (ahead is { IsOver: true })
            await DisposeAsync();
        var line = ahead ??= Begin(asks);
        var decided = await line.TakeAsync();
        if (decided is { Plan.Size: 0 })
            return null;
        var (waited, written) = (database.Waited, new List<OpeningBlock>());
        var stood =
            decided
            == await runner.BlockOpener.OpenTogetherAsync(
                procedure,
                decided,
                async read => await next(read, last, true),
                CommitAsync,
                cancel
            );
        (last, asks, undisturbed) = (
            (TPlan)written[^1].Plan,
            asks || !stood,
            stood && database.Waited == waited ? undisturbed + written.Count : 0
        );
        // what is decided already stands on what was not written, or is too much at a time for whoever has come
        if (stood && database.Waited == waited)
            line.Committed(written.Count);
        else
            await DisposeAsync();
        return last.Size == 0 ? null : (written.Sum(block => block.Count), last);

        async Task CommitAsync(ITransaction session, OpeningBlock first)
        {
            written = [first];
            var most = first == decided && !first.Plan.LeavesRoom ? Math.Min(undisturbed, database.BlocksInCommit) : 1;
            while (written.Count < most)
            {
                await written[^1].WriteAsync(session.WriteAsync);
                if (
                    database.Waited != waited
                    || await line.PeekAsync(Patience) is not { Plan.Size: > 0 } following
                    || !await following.StandsAsync(session)
                )
                    break;
                written.Add((await line.TakeAsync())!);
            }
            await written[^1].WriteAsync(session.CommitAsync);
        }
    }

    /// <summary>Waits until nothing is decided any more.</summary>
    public async ValueTask DisposeAsync()
    {
        if (ahead is not null)
            await ahead.DisposeAsync();
        ahead = null;
    }

    private BlocksAhead Begin(bool asking) =>
        new(
            procedure,
            last,
            async after => await next(queries => database.ReadAsync(cancel, queries), (TPlan?)after, false),
            (plan, before) => runner.BlockOpener.DecideAheadAsync(procedure, plan, before, asking, cancel)
        );
}
