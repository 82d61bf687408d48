using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>The day on which a step happened. A step that prints a paper or changes the register always has a field for it.</summary>
public static class StepDay
{
    /// <summary>The id of the field that such a step gets if its workflow names no event date.</summary>
    public const string FieldId = "doneOn";

    private static readonly Field Field = new(FieldId, FieldType.Date, new("Ngày thực hiện", "Date of this step"))
    {
        Prefill = new PathTerm("today"),
    };

    /// <summary>Returns the day that a form gives for its step. Null: it gives none, so only the day of entry is known.</summary>
    public static DateOnly? Find(JsonElement form, HumanStep step)
    {
        var fields = step.Parts.Select(part => part.EventDate).Append(step.EventDate ?? FieldId).OfType<string>();
        return fields.Select(field => Value.GetValue(form, field).Day).LastOrDefault(day => day is not null)
            ?? DateOfLastPaper(form, step);
    }

    /// <summary>A step that issues a paper for each row of its form was done with the last of them.</summary>
    internal static DateOnly? DateOfLastPaper(JsonElement form, HumanStep step) =>
        step.Issues is { Rows: { } rows, DateField: { } field }
            ? Value.GetValue(form, rows).Items.OfType<ObjectValue>().Max(row => Value.GetValue(row.Json, field).Day)
            : null;

    /// <summary>Returns the step with a field for its day, if it needs one and has none.</summary>
    public static HumanStep AddTo(HumanStep step, Definition definition)
    {
        if (!NeedsField(step, definition))
            return step;
        return step with
        {
            Fields = step.Fields.Add(Field),
            EventDate = FieldId,
            Together = step.Together is { } sheet ? sheet with { Header = sheet.Header.Add(FieldId) } : null,
        };
    }

    private static bool NeedsField(HumanStep step, Definition definition)
    {
        // a paper that takes a number has its own date, and so has each part of a step
        if (step is not { EventDate: null, Issues: null, Parts.IsEmpty: true, IsUnattended: false, Campaign: null })
            return false;
        var prints = definition.Papers.Any(paper => paper.DateField is null && paper.Of.Contains(step.Id));
        return (prints || !step.Effects.IsEmpty) && step.Field(FieldId) is null;
    }
}
