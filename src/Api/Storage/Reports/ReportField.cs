using System.Runtime.CompilerServices;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Steps;

namespace Procedures.Api.Storage.Reports;

/// <summary>How a report reads, compares and shows a value. The numbers are stored.</summary>
public enum ReportType
{
    Number = 0,
    Date = 1,
    Choice = 2,
    Choices = 3,
    Text = 4,
    Member = 5,
}

/// <summary>A field of a form that reports may show.</summary>
/// <param name="Path">"step.field", or "step.table.column-total"</param>
/// <param name="Field">for a total, the column</param>
public sealed record ReportField(string Path, HumanStep Step, Field Field, Text Label, ReportType Type)
{
    private static readonly ConditionalWeakTable<Definition, FieldsOfVersion> ByVersion = [];

    /// <param name="Hidden">the paths of private fields, and of all fields of restricted steps</param>
    private sealed record FieldsOfVersion(ReportField[] Shown, HashSet<string> Hidden, bool HidesAge);

    /// <summary>The fields of one version, in the order of its workflow.</summary>
    public static IReadOnlyList<ReportField> List(Definition version) => ByVersion.GetValue(version, Classify).Shown;

    public static bool IsHiddenIn(Definition version, string path) =>
        ByVersion.GetValue(version, Classify).Hidden.Contains(path);

    /// <summary>
    /// Checks whether a private field is prefilled with the subject's date of birth. The age is then hidden, because it
    /// would reveal that date.
    /// </summary>
    public static bool HidesAge(Definition version) => ByVersion.GetValue(version, Classify).HidesAge;

    private static bool HasPrivateBirthDate(Definition version) =>
        version
            .HumanSteps.SelectMany(step => step.Fields)
            .Any(field => field.HoldsPrivate() && field.Prefill is PathTerm { Path: "subject.birthDate" });

    /// <summary>Returns null if the form has no value for the field.</summary>
    internal ReportedValue? ValueIn(JsonElement form)
    {
        var value = Value.GetValue(form, Path[(Step.Id.Length + 1)..]);
        var number = Type switch
        {
            ReportType.Number => value.Number,
            ReportType.Date => value.Day?.DayNumber,
            _ => null,
        };
        var text = Type is ReportType.Number or ReportType.Date ? null : TextOf(form.Property(Field.Id));
        return number is null && string.IsNullOrEmpty(text) ? null : new(Path, Type, number, text);
    }

    private static string? TextOf(JsonElement? value) =>
        value?.ValueKind switch
        {
            JsonValueKind.String => value.Value.GetString(),
            JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False => value.Value.GetRawText(),
            JsonValueKind.Array => string.Join(
                ReportedValue.Separator,
                value.Value.EnumerateArray().Select(item => TextOf(item))
            ),
            _ => null,
        };

    private static FieldsOfVersion Classify(Definition version)
    {
        var shown = new List<ReportField>();
        var hidden = new HashSet<string>();
        var steps = version
            .HumanSteps.OrderBy(step => version.Layout.Spots.GetValueOrDefault(step.Id).Y)
            .ThenBy(step => version.Layout.Spots.GetValueOrDefault(step.Id).X)
            .ThenBy(step => step.Id, StringComparer.Ordinal);
        foreach (var step in steps)
        foreach (var field in step.Fields)
        {
            // a field that is asked only because of a sanction would reveal the sanction
            var revealsSanction = !ReferenceEquals(SanctionWords.WithNeutralLabel(field, version), field);
            var isHidden = step.Class.IsNeedToKnow() || field.Private || field.Identity || revealsSanction;
            foreach (var candidate in CandidatesOf(step, field))
                if (isHidden || candidate.Field.HoldsPrivate())
                    hidden.Add(candidate.Path);
                else
                    shown.Add(candidate);
        }
        return new([.. shown], hidden, HasPrivateBirthDate(version));
    }

    private static IEnumerable<ReportField> CandidatesOf(HumanStep step, Field field)
    {
        var path = $"{step.Id}.{field.Id}";
        if (TypeOf(field) is { } type)
            yield return new(path, step, field, field.Label, type);
        foreach (var column in field.Fields.Where(column => column.HasTotal))
        {
            var totalPath = $"{path}.{column.Id}{ColumnTotals.Suffix}";
            yield return new(totalPath, step, column, ColumnTotals.LabelOf(field, column), ReportType.Number);
        }
    }

    /// <summary>
    /// Null for a field that does not fit into a table cell, and for a choice whose options differ from case to case.
    /// </summary>
    private static ReportType? TypeOf(Field field)
    {
        var hasCommonOptions = field.OptionsFrom is null || RuleChoices.RuleOf(field.OptionsFrom) is not null;
        return field.Type switch
        {
            FieldType.Number or FieldType.Money => ReportType.Number,
            FieldType.Date => ReportType.Date,
            FieldType.YesNo or FieldType.Organisation => ReportType.Choice,
            FieldType.Choice => hasCommonOptions ? ReportType.Choice : null,
            FieldType.MultiChoice => hasCommonOptions ? ReportType.Choices : null,
            FieldType.Text => ReportType.Text,
            FieldType.Member => ReportType.Member,
            FieldType.LongText or FieldType.File or FieldType.Repeat or FieldType.Scores => null,
        };
    }
}
