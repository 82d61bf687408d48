namespace Procedures.Api.Application.Shared;

/// <summary>
/// Work that another module does as days pass. With a running clock, that module schedules it. Code that moves the clock calls it for each
/// day.
/// </summary>
public interface IScheduledWork
{
    /// <summary>Returns the next moment at which the clock must stop for this work; null if there is nothing to do.</summary>
    Task<Instant?> NextAsync(Instant after, CancellationToken cancel = default);

    /// <summary>Does what is due by now (case time). It never does the same work twice.</summary>
    Task RunDueAsync(Instant now, CancellationToken cancel = default);
}
