using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Gives a command to a case, inside a transaction that is already open.</summary>
public delegate Task<RunResult> GiveCommand(CaseId id, Command command);

/// <summary>One act whose last command depends on what other cases have answered: a sitting and its items.</summary>
public sealed partial class CaseRunner
{
    /// <summary>Runs earlier commands and then the last one, in one transaction. Nothing is written when the last is refused.</summary>
    /// <param name="before">gives the earlier commands, again after a lost race. It may refuse the whole act</param>
    public async Task<RunResult> HandleAfterAsync(
        Func<GiveCommand, Task<Refusal?>> before,
        CaseId id,
        Command last,
        Idempotency? idempotency = null
    )
    {
        var attempt = new Attempt(last) { Alone = true };
        var results = new List<RunResult>();
        RunResult result;
        try
        {
            result = await PersistAsync(
                () => database.RunAsync(StepsAsync, alone: true),
                default,
                lost: attempt.Forget
            );
        }
        catch (RefusedException refused)
        {
            return new RunResult.Refused(refused.Refusal);
        }
        if (TreeChanged is { } follow)
            await follow();
        await ToldAsync([.. results, result], default);
        return result;

        async Task<RunResult> StepsAsync(ITransaction transaction)
        {
            await AuditLog.NextAsync(transaction, 0);
            if (await attempt.WrittenAnswerAsync(transaction, id) is { } written)
                return written;
            results.Clear();
            if (idempotency is not null && await RepeatedAsync(transaction, idempotency) is { } repeated)
                return repeated;

            var shared = new SharedTransaction(transaction);
            ReferenceData? current = null;
            if (await before(GiveAsync) is { } refusal)
                throw new RefusedException(refusal);
            attempt.ReferenceData = current;
            var answer = await StepAsync(shared, id, attempt, idempotency);
            if (answer is RunResult.Refused refusedLast)
                throw new RefusedException(refusedLast.Refusal);
            await transaction.CommitAsync([]);
            return answer;

            async Task<RunResult> GiveAsync(CaseId other, Command command)
            {
                var earlier = new Attempt(command) { Alone = true, ReferenceData = current };
                results.Add(await StepAsync(shared, other, earlier, null));
                current = earlier.LeftBehind ?? current;
                return results[^1];
            }
        }
    }
}
