namespace Procedures.Api.Storage;

/// <summary>
/// Opens many cases of one procedure, block after block, each in one commit. While a block is being written the next one is decided, from what can be read until then; it is written
/// as it is when nothing of that has changed, and else decided again within its commit.
/// </summary>
/// <param name="next">for whom after a block, or first of all, asked beforehand or within the commit; without openings when nobody is left</param>
internal sealed class OpeningLine<TPlan>(CaseRunner runner, IStore store, string procedure, Func<Func<Query[], Task>, TPlan?, bool, Task<TPlan>> next, CancellationToken cancel) : IAsyncDisposable where TPlan : OpeningPlan
{
    private Task<OpeningBlock?>? ahead;
    private TPlan? last;
    // almost nobody has such a case already: that is asked only after a block could not be written as it was decided
    private volatile bool asks;

    /// <returns>null: nobody is left</returns>
    public async Task<OpeningBlock?> OpenAsync()
    {
        var decided = await (ahead ?? AheadAsync(null));
        ahead = decided is { Plan: { Openings.Count: > 0, LeavesRoom: false } } ? Task.Run(() => AheadAsync(decided)) : null;
        if (decided is { Plan.Openings.Count: 0 }) return null;
        var written = await runner.OpenTogetherAsync(procedure, decided, async read => await next(read, last, true), cancel);
        last = (TPlan)written.Plan;
        asks |= written != decided;
        // what is decided already stands on what was not written
        if (written != decided) await DisposeAsync();
        return last.Openings.Count > 0 ? written : null;
    }

    /// <summary>Waits until nothing is decided any more.</summary>
    public async ValueTask DisposeAsync()
    {
        if (ahead is not null) await ahead;
        ahead = null;
    }

    /// <returns>null: it is decided within its commit</returns>
    private async Task<OpeningBlock?> AheadAsync(OpeningBlock? before)
    {
        try
        {
            var plan = await next(queries => store.ReadAsync(cancel, queries), before is null ? last : (TPlan)before.Plan, false);
            return await runner.DecideAheadAsync(procedure, plan, before, asks, cancel);
        }
#pragma warning disable CA1031 // it asks for what is being written, or the database is away: whoever writes the block finds out
        catch (Exception)
#pragma warning restore CA1031
        {
            return null;
        }
    }
}
