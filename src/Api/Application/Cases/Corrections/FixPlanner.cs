using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>
/// Chooses the cheapest mechanism by which the viewer can correct a step. It refuses only what the viewer can change
/// in the form. If the viewer can do nothing, the plan names who can.
/// </summary>
[Singleton]
public sealed class FixPlanner(
    CaseStore cases,
    CaseDryRun dryRuns,
    CorrectionCommands corrections,
    CorrectionQueries queries,
    PaperFollowUps followUps,
    FixContacts contacts,
    ViewContexts views
)
{
    /// <param name="correction">with <c>Reopens</c>, the step is done again even if a correction would do</param>
    public async Task<Result<FixPlan>> PlanAsync(
        Viewer viewer,
        CaseId id,
        StepCorrection correction,
        Language language
    ) =>
        await cases.FindAsync(viewer.ForReads(), id) is { } found
            ? await PlanAsync(correction, found, views.Context(viewer, language))
            : Refusal.NoSuchCase;

    /// <summary>Says what happens to minutes and numbered papers if the viewer agrees to the proposal that waits at a step.</summary>
    public async Task<IReadOnlyList<string>> PapersOnAgreeingAsync(
        Viewer viewer,
        CaseId id,
        string step,
        Language language
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return [];
        var context = views.Context(viewer, language);
        if (await corrections.DryRunAgreementAsync(viewer, found, step) is not { } agreed)
            return [];
        var papers = agreed.Reopens ? [] : await followUps.ListAffectedPapersAsync(agreed, found, viewer);
        var paperFollowUps = await followUps.PrepareAsync(papers, agreed.Correction, found, context);
        var meetingFollowUp = await followUps.PrepareMeetingFollowUpAsync(agreed, found, context);
        if (meetingFollowUp.Refusal is { } refusal)
            return [context.Say(refusal.Sentence)];
        var (_, otherCaseEffects) = await followUps.PrepareOtherCasesAsync(
            meetingFollowUp,
            found.State,
            isAgreed: true,
            context
        );
        return [.. otherCaseEffects, .. paperFollowUps.Select(followUp => followUp.Words)];
    }

    internal async Task<Result<FixPlan>> PlanAsync(StepCorrection correction, FoundCase found, ViewContext context)
    {
        if (correction.Reopens)
            return await PlanRedoAsync(correction, found, context);
        var (proposal, refusal) = await corrections.DryRunAsync(context.Viewer, found, correction);
        if (refusal?.Code == CorrectStep.ChangesOutcomeCode)
            return await PlanRedoAsync(correction with { Reopens = true }, found, context);
        if (refusal is not null && refusal.Code != Refusal.NotAllowed.Code)
            return refusal;

        // undoing the step is better if a correction would need approval or affect a paper
        var isPlain = proposal is { To.IsEmpty: true } && !HasPapers(proposal.Correction, found, context);
        if (!isPlain && await PlanTakeBackAsync(correction, found, context) is { } takeBack)
            return takeBack;
        if (proposal is not null)
            return await PlanCorrectionAsync(correction, proposal, found, context);

        var why = context.Say("Chỗ này do cán bộ cấp trên sửa.", "Only a higher-level officer can correct this.");
        return await PlanRequestAsync(correction, why, IsOfficerAbove, found, context);

        bool IsOfficerAbove(PersonId person) =>
            CorrectionAccess.RightsOf(person, found, context).IsOfficerAbove(correction.Step);
    }

    private static bool HasPapers(StepCorrected correction, FoundCase found, ViewContext context) =>
        CasePapers.List(found.Entries, found.Definition, context).Exists(paper => paper.Entry == correction.Entry);

    private static bool HasValues(StepCorrection correction) => correction.Data.ValueKind == JsonValueKind.Object;

    /// <summary>Plans a correction, and what it does to the numbered papers that state the wrong value.</summary>
    private async Task<Result<FixPlan>> PlanCorrectionAsync(
        StepCorrection correction,
        CorrectionProposed proposal,
        FoundCase found,
        ViewContext context
    )
    {
        var (preview, refusal) = await corrections.PreviewAsync(proposal, found, context);
        if (preview is null)
            return refusal!;
        var papers = await followUps.ListAffectedPapersAsync(proposal, found, context.Viewer);
        if (!proposal.To.IsEmpty)
        {
            var effectsAfterApproval = papers.Select(affected => PaperFollowUps.AfterApproval(affected, context).Words);
            var proposed = new FixPlan(
                FixMethod.Propose,
                preview with
                {
                    Follows = [.. preview.Follows, .. effectsAfterApproval],
                }
            );
            return proposed with { NeedsConsent = correction.NeedsConsent };
        }

        var paperFollowUps = await followUps.PrepareAsync(papers, proposal.Correction, found, context);
        if (!correction.NeedsConsent && paperFollowUps.Exists(followUp => followUp.IsOfOthers))
            return await PlanAsync(correction with { NeedsConsent = true }, found, context);
        string[] follows = [.. preview.Follows, .. paperFollowUps.Select(followUp => followUp.Words)];
        return new FixPlan(FixMethod.Correct, preview with { Follows = follows });
    }

    /// <summary>Plans to have the step done again.</summary>
    private async Task<Result<FixPlan>> PlanRedoAsync(StepCorrection correction, FoundCase found, ViewContext context)
    {
        if (await PlanTakeBackAsync(correction, found, context) is { } takeBack)
            return takeBack;
        var proposal = await corrections.DryRunAsync(context.Viewer, found, correction);
        if (!proposal.IsRefused)
        {
            var method = proposal.Value.To.IsEmpty ? FixMethod.Reopen : FixMethod.ProposeReopening;
            var preview = await corrections.PreviewAsync(proposal.Value, found, context);
            return preview.IsRefused ? preview.Refusal : new FixPlan(method, preview.Value);
        }
        if (proposal.Refusal.Errors.ContainsKey("reason"))
            return proposal.Refusal;

        var step = correction.Step;
        if (found.State.WorkItems.Values.FirstOrDefault(item => item.Step == step) is { } openTask)
        {
            var stillOpen = context.Say(
                "Bước này chưa xong. Người đang xử lý hoặc người đã nhập sửa được.",
                "This step is not done yet. Its assignee, or whoever entered it, can correct it."
            );
            return await PlanRequestAsync(
                correction,
                stillOpen,
                person => IsWorkingOn(person, openTask),
                found,
                context
            );
        }

        var isAuthor = IsResponsible(context.Viewer.Person);
        var why = (proposal.Refusal.Code == Refusal.NotAllowed.Code, isAuthor) switch
        {
            (false, _) => context.Say(proposal.Refusal.Sentence),
            (true, true) => context.Say(
                "Phải làm lại bước này. Chỉ cán bộ cấp trên mới mở lại được.",
                "This step must be redone. Only a higher-level officer can reopen it."
            ),
            (true, false) => context.Say(
                "Bước này do người khác gửi. Người đã gửi hoặc cán bộ cấp trên sửa được.",
                "Someone else submitted this step. They or a higher-level officer can correct it."
            ),
        };
        return await PlanRequestAsync(correction, why, MayFix, found, context);

        bool MayFix(PersonId person) =>
            UndoCommands.RightsOf(person, found, context).RefusalToReopen(step) is null
            || (!isAuthor && IsResponsible(person));

        bool IsResponsible(PersonId person)
        {
            var rights = CorrectionAccess.RightsOf(person, found, context);
            return rights.FindSentForm(step) is { } sent && rights.IsResponsibleFor(sent);
        }
    }

    private static bool IsWorkingOn(PersonId person, WorkItem item) =>
        item.Pending?.EnteredBy == person || item.Assignees.Any(assignee => assignee.Person == person);

    /// <summary>Returns null unless the viewer has just sent the step and can take it back.</summary>
    private async Task<FixPlan?> PlanTakeBackAsync(StepCorrection correction, FoundCase found, ViewContext context)
    {
        var @case = found.State;
        var unconfirmed = @case.WorkItems.Values.FirstOrDefault(item =>
            item.Step == correction.Step && item.Pending is not null
        );
        var last = @case.Last?.Step == correction.Step ? @case.Last : null;
        if ((unconfirmed?.Id ?? last?.WorkItem) is not { } workItem)
            return null;
        // a second person would get back only the confirmation, which has no fields
        var isConfirmed =
            CorrectionAccess.RightsOf(context.Viewer.Person, found, context).FindSentForm(correction.Step)?.Entered
            is not null;
        if (isConfirmed && HasValues(correction))
            return null;
        var takeBack = new TakeBack(workItem) { By = Actors.FromViewer(context.Viewer, @case.Organisation, context) };
        var decision = await dryRuns.TryAsync(@case, takeBack);
        if (decision is not Accepted)
            return null;

        var stopped = @case
            .WorkItems.Values.Where(item =>
                !((Accepted)decision).State.IsWorkItemOpen(item.Id) && item.Step != correction.Step
            )
            .Select(item => CaseLabels.Step(item.Step, found.Definition, context).Name)
            .Select(name =>
                context.Say($"Bước “{name}” chờ đến khi đồng chí gửi lại.", $"“{name}” is on hold until you resubmit.")
            );
        var preview = new CorrectionPreview(await ChangesAsync(correction, found, context), [.. stopped], []);
        return new(FixMethod.TakeBack, preview) { Item = new WorkItemKey(@case.Id, workItem) };
    }

    private async Task<FixPlan> PlanRequestAsync(
        StepCorrection correction,
        string why,
        Func<PersonId, bool> mayFix,
        FoundCase found,
        ViewContext context
    )
    {
        var changes = await ChangesAsync(correction, found, context);
        var quoted = changes.Count == 0 ? [] : await ChangesAsync(correction, found, context, withPrivate: false);
        return new(FixMethod.Ask, new(changes, [], []))
        {
            Help = await contacts.ForStepAsync(correction, quoted, why, mayFix, found, context),
        };
    }

    private async Task<IReadOnlyList<FormChange>> ChangesAsync(
        StepCorrection correction,
        FoundCase found,
        ViewContext context,
        bool withPrivate = true
    )
    {
        if (!HasValues(correction) || !found.State.Visits.ContainsKey(correction.Step))
            return [];
        var wanted = await corrections.RequestedChangeAsync(context.Viewer, found, correction);
        return await queries.ChangesAsync(wanted, found, context, withPrivate);
    }
}
