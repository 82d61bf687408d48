using System.Collections.Immutable;
using Procedures.Api.Cases;
using Procedures.Running;

namespace Procedures.Api.Storage;

/// <summary>New cases of one procedure, many in one commit, by a job that would open them again if they were lost. What is refused leaves the others alone.</summary>
public sealed partial class CaseRunner
{
    // whoever waits for each alone spends a good part of his time with waiting
    private const int MadeAtOnce = 20;

    private static readonly Statement ReadNumber = new("select last from case_numbers where prefix = $1 and year = $2", Column.Str, Column.Int);

    /// <summary>Opens a block of the daily job.</summary>
    public Task<ImmutableArray<RunResult>> OpenManyAsync(string procedure, IReadOnlyList<OpenCase> commands, CancellationToken cancel = default) => OpenManyAsync(procedure, commands, null, cancel);

    /// <param name="known">what whoever found them has read of the register for all of them</param>
    internal Task<ImmutableArray<RunResult>> OpenManyAsync(string procedure, IReadOnlyList<OpenCase> commands, IReadOnlyDictionary<FactKey, object?>? known, CancellationToken cancel) => PersistAsync(async () =>
    {
        var openings = new List<OpenCase>(commands.Count);
        foreach (var command in commands) openings.Add((await Subjects.PrepareAsync(store, command, samePerson: true, cancel)).Command);
        var plan = new RememberedPlan(openings) { Noted = known };
        await WriteAsync(procedure, null, _ => Task.FromResult<OpeningPlan>(plan), cancel);
        return plan.Results.ToImmutableArray();
    }, cancel);

    /// <summary>Decides about cases that are opened in the next commit, while the one before it is being written. Writes nothing.</summary>
    /// <param name="asks">who has such a case already; without asking, the key of that case makes the commit fail, and the block is decided again</param>
    internal Task<OpeningBlock> DecideAheadAsync(string procedure, OpeningPlan plan, OpeningBlock? before, bool asks, CancellationToken cancel)
    {
        // a case that names its period by itself has another key than the one that is asked for
        asks |= register.Current.Definitions.Latest(procedure)?.Start.Every is not null && plan.Openings.Any(opening => opening.Occasion is null);
        return DecideAsync(ReadAsync, FreeAsync, procedure, plan, before, asks);

        Task ReadAsync(params Query[] queries) => store.ReadAsync(cancel, queries);

        async Task<int> FreeAsync(string prefix, int year)
        {
            var last = 0;
            await ReadAsync(new Query(ReadNumber.With(prefix, year), row => last = row.Int(0)));
            return last + 1;
        }
    }

    /// <summary>Opens cases that belong together. Whoever is still without one is asked within the commit, so that nobody gets two, however many hosts open them.</summary>
    /// <param name="ahead">what was decided about them beforehand: written as it is when nothing has changed that it looked at</param>
    /// <param name="plan">for whom</param>
    internal Task<OpeningBlock> OpenTogetherAsync(string procedure, OpeningBlock? ahead, Func<Func<Query[], Task>, Task<OpeningPlan>> plan, CancellationToken cancel) =>
        // after a lost race it is decided where nobody comes between
        PersistAsync(() => WriteAsync(procedure, Interlocked.Exchange(ref ahead, null), plan, cancel), cancel);

    private Task<OpeningBlock> WriteAsync(string procedure, OpeningBlock? ahead, Func<Func<Query[], Task>, Task<OpeningPlan>> plan, CancellationToken cancel) => store.RunRepeatableAsync(async session =>
    {
        if (ahead is null || !await ahead.StandsAsync(session))
        {
            // whoever takes numbers of the procedure holds the others back
            Task<int> FreeAsync(string prefix, int year) => session.TakeNumbersAsync(prefix, year, 0);
            if ((await register.RefreshAsync(cancel)).Definitions.Latest(procedure) is { } definition) await FreeAsync(definition.Prefix, clock.Today.Year);
            ahead = await DecideAsync(session.ReadAsync, FreeAsync, procedure, await plan(session.ReadAsync), null, asks: true);
        }
        await session.CommitAsync(ahead.Calls);
        return ahead;
    }, cancel);

    private async Task<OpeningBlock> DecideAsync(Func<Query[], Task> read, Func<string, int, Task<int>> free, string procedure, OpeningPlan plan, OpeningBlock? before, bool asks)
    {
        var block = await OpeningBlock.ReadAsync(read, free, plan, settings.SubjectKey, clock.Now, before);
        if (asks) await block.AskWhoHasOneAsync(read, procedure);
        // The rows of some are made beside the decisions on the next. Nothing else is kept of them: to collect the rest among so many states costs more than to decide about it.
        var (calls, making) = (new JoinedCalls(), Task.CompletedTask);
        Func<string, int, Task<int>> number = block.TakeNumberAsync;
        foreach (var some in plan.Openings.Index().Chunk(MadeAtOnce))
        {
            var decided = new List<Func<Task<StepRows>>>(some.Length);
            foreach (var (index, opening) in some)
            {
                var (result, write) = await OpenAsync(read, number, procedure, opening, null, block);
                await plan.NoteAsync(read, index, result);
                if (write is null) continue;
                decided.Add(write);
                block.Opened(opening);
            }
            await making;
            making = some[^1].Index < plan.Openings.Count - 1 ? Task.Run(() => MakeAsync(decided)) : MakeAsync(decided);
        }
        await making;
        return block.Decided([.. JoinedCalls.Of(plan.Before), .. calls.Finish(), .. plan.After]);

        async Task MakeAsync(List<Func<Task<StepRows>>> decided)
        {
            foreach (var write in decided)
                foreach (var call in (await write()).Calls) calls.Add(call);
        }
    }

    /// <summary>For whoever wants to know what came of each.</summary>
    private sealed class RememberedPlan(IReadOnlyList<OpenCase> openings) : OpeningPlan(openings)
    {
        public List<RunResult> Results { get; } = [];

        public override Task NoteAsync(Func<Query[], Task> read, int index, RunResult result)
        {
            Results.Add(result);
            return Task.CompletedTask;
        }
    }
}
