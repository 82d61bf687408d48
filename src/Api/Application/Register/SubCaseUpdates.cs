using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Api.Application.Register;

/// <summary>
/// Passes changes of a member's record to the member's sub-cases. During a campaign everybody has a case, and this must not block a
/// transfer, exemption or suspension. The case moves or ends as its workflow says. If the workflow says nothing, it is unchanged.
/// </summary>
[Singleton]
public sealed class SubCaseUpdates(
    OpenCaseStore openCases,
    CaseRunner runner,
    CaseDryRun dryRuns,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ILogger<SubCaseUpdates> log
)
{
    public async Task NotifyAsync(
        Viewer viewer,
        MemberRecord before,
        MemberRecord after,
        CancellationToken cancel = default
    )
    {
        var ground = GroundOf(before, after);
        // A death is passed to all cases separately.
        if (after.State == MemberStates.Deceased || ground is null && before.Cell == after.Cell)
            return;
        var cases = await openCases.SubCasesAboutAsync(after.Id, cancel);
        var post = viewer.Posts.FirstOrDefault();
        // The user's permission was checked when the register was changed.
        var by = new Actor(viewer.Person, viewer.Name, post?.Role, post?.Organisation, Administrator: true);
        foreach (var (id, state) in await openCases.StatesAsync(cases, cancel))
        foreach (var command in CommandsFor(state, ground, after, by))
            if (
                (await dryRuns.OfferInterruptAsync(state, command, cancel)).Interrupt is not null
                && await runner.RunAsync(id, command, cancel: cancel) is RunResult.Refused refused
            )
                log.LogWarning(
                    "Case {Case} could not be updated after a register change: {Reason}",
                    id,
                    refused.Refusal.Sentence.En
                );
    }

    private IEnumerable<InterruptCommand> CommandsFor(CaseState @case, string? ground, MemberRecord after, Actor by)
    {
        if (ground is not null)
            return (referenceData.Current.Definitions.Find(@case.DefinitionVersion)?.Interrupts ?? [])
                .Where(interrupt => interrupt.ByRegister)
                .Select(interrupt => new RaiseInterrupt(interrupt.Id, "Theo danh sách đảng viên", clock.Today)
                {
                    By = by,
                    Data = JsonSerializer.SerializeToElement(new { ground }),
                });
        return after.Cell == @case.Organisation
            ? []
            : [new MoveCase(after.Cell, "Chuyển sinh hoạt theo danh sách đảng viên", clock.Today) { By = by }];
    }

    /// <summary>Returns why the member's cases cannot continue; null if they can.</summary>
    private static string? GroundOf(MemberRecord before, MemberRecord after) =>
        Eligibility.WhyNotRated(after) is { } ground && ground != Eligibility.WhyNotRated(before) ? ground : null;
}
