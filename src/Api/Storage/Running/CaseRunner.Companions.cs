using System.Collections.Immutable;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Commands to several cases, and the other rows of the same act.</summary>
public sealed record ManyCommands(IReadOnlyList<(CaseId Case, Command Command)> Commands, IReadOnlyList<Call> Calls);

/// <summary>One act that completes work in several cases: a meeting with the lines of its agenda.</summary>
public sealed partial class CaseRunner
{
    /// <summary>
    /// Gives a command to a case and then one to each companion, all in one transaction. Each finds what those before it have written.
    /// Nothing is written when the first is refused. A companion that is refused leaves the others alone.
    /// </summary>
    /// <returns>what came of the first command, and of each companion; of these nothing where the first wrote nothing</returns>
    public async Task<(RunResult Result, IReadOnlyList<RunResult> Companions)> HandleWithAsync(
        CaseId @case,
        Command command,
        IReadOnlyList<(CaseId Case, Command Command)> companions,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        if (companions.Count == 0)
            return (await HandleAsync(@case, command, idempotency, cancel), []);
        var attempt = new Attempt(command) { Alone = true };
        var results = new List<RunResult>();
        var result = await PersistAsync(
            () =>
                database.RunAsync(
                    transaction => OnceAsync(transaction, attempt.Lost, idempotency, () => StepsAsync(transaction)),
                    alone: true,
                    cancel
                ),
            cancel,
            lost: () =>
            {
                attempt.Forget();
                results.Clear();
            }
        );
        if (TreeChanged is { } follow)
            await follow();
        await ToldAsync([result, .. results], cancel);
        return (result, results);

        async Task<RunResult> StepsAsync(ITransaction transaction)
        {
            var shared = new SharedTransaction(transaction);
            var first = await StepAsync(shared, @case, attempt, idempotency);
            // it was refused, or an earlier try has committed all of it
            if (!shared.HasRows)
                return first;
            results.Clear();
            var current = attempt.LeftBehind;
            foreach (var companion in companions)
            {
                var next = new Attempt(companion.Command) { Alone = true, ReferenceData = current };
                results.Add(await StepAsync(shared, companion.Case, next, null));
                current = next.LeftBehind ?? current;
            }
            await transaction.CommitAsync([]);
            return first;
        }
    }

    /// <summary>Gives commands to several cases and writes further rows: all of it, or nothing when a command is refused.</summary>
    /// <param name="plan">runs inside the transaction while no other such act does, and again after a lost race</param>
    public async Task<Refusal?> HandleAllAsync(Func<ITransaction, Task<ManyCommands>> plan)
    {
        var changedTree = false;
        var sent = new SentCommit();
        try
        {
            var results = await PersistAsync(
                () => database.RunAsync(StepsAsync, alone: true),
                default,
                lost: sent.Forget
            );
            if (changedTree && TreeChanged is { } follow)
                await follow();
            await ToldAsync(results, default);
            return null;
        }
        catch (RefusedException refused)
        {
            return refused.Refusal;
        }

        async Task<ImmutableArray<RunResult>> StepsAsync(ITransaction transaction)
        {
            await AuditLog.NextAsync(transaction, 0);
            if (await sent.HasArrivedAsync(transaction))
                return sent.Results;
            var (commands, calls) = await plan(transaction);
            var shared = new SharedTransaction(transaction);
            var results = new List<RunResult>();
            ReferenceData? current = null;
            byte[]? head = null;
            foreach (var (@case, command) in commands)
            {
                var attempt = new Attempt(command) { Alone = true, ReferenceData = current };
                results.Add(await StepAsync(shared, @case, attempt, null));
                if (results[^1] is RunResult.Refused refused)
                    throw new RefusedException(refused.Refusal);
                current = attempt.LeftBehind ?? current;
                changedTree |= attempt.ChangedTree;
                head = attempt.Head ?? head;
            }
            sent.Remember(results, head);
            await transaction.CommitAsync(calls);
            return sent.Results;
        }
    }

    /// <summary>Rolls back what the earlier commands have written.</summary>
#pragma warning disable CA1064 // it never leaves this class
    private sealed class RefusedException(Refusal refusal) : Exception
#pragma warning restore CA1064
    {
        public Refusal Refusal => refusal;
    }

    /// <summary>A step's commit only writes its rows here. They stand or fall with the commit of the transaction around it.</summary>
    private sealed class SharedTransaction(ITransaction transaction) : ITransaction
    {
        public bool HasRows { get; private set; }

        public Task ReadAsync(params Query[] queries) => transaction.ReadAsync(queries);

        public Task<int> TakeNumbersAsync(string prefix, int year, int count) =>
            transaction.TakeNumbersAsync(prefix, year, count);

        public Task<int[]> WriteAsync(IReadOnlyList<Call> calls) => transaction.WriteAsync(calls);

        public Task CommitAsync(IEnumerable<Call> calls)
        {
            HasRows = true;
            return transaction.WriteAsync([.. calls]);
        }
    }
}
