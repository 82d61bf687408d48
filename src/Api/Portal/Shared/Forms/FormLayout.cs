using Procedures.Api.Application.Cases.Forms;
using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

internal enum FieldPlace
{
    /// <summary>An open input.</summary>
    Asked,

    /// <summary>The value is shown as text, and can be changed after a tap.</summary>
    Known,

    /// <summary>Optional and empty.</summary>
    Folded,

    /// <summary>It does not apply.</summary>
    Absent,
}

internal sealed record PlacedField(FieldView Field, FieldPlace Place);

/// <summary>Decides where a form shows each field. A form asks only for what is missing.</summary>
internal static class FormLayout
{
    private const int MaxUnfoldedFields = 2;

    /// <param name="asksMore">the page has questions besides these fields</param>
    public static IReadOnlyList<PlacedField> Arrange(IEnumerable<FieldView> fields, FormErrors errors, bool asksMore)
    {
        PlacedField[] placed =
        [
            .. fields.Select(WithOnlyOption).Select(field => new PlacedField(field, PlaceOf(field, errors))),
        ];
        if (asksMore || placed.Any(entry => entry.Place == FieldPlace.Asked))
            return placed;
        var unfolded = MainFields(placed).ToArray();
        return [.. placed.Select(entry => unfolded.Contains(entry) ? entry with { Place = FieldPlace.Asked } : entry)];
    }

    /// <summary>A form that requires nothing still shows what it is for: its few optional fields, or else its first list.</summary>
    private static IEnumerable<PlacedField> MainFields(PlacedField[] placed)
    {
        var shown = placed
            .Where(entry => entry.Place != FieldPlace.Absent && entry.Field.Id != StepDay.FieldId)
            .ToArray();
        if (
            shown.Length <= MaxUnfoldedFields
            && shown.All(entry => entry is { Place: FieldPlace.Folded, Field.MayBeDemanded: false })
        )
            return shown;
        return shown.Where(entry => entry is { Place: FieldPlace.Folded, Field.Type: FieldType.Repeat }).Take(1);
    }

    public static FieldPlace PlaceOf(FieldView field, FormErrors errors)
    {
        if (!field.Shown)
            return FieldPlace.Absent;
        if (errors.HasAt(field.Id) || field.IsGuess)
            return FieldPlace.Asked;
        if (!FormJson.HasContent(field.Value))
            return PlaceOfEmpty(field);
        var isUnchanged = field.ReadOnly || FormJson.AreSame(field.Value, field.Given);
        return isUnchanged && FitsInLine(field) ? FieldPlace.Known : FieldPlace.Asked;
    }

    private static FieldPlace PlaceOfEmpty(FieldView field)
    {
        if (field.ReadOnly)
            return FieldPlace.Absent;
        return field.Required || field.IsExpected ? FieldPlace.Asked : FieldPlace.Folded;
    }

    private static bool FitsInLine(FieldView field) =>
        field
            is {
                ValueWords.Length: > 0,
                Type: not (FieldType.LongText or FieldType.Repeat or FieldType.Scores or FieldType.File)
            };

    /// <summary>A required choice with one option is filled in automatically.</summary>
    private static FieldView WithOnlyOption(FieldView field)
    {
        if (field is not { Type: FieldType.Choice, Required: true, Options: [var only] })
            return field;
        var value = JsonSerializer.SerializeToElement(only.Id);
        var canPrefill = field.Value is null || FormJson.AreSame(field.Value, value);
        return canPrefill ? field with { Value = value, Given = value, ValueWords = only.Label } : field;
    }
}
