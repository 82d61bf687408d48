using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.History;

namespace Procedures.Api.Application.Campaigns;

/// <summary>
/// Checks every second for new launches, and continues those that a crashed host left unfinished. With a movable clock, campaign mails are
/// written day by day as the clock moves. While it moves, the other work is done that way too: see <see cref="CampaignDays"/>.
/// </summary>
internal sealed class LaunchService(
    Launching launching,
    CampaignKeeper keeper,
    CampaignReminders reminders,
    CaseClock clock,
    IClockAdvance advance,
    ILogger<LaunchService> log
) : WorkBeside
{
    /// <summary>
    /// When many campaigns run, they are checked less often: one more second for every this many campaigns, but at least once a minute.
    /// </summary>
    private const int CampaignsPerTick = 20;
    private const int MostTicksToSkip = 59;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(Pause);
        var ticksToSkip = 0;
        while (await timer.WaitForNextTickAsync(stopping))
        {
            if (advance.IsMoving)
                continue;
            try
            {
                await launching.RunAsync(stopping);
                if (ticksToSkip-- > 0)
                    continue;
                await keeper.RunAsync(stopping);
                ticksToSkip = Math.Min(keeper.Running / CampaignsPerTick, MostTicksToSkip);
                if (!clock.IsMovable)
                    await reminders.RunDueAsync(clock.Now, stopping);
            }
#pragma warning disable CA1031 // the database may be away for a while; what was launched waits in it
            catch (Exception e) when (e is not OperationCanceledException || !stopping.IsCancellationRequested)
#pragma warning restore CA1031
            {
                log.LogError(e, "Campaigns could not be carried out; it is tried again.");
            }
        }
    }
}
