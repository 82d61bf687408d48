using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// Gives a repeated request the same answer as before. Repeats are rare, so nothing is checked in advance. The request's key makes a second
/// commit fail. The stored answer is looked up after that, or when there was nothing to write.
/// </summary>
internal static class RepeatedRequests
{
    /// <param name="hasLostRace">an earlier try has lost a race, perhaps against the same request</param>
    public static async Task<RunResult> RunOnceAsync(
        ITransaction transaction,
        bool hasLostRace,
        Idempotency? idempotency,
        Func<Task<RunResult>> step
    )
    {
        if (hasLostRace && await FindAsync(transaction, idempotency) is { } before)
            return before;
        var result = await step();
        return result is RunResult.Done { Wrote: true } ? result : await FindAsync(transaction, idempotency) ?? result;
    }

    /// <summary>The answer that the same request got before; null: it is new, or has no key.</summary>
    public static async Task<RunResult?> FindAsync(ITransaction transaction, Idempotency? idempotency)
    {
        if (idempotency is null)
            return null;
        var stored = await transaction.OneAsync<StoredAnswer?>(
            StepStatements.ReadIdempotency.With(idempotency.Request),
            StoredAnswer.Read
        );
        if (stored is null)
            return null;
        if (!stored.Body.AsSpan().SequenceEqual(idempotency.Body))
            return new RunResult.Refused(Idempotency.KeyReused);
        return await StoredCases.FindAsync(transaction.ReadAsync, stored.Case) is { } @case
            ? new RunResult.Done(@case, stored.Answer, stored.Entry, Repeated: true)
            : new RunResult.NotFound();
    }

    private sealed record StoredAnswer(byte[] Body, CaseId Case, int Entry, Answer Answer)
    {
        public static StoredAnswer Read(Row row) =>
            new(
                row.DecryptedBytes(0),
                row.Case(1),
                row.Int(2),
                JsonSerializer.Deserialize<Answer>(row.Text(3), CaseJson.Options)!
            );
    }
}
