using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// While the database is unavailable, every request and every job fails with the same long stack trace. This factory's
/// loggers write one line a minute instead. Errors from a database that still responds are logged normally.
/// </summary>
internal sealed class OutageLog(LoggerFactory loggers, TimeProvider time) : ILoggerFactory
{
    public static readonly EventId Event = new(1, "DatabaseAway");

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>These libraries also report an outage in lines that have no exception.</summary>
    private static readonly string[] Libraries = ["Microsoft.EntityFrameworkCore", "Npgsql", "Quartz"];

    private readonly Lock gate = new();
    private long? lastLoggedAt;
    private int suppressedCount;

    private bool WasLoggedRecently => lastLoggedAt is { } written && time.GetElapsedTime(written) < Interval;

    public ILogger CreateLogger(string categoryName) =>
        new Logger(
            this,
            loggers.CreateLogger(categoryName),
            isFromLibrary: Libraries.Any(library => categoryName.StartsWith(library, StringComparison.Ordinal))
        );

    public void AddProvider(ILoggerProvider provider) => loggers.AddProvider(provider);

    /// <summary>The container disposes the inner factory.</summary>
    public void Dispose() { }

    private static Exception? FindOutage(Exception? exception) =>
        exception switch
        {
            null => null,
            _ when DatabaseFaults.IsOutage(exception) => exception,
            _ => FindOutage(exception.InnerException),
        };

    /// <returns>whether the entry is left out</returns>
    private bool TrySuppress(Exception? exception, bool isOfLibrary)
    {
        var outage = FindOutage(exception);
        int suppressedBefore;
        lock (gate)
        {
            if (WasLoggedRecently && (outage is not null || isOfLibrary))
            {
                suppressedCount++;
                return true;
            }
            if (outage is null)
                return false;
            suppressedBefore = suppressedCount;
            suppressedCount = 0;
            lastLoggedAt = time.GetTimestamp();
        }
        loggers
            .CreateLogger<OutageLog>()
            .LogError(
                Event,
                "The database is not responding: {Fault} (similar entries suppressed: {Count})",
                outage.Message,
                suppressedBefore
            );
        return true;
    }

    private sealed class Logger(OutageLog outages, ILogger inner, bool isFromLibrary) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            var isSuppressed =
                logLevel >= LogLevel.Warning && IsEnabled(logLevel) && outages.TrySuppress(exception, isFromLibrary);
            if (!isSuppressed)
                inner.Log(logLevel, eventId, state, exception, formatter);
        }
    }
}
