using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Applies a calendar change to the cases, block by block. Each case gets its own command and a line in its history. A case that was
/// recounted already is left alone, so this can run twice, on several hosts at once, or continue after a crash.
/// </summary>
public sealed class Recounts(
    CalendarStore store,
    ReferenceDataCache referenceData,
    CaseRunner runner,
    DeadlineMoves deadlineMoves,
    ILogger<Recounts> log
) : IDisposable
{
    private const int Block = 100;
    private const int AtOnce = 8;
    private const string NewFiles = "Lịch làm việc được cập nhật";

    private readonly SemaphoreSlim oneAtATime = new(1);
    private bool hasFollowedFiles;

    /// <summary>Applies every unfinished change and returns how many cases were recounted.</summary>
    public async Task<int> RunAsync(CancellationToken cancel = default)
    {
        await oneAtATime.WaitAsync(cancel);
        try
        {
            var recounted = 0;
            foreach (var change in await store.RunningAsync(cancel))
                recounted += await RunAsync(change, cancel);
            if (!hasFollowedFiles)
                recounted += await FollowFilesAsync(cancel);
            return recounted;
        }
        finally
        {
            oneAtATime.Release();
        }
    }

    /// <summary>
    /// After an upgrade or a restore, the stored due days may have been counted with other calendar files.
    /// So each start compares them once.
    /// </summary>
    private async Task<int> FollowFilesAsync(CancellationToken cancel)
    {
        var current = referenceData.Current;
        var moves = await deadlineMoves.FindAsync(current, organisation: null, day: null, cancel);
        var cases = moves.Select(move => move.Case).ToHashSet();
        await RecountAsync(cases, NewFiles, cancel);
        hasFollowedFiles = true;
        return cases.Count;
    }

    private async Task<int> RunAsync(CalendarChange change, CancellationToken cancel)
    {
        var tried = new HashSet<CaseId>();
        while (true)
        {
            var current = await referenceData.RefreshAsync(cancel);
            DateOnly? onlyDay = change.MayCoverYear ? null : change.Day;
            var moves = await deadlineMoves.FindAsync(current, change.Organisation, onlyDay, cancel);
            // Check again, because a command may have written with the old calendar meanwhile. A case that fails is tried only once.
            var left = moves
                .Where(move => !tried.Contains(move.Case))
                .GroupBy(move => move.Case)
                .Select(moved => (Case: moved.Key, Shown: moved.Any(move => !move.IsHidden)))
                .ToList();
            if (left.Count == 0)
                break;
            var shown = left.Count(entry => entry.Shown);
            foreach (var block in left.Chunk(Block))
            {
                await RecountAsync(block.Select(entry => entry.Case), change.Words.Vi, cancel);
                tried.UnionWith(block.Select(command => command.Case));
                shown -= block.Count(command => command.Shown);
                await store.ProgressAsync(change.Id, shown, done: false, cancel);
            }
        }
        // the deadlines that stay must no longer say "provisional"
        if (change.MayCoverYear)
            await RecountAsync(
                (await store.CountingInAsync(change.Day.Year, cancel)).Except(tried),
                change.Words.Vi,
                cancel
            );
        await store.ProgressAsync(change.Id, 0, done: true, cancel);
        return tried.Count;
    }

    public void Dispose() => oneAtATime.Dispose();

    private Task RecountAsync(IEnumerable<CaseId> cases, string reason, CancellationToken cancel) =>
        Parallel.ForEachAsync(
            cases,
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
            async (@case, stop) => await RecountAsync(@case, reason, stop)
        );

    private async Task RecountAsync(CaseId @case, string reason, CancellationToken cancel)
    {
        try
        {
            await runner.HandleAsync(@case, new RecountDeadlines(reason) { By = Actor.Clock }, cancel: cancel);
        }
#pragma warning disable CA1031 // one case that cannot go on must not hold up all others
        catch (Exception e) when (e is not OperationCanceledException)
#pragma warning restore CA1031
        {
            log.LogError(e, "The deadlines of case {Case} could not be recounted.", @case);
        }
    }
}

/// <summary>Starts recounts as soon as a change is entered, and those that an earlier run of the host left undone.</summary>
public sealed class RecountService(Recounts recounts, ILogger<RecountService> log) : WorkBeside
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim entered = new(1);

    public void Wake() => entered.Release();

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            await entered.WaitAsync(stopping);
            try
            {
                await recounts.RunAsync(stopping);
            }
#pragma warning disable CA1031 // the database may be away for a while; the changes wait in it
            catch (Exception e) when (e is not OperationCanceledException || !stopping.IsCancellationRequested)
#pragma warning restore CA1031
            {
                log.LogError(e, "The cases could not be recounted; it is tried again.");
                await Task.Delay(Pause, stopping);
                Wake();
            }
        }
    }

    public override void Dispose()
    {
        entered.Dispose();
        base.Dispose();
    }
}
