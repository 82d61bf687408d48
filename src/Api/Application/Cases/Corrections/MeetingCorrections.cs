using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>What a correction does to the other cases of its meeting.</summary>
/// <param name="Words">say so to the viewer</param>
internal sealed record MeetingFollowUp(
    IReadOnlyList<(CaseId Case, Command Command)> Commands,
    IReadOnlyList<string> Words
);

/// <summary>The place and the people of a meeting are one fact. Its correction also goes to the other cases of that meeting.</summary>
public sealed class MeetingCorrections(
    ListedCases listed,
    MeetingStore meetings,
    CaseStore cases,
    CaseDryRun dryRuns,
    AffectedPapers affectedPapers,
    ViewContexts views
)
{
    private const int MaxNamed = 10;

    /// <summary>What the records of one meeting have in common, even if they are on no shared sheet.</summary>
    private static readonly string[] MeetingFacts =
    [
        VoteSheetFields.MeetingDate,
        VoteSheetFields.Place,
        VoteSheetFields.Chair,
        VoteSheetFields.MinutesTaker,
        VoteSheetFields.MinutesKeptAt,
        VoteSheetFields.Present,
    ];

    /// <summary>A finished step that records the same meeting.</summary>
    private sealed record MeetingStep(CaseState State, string Step)
    {
        public JsonElement Form => State.Written[Step].Data;

        public string Name => $"{PersonNames.Written(State.Subject.Name)} ({State.Number})";
    }

    internal async Task<MeetingFollowUp> OfAsync(CorrectionProposed proposal, FoundCase found, ViewContext context)
    {
        var correction = proposal.Correction;
        var changed = FormFields.Differing(correction.Before, correction.Data);
        var (others, common) = await OnSameMinutesAsync(correction, found, context)
            ?? await OnSameDayAsync(correction, found, context);
        var changedFacts = changed.Intersect(common).ToArray();
        var needsRecount = changed.Contains(MeetingFields.Roll) && others.Length > 0;
        if (others.Length == 0 || (changedFacts.Length == 0 && !needsRecount))
            return new([], []);
        if (proposal.Reopens)
            return new([], [OnlyInOwnCase(context)]);
        var commands = new List<(CaseId Case, Command Command)>();
        var following = new List<string>();
        var skipped = new List<string>();
        foreach (var other in others)
        {
            var differing = changedFacts.Intersect(FormFields.Differing(other.Form, correction.Data)).ToArray();
            // a step with a value of its own, such as a stand-in, keeps it
            var shared = differing.Except(FormFields.Differing(other.Form, correction.Before)).ToArray();
            var command = new CorrectStep(other.Step, ValuesOf(shared, correction.Data), correction.Reason)
            {
                By = Actors.At(context.Viewer, other.State.Organisation, context),
                IsFollowUp = true,
            };
            var follows =
                shared.Length > 0 && await CanCorrectTooAsync(other.State, command, proposal, found, context.Viewer);
            if (follows)
            {
                commands.Add((other.State.Id, command));
                following.Add(other.Name);
            }
            if (needsRecount || differing.Length > (follows ? shared.Length : 0))
                skipped.Add(other.Name);
        }
        return new(commands, [.. Describe([.. following.Distinct()], [.. skipped.Distinct()], context)]);
    }

    /// <summary>Returns the other steps on the minutes of a shared sheet, and the sheet's head. Null: there are no such minutes.</summary>
    private async Task<(MeetingStep[] Others, IEnumerable<string> Common)?> OnSameMinutesAsync(
        StepCorrected correction,
        FoundCase found,
        ViewContext context
    )
    {
        var minutes = CasePapers
            .Of(found.Entries, found.Definition, context)
            .Find(paper => paper.Entry == correction.Entry && ListMinutes.IsListMinutes(paper, found.Definition));
        if (minutes is null)
            return null;
        var rows = await listed.OnAsync(minutes, found.State, found.Definitions, context.Viewer, context);
        var others = rows.Where(row => row.State.Id != found.State.Id || row.Step != correction.Step);
        var header = found.Definition.Step(correction.Step).Together?.CommonFields ?? [];
        return ([.. others.Select(row => new MeetingStep(row.State, row.Step))], header);
    }

    /// <summary>Returns the steps that the same body has recorded for the same meeting. Restricted cases take no part.</summary>
    private async Task<(MeetingStep[] Others, IEnumerable<string> Common)> OnSameDayAsync(
        StepCorrected correction,
        FoundCase found,
        ViewContext context
    )
    {
        var own = found.State.Visits[correction.Step];
        if (own.Body is not { } seat || WaitingVote.IsRestricted(found.State, found.Definition.Step(correction.Step)))
            return ([], []);
        var scope = context.Viewer.ForReads();
        var states = await cases.StatesAsync(scope, [.. await meetings.CasesOfDayAsync(scope, seat, own.EventDate)]);
        var others =
            from state in states.Values
            where state.Id != found.State.Id
            from visit in state.Visits
            where visit.Value.Body == seat && visit.Value.EventDate == own.EventDate && !visit.Value.Lapsed
            where state.Written.ContainsKey(visit.Key) && SameMeeting.Holds(own.Data, visit.Value.Data)
            where !WaitingVote.IsRestricted(state, views.Definition(state).Step(visit.Key))
            orderby state.Number
            select new MeetingStep(state, visit.Key);
        return ([.. others], MeetingFacts);
    }

    /// <summary>Whether the engine accepts the correction, and none of that case's own numbered papers states the old value.</summary>
    private async Task<bool> CanCorrectTooAsync(
        CaseState other,
        CorrectStep command,
        CorrectionProposed proposal,
        FoundCase found,
        Viewer viewer
    )
    {
        var decision = await dryRuns.TryAsync(other, command);
        // a proposal is carried out by the officer who agrees, with that officer's rights
        if (decision is Refused { Refusal: var refusal })
            return !proposal.To.IsEmpty && refusal.Code == Refusal.NotAllowed.Code;
        var events = ((Accepted)decision).Events;
        if (events.OfType<StepCorrected>().FirstOrDefault() is not { } corrected)
            return !proposal.To.IsEmpty;

        var ownPapers = other.Papers.Where(paper => !paper.Lapsed).Except(found.State.Papers).ToArray();
        if (ownPapers.Length == 0)
            return true;
        if (await cases.FindAsync(viewer.ForReads(), other.Id) is not { } history)
            return false;
        var papersToCorrect = await affectedPapers.OfAsync(new(corrected, [], []), history, viewer);
        return !papersToCorrect.Exists(affected => ownPapers.Any(paper => paper.Number == affected.Paper.Number));
    }

    private static string Named(string[] cases) =>
        string.Join(", ", cases.Take(MaxNamed)) + (cases.Length > MaxNamed ? ", …" : "");

    private static JsonElement ValuesOf(string[] fields, JsonElement form) =>
        JsonSerializer.SerializeToElement(
            fields.ToDictionary(
                field => field,
                field => form.TryGetProperty(field, out var value) ? value : (JsonElement?)null
            )
        );

    private static string OnlyInOwnCase(ViewContext context) =>
        context.Say(
            "Khi làm lại bước, thông tin chung của cuộc họp chỉ đổi trong hồ sơ này. Muốn sửa cho cả cuộc họp, đồng chí quay lại và sửa riêng mục đó trước.",
            "Redoing the step changes the meeting details in this case only. To change them for the whole "
                + "meeting, go back and correct just those details first."
        );

    private static IEnumerable<string> Describe(string[] following, string[] skipped, ViewContext context)
    {
        if (following.Length > 0)
            yield return context.Say(
                $"Sửa luôn cho {following.Length} hồ sơ khác của cùng cuộc họp: {Named(following)}.",
                $"Other cases from the same meeting that will also be corrected ({following.Length}): {Named(following)}."
            );
        if (skipped.Length > 0)
            yield return context.Say(
                $"Không sửa cùng lúc được cho: {Named(skipped)}. Nếu cần, đồng chí sửa trong từng hồ sơ đó.",
                $"These cases cannot be corrected at the same time: {Named(skipped)}. If necessary, correct each one separately."
            );
        yield return context.Say(
            "Biên bản của cuộc họp sẽ ghi rõ chỗ đã sửa. Đề nghị in lại.",
            "The minutes will show what was corrected. Print them again."
        );
    }
}
