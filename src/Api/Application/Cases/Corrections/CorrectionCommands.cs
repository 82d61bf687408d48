using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>Corrects finished steps and issued papers, for pages and the API. The engine checks permissions.</summary>
[Singleton]
public sealed class CorrectionCommands(
    CaseRunner runner,
    CaseDryRun dryRuns,
    CaseStore cases,
    CorrectionQueries queries,
    PaperFollowUps followUps,
    SuggestionFinder suggestionFinder,
    SigningStore signing,
    ViewContexts views
)
{
    private const string ChangesPaperCode = "correction-changes-paper";

    /// <summary>Previews a correction without saving it.</summary>
    public async Task<Result<CorrectionPreview>> PreviewAsync(
        Viewer viewer,
        CaseId id,
        StepCorrection correction,
        Language language
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return Refusal.NoSuchCase;
        var proposal = await DryRunAsync(viewer, found, correction);
        if (proposal.IsRefused)
            return proposal.Refusal;
        if (await RefusalOfPapersAsync(proposal.Value, found, viewer) is { } refusal)
            return refusal;
        return await PreviewAsync(proposal.Value, found, views.Context(viewer, language));
    }

    /// <summary>Describes the effects on the case, and on the other cases of its meeting.</summary>
    internal async Task<Result<CorrectionPreview>> PreviewAsync(
        CorrectionProposed proposal,
        FoundCase found,
        ViewContext context
    )
    {
        var preview = await queries.PreviewAsync(proposal, found, context);
        var meetingFollowUp = await followUps.PrepareMeetingFollowUpAsync(proposal, found, context);
        if (meetingFollowUp.Refusal is { } refusal)
            return refusal;
        var (_, words) = await followUps.PrepareOtherCasesAsync(
            meetingFollowUp,
            found.State,
            proposal.To.IsEmpty,
            context
        );
        return preview with { Follows = [.. preview.Follows, .. words] };
    }

    /// <summary>The answer's outcome is "corrected", "reopened", or "proposed" when an officer above has to agree.</summary>
    public async Task<RunResult> CorrectAsync(
        Viewer viewer,
        CaseId id,
        StepCorrection correction,
        Idempotency? idempotency = null
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return new RunResult.NotFound();
        var command = await CommandWithConsentAsync(viewer, found, correction);
        // the engine's refusals are left to the runner, which first checks whether it has already answered this request
        var (proposal, _) = await DryRunAsync(viewer, found, command);
        return await RefusalOfPapersAsync(proposal, found, viewer) is { } refusal
            ? new RunResult.Refused(refusal)
            : await WriteAsync(viewer, found, command, proposal, [], idempotency);
    }

    /// <summary>Corrects a step even if numbered papers state the wrong value. See <see cref="PaperFollowUps"/>.</summary>
    internal async Task<RunResult> CorrectWithPapersAsync(Viewer viewer, FoundCase found, StepCorrection correction) =>
        await WriteWithFollowUpsAsync(
            viewer,
            found,
            await CommandWithConsentAsync(viewer, found, correction),
            idempotency: null
        );

    /// <summary>Returns the correction that the viewer's consent would write; null if it would write none.</summary>
    internal async Task<CorrectionProposed?> DryRunAgreementAsync(Viewer viewer, FoundCase found, string step)
    {
        var agree = new AnswerCorrection(step, Agrees: true, Reason: null) { By = ActorOf(viewer, found) };
        return (await DryRunAsync(viewer, found, agree)).Value;
    }

    /// <summary>Asks the engine what a correction would do. Papers are not looked at.</summary>
    internal async Task<Result<CorrectionProposed>> DryRunAsync(
        Viewer viewer,
        FoundCase found,
        StepCorrection correction
    ) => await DryRunAsync(viewer, found, await CommandWithConsentAsync(viewer, found, correction));

    /// <summary>
    /// Returns the requested change, even if it would change a decision and so needs the step to be redone.
    /// </summary>
    internal Task<StepCorrected> RequestedChangeAsync(Viewer viewer, FoundCase found, StepCorrection correction) =>
        RequestedChangeAsync(found, CommandOf(viewer, found, correction));

    public async Task<RunResult> AnswerAsync(
        Viewer viewer,
        CaseId id,
        string step,
        bool agrees,
        string? reason,
        Idempotency? idempotency = null
    ) =>
        await cases.FindAsync(viewer.ForReads(), id) is { } found
            ? await WriteWithFollowUpsAsync(
                viewer,
                found,
                new AnswerCorrection(step, agrees, reason) { By = ActorOf(viewer, found) },
                idempotency
            )
            : new RunResult.NotFound();

    /// <param name="paper">the paper's id in URLs</param>
    /// <param name="question">the request to the viewer that this answers; null: the oldest one for this paper</param>
    public async Task<RunResult> CorrectPaperAsync(
        Viewer viewer,
        CaseId id,
        string paper,
        PaperCorrectionRequest request,
        Idempotency? idempotency = null,
        string? question = null
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return new RunResult.NotFound();
        if (PapersOf(found, viewer).FirstOrDefault(issued => issued.Id == paper) is not { Number: { } number } original)
            return new RunResult.Refused(Refusals.NotFound);
        if (original.Correction is not null)
            return new RunResult.Refused(Refusal.NotAllowed);
        var command = new CorrectPaper(original.Definition.Code, number, request.Wrong, request.Right, request.Reason)
        {
            By = ActorOf(viewer, found),
            Date = original.Date,
            GivenNumber = await signing.IssuesNationallyAsync(original.Issuer)
                ? Spelling.NormalizeDigits(request.Number)
                : null,
        };
        var closing = await followUps.CommandsToCloseRequestsAsync(viewer, id, paper, command, question);
        return await WriteAsync(viewer, found, command, proposal: null, closing, idempotency);
    }

    /// <summary>Whether a correction of this paper needs a number from the book of the national system.</summary>
    public async Task<bool> AsksNumberAsync(Viewer viewer, CaseId id, string paper) =>
        await cases.FindAsync(viewer.ForReads(), id) is { } found
        && PapersOf(found, viewer).FirstOrDefault(issued => issued.Id == paper) is { } original
        && await signing.IssuesNationallyAsync(original.Issuer);

    private async Task<RunResult> WriteWithFollowUpsAsync(
        Viewer viewer,
        FoundCase found,
        Command command,
        Idempotency? idempotency
    )
    {
        var (proposal, _) = await DryRunAsync(viewer, found, command);
        if (proposal is not { Reopens: false, To.IsEmpty: true })
            return await WriteAsync(viewer, found, command, proposal, [], idempotency);
        var papers = await followUps.ListAffectedPapersAsync(proposal, found, viewer);
        var context = views.Context(viewer, Language.Vietnamese);
        var paperFollowUps = await followUps.PrepareAsync(papers, proposal.Correction, found, context);
        var companions = paperFollowUps.SelectMany(followUp => followUp.Commands);
        return await WriteAsync(viewer, found, command, proposal, companions, idempotency);
    }

    /// <param name="companions">further commands to the same case, in the same transaction</param>
    private async Task<RunResult> WriteAsync(
        Viewer viewer,
        FoundCase found,
        Command command,
        CorrectionProposed? proposal,
        IEnumerable<Command> companions,
        Idempotency? idempotency
    )
    {
        var id = found.State.Id;
        var context = views.Context(viewer, Language.Vietnamese);
        var meetingFollowUp = proposal is null
            ? new()
            : await followUps.PrepareMeetingFollowUpAsync(proposal, found, context);
        if (meetingFollowUp.Refusal is { } refusal)
            return new RunResult.Refused(refusal);
        var (commandsToOtherCases, _) = proposal is { To.IsEmpty: true }
            ? await followUps.PrepareOtherCasesAsync(meetingFollowUp, found.State, isAgreed: true, context)
            : ([], []);
        var (result, _) = await runner.RunUnlessFirstRefusedAsync(
            id,
            command,
            [.. commandsToOtherCases, .. companions.Select(next => (id, next))],
            idempotency
        );
        if (result is RunResult.Done && proposal is not null)
            await suggestionFinder.DropObsoleteAsync(proposal.Effects, context.Now);
        return result;
    }

    /// <summary>Dry-runs a command and returns its correction as a proposal. A correction that applies at once has no approvers.</summary>
    private async Task<Result<CorrectionProposed>> DryRunAsync(Viewer viewer, FoundCase found, Command command)
    {
        var decision = await dryRuns.TryAsync(found.State, command);
        if (decision is not Accepted { Events: var events, State: var after })
            return ((Refused)decision).Refusal;
        if (events.OfType<StepCorrected>().FirstOrDefault() is { } corrected)
            return new CorrectionProposed(
                corrected,
                [.. events.OfType<RegisterChanged>().SelectMany(change => change.Effects)],
                []
            );
        if (command is AnswerCorrection answer && events.OfType<CaseRewound>().Any())
            return WaitingAt(answer.Step) with { To = [] };
        if (command is not CorrectStep correct)
            return Refusal.AlreadyDone;
        if (events.OfType<CaseRewound>().Any())
        {
            var refusal = await runner.RefusalOfReopeningAsync(found.State, after, found.Definition);
            return refusal is null
                ? new CorrectionProposed(await RequestedChangeAsync(found, correct), [], []) { Reopens = true }
                : refusal;
        }

        // a proposal that already waits is not written again
        return events.OfType<CorrectionProposed>().FirstOrDefault() ?? WaitingAt(correct.Step);

        CorrectionProposed WaitingAt(string step) =>
            RightsOf(viewer, found).Waiting.First(waiting => waiting.Proposal.Correction.Step == step).Proposal;
    }

    /// <summary>A command without new values gives a correction that changes nothing.</summary>
    private async Task<StepCorrected> RequestedChangeAsync(FoundCase found, CorrectStep correct)
    {
        var decision = await dryRuns.TryAsync(found.State, correct with { Reopens = false, IsPreview = true });
        if (decision is Accepted accepted)
            return accepted.Events.OfType<StepCorrected>().First() with { Reason = correct.Reason ?? "" };
        var visit = found.State.Visits[correct.Step];
        return new(correct.Step, visit.Number, visit.Data, visit.Data, "");
    }

    /// <summary>Refuses while a numbered paper states the wrong value. A reopening voids such papers instead.</summary>
    private async Task<Refusal?> RefusalOfPapersAsync(CorrectionProposed? proposal, FoundCase found, Viewer viewer) =>
        proposal is { Reopens: false }
        && await followUps.ListAffectedPapersAsync(proposal, found, viewer) is [var first, ..]
            ? StatedInPaper(first.Paper)
            : null;

    private static Refusal StatedInPaper(CasePaper paper) =>
        new(
            ChangesPaperCode,
            $"Nội dung này đã ghi trong {paper.Definition.Name.Vi} số {paper.Number}. "
                + "Đề nghị ban hành văn bản đính chính, hoặc đề nghị cấp trên mở lại hồ sơ từ bước này.",
            $"This information appears in {paper.Definition.Name.En} no. {paper.Number}. Issue a correction, "
                + "or ask the level above to reopen the case at this step."
        );

    /// <summary>
    /// A correction that also changes other cases needs the consent of the officer above, who is then responsible for
    /// all of them.
    /// </summary>
    private async Task<CorrectStep> CommandWithConsentAsync(Viewer viewer, FoundCase found, StepCorrection correction)
    {
        var command = CommandOf(viewer, found, correction);
        if (
            command is not { Reopens: false, NeedsConsent: false }
            || RightsOf(viewer, found).IsOfficerAbove(command.Step)
        )
            return command;
        if ((await DryRunAsync(viewer, found, command)).Value is not { To.IsEmpty: true } immediateCorrection)
            return command;
        var meetingFollowUp = await followUps.PrepareMeetingFollowUpAsync(
            immediateCorrection,
            found,
            views.Context(viewer, Language.Vietnamese)
        );
        return command with { NeedsConsent = meetingFollowUp.Followers.Count > 0 };
    }

    private CorrectionRights RightsOf(Viewer viewer, FoundCase found) =>
        CorrectionAccess.RightsOf(viewer.Person, found, views.Context(viewer, Language.Vietnamese));

    private CorrectStep CommandOf(Viewer viewer, FoundCase found, StepCorrection correction)
    {
        var (step, data, reason) = correction;
        var sent = RightsOf(viewer, found).FindSentForm(step);
        var allowed = sent is null ? [] : CorrectionAccess.CorrectableFields(found, sent, viewer);
        // the engine answers that a paper's number or date needs its step to be done again
        if (sent is not null && found.Definition.Step(sent.Done.Step).Issues is { Rows: null } paper)
            allowed.UnionWith(new[] { paper.NumberField, paper.DateField }.OfType<string>());
        var given =
            data.ValueKind == JsonValueKind.Object
                ? data.EnumerateObject().Where(field => allowed.Contains(field.Name))
                : [];
        var fields = given.DistinctBy(field => field.Name).ToDictionary(field => field.Name, field => field.Value);
        return new(step, JsonSerializer.SerializeToElement(fields), reason)
        {
            By = ActorOf(viewer, found),
            Reopens = correction.Reopens,
            NeedsConsent = correction.NeedsConsent,
            Counts = found.State.Agenda is null ? null : ItemRows.CountsIn(data),
        };
    }

    private ImmutableList<CasePaper> PapersOf(FoundCase found, Viewer viewer) =>
        CasePapers.List(found.Entries, found.Definition, views.Context(viewer, Language.Vietnamese));

    private Actor ActorOf(Viewer viewer, FoundCase found) =>
        Actors.FromViewer(viewer, found.State.Organisation, views.Context(viewer, Language.Vietnamese));
}

/// <param name="Data">the fields that were wrong, with their right values; null empties a field</param>
public sealed record StepCorrection(string Step, JsonElement Data, string? Reason)
{
    /// <summary>As <see cref="CorrectStep.Reopens"/>.</summary>
    public bool Reopens { get; init; }

    /// <summary>As <see cref="CorrectStep.NeedsConsent"/>.</summary>
    internal bool NeedsConsent { get; init; }
}

/// <param name="Wrong">the wrong words as printed on the paper</param>
public sealed record PaperCorrectionRequest(string? Wrong, string? Right, [Required] string? Reason)
{
    /// <summary>Only where the issuer numbers its papers in the national system.</summary>
    public string? Number { get; init; }
}
