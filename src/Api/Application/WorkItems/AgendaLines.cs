using System.Text.Json.Serialization;
using Procedures.Api.Application.Forms;
using Procedures.Api.Application.Viewing;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Work of another case that waits for a meeting, as a line of its agenda.</summary>
/// <param name="Id">of the work item</param>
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

/// <summary>A value that is already in the form of a work item on the agenda.</summary>
/// <param name="IsRead">it is a text, to be read out</param>
public sealed record ToTellView(string Label, string Words, bool IsRead);

/// <summary>
/// Fills in the work on a meeting's agenda from the meeting's form. The day, place, chair and attendance are typed only once, in that form.
/// Pure.
/// </summary>
internal static class AgendaLines
{
    /// <summary>A longer text is shown below its line, not in the line's name.</summary>
    private const int MostInName = 200;

    // the fields that are copied from the meeting; every meeting has these ids
    private static readonly string[] Same =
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

    public static AgendaLineView Of(WorkItemView work)
    {
        var left = work
            .Form.Fields.Where(field =>
                field is { Required: true, Shown: true, ReadOnly: false, Value: null } && !IsSaid(work, field)
            )
            .ToArray();
        var asks = left is [{ Type: FieldType.Text or FieldType.LongText or FieldType.Number } only] ? only : null;
        var papers = Lacking(work);
        // a meeting must not show what only a circle may know
        FieldView[] known = work.IsRestricted
            ? []
            :
            [
                .. work.Form.Fields.Where(field =>
                    field
                        is {
                            ReadOnly: true,
                            Shown: true,
                            Private: false,
                            Type: not FieldType.File,
                            ValueWords.Length: > 0
                        }
                ),
            ];
        // a line about the cell itself is named by its topic, because the cell's own name would add nothing
        var about =
            work.Case.Subject is { Kind: Subject.OrganisationKind, About: null } own
            && own.Id == work.Case.Organisation.Id
                ? known.FirstOrDefault(field => field is { Type: FieldType.Text, ValueWords.Length: <= MostInName })
                : null;
        return new AgendaLineView(
            work.Id,
            $"{work.Step.Name}: {about?.ValueWords ?? work.Case.Subject.Name} ({work.Case.Number})",
            asks,
            work.IsRestricted
                || left.Length + papers.Length > (asks is null && left.Length > 0 ? 0 : 1)
                || !IsStraight(work)
        )
        {
            IsRestricted = work.IsRestricted,
            Paper =
                papers is [var paper] ? paper.Name
                : work.OwnPapers is [var printed, ..] ? printed
                : null,
            Answer = work is { FindsOutcome: false, Outcomes: [var first, _, ..] } ? first.Label : null,
            ToTell =
            [
                .. known
                    .Where(field => field != about)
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
            if ((Said(work, field, meeting) ?? field.Value) is { } value)
                data[field.Id] = JsonNode.Parse(value.GetRawText());
        // the work was done within another meeting
        if (work.Form.Fields.Any(field => field.Id == MeetingFields.Combined))
            data[MeetingFields.Combined] = true;
        return data;
    }

    /// <param name="note">the answer to what the line asks</param>
    public static CompleteRequest Completion(WorkItemView work, JsonElement meeting, string? note)
    {
        var data = Fill(work, meeting);
        if (Of(work).Asks is { } asks)
            data[asks.Id] = note;
        var papers = Lacking(work).ToDictionary(line => line.Code, _ => new DossierTickRequest(DossierState.Checked));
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

    private static bool IsSaid(WorkItemView work, FieldView field) =>
        field.Id == work.EventDate || field.Id == MeetingFields.Combined || Same.Contains(field.Id);

    private static JsonElement? Said(WorkItemView work, FieldView field, JsonElement meeting)
    {
        var said =
            field.Id == work.EventDate ? MeetingFields.MeetingDate
            : Same.Contains(field.Id) ? field.Id
            : null;
        return
            said is not null
            && meeting.ValueKind == JsonValueKind.Object
            && meeting.TryGetProperty(said, out var value)
            && value.ValueKind != JsonValueKind.Null
            ? value
            : null;
    }

    /// <summary>Returns the papers that the first outcome needs and that nobody has checked.</summary>
    private static DossierLineView[] Lacking(WorkItemView work) =>
        work.FindsOutcome || work.Outcomes is not [var first, ..]
            ? []
            :
            [
                .. work.Dossier.Where(line =>
                    line.State != DossierState.Checked && first.DossierNeeded.Contains(line.Code)
                ),
            ];

    /// <summary>Whether the work has one normal outcome that needs neither a choice nor a reason.</summary>
    private static bool IsStraight(WorkItemView work) =>
        work.FindsOutcome
        || work.Outcomes is [var first, ..]
            && (work.Outcomes.Count == 1 || !work.Decides)
            && !first.CommentRequired
            && first.ReturnsTo.Count == 0;
}
