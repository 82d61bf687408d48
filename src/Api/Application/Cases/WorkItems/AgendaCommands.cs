using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>The result of completing a task, with the lines of its agenda that could not be recorded.</summary>
public sealed record CompletionResult(CommandResult Result, IReadOnlyList<UnrecordedLine> Unrecorded);

/// <summary>
/// Completes work. For a meeting, the work ticked on its agenda is completed in the same commit, each as an ordinary completion in its own
/// case.
/// </summary>
[Singleton]
public sealed class AgendaCommands(
    WorkItemQueries work,
    WorkItemCommands commands,
    StepPreviews previews,
    RowPreviews rowPreviews
)
{
    public async Task<CompletionResult> CompleteAsync(
        Viewer viewer,
        WorkItemKey key,
        CompleteRequest request,
        Language language,
        Idempotency? idempotency = null
    )
    {
        var (lines, unrecorded) = await LinesAsync(viewer, key, request, language);
        var (result, refusals) = await commands.CompleteWithAsync(
            viewer,
            key,
            request,
            [.. lines.Select(line => (KeyOf(line.Line), line.Request))],
            idempotency
        );
        if (!result.IsDone)
            return new(result, []);
        foreach (var ((line, _), refusal) in lines.Zip(refusals))
            if (refusal is not null)
                unrecorded.Add(new(KeyOf(line), line.Item, refusal));
        return new(result, [.. unrecorded, .. result.Unrecorded]);
    }

    /// <summary>Prints the papers of the work, and those of the lines that would be completed with it.</summary>
    public async Task<StepPreview> PreviewAsync(
        Viewer viewer,
        WorkItemKey key,
        CompleteRequest request,
        Language language
    )
    {
        var preview = await previews.PreviewAsync(viewer, key, request, language);
        if (preview.Refusal is not null)
            return preview;
        var (lines, _) = await LinesAsync(viewer, key, request, language);
        var linePapers = await rowPreviews.PreviewAgendaAsync(
            viewer,
            lines.Select(line => (KeyOf(line.Line), line.Request)),
            language
        );
        return preview with { Papers = [.. preview.Papers, .. linePapers] };
    }

    /// <summary>Completes the work with the draft's content, because a confirmation page posts only the draft's version.</summary>
    public async Task<CompletionResult> CompleteDraftAsync(
        Viewer viewer,
        WorkItemKey key,
        int draftVersion,
        Language language
    ) =>
        await commands.RequestFromDraftAsync(viewer, key, draftVersion) is { } request
            ? await CompleteAsync(viewer, key, request, language)
            : new(CommandResult.Refused(Refusal.StaleVersion), []);

    /// <summary>Returns why ticked lines cannot be recorded, with the path of each row.</summary>
    public async Task<IReadOnlyList<(string Path, Text Sentence)>> ValidateLinesAsync(
        Viewer viewer,
        WorkItemView meeting,
        JsonElement data,
        Language language
    )
    {
        var errors = new List<(string, Text)>();
        foreach (var (row, line, note) in TickedLines(meeting, data))
            if (
                await work.WorkItemAsync(viewer, KeyOf(line), language) is { Mine: true } open
                && await commands.CheckAsync(viewer, KeyOf(line), AgendaLines.BuildCompleteRequest(open, data, note))
                    is { } refusal
            )
            {
                var sentences =
                    refusal.Errors.Count == 0 ? [refusal.Sentence] : refusal.Errors.SelectMany(error => error.Value);
                errors.AddRange(sentences.Distinct().Select(sentence => (PathOf(row), sentence)));
            }
        return errors;
    }

    /// <summary>Prefills the draft of work that has its own page with the meeting's data. An existing draft is not changed.</summary>
    public async Task PrepareAsync(Viewer viewer, WorkItemView meeting, string id, JsonElement data, Language language)
    {
        if (
            meeting.Lines.FirstOrDefault(line => line.Id == id) is not { } line
            || await work.WorkItemAsync(viewer, KeyOf(line), language) is not { Mine: true, DraftVersion: null } open
        )
            return;
        var initialValues = AgendaLines.Fill(open, data);
        // a vote also gets the number of people present
        if (
            open.Vote is not null
            && meeting.Sheet?.Numbers.FirstOrDefault(number => number.Id == VoteSheetFields.Present)
                is { Value: > 0 } present
        )
            initialValues[VoteSheetFields.Present] = present.Value;
        await commands.SaveDraftAsync(
            viewer,
            KeyOf(line),
            new DraftRequest(JsonSerializer.SerializeToElement(initialValues), 0)
        );
    }

    private static IEnumerable<(int Row, AgendaLineView Line, string? Note)> TickedLines(
        WorkItemView meeting,
        JsonElement data
    )
    {
        foreach (var (at, row) in Value.GetValue(data, MeetingFields.Lines).Items.Index())
            if (
                row is ObjectValue { Json: var typed }
                && IsTicked(row)
                && meeting.Lines.FirstOrDefault(line =>
                    !line.IsAlone && line.Item == Value.GetValue(typed, MeetingFields.Item).Print()
                )
                    is { } line
            )
                yield return (
                    at,
                    line,
                    Value.GetValue(typed, MeetingFields.Note) is { IsEmpty: false } note ? note.Print() : null
                );
    }

    private static bool IsTicked(Value line) =>
        line is ObjectValue { Json: var typed } && Value.GetValue(typed, MeetingFields.Done).YesNo == true;

    private static string PathOf(int row) => $"{MeetingFields.Lines}[{row}].{MeetingFields.Note}";

    private static WorkItemKey KeyOf(AgendaLineView line) => WorkItemKey.Parse(line.Id, null);

    /// <summary>
    /// Returns the ticked lines with their completion requests, and separately the lines that are no longer the viewer's work.
    /// </summary>
    private async Task<(
        List<(AgendaLineView Line, CompleteRequest Request)> Lines,
        List<UnrecordedLine> Unrecorded
    )> LinesAsync(Viewer viewer, WorkItemKey key, CompleteRequest request, Language language)
    {
        var lines = new List<(AgendaLineView, CompleteRequest)>();
        var unrecorded = new List<UnrecordedLine>();
        // Only a meeting has lines. A request for a meeting that was held names no outcome.
        if (
            request.Data is not { ValueKind: JsonValueKind.Object } data
            || !Value.GetValue(data, MeetingFields.Lines).Items.Any(IsTicked)
        )
            return (lines, unrecorded);
        if (
            !string.IsNullOrWhiteSpace(request.Outcome)
            || await work.WorkItemAsync(viewer, key, language) is not { } meeting
        )
            return (lines, unrecorded);
        foreach (var (_, line, note) in TickedLines(meeting, data).DistinctBy(ticked => ticked.Line.Id))
        {
            if (await work.WorkItemAsync(viewer, KeyOf(line), language) is { Mine: true } open)
            {
                var passages = RowTexts.ForAgendaLine(KeyOf(line), request.Passages);
                lines.Add((line, AgendaLines.BuildCompleteRequest(open, data, note) with { Passages = passages }));
            }
            else
                unrecorded.Add(new(KeyOf(line), line.Item, Refusal.NotYours));
        }
        return (lines, unrecorded);
    }
}
