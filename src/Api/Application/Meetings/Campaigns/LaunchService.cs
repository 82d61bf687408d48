using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Operation.SetAside;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Checks every second for new launches, and continues those that a crashed host left unfinished. With a movable clock,
/// campaign emails are written day by day as the clock moves. While it moves, the other work is done that way too: see
/// <see cref="CampaignDailyRun"/>.
/// </summary>
internal sealed class LaunchService(
    CampaignLauncher launcher,
    CampaignMonitor monitor,
    CampaignReminders reminders,
    CaseClock clock,
    IClockAdvance advance,
    Quarantine quarantine,
    ILogger<LaunchService> log
) : RepeatedWork("Running campaigns", TimeSpan.FromSeconds(1), log)
{
    /// <summary>
    /// When many campaigns run, they are checked less often: one more second for every this many campaigns, but at least once a minute.
    /// </summary>
    private const int CampaignsPerTick = 20;
    private const int MaxTicksToSkip = 59;

    private int ticksToSkip;

    protected override async Task RunRoundAsync(CancellationToken stopping)
    {
        if (!advance.IsMoving)
            await quarantine.WatchAsync(
                WorkKind.Launches,
                nameof(LaunchService),
                () => RunCampaignsAsync(stopping),
                stopping
            );
    }

    private async Task RunCampaignsAsync(CancellationToken stopping)
    {
        await launcher.RunAsync(stopping);
        if (ticksToSkip-- > 0)
            return;
        await monitor.RunAsync(stopping);
        ticksToSkip = Math.Min(monitor.Running / CampaignsPerTick, MaxTicksToSkip);
        if (!clock.IsMovable)
            await reminders.RunDueAsync(clock.Now, stopping);
    }
}
