using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>What becomes void when a case is discarded, or reopened from a step.</summary>
/// <param name="Steps">finished steps that become void</param>
/// <param name="Papers">papers that lose their force; their numbers stay taken</param>
/// <param name="Register">the register changes that are undone</param>
/// <param name="Stays">what does not change by itself</param>
public sealed record UndoPreview(
    bool NeedsReason,
    IReadOnlyList<string> Steps,
    IReadOnlyList<string> Papers,
    IReadOnlyList<string> Register,
    IReadOnlyList<string> Stays,
    IReadOnlyList<EndedWorkView> Ends
);

/// <summary>Discards cases and reopens them from a step, for pages and the API. The engine checks permissions.</summary>
[Singleton]
public sealed class UndoCommands(
    CaseRunner runner,
    CaseDryRun dryRuns,
    CaseStore cases,
    MemberStore members,
    ViewContexts views
)
{
    /// <param name="step">from which the case is reopened; null: it is discarded</param>
    public async Task<CommandResult> UndoAsync(
        Viewer viewer,
        CaseId id,
        string? step,
        string? reason,
        Idempotency? idempotency = null
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return CommandResult.Refused(Refusal.NoSuchCase);
        var command = CommandOf(found, step, reason, views.Context(viewer, Language.Vietnamese));
        return CaseCommands.Result(await runner.RunAsync(id, command, idempotency));
    }

    /// <summary>Previews the undo without storing anything. It shows only what the viewer may know of the case.</summary>
    public async Task<Result<UndoPreview>> PreviewAsync(Viewer viewer, CaseId id, string? step, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return Refusal.NoSuchCase;
        var context = views.Context(viewer, language);
        var decision = await dryRuns.TryAsync(found.State, CommandOf(found, step, "–", context));
        if (decision is Refused refused)
            return refused.Refusal;
        var after = ((Accepted)decision).State;
        if (await runner.RefusalOfReopeningAsync(found.State, after, found.Definition) is { } alreadyOpen)
            return alreadyOpen;

        var ends = EndedWorkView.List(decision, found, context);
        return await DescribeAsync(found, step, context) with { Ends = ends };
    }

    /// <summary>Lists what would become void, whoever does it. The open work that would end is left out.</summary>
    internal async Task<UndoPreview> DescribeAsync(FoundCase found, string? step, ViewContext context)
    {
        var firstVoidedEntry = step is null ? 1 : found.State.Visits[step].Number;
        var keptCorrections = new KeptCorrections(found.Entries, firstVoidedEntry);
        var voided = found
            .Entries.Where(entry => entry.Number >= firstVoidedEntry && !keptCorrections.Contains(entry.Number))
            .SelectMany(entry => entry.Events)
            .ToArray();
        var effects = voided.OfType<RegisterChanged>().SelectMany(change => change.Effects).ToArray();
        context = context with
        {
            Members = await members.NamesAsync([.. effects.SelectMany(RegisterSentences.PeopleIn).Distinct()]),
        };
        var steps = found
            .State.Visits.Where(visit => visit.Value.Number >= firstVoidedEntry)
            .OrderBy(visit => visit.Value.Number);
        var papers = CasePapers
            .List(found.Entries, found.Definition, context)
            .Where(paper => paper.FirstEntry >= firstVoidedEntry && paper.LapsedOn is null);
        var inMinutes =
            from visit in steps
            let meeting = visit.Value.Sitting?.Number
            where
                step is not null
                && meeting is not null
                && CorrectionRights.MeetingWithRollOf(found.State, found.Definition.Step(visit.Key)) is not null
            select context.Say(
                $"Kết quả của hồ sơ này trong biên bản cuộc họp {meeting}",
                $"This case's result in the minutes of meeting {meeting}"
            );
        return new UndoPreview(
            NeedsReason: step is not null || RightsOf(context.Viewer.Person, found, context).NeedsReason,
            Steps: [.. steps.Select(visit => CaseLabels.Step(visit.Key, found.Definition, context).Name)],
            Papers: [.. papers.Select(paper => DescribeVoidedPaper(paper, context)), .. inMinutes],
            Register:
            [
                .. effects
                    .Where(effect => effect is not TreeEffect)
                    .Select(effect => context.Say(RegisterSentences.Describe(effect, context))),
            ],
            Stays: [.. DescribeUnchanged(voided, context), .. keptCorrections.Steps.Select(DescribeKeptCorrection)],
            Ends: []
        );

        string DescribeKeptCorrection(string corrected)
        {
            var name = CaseLabels.Step(corrected, found.Definition, context).Name;
            return context.Say(
                $"Đính chính của bước “{name}” vẫn có giá trị.",
                $"The correction to “{name}” remains valid."
            );
        }
    }

    internal static UndoRights RightsOf(PersonId person, FoundCase found, ViewContext context) =>
        new(found.State, found.Entries, found.Definition, context.Organisations, person, context.Today);

    private static Command CommandOf(FoundCase found, string? step, string? reason, ViewContext context)
    {
        var by = Actors.FromViewer(context.Viewer, found.State.Organisation, context);
        return step is null ? new Discard(reason) { By = by } : new ReopenFrom(step, reason) { By = by };
    }

    private static string DescribeVoidedPaper(CasePaper paper, ViewContext context)
    {
        var name = $"{context.Say(paper.Definition.Name)} {paper.Number}".Trim();
        return paper.Definition.List
            ? context.Say($"{name} (chỉ phần của hồ sơ này)", $"{name} (only this case's row)")
            : name;
    }

    private static IEnumerable<string> DescribeUnchanged(CaseEvent[] voided, ViewContext context)
    {
        foreach (
            var effect in voided.OfType<RegisterChanged>().SelectMany(change => change.Effects).OfType<TreeEffect>()
        )
            yield return context.Say(RegisterSentences.Describe(effect, context));
        if (voided.OfType<OtherOpened>().Any())
            yield return context.Say(
                "Hồ sơ khác đã mở từ các bước này vẫn tiếp tục.",
                "Any other cases opened by these steps will continue."
            );
        if (voided.OfType<CampaignLaunched>().Any())
            yield return context.Say(
                "Hồ sơ cấp dưới đã kết thúc giữ nguyên; hồ sơ còn mở bị hủy theo.",
                "Closed sub-cases are not affected. Open sub-cases will also be discarded."
            );
    }
}
