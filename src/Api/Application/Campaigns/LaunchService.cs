using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.History;

namespace Procedures.Api.Application.Campaigns;

/// <summary>
/// Looks every second whether something was launched, and goes on with what a host that died has left. On a clock that is moved the mails of campaigns are
/// written day by day on its way, and while it is on its way everything else is too: see <see cref="CampaignDays"/>.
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
    /// <summary>Many running campaigns are looked at less often: so many for each second, but all once a minute.</summary>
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
