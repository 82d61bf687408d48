using System.Text.Json;
using Procedures.Api.Application.Access;
using Procedures.Api.Storage.WorkItems;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Records with a meeting the work that was ticked on its agenda: each is an ordinary completion of its own case.</summary>
public sealed class AgendaCommands(WorkItemQueries work, WorkItemCommands acts)
{
    /// <summary>Why ticked lines could not be recorded, by the path of their row.</summary>
    public async Task<IReadOnlyList<(string Path, Text Sentence)>> WrongAsync(Viewer viewer, WorkItemView meeting, JsonElement data, Language language)
    {
        var wrong = new List<(string, Text)>();
        foreach (var (row, line, note) in Ticked(meeting, data))
            if (await work.WorkItemAsync(viewer, KeyOf(line), language) is { Mine: true } open && await acts.CheckAsync(viewer, KeyOf(line), AgendaLines.Completion(open, data, note)) is { } refusal)
                wrong.AddRange(refusal.Errors.Count == 0 ? [(PathOf(row), refusal.Sentence)] : refusal.Errors.SelectMany(error => error.Value).Distinct().Select(sentence => (PathOf(row), sentence)));
        return wrong;
    }

    /// <summary>Once the meeting is recorded. What somebody else has done meanwhile, or what is refused now, stays as it is in its own case.</summary>
    /// <param name="meeting">as it was before</param>
    /// <returns>how many were recorded</returns>
    public async Task<int> CompleteAsync(Viewer viewer, WorkItemView meeting, JsonElement data, Language language)
    {
        var done = 0;
        foreach (var (_, line, note) in Ticked(meeting, data))
            if (await work.WorkItemAsync(viewer, KeyOf(line), language) is { Mine: true } open && (await acts.CompleteAsync(viewer, KeyOf(line), AgendaLines.Completion(open, data, note))).IsDone) done++;
        return done;
    }

    /// <summary>Work with a page of its own starts there with what the meeting says; what somebody has typed already is left alone.</summary>
    public async Task PrepareAsync(Viewer viewer, WorkItemView meeting, string id, JsonElement data, Language language)
    {
        if (meeting.Lines.FirstOrDefault(line => line.Id == id) is not { } line || await work.WorkItemAsync(viewer, KeyOf(line), language) is not { Mine: true, DraftVersion: null } open) return;
        var start = AgendaLines.Fill(open, data);
        // of a vote, how many are there to vote
        if (open.Vote is not null && meeting.Sheet?.Numbers.FirstOrDefault(number => number.Id == VoteSheetFields.Present) is { Value: > 0 } present) start[VoteSheetFields.Present] = present.Value;
        await acts.SaveDraftAsync(viewer, KeyOf(line), new DraftRequest(JsonSerializer.SerializeToElement(start), 0));
    }

    private static IEnumerable<(int Row, AgendaLineView Line, string? Note)> Ticked(WorkItemView meeting, JsonElement data)
    {
        foreach (var (at, row) in Value.At(data, MeetingFields.Lines).Items.Index())
            if (row is ObjectValue { Json: var typed } && Value.At(typed, MeetingFields.Done).YesNo == true
                && meeting.Lines.FirstOrDefault(line => !line.IsAlone && line.Item == Value.At(typed, MeetingFields.Item).Print()) is { } line)
                yield return (at, line, Value.At(typed, MeetingFields.Note) is { IsEmpty: false } note ? note.Print() : null);
    }

    private static string PathOf(int row) => $"{MeetingFields.Lines}[{row}].{MeetingFields.Note}";

    private static WorkItemKey KeyOf(AgendaLineView line) => WorkItemKey.TryParse(line.Id, out var key) ? key : throw new InvalidOperationException($"{line.Id} is no work item.");
}
