using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Own;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>
/// Recounts the running deadlines that a new rule affects. Each case gets its own command and a line in its history. The progress is stored
/// as a setting, so any host can continue. Recounting a case twice gives the same day.
/// </summary>
public sealed class OverrideRecounts(
    ReferenceDataCache referenceData,
    OverrideImpactStore reach,
    SettingStore settings,
    CaseRunner runner,
    CaseClock clock,
    ILogger<OverrideRecounts> log
) : WorkBeside
{
    private const string Followed = "own-followed";
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim entered = new(1),
        oneAtATime = new(1);

    public void Wake() => entered.Release();

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            await entered.WaitAsync(stopping);
            try
            {
                await RunAsync(stopping);
            }
#pragma warning disable CA1031 // the database may be away for a while; what was entered waits in it
            catch (Exception e) when (e is not OperationCanceledException || !stopping.IsCancellationRequested)
#pragma warning restore CA1031
            {
                log.LogError(e, "The deadlines could not follow a new rule; it is tried again.");
                await Task.Delay(Pause, stopping);
                Wake();
            }
        }
    }

    /// <summary>Applies all new entries to the cases and returns how many cases were recounted.</summary>
    internal async Task<int> RunAsync(CancellationToken cancel = default)
    {
        await oneAtATime.WaitAsync(cancel);
        try
        {
            return await FollowAsync(cancel);
        }
        finally
        {
            oneAtATime.Release();
        }
    }

    private async Task<int> FollowAsync(CancellationToken cancel)
    {
        var current = await referenceData.RefreshAsync(cancel);
        var done = int.TryParse(await settings.GetAsync(Followed, cancel), CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;
        var later = current
            .Own.Entries.Where(entry => entry.Number > done)
            .Select(entry => (entry.From, Kind: OwnKinds.Find(entry.Kind), entry))
            .Select(row => (row.From, Rule: row.Kind?.CountsBy(row.entry.Key), row.Kind, row.entry))
            .ToArray();
        if (later.Length == 0)
            return 0;
        var recounted = 0;
        foreach (var (from, rule, kind, entry) in later.Where(entry => entry.Rule is not null))
        {
            var words = entry.Content is { } content
                ? kind!.Words(entry.Key, content, current.ContextOn(clock.Today)).Vi
                : rule!;
            foreach (
                var @case in (await reach.MovesAsync(current, [rule!], from, clock.Today, cancel))
                    .Select(move => move.Case)
                    .Distinct()
            )
            {
                await RecountAsync(@case, words, cancel);
                recounted++;
            }
        }
        await settings.SetAsync(Followed, later[^1].entry.Number.ToString(CultureInfo.InvariantCulture), cancel);
        return recounted;
    }

    private async Task RecountAsync(CaseId @case, string words, CancellationToken cancel)
    {
        try
        {
            await runner.HandleAsync(
                @case,
                new RecountDeadlines($"Quy định mới: {words}") { By = Actor.Clock },
                cancel: cancel
            );
        }
#pragma warning disable CA1031 // one case that cannot go on must not hold up all others
        catch (Exception e) when (e is not OperationCanceledException)
#pragma warning restore CA1031
        {
            log.LogError(e, "The deadlines of case {Case} could not be recounted.", @case);
        }
    }

    public override void Dispose()
    {
        entered.Dispose();
        oneAtATime.Dispose();
        base.Dispose();
    }
}
