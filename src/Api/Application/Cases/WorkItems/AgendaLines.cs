using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Work of another case that waits for a meeting, as a line of its agenda.</summary>
/// <param name="Id">of the task</param>
/// <param name="Item">what the line is called; a row of the meeting's field "lines" with these words and "done" completes the work together with the meeting</param>
/// <param name="Asks">the one field that the meeting does not supply, answered in the row's "note"; null if a tick is enough</param>
/// <param name="IsAlone">the work is recorded on its own page, because it needs more input or must not appear in the meeting's case</param>
public sealed record AgendaLineView(string Id, string Item, FieldView? Asks, bool IsAlone)
{
    /// <summary>The name of the one paper that the work needs. Ticking the line confirms that the paper is there.</summary>
    public string? Paper { get; init; }

    /// <summary>Which of several answers the tick gives; null: there is only one.</summary>
    public string? Answer { get; init; }

    /// <summary>What is presented to the meeting, such as a text to read out or an answer that was received.</summary>
    public IReadOnlyList<ToTellView> ToTell { get; init; } = [];

    [JsonIgnore]
    public bool IsRestricted { get; init; }

    /// <summary>A tick implies nothing more: no field to fill in, no paper, and no choice among answers.</summary>
    [JsonIgnore]
    public bool IsPlain => this is { Asks: null, Paper: null, Answer: null };
}

/// <summary>A value that is already in the form of a task on the agenda.</summary>
/// <param name="IsRead">it is a text, to be read out</param>
public sealed record ToTellView(string Label, string Words, bool IsRead);

/// <summary>
/// Fills in the work on a meeting's agenda from the meeting's form. The day, place, chair and attendance are typed only once, in that form.
/// Pure.
/// </summary>
internal static class AgendaLines
{
    /// <summary>A longer text is shown below its line, not in the line's name.</summary>
    private const int MaxTopicLength = 200;

    // the fields that are copied from the meeting; every meeting has these ids
    private static readonly string[] CopiedFields =
    [
        MeetingFields.Place,
        MeetingFields.Chair,
        MeetingFields.MinutesTaker,
        MeetingFields.MinutesKeptAt,
        MeetingFields.EndedOn,
        MeetingFields.Roll,
        MeetingFields.Rest,
        MeetingFields.Length,
    ];

    public static AgendaLineView Build(WorkItemView work)
    {
        var missing = work
            .Form.Fields.Where(field =>
                field is { Required: true, Shown: true, ReadOnly: false, Value: null } && !IsFromMeeting(work, field)
            )
            .ToArray();
        var noteField = missing is [{ Type: FieldType.Text or FieldType.LongText or { Kind.IsNumeric: true } } only]
            ? only
            : null;
        var papers = UncheckedPapers(work);
        // a meeting must not show restricted data
        FieldView[] readOnlyFields = work.IsRestricted ? [] : [.. work.Form.Fields.Where(IsPresented)];
        // a line about the cell itself is named by its topic, because the cell's own name would add nothing
        var topic =
            work.Case.Subject is { Kind: Subject.OrganisationKind, About: null } subject
            && subject.Id == work.Case.Organisation.Id
                ? readOnlyFields.FirstOrDefault(field =>
                    field is { Type: FieldType.Text, ValueWords.Length: <= MaxTopicLength }
                )
                : null;
        // a line takes one note or one paper, but not both
        var fitsOnLine = (missing.Length == 0 || noteField is not null) && missing.Length + papers.Length <= 1;
        var printedPaper = work.OwnPapers is [var printed, ..] ? printed : null;
        return new AgendaLineView(
            work.Id,
            $"{work.Step.Name}: {topic?.ValueWords ?? work.Case.Subject.Name} ({work.Case.Number})",
            noteField,
            IsAlone: work.IsRestricted || !fitsOnLine || !HasDefaultOutcome(work)
        )
        {
            IsRestricted = work.IsRestricted,
            Paper = papers is [var paper] ? paper.Name : printedPaper,
            Answer = work is { FindsOutcome: false, Outcomes: [var first, _, ..] } ? first.Label : null,
            ToTell =
            [
                .. readOnlyFields
                    .Where(field => field != topic)
                    .Select(field => new ToTellView(field.Label, field.ValueWords!, field.Type == FieldType.LongText)),
            ],
        };
    }

    /// <summary>Returns the work's form filled with the meeting's data. Other fields keep their initial values.</summary>
    /// <param name="meeting">the values of the meeting's form</param>
    public static JsonObject Fill(WorkItemView work, JsonElement meeting)
    {
        var data = new JsonObject();
        foreach (var field in work.Form.Fields.Where(field => !field.ReadOnly))
            if ((ValueFromMeeting(work, field, meeting) ?? field.Value) is { } value)
                data[field.Id] = JsonNode.Parse(value.GetRawText());
        // the work was done within another meeting
        if (work.Form.Fields.Any(field => field.Id == MeetingFields.Combined))
            data[MeetingFields.Combined] = true;
        return data;
    }

    /// <param name="note">the answer to what the line asks</param>
    public static CompleteRequest BuildCompleteRequest(WorkItemView work, JsonElement meeting, string? note)
    {
        var data = Fill(work, meeting);
        if (Build(work).Asks is { } noteField)
            data[noteField.Id] = note;
        var papers = UncheckedPapers(work)
            .ToDictionary(line => line.Code, _ => new DossierTickRequest(DossierState.Checked));
        return new CompleteRequest(
            work.FindsOutcome ? null : work.Outcomes[0].Id,
            JsonSerializer.SerializeToElement(data),
            papers,
            null,
            null,
            work.Version
        )
        {
            OnSheet = true,
        };
    }

    private static bool IsPresented(FieldView field) =>
        field is { ReadOnly: true, Shown: true, Private: false, Type: not FieldType.File, ValueWords.Length: > 0 };

    private static bool IsFromMeeting(WorkItemView work, FieldView field) =>
        field.Id == work.EventDate || field.Id == MeetingFields.Combined || CopiedFields.Contains(field.Id);

    private static JsonElement? ValueFromMeeting(WorkItemView work, FieldView field, JsonElement meeting)
    {
        if (field.Id == work.EventDate)
            return FieldViews.GetValue(meeting, MeetingFields.MeetingDate);
        return CopiedFields.Contains(field.Id) ? FieldViews.GetValue(meeting, field.Id) : null;
    }

    /// <summary>Returns the papers that the first outcome needs and that nobody has checked.</summary>
    private static DossierLineView[] UncheckedPapers(WorkItemView work) =>
        work.FindsOutcome || work.Outcomes is not [var first, ..]
            ? []
            :
            [
                .. work.Dossier.Where(line =>
                    line.State != DossierState.Checked && first.DossierNeeded.Contains(line.Code)
                ),
            ];

    /// <summary>Whether the work has one normal outcome that needs neither a choice nor a reason.</summary>
    private static bool HasDefaultOutcome(WorkItemView work) =>
        work.FindsOutcome
        || work.Outcomes is [var first, ..]
            && (work.Outcomes.Count == 1 || !work.Decides)
            && !first.CommentRequired
            && first.ReturnsTo.Count == 0;
}
