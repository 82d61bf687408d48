namespace Procedures.Api.Application.Shared;

/// <summary>What another room does as days pass. Where the clock runs by itself that room looks after it; whoever moves the clock lets each day have it.</summary>
public interface IPassingDays
{
    /// <summary>The next moment at which the clock has to stop for it; null: nothing is to be done.</summary>
    Task<Instant?> NextAsync(Instant after, CancellationToken cancel = default);

    /// <summary>Does what is due by now (case time), and nothing a second time.</summary>
    Task RunDueAsync(Instant now, CancellationToken cancel = default);
}
