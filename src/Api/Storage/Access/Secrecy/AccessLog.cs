using System.Collections.Concurrent;
using Procedures.Api.Storage.Database;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>One request of a reader. However often it reads a restricted case, that is one view in the access log.</summary>
public sealed class ReaderVisit
{
    private readonly ConcurrentDictionary<CaseId, Lazy<Task>> logged = [];

    /// <summary>Every read waits for the one entry, and fails if that could not be written.</summary>
    internal Task LogOnceAsync(CaseId @case, Func<Task> write) => logged.GetOrAdd(@case, new Lazy<Task>(write)).Value;
}

/// <summary>Who has opened which restricted case. Each access is one row.</summary>
internal static class AccessLog
{
    public const string Counter = "access-log";
    private const long MillisecondsPerHour = 3_600_000;

    public static readonly ChainedLog Chain = new(
        "looks",
        Counter,
        ("number", Int),
        ("case_id", Case),
        ("hour", Long),
        ("person", Int),
        ("first_at", Long),
        ("last_at", Long),
        ("times", Int)
    );

    public static Task WriteAsync(IDatabase database, CaseId @case, ReadScope reader, CancellationToken cancel) =>
        reader.Visit?.LogOnceAsync(@case, () => AddAsync(database, @case, reader, cancel))
        ?? AddAsync(database, @case, reader, cancel);

    private static Task<int> AddAsync(IDatabase database, CaseId @case, ReadScope reader, CancellationToken cancel) =>
        database.RunAsync(
            async transaction =>
            {
                var number = await Chain.TakeNumbersAsync(transaction, 1);
                var hour = reader.Now.Milliseconds - reader.Now.Milliseconds % MillisecondsPerHour;
                await transaction.CommitAsync([
                    Chain.BuildAddCall(number, @case, hour, reader.Person, reader.Now, reader.Now, 1),
                ]);
                return number;
            },
            alone: true,
            cancel
        );
}
