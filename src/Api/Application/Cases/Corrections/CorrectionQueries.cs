using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Register;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>What a correction changes, and what follows from it.</summary>
/// <param name="Follows">the step's result, changes to the register, and suggestions that no longer apply</param>
/// <param name="AskedOf">the officers of whom one must agree; empty if the correction applies at once</param>
public sealed record CorrectionPreview(
    IReadOnlyList<FormChange> Changes,
    IReadOnlyList<string> Follows,
    IReadOnlyList<string> AskedOf
);

/// <summary>A correction that waits for an officer above.</summary>
public sealed record WaitingCorrectionView(
    CaseReference Case,
    StepReference Step,
    string By,
    DateOnly On,
    string Reason,
    CorrectionPreview Preview,
    bool MayAnswer
);

/// <summary>Reads what can be corrected in a case, and the corrections that wait for an answer.</summary>
[Singleton]
public sealed class CorrectionQueries(
    CaseStore cases,
    WaitingCorrectionStore waiting,
    CaseDryRun dryRuns,
    MemberStore members,
    SuggestionFinder suggestionFinder,
    UndoCommands undoCommands,
    ViewContexts views,
    Namesakes namesakes
)
{
    /// <summary>The form of a finished step, with the fields that can be corrected. Null: the viewer may not correct it.</summary>
    /// <param name="typed">the current values of the form; null: the values that were sent</param>
    public async Task<WorkItemView?> FormAsync(
        Viewer viewer,
        CaseId id,
        string step,
        Language language,
        JsonElement? typed = null
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = views.Context(viewer, language);
        var rights = CorrectionAccess.RightsOf(context.Viewer.Person, found, context);
        if (rights.RefusalToCorrect(step) is not null)
            return null;
        var sent = rights.FindSentForm(step)!;
        var (state, item) = AsIfOpen(found, sent);
        var data = typed is { } shown ? FormFields.Overlay(sent.Data, shown) : sent.Data;
        var offer = await dryRuns.OfferAsync(
            state,
            item.Id,
            Actors.FromViewer(viewer, state.Organisation, context),
            data
        );

        var named = FormMembers.WithoutKnownName([(found.Definition.Step(step).Fields, sent.Data)], context);
        context = context with { Members = await members.NamesAsync(named) };
        var draft = new FormDraft(data, null, null, null, 0, item.Version);
        var view = WorkItemViews.Build(
            state,
            item,
            found.Definition,
            await namesakes.MarkAsync(offer, context),
            draft,
            withExamples: false,
            found.Definition.SecretSteps(),
            context
        );
        var correctable = OfferedFields(found, sent, viewer);
        return view with { Form = new([.. view.Form.Fields.Where(field => correctable.Contains(field.Id))]) };
    }

    /// <summary>The ids of the fields that the viewer may correct, by step.</summary>
    public async Task<ILookup<string, string>?> OfferedFieldsAsync(Viewer viewer, CaseId id)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var rights = CorrectionAccess.RightsOf(viewer.Person, found, views.Context(viewer, Language.Vietnamese));
        var offered =
            from step in rights.Correctable
            from field in OfferedFields(found, rights.FindSentForm(step)!, viewer)
            select (Step: step, Field: field);
        return offered.ToLookup(pair => pair.Step, pair => pair.Field);
    }

    /// <summary>The proposals that the viewer is asked to answer.</summary>
    public async Task<IReadOnlyList<WaitingCorrectionView>> AskedOfAsync(Viewer viewer, Language language)
    {
        var proposals = new List<WaitingCorrectionView>();
        foreach (var id in await waiting.CasesOfAsync(viewer.Person))
            proposals.AddRange((await WaitingInAsync(viewer, id, language)).Where(proposal => proposal.MayAnswer));
        return proposals;
    }

    public async Task<IReadOnlyList<WaitingCorrectionView>> WaitingInAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return [];
        var context = views.Context(viewer, language);
        var rights = CorrectionAccess.RightsOf(context.Viewer.Person, found, context);
        var proposals = new List<WaitingCorrectionView>();
        foreach (var (entry, proposal) in rights.Waiting)
        {
            var step = proposal.Correction.Step;
            proposals.Add(
                new(
                    CaseViews.Reference(found.State, found.Definition, context),
                    CaseLabels.Step(step, found.Definition, context),
                    entry.PersonName,
                    entry.At.Day,
                    proposal.Correction.Reason,
                    await PreviewAsync(proposal, found, context),
                    rights.IsOfficerAbove(step)
                )
            );
        }
        return proposals;
    }

    internal async Task<CorrectionPreview> PreviewAsync(
        CorrectionProposed proposal,
        FoundCase found,
        ViewContext context
    )
    {
        var correction = proposal.Correction;
        var follows = proposal.Reopens
            ? await DescribeReopeningAsync(correction.Step, found, context)
            : await DescribeEffectsAsync(proposal, found, context);
        return new(
            await ChangesAsync(correction, found, context),
            follows,
            [.. proposal.To.Select(officer => officer.Name)]
        );
    }

    /// <param name="withPrivate">false for a text that somebody other than the viewer will read</param>
    internal async Task<IReadOnlyList<FormChange>> ChangesAsync(
        StepCorrected correction,
        FoundCase found,
        ViewContext context,
        bool withPrivate = true
    )
    {
        var names = await members.NamesAsync(FormChanges.UnnamedMembers(correction, found.Definition, context));
        var author = found.State.Visits.GetValueOrDefault(correction.Step)?.By;
        var seesPrivate = withPrivate && PrivateFields.MaySee(context.Viewer.Person, author, found.State);
        return FormChanges.Describe(correction, found.Definition, seesPrivate, context with { Members = names });
    }

    /// <summary>Says what a reopening from the step voids, and what it leaves.</summary>
    private async Task<List<string>> DescribeReopeningAsync(string step, FoundCase found, ViewContext context)
    {
        if (!found.State.Visits.ContainsKey(step))
            return [];
        var voided = await undoCommands.DescribeAsync(found, step, context);
        var steps = string.Join("; ", voided.Steps);
        return
        [
            context.Say($"Phải gửi lại: {steps}.", $"Must be resubmitted: {steps}."),
            .. voided.Papers.Select(paper => context.Say($"Hết hiệu lực: {paper}.", $"No longer valid: {paper}.")),
            .. voided.Register.Select(line =>
                context.Say($"Bỏ việc đã ghi sổ. {line}", $"Undone in the register. {line}")
            ),
            .. voided.Stays.Select(line => context.Say($"Giữ nguyên. {line}", $"Unchanged. {line}")),
        ];
    }

    private async Task<List<string>> DescribeEffectsAsync(
        CorrectionProposed proposal,
        FoundCase found,
        ViewContext context
    )
    {
        var correction = proposal.Correction;
        var visit = found.State.Visits.GetValueOrDefault(correction.Step);
        context = context with
        {
            Members = await members.NamesAsync(FormChanges.UnnamedMembers(correction, found.Definition, context)),
        };
        var follows = new List<string>();
        var oldResult = ResultOf(visit?.Vote, visit?.Words);
        var newResult = ResultOf(correction.Vote, correction.Words);
        if (newResult is not null)
            follows.Add(
                newResult == oldResult
                    ? context.Say($"Không đổi: {newResult.Vi}", $"Unchanged: {newResult.En}")
                    : context.Say(newResult)
            );
        if (MeetingWords.OrderWarning(found.State, found.Definition, correction, context) is { } warning)
            follows.Add(warning);
        follows.AddRange(proposal.Effects.Select(effect => context.Say(RegisterSentences.Describe(effect, context))));
        // a suggestion is visible only to the post that it is addressed to
        var obsolete = await suggestionFinder.FindObsoleteAsync(proposal.Effects, context.Now);
        var posts = context.Viewer.Posts.Select(post => (post.Organisation, post.Role)).ToHashSet();
        foreach (
            var suggestion in obsolete.Where(suggestion => posts.Contains((suggestion.Organisation, suggestion.Role)))
        )
            follows.Add(
                context.Say(
                    $"Rút lại gợi ý: {suggestion.Words.Vi}",
                    $"The suggestion is withdrawn: {suggestion.Words.En}"
                )
            );
        var minutes = CasePapers
            .List(found.Entries, found.Definition, context)
            .Find(paper => paper.Entry == correction.Entry && paper.TakesCorrectionSheet);
        if (minutes?.Definition.Name is { } name)
            follows.Add(
                context.Say(
                    $"{name.Vi} của bước này giữ nguyên và có thêm trang đính chính.",
                    $"{name.En}: the paper from this step is kept, with a correction sheet attached."
                )
            );
        return follows;

        static Text? ResultOf(VoteRecord? vote, Text? words) => vote is null ? words : new(vote.Vi, vote.En);
    }

    /// <summary>
    /// Leaves out "Everybody else", which is used only to fill in the roll when the form is submitted. For a vote at a
    /// meeting, also leaves out the number present, which comes from the meeting's roll.
    /// </summary>
    private static HashSet<string> OfferedFields(FoundCase found, SentForm sent, Viewer viewer)
    {
        var fields = CorrectionAccess.CorrectableFields(found, sent, viewer);
        if (fields.Contains(MeetingFields.Roll))
            fields.Remove(MeetingFields.Rest);
        if (CorrectionRights.MeetingWithRollOf(found.State, found.Definition.Step(sent.Done.Step)) is not null)
            fields.ExceptWith(SittingFields.FromRoll);
        return fields;
    }

    /// <summary>Returns the case as if the finished work were open again, so that the engine offers its choices. Nothing is stored.</summary>
    private static (CaseState State, WorkItem Item) AsIfOpen(FoundCase found, SentForm sent)
    {
        var opened = found
            .Entries.SelectMany(entry => entry.Events)
            .OfType<WorkItemOpened>()
            .Last(opened => opened.Item.Id == sent.Done.WorkItem);
        var item = opened.Item with { Pending = null, Deadline = null, Together = null };
        // a part's form depends on the earlier parts, for example on the names that remain for this ballot
        if (item.Part is not null)
        {
            var before = PaperPrinter.StateAfterEntry(found.Entries, sent.Entry.Number - 1);
            return (before with { WorkItems = before.WorkItems.SetItem(item.Id, item) }, item);
        }
        var state = found.State with
        {
            Status = CaseStatus.Running,
            WorkItems = found.State.WorkItems.SetItem(item.Id, item),
            Tokens = found.State.Tokens.SetItem(item.Token, new(item.Token, item.Step, 0, sent.Done.From)),
            Visits = found.State.Visits.Remove(item.Step),
        };
        return (state, item);
    }
}
