using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

public sealed record GroupStepView(string? Id, string Name);

/// <param name="BecomeOverdue">how many have a deadline that the new version puts before today</param>
/// <param name="Vanished">the step is not in the new version, so another step must replace it</param>
public sealed record GroupView(
    string Version,
    int VersionNumber,
    GroupStepView Step,
    int Count,
    int BecomeOverdue,
    bool Vanished
)
{
    /// <summary>The names of the steps that cases would skip, each with the number of cases that therefore stay on their version.</summary>
    public ImmutableSortedDictionary<string, int> Passed { get; init; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);

    /// <summary>The other reasons for which cases stay on their version, each with the number of cases.</summary>
    public ImmutableSortedDictionary<string, int> Obstacles { get; init; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);
}

/// <summary>
/// Asks the engine what would happen to each running case if it moved to a version. Nothing is written.
/// </summary>
[Singleton]
public sealed class MoveForecasts(
    RunningCases cases,
    CaseDryRun dryRuns,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    /// <summary>Counts only the cases that the viewer may know of.</summary>
    /// <param name="exceptVersion">the cases of this version are left out</param>
    internal async Task<GroupView[]> ByGroupAsync(
        Definition next,
        string? exceptVersion,
        ImmutableSortedDictionary<string, string> mapping,
        Viewer viewer,
        Language language,
        CancellationToken cancel
    )
    {
        var current = referenceData.Current;
        var groups = new Dictionary<CaseGroup, GroupView>();
        await foreach (var (state, isVisible) in cases.ListOpenAsync(next.Id, exceptVersion, viewer, cancel))
        {
            if (!isVisible || current.Definitions.Find(state.DefinitionVersion) is not { } from)
                continue;
            var group = RunningCases.GroupOf(state, from);
            var view = groups.GetValueOrDefault(group) ?? NewGroup(group, from, next, language);
            var move = new MigrateCase(from, next.VersionId, mapping, "preview") { By = RunningCases.ActorOf(viewer) };
            var awaitsMapping = view.Vanished && !mapping.ContainsKey(group.Step!);
            view = (awaitsMapping ? null : await DryRunMoveAsync(state, move, next, current, cancel)) switch
            {
                Refused refused => WithObstacle(view, refused.Refusal, next, language),
                Accepted accepted when BecomesOverdue(state, accepted.State, from) => view with
                {
                    BecomeOverdue = view.BecomeOverdue + 1,
                },
                _ => view,
            };
            groups[group] = view with { Count = view.Count + 1 };
        }
        return
        [
            .. groups.Values.OrderByDescending(group => group.VersionNumber).ThenByDescending(group => group.Count),
        ];
    }

    private async Task<Decision?> DryRunMoveAsync(
        CaseState state,
        MigrateCase move,
        Definition next,
        ReferenceData current,
        CancellationToken cancel
    )
    {
        try
        {
            return await dryRuns.TryAsync(state, move, current, next, cancel);
        }
        catch (Exception unreadable) when (unreadable is RuleNotInForce or InvalidCastException or KeyNotFoundException)
        {
            // The workflow still has errors. The checks beside the preview list them.
            return null;
        }
    }

    private static GroupView WithObstacle(GroupView view, Refusal refusal, Definition next, Language language) =>
        MigrationRefusals.SkippedStepOf(refusal) is { } step
            ? view with
            {
                Passed = Increment(view.Passed, next[step].Label.In(language)),
            }
            : view with
            {
                Obstacles = Increment(view.Obstacles, refusal.Sentence.In(language)),
            };

    private static ImmutableSortedDictionary<string, int> Increment(
        ImmutableSortedDictionary<string, int> counts,
        string key
    ) => counts.SetItem(key, counts.GetValueOrDefault(key) + 1);

    private bool BecomesOverdue(CaseState before, CaseState after, Definition from) =>
        after.Deadlines.Values.Any(deadline =>
            IsOverdue(deadline)
            && !from.SecretSteps().Contains(deadline.Of)
            && !(before.Deadlines.GetValueOrDefault(deadline.Id) is { } earlier && IsOverdue(earlier))
        );

    private bool IsOverdue(Deadline deadline) =>
        deadline is { IsWait: false, Reminder: null, RestingWith: null } && deadline.Due < clock.Today;

    private static GroupView NewGroup(CaseGroup group, Definition from, Definition next, Language language)
    {
        var name = group.Step is { } step
            ? from.Nodes.GetValueOrDefault(step)?.Label ?? new Text(step)
            : new Text("Bước khác", "Another step");
        var hasVanished = group.Step is not null && !next.Nodes.ContainsKey(group.Step);
        return new(
            group.Version,
            from.Version,
            new(group.Step, name.In(language)),
            Count: 0,
            BecomeOverdue: 0,
            hasVanished
        );
    }
}
