namespace Procedures.Api.Application.Shared;

/// <summary>Moves the case clock of a demo forward and runs, in order and at once, everything that fell due on the way.</summary>
public interface IClockAdvance
{
    /// <summary>Refuses an instant before the clock's current time.</summary>
    Task<ClockRun> MoveToAsync(Instant to, CancellationToken cancel = default);

    /// <summary>
    /// Whether the clock is being moved. The move runs each piece of work on its due day, so other background work must
    /// wait.
    /// </summary>
    bool IsMoving { get; }
}

/// <summary>
/// The clock's new time and what ran: deadlines that passed, reminders sent, cases opened by the daily job, cases whose work was re-routed,
/// and emails sent.
/// </summary>
public sealed record ClockRun(Instant Now, int Deadlines, int Reminders, int Opened, int Rerouted, int Mails);
