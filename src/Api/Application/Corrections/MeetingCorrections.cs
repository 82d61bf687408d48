using Procedures.Api.Application.Printing;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Corrections;

/// <summary>What a correction does to the other cases of its meeting.</summary>
/// <param name="Words">say so to the viewer</param>
internal sealed record MeetingFollowUp(
    IReadOnlyList<(CaseId Case, Command Command)> Commands,
    IReadOnlyList<string> Words
);

/// <summary>A field at the head of a vote's sheet is one fact. Its correction also goes to the other cases on the same minutes.</summary>
public sealed class MeetingCorrections(
    ListedCases listed,
    CaseStore cases,
    CaseDryRun dryRuns,
    AffectedPapers affectedPapers
)
{
    private const int MostNamed = 10;

    internal async Task<MeetingFollowUp> OfAsync(CorrectionProposed proposal, FoundCase found, ViewContext context)
    {
        var correction = proposal.Correction;
        var minutes = CasePapers
            .Of(found.Entries, found.Definition, context)
            .Find(paper => paper.Entry == correction.Entry && ListMinutes.IsListMinutes(paper, found.Definition));
        if (minutes is null)
            return new([], []);

        var header = found.Definition.Step(correction.Step).Together?.CommonFields ?? [];
        var changed = FormFields.Differing(correction.Before, correction.Data).Intersect(header).ToArray();
        if (proposal.Reopens)
            return new([], changed.Length == 0 ? [] : [OnlyInOwnCase(context)]);

        var rows = await listed.OnAsync(minutes, found.State, found.Definitions, context.Viewer, context);
        var commands = new List<(CaseId Case, Command Command)>();
        var skipped = new List<string>();
        foreach (var row in rows.Where(row => row.State.Id != found.State.Id || row.Step != correction.Step))
        {
            var recorded = row.State.Written[row.Step].Data;
            var differing = changed.Intersect(FormFields.Differing(recorded, correction.Data)).ToArray();
            if (differing.Length == 0)
                continue;
            // a row with a value of its own, such as a stand-in, keeps it
            var shared = differing.Except(FormFields.Differing(recorded, correction.Before)).ToArray();
            var command = new CorrectStep(row.Step, ValuesOf(shared, correction.Data), correction.Reason)
            {
                By = Actors.At(context.Viewer, row.State.Organisation, context),
            };
            var follows =
                shared.Length > 0 && await CanCorrectTooAsync(row.State, command, proposal, found, context.Viewer);
            if (follows)
                commands.Add((row.State.Id, command));
            if (!follows || shared.Length < differing.Length)
                skipped.Add(PersonNames.Written(row.State.Subject.Name));
        }
        return new(commands, [.. Describe(commands.DistinctBy(next => next.Case).Count(), skipped, context)]);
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

    private static IEnumerable<string> Describe(int following, List<string> skipped, ViewContext context)
    {
        if (following > 0)
            yield return context.Say(
                $"Sửa luôn cho {following} hồ sơ khác của cùng cuộc họp.",
                $"Other cases from the same meeting that will also be corrected: {following}."
            );
        if (skipped.Count > 0)
        {
            var names = string.Join(", ", skipped.Take(MostNamed)) + (skipped.Count > MostNamed ? ", …" : "");
            yield return context.Say(
                $"Không sửa cùng lúc được cho: {names}. Nếu cần, đồng chí sửa trong từng hồ sơ đó.",
                $"These cases cannot be corrected at the same time: {names}. If necessary, correct each one "
                    + "separately."
            );
        }
        yield return context.Say(
            "Biên bản của cuộc họp sẽ ghi rõ chỗ đã sửa. Đề nghị in lại.",
            "The minutes will show what was corrected. Print them again."
        );
    }
}
