namespace Procedures.Api.Storage.Operation.SetAside;

// It is stored as JSON, so its names must never change.
/// <summary>What has gone wrong with an item of background work since it last succeeded.</summary>
/// <param name="Failures">attempts that ended with an exception</param>
/// <param name="Crashes">attempts during which the host crashed</param>
/// <param name="At">the real time of the last failure or crash</param>
public sealed record Setbacks(int Failures, int Crashes, DateTimeOffset At)
{
    /// <summary>A few power cuts in a row must not set a good item aside.</summary>
    public const int MaxAttempts = 5;

    internal static readonly Setbacks None = new(Failures: 0, Crashes: 0, At: default);

    private const int MaxPauseMinutes = 60;

    internal bool IsSetAside => Failures >= MaxAttempts || Crashes >= MaxAttempts;

    /// <summary>
    /// An item that keeps failing is tried after a minute, then after twice as long each time. An item that keeps
    /// crashing the host waits for an
    /// administrator.
    /// </summary>
    internal bool MayBeTried(DateTimeOffset now)
    {
        if (Crashes >= MaxAttempts)
            return false;
        var pause = TimeSpan.FromMinutes(Math.Min(Math.Pow(2, Failures - MaxAttempts), MaxPauseMinutes));
        var wasClockSetBack = now < At;
        return Failures < MaxAttempts || now >= At + pause || wasClockSetBack;
    }

    /// <summary>The item is tried at once. One more crash sets it aside again.</summary>
    internal Setbacks Released(DateTimeOffset now) => new(Failures: 0, Math.Min(Crashes, MaxAttempts - 1), now);
}
