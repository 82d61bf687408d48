using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// One attempt at a transaction: commands to one case or to several. Each command finds what those before it
/// have written. The rows of the last one go with the commit, so a single command needs one round trip to write.
/// </summary>
internal sealed class CaseTransaction(ITransaction transaction, StepPlanner planner, RetryState retryState)
{
    private readonly List<RunResult> results = [];
    private readonly List<(CaseId Meeting, FollowVotes Command)> meetingCommands = [];
    private readonly HashSet<CaseId> corrected = [];
    private IReadOnlyList<Call> unsent = [];
    private ReferenceData? referenceData;
    private byte[]? lastHead;

    public ITransaction Transaction => transaction;

    public async Task<RunResult> RunCommandAsync(CaseId id, Command command, Idempotency? idempotency = null)
    {
        if (unsent.Count > 0)
            await transaction.WriteAsync(unsent);
        if (command is FollowVotes follow && corrected.Contains(id))
            command = follow with { JoinsPrevious = true };
        var step = await planner.PlanAsync(
            transaction,
            id,
            command,
            results.Count,
            retryState,
            referenceData,
            idempotency
        );
        unsent = step.Rows?.Calls ?? [];
        if (step.Rows is { } rows)
        {
            referenceData = step.ReferenceData;
            lastHead = rows.Head;
        }
        if (step.Result is RunResult.Done { Meetings.IsEmpty: false } done)
        {
            meetingCommands.AddRange(done.Meetings);
            step = step with { Result = done with { Meetings = [] } };
        }
        if (command is CorrectStep or AnswerCorrection && step.Result is RunResult.Done { Wrote: true })
            corrected.Add(id);
        results.Add(step.Result);
        return step.Result;
    }

    /// <summary>Adds rows that belong to no case.</summary>
    public void Add(IEnumerable<Call> calls) => unsent = [.. unsent, .. calls];

    /// <summary>
    /// Runs the act and commits it, unless it is refused or an earlier try or request has done it. The meetings whose
    /// votes it has changed are updated in the same commit.
    /// </summary>
    /// <param name="script">gives the commands, and returns the answer of the whole act</param>
    /// <returns>the result of each command; if nothing is committed, only the answer of the whole act</returns>
    /// <exception cref="RolledBack">the transaction holds rows that must not stay</exception>
    public async Task<ImmutableArray<RunResult>> RunAsync(
        Func<CaseTransaction, Task<RunResult?>> script,
        Idempotency? idempotency
    )
    {
        var isExclusive = retryState.IsExclusive;
        // changes to posts and the tree run one at a time across all hosts, whether a case or a person makes them
        if (isExclusive)
            await AuditLog.LockAsync(transaction);
        if (await retryState.Sent.HasArrivedAsync(transaction))
            return retryState.Sent.Results;
        if (
            (isExclusive || retryState.HasLostRace)
            && await RepeatedRequests.FindAsync(transaction, idempotency) is { } earlierAnswer
        )
            return [earlierAnswer];

        var answer = await script(this);

        // without the lock, the commit of the last try may have arrived while this one was reading
        if (!isExclusive && await retryState.Sent.HasArrivedAsync(transaction))
            return retryState.Sent.Results;
        if (
            answer is not RunResult.Done { Wrote: true }
            && await RepeatedRequests.FindAsync(transaction, idempotency) is { } repeated
        )
            return WithoutCommit([repeated]);
        if (answer is RunResult.Refused)
            return WithoutCommit([answer]);

        var callerResultCount = results.Count;
        foreach (var (meeting, follow) in FollowVotes.Merge([.. meetingCommands]))
            await RunCommandAsync(meeting, follow);
        retryState.Sent.Remember(results, lastHead, callerResultCount);
        if (isExclusive || unsent.Count > 0)
            await transaction.CommitAsync(unsent);
        return retryState.Sent.Results;

        ImmutableArray<RunResult> WithoutCommit(ImmutableArray<RunResult> answers) =>
            isExclusive ? throw new RolledBack(answers) : answers;
    }

#pragma warning disable CA1064, CA1710 // CaseRunner catches it at once
    internal sealed class RolledBack(ImmutableArray<RunResult> results) : Exception
#pragma warning restore CA1064, CA1710
    {
        public ImmutableArray<RunResult> Results => results;
    }
}
