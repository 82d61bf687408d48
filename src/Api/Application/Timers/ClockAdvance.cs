using Procedures.Api.Application.Mailing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;

namespace Procedures.Api.Application.Timers;

/// <summary>Goes from one due instant to the next, so that everything happens on its own day, in order; then sends what has been written.</summary>
internal sealed class ClockAdvance(
    IDatabase database,
    CaseClock clock,
    SettingStore settings,
    ClockStops stops,
    DueWork work,
    IEnumerable<IPassingDays> others,
    OutboxSender outbox
) : IClockAdvance, IDisposable
{
    // what was now when somebody asked is a little past when it comes to be done
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim oneAtATime = new(1);

    public bool IsMoving => oneAtATime.CurrentCount == 0;

    public async Task<ClockRun> MoveToAsync(Instant to, CancellationToken cancel = default)
    {
        if (to + Tick < clock.Now)
            throw new ArgumentOutOfRangeException(nameof(to), "The clock does not go back.");
        await oneAtATime.WaitAsync(cancel);
        try
        {
            var (run, sent) = (DueRun.Nothing, OutboxRun.Nothing);
            database.Hurry(true);
            try
            {
                // what began before the clock moves belongs to the day that it leaves
                await LetPassAsync(cancel);
                while (await stops.NextAsync(to, cancel) is { } next)
                {
                    await MoveAsync(next, cancel);
                    run += await work.RunDueAsync(clock.Now, to.Day, cancel);
                    await LetPassAsync(cancel);
                    // what is written on a day leaves on that day
                    sent += await outbox.SendDueAsync(cancel);
                }
            }
            finally
            {
                database.Hurry(false);
            }
            await MoveAsync(to, cancel);
            sent += await outbox.SendDueAsync(cancel);
            return new ClockRun(
                clock.Now,
                run.Deadlines,
                run.Reminders,
                run.Opened,
                run.Rerouted,
                sent.Sent + sent.Kept
            );
        }
        finally
        {
            oneAtATime.Release();
        }
    }

    private async Task LetPassAsync(CancellationToken cancel)
    {
        foreach (var other in others)
            await other.RunDueAsync(clock.Now, cancel);
    }

    // the clock ticks on between two stops, so that the next may already be behind it
    private Task MoveAsync(Instant to, CancellationToken cancel) =>
        to > clock.Now ? clock.MoveToAsync(to, settings, cancel) : Task.CompletedTask;

    public void Dispose() => oneAtATime.Dispose();
}
