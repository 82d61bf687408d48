using System.Diagnostics;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Host.Timers;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Checks whether this host can work: its database responds, accepts a write and has free space, and the jobs run.
/// The result is cached for one second.
/// </summary>
/// <param name="scheduler">null with a movable clock, because no scheduler runs then</param>
internal sealed class Readiness(
    IDatabase database,
    ReferenceDataCache referenceData,
    SettingStore settings,
    IConfiguration configuration,
    SchedulerWatch? scheduler = null
)
{
    public const string Ready = "ok";
    private const string TimersStopped = "timers stopped";
    private static readonly TimeSpan MaxTimeSinceTick = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan CacheTime = TimeSpan.FromSeconds(1);

    private (long At, Task<string> Answer)? lastCheck;

    /// <summary>
    /// A host with stopped timers still serves requests. The timers stop on all hosts at once, so otherwise the proxy
    /// would drop every host and nobody could work.
    /// </summary>
    public static bool CanServe(string answer) => answer is Ready or TimersStopped;

    public Task<string> StatusAsync()
    {
        if (lastCheck is { } cached && Stopwatch.GetElapsedTime(cached.At) < CacheTime)
            return cached.Answer;
        var answer = CheckAsync();
        lastCheck = (Stopwatch.GetTimestamp(), answer);
        return answer;
    }

    private async Task<string> CheckAsync()
    {
        try
        {
            await referenceData.RefreshAsync();
            if (database.FreeBytes is { } free && free / (1024 * 1024) < ServerChecks.LeastFreeMegabytes(configuration))
                return "disk full";
            await settings.SetAsync("ready", "");
            return scheduler?.SinceLastTick > MaxTimeSinceTick ? TimersStopped : Ready;
        }
        catch (Exception outage) when (DatabaseFaults.IsUnavailable(outage))
        {
            return "store away";
        }
    }
}
