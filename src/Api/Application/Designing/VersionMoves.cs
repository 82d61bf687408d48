using System.Collections.Concurrent;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

/// <param name="Moved">restricted cases are not counted</param>
/// <param name="Stayed">the cases that could not move, each with the reason</param>
public sealed record CasesMovedView(int Moved, IReadOnlyList<StayedCase> Stayed);

/// <summary>Which open cases of a procedure move to which version, and why.</summary>
/// <param name="Includes">says whether the cases of a group move</param>
internal sealed record VersionMove(string Procedure, string Version, string Reason, Func<CaseGroup, bool> Includes)
{
    /// <summary>Removed steps, each with the step that takes its place.</summary>
    public ImmutableSortedDictionary<string, string> Mapping { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Is called after each batch, with the number of cases that it has moved.</summary>
    public Func<int, Task> OnProgress { get; init; } = _ => Task.CompletedTask;
}

/// <summary>
/// Moves running cases to another version and back, for a publication and for an update alike. The engine decides about each case.
/// Restricted cases move too, but are neither counted nor listed. A repeated call continues an interrupted move.
/// </summary>
[Singleton]
public sealed class VersionMoves(
    RunningCases cases,
    DefinitionVersionStore versions,
    ReferenceDataCache referenceData,
    CaseRunner runner
)
{
    private const int MaxParallelism = 8;

    internal async Task<CasesMovedView> MoveAsync(VersionMove move, Viewer viewer, Language language)
    {
        var origins = (await versions.ListAsync(move.Procedure)).ToDictionary(
            version => version.Id,
            version => version.Origin
        );
        var chosen = cases
            .ListOpenAsync(move.Procedure, exceptVersion: move.Version, viewer, default)
            .Select(found => found.State)
            .Where(state => move.Includes(RunningCases.GroupOf(state, VersionOf(state))));
        return await RunAsync(chosen, Migration, move.OnProgress, language);

        Command Migration(CaseState state) =>
            new MigrateCase(VersionOf(state), move.Version, move.Mapping, move.Reason)
            {
                By = RunningCases.ActorOf(viewer),
                IsCorrection = origins[state.DefinitionVersion] != origins[move.Version],
            };
    }

    /// <summary>Takes the chosen cases of a version back to the version from which each came, unless somebody has worked on it since.</summary>
    internal Task<CasesMovedView> MoveBackAsync(
        Definition version,
        Func<CaseState, bool> includes,
        string reason,
        Viewer viewer,
        Language language
    )
    {
        var chosen = cases
            .ListOpenAsync(version.Id, exceptVersion: null, viewer, default)
            .Select(found => found.State)
            .Where(state => state.DefinitionVersion == version.VersionId && includes(state));
        var undo = new UndoMigration(reason) { By = RunningCases.ActorOf(viewer) };
        return RunAsync(chosen, _ => undo, _ => Task.CompletedTask, language);
    }

    private Definition VersionOf(CaseState state) => referenceData.Current.Definitions.Find(state.DefinitionVersion)!;

    /// <summary>Runs several commands at a time, so that waiting writes share a commit.</summary>
    private async Task<CasesMovedView> RunAsync(
        IAsyncEnumerable<CaseState> chosen,
        Func<CaseState, Command> command,
        Func<int, Task> onProgress,
        Language language
    )
    {
        var total = 0;
        var stayed = new ConcurrentBag<StayedCase>();
        var options = new ParallelOptions { MaxDegreeOfParallelism = MaxParallelism };
        await foreach (var batch in chosen.Chunk(RunningCases.BatchSize))
        {
            var moved = 0;
            await Parallel.ForEachAsync(batch, options, async (state, _) =>
            {
                var result = await RunOrRefuseAsync(state, command(state));
                if (state.Class.IsNeedToKnow())
                    return;
                if (result is RunResult.Refused refused)
                    stayed.Add(new(state.Number, refused.Refusal.Sentence.In(language)));
                // another request may have moved the case meanwhile
                else if (result is RunResult.Done { Wrote: true })
                    Interlocked.Increment(ref moved);
            });
            await onProgress(moved);
            total += moved;
        }
        return new(total, [.. stayed.OrderBy(failure => failure.Case, StringComparer.Ordinal)]);
    }

    private async Task<RunResult> RunOrRefuseAsync(CaseState state, Command command)
    {
        try
        {
            return await runner.RunAsync(state.Id, command, cancel: default);
        }
        catch (RuleNotInForce unknown)
        {
            return new RunResult.Refused(
                new Refusal(
                    "rule-missing",
                    $"Quy định “{unknown.RuleId}” chưa có giá trị vào ngày {unknown.On.Print()}.",
                    $"The rule “{unknown.RuleId}” has no value on {unknown.On.Print()}."
                )
            );
        }
    }
}
