using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register;

/// <summary>Previews how many members, cases and tasks move with an organisation.</summary>
[Singleton]
public sealed class MovePreview(
    MemberStore memberStore,
    OpenCaseStore openCases,
    CaseDryRun dryRuns,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    /// <summary>Above this many cases, the preview does not simulate which work gets new assignees.</summary>
    private const int MaxSimulatedCases = 200;

    /// <summary>"312 đảng viên, 7 hồ sơ đang mở chuyển theo; 2 việc đổi người nhận."</summary>
    public async Task<IEnumerable<Text>> DescribeAsync(OrganisationId moved, OrganisationDirectory after)
    {
        var current = referenceData.Current;
        var path = current.Directory.PathAt(moved, clock.Today);
        var members = await memberStore.CountAsync(moved);
        var cases = await openCases.WithinAsync(path);
        if (members + cases.Count == 0)
            return [];
        var summary = new Text(
            $"{Numbers.Format(members).Vi} đảng viên, {Numbers.Format(cases.Count).Vi} hồ sơ đang mở chuyển theo",
            $"{Plural.Format(members, "member")} and {Plural.Format(cases.Count, "open case")} will also move"
        );
        if (cases.Count > MaxSimulatedCases)
            return
            [
                new(
                    summary.Vi + "; việc đổi người nhận theo tổ chức mới.",
                    summary.En + "; tasks will be reassigned to match."
                ),
            ];
        var rerouted = 0;
        foreach (var state in (await openCases.StatesAsync(cases)).Values)
            if (
                current.Definitions.Find(state.DefinitionVersion) is { } definition
                && await dryRuns.TryAsync(
                    state,
                    new RerouteWork("–") { By = Actor.Clock },
                    current with
                    {
                        Directory = after,
                    },
                    definition
                )
                    is Accepted accepted
            )
                rerouted += accepted
                    .Events.OfType<WorkItemAssigned>()
                    .Where(assignment =>
                        !definition.SecretStepsIn(state).Contains(state.WorkItems[assignment.WorkItem].Step)
                    )
                    .Count(assignment =>
                        !assignment
                            .Assignees.Select(assignee => assignee.Person)
                            .SequenceEqual(
                                state.WorkItems[assignment.WorkItem].Assignees.Select(assignee => assignee.Person)
                            )
                    );
        return
        [
            rerouted == 0
                ? new(summary.Vi + ".", summary.En + ".")
                : new(
                    $"{summary.Vi}; {Numbers.Format(rerouted).Vi} việc đổi người nhận.",
                    $"{summary.En}; {Plural.Format(rerouted, "task")} will be reassigned."
                ),
        ];
    }
}
