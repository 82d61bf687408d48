using System.Diagnostics;
using Procedures.Api.Host.Timers;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Host.Operation;

/// <summary>Whether this host can work: its database answers, takes a row, and has room for more, and the jobs run. Asked more often than once a second, it says what it said last.</summary>
/// <param name="scheduler">null with a movable clock, where nothing ticks</param>
internal sealed class Readiness(
    IDatabase database,
    ReferenceDataCache referenceData,
    SettingStore settings,
    IConfiguration configuration,
    SchedulerWatch? scheduler = null
)
{
    public const string Ready = "ok";
    private const string Room = "Health:LeastFreeMegabytes";
    private const int LeastRoom = 100;
    private static readonly TimeSpan OldestTick = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Kept = TimeSpan.FromSeconds(1);

    private (long At, Task<string> Answer)? last;

    public Task<string> AskAsync()
    {
        if (last is { } known && Stopwatch.GetElapsedTime(known.At) < Kept)
            return known.Answer;
        var answer = CheckAsync();
        last = (Stopwatch.GetTimestamp(), answer);
        return answer;
    }

    private async Task<string> CheckAsync()
    {
        try
        {
            await referenceData.RefreshAsync();
            if (database.FreeBytes is { } free && free >> 20 < configuration.GetValue(Room, LeastRoom))
                return "disk full";
            await settings.SetAsync("ready", "");
            return scheduler?.SinceLastTick > OldestTick ? "timers stopped" : Ready;
        }
        catch (Exception away) when (DatabaseFaults.IsAway(away))
        {
            return "store away";
        }
    }
}
