using System.Diagnostics;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Tries a commit again after a lost race, and while the database is briefly unavailable.</summary>
internal static class Retries
{
    private const int MaxTries = 12;
    private static readonly TimeSpan MaxOutage = TimeSpan.FromSeconds(15);

    /// <param name="onLostRace">is called after a lost race. The stored entry then belongs to another request, even if it looks the same</param>
    public static async Task<T> RetryAsync<T>(
        this IDatabase database,
        Func<Task<T>> step,
        CancellationToken cancel,
        Action? onLostRace = null
    )
    {
        var started = Stopwatch.GetTimestamp();
        var mayHaveCommitted = false;
        for (var tries = 1; ; tries++)
        {
            try
            {
                var result = await step();
                if (!IsRefusal(result))
                    StorageMetrics.RecordStep(started);
                return result;
            }
            catch (LostRaceException) when (tries < MaxTries)
            {
                onLostRace?.Invoke();
                await Task.Delay(Random.Shared.Next(1, 3 + tries * 4), cancel);
            }
            catch (Exception transient)
                when (database.IsTransient(transient) && Stopwatch.GetElapsedTime(started) < MaxOutage)
            {
                mayHaveCommitted |= DatabaseFaults.IsOutcomeUnknown(transient);
                await Task.Delay(Random.Shared.Next(50, 150 * Math.Min(tries, 5)), cancel);
            }
            catch (Exception outage) when (mayHaveCommitted && DatabaseFaults.IsUnavailable(outage))
            {
                throw UnknownOutcomeException.After(outage);
            }
        }
    }

    private static bool IsRefusal(object? result) =>
        result switch
        {
            ImmutableArray<RunResult> and [var only] => IsRefusal(only),
            _ => result is RunResult.Refused or RunResult.NotFound,
        };
}
