using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>Turns recorded values into text. People, organisations and rows of earlier steps are shown by name.</summary>
/// <param name="people">the names of the members in the forms, by the number of the entry that holds the form</param>
/// <param name="namesakesAt">returns, for an entry's number, the names that distinguish members with the same
/// name</param>
/// <param name="case">people who have work in this case may see private values</param>
internal sealed class FieldWords(
    RecordedContent recorded,
    ViewContext context,
    IReadOnlyDictionary<int, IReadOnlyDictionary<PersonId, string>> people,
    Func<int, DistinctNames> namesakesAt,
    CaseState @case
)
{
    private const int UnmaskedLength = 4;
    private const string Mask = "••••";

    /// <summary>Returns the field's value as text; empty if it has no value.</summary>
    public string Format(Field field, JsonElement data, StepSubmission submission)
    {
        if (FieldViews.GetValue(data, field.Id) is not { } value)
            return "";
        var isHidden = IsHidden(field, submission);
        // even the last letters of a name can identify a person
        if (isHidden && field is { Type: FieldType.Member or FieldType.File } or { OptionsFrom: not null })
            return Mask;
        if (field.Type == FieldType.Member && Value.From(value).Number is { } id)
            return NameOf(new PersonId((int)id), submission);
        if (
            submission.IsAtSitting
            && field.Id == VoteSheetFields.Form
            && value.ToString() == VoteSheetFields.MemberCard
        )
        {
            var step = submission.Definition.Nodes.GetValueOrDefault(submission.Step) as HumanStep;
            return context.Say(VoteSheetFields.OpenVoteNameAtSitting(step));
        }
        if (field.OptionsFrom is { } from && ChoiceLabel(from, value, submission) is { } chosen)
            return chosen;
        var atEntry = context with { NamedAt = submission.Entry.At };
        var words = FieldViews.Build([field], FormSources.None with { Values = data }, atEntry)[0].ValueWords ?? "";
        return isHidden ? Masked(words) : words;
    }

    public string TotalOf(Field table, Field column, StepSubmission submission)
    {
        if (!column.HasTotal || IsHidden(column, submission) || submission.GetValue(table.Id) is not { } rows)
            return "";
        var total = new Dictionary<string, JsonElement> { [column.Id] = ColumnTotals.Sum(column, rows) };
        return Format(column, JsonSerializer.SerializeToElement(total), submission);
    }

    public bool IsHidden(Field field, StepSubmission submission) =>
        field.Private && !PrivateFields.MaySee(context.Viewer.Person, submission.Entry.Person, @case);

    /// <summary>Masks a value, leaving enough to distinguish two papers: "••••0014".</summary>
    private static string Masked(string words) =>
        words.Length == 0 ? ""
        : words.Length > 2 * UnmaskedLength ? $"{Mask}{words[^UnmaskedLength..]}"
        : Mask;

    private string NameOf(PersonId person, StepSubmission submission)
    {
        var name = people.GetValueOrDefault(submission.Entry.Number)?.GetValueOrDefault(person);
        return namesakesAt(submission.Entry.Number).GetName(person, name ?? context.BareNameOf(person));
    }

    /// <summary>A choice from the lines of the dossier, or from the rows of an earlier step: "Lê Văn Tâm – Thôn 3".</summary>
    private string? ChoiceLabel(string from, JsonElement value, StepSubmission submission)
    {
        var id = Value.From(value).Print();
        if (from == "dossier-codes")
            return context.Say(submission.Definition.DossierLine(id)?.Name ?? new Text("Giấy tờ khác", "Other paper"));
        if (
            from.Split('.') is not [var step, var repeat]
            || !int.TryParse(id, CultureInfo.InvariantCulture, out var number)
        )
            return null;
        if (step == "from")
            step = submission.From ?? "";
        var source = recorded
            .Steps.SelectMany(recordedStep => recordedStep.Submissions)
            .Where(earlier => earlier.Step == step && earlier.Entry.Number < submission.Entry.Number)
            .MaxBy(earlier => earlier.Entry.Number);
        if (source is null || FieldViews.RowAt(source.Data, repeat, number - 1) is not { } row)
            return null;
        var list = source.Fields.FirstOrDefault(field => field.Id == repeat);
        if (list is not null && IsHidden(list, source))
            return Mask;
        var columns = list?.Fields ?? [];
        return string.Join(
            " – ",
            columns.Select(column => Format(column, row, source)).Where(words => words.Length > 0).Take(2)
        );
    }
}
