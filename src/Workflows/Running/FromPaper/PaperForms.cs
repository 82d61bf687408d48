using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Adapts the form of a step for an entry from paper. The form asks for the date, does not prefill today's date or the
/// next number, and does not require text that is only the paper's wording.
/// </summary>
internal static class PaperForms
{
    private static readonly Field DayField = new(
        StepDay.FieldId,
        FieldType.Date,
        new("Ngày thực hiện", "Date of this step")
    );

    public static HumanStep AdaptStep(HumanStep step, Definition definition)
    {
        var hasDay = step.EventDate is not null || step.Issues is { Rows: not null, DateField: not null };
        if (!hasDay)
            step = step with
            {
                Fields = [.. step.Fields.Where(field => field.Id != DayField.Id), DayField],
                EventDate = DayField.Id,
            };
        var namesRead = NamesReadIn(definition);
        return step with { Fields = [.. step.Fields.Select(AdaptField)] };

        Field AdaptField(Field field)
        {
            field = WithoutGuess(field, step.Issues?.NumberField);
            if (field.Id == step.EventDate)
                return field with { Required = !field.ReadOnly };
            return IsOnlyWording(field) ? field with { Required = false, RequiredWhen = null } : field;
        }

        // the first form's text stays required because it says whom the case is about; so does a paper's number
        bool IsOnlyWording(Field field) =>
            field.Type is FieldType.Text or FieldType.LongText
            && !step.Opens
            && field.Id != step.Issues?.NumberField
            && !namesRead.Contains(field.Id);
    }

    /// <summary>Today's date and the book's next number say nothing about an older paper.</summary>
    private static Field WithoutGuess(Field field, string? numberField)
    {
        var dependsOnToday =
            field.Prefill?.References.Any(reference => reference.Name is "today" or "register.nextNumber") == true;
        return field with
        {
            Prefill = dependsOnToday && !field.ReadOnly ? null : field.Prefill,
            Help = field.Id == numberField ? new("Như ghi trên bản giấy.", "As on the paper.") : field.Help,
            Fields = [.. field.Fields.Select(column => WithoutGuess(column, numberField))],
        };
    }

    /// <summary>Returns every part of every path that a condition, a term or an effect reads. A prefill decides nothing.</summary>
    private static HashSet<string> NamesReadIn(Definition definition)
    {
        var mentions = definition.Nodes.Values.SelectMany(Mentions.List).Concat(Mentions.ListInSpans(definition));
        var references = mentions
            .Where(mention => !mention.Path.EndsWith(".prefill", StringComparison.Ordinal))
            .SelectMany(mention => mention.References)
            .Concat(definition.Terms.Values.SelectMany(term => term.References));
        var paths = references
            .Where(reference => !reference.IsRule)
            .Select(reference => reference.Name)
            .Append(definition.Title ?? "");
        return [.. paths.SelectMany(path => path.Split('.'))];
    }
}
