using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>Names the paths that a formula at one place of a workflow reads.</summary>
/// <param name="rows">the repeating group whose columns the formula reads</param>
internal sealed class PathNames(WorkflowPart place, ChangeContext context, Field? rows)
{
    /// <summary>What every step or interrupt records beside its fields.</summary>
    private static readonly Dictionary<string, Text> RecordedValueNames = new()
    {
        ["outcome"] = new("Kết quả", "Outcome"),
        ["eventDate"] = new("Ngày thực hiện", "Event date"),
        ["handler"] = new("Tổ chức đã xử lý", "Handling organisation"),
        ["grade"] = new("Mức được chọn", "Resulting grade"),
        ["on"] = new("Ngày", "Date"),
        ["reason"] = new("Lý do", "Reason"),
    };

    /// <summary>Paths whose second segment is a step.</summary>
    private static readonly Dictionary<string, Text> StepPathNames = new()
    {
        ["visits"] = new("Số lần thực hiện", "Times completed"),
        ["opened"] = new("Ngày giao việc", "Assigned on"),
        ["from"] = new("Bước liền trước", "Previous step"),
        ["deadline"] = new("Ngày đến hạn", "Due date"),
    };

    private Definition Workflow => place.Workflow;

    /// <summary>The step or interrupt that holds the formula.</summary>
    private string Owner =>
        (place.Step ?? place.Upwards.FirstOrDefault(part => part.Parent?.Key == "interrupts"))?.Key ?? "";

    /// <returns>null if the path has no name</returns>
    public Text? NameOf(string path)
    {
        var names = path.Split('.');
        if (FieldAt(path) is { } field)
        {
            var label = LabelOfField(field, names);
            return names.Length > 1 && names[0] != Owner ? PrefixWithStep(names[0], label) : label;
        }
        if (SystemPaths.Find(path, context.Roles) is { } known)
            return known.Label;
        return names switch
        {
            ["terms", var term] => Workflow.TermNames.GetValueOrDefault(term) ?? new(term),
            [var head, var step, ..] when StepPathNames.TryGetValue(head, out var name) && LabelOf(step) is not null =>
                PrefixWithStep(step, name),
            [var step, var value] when LabelOf(step) is not null => PrefixWithStep(
                step,
                RecordedValueNames.GetValueOrDefault(value) ?? ResultOf(step, value) ?? new(value)
            ),
            _ when context.NameOfRule(path) is { } rule => rule,
            [var step, _, ..] when LabelOf(step) is not null => ResultOf(step, string.Join('.', names[1..]))
                is { } result
                ? PrefixWithStep(step, result)
                : NamedField.LabelOf(Workflow, path),
            _ => null,
        };
    }

    /// <summary>The total of a column is named with its table.</summary>
    private Text LabelOfField(Field field, string[] names) =>
        names is [_, .., var last]
        && last == field.Id + ColumnTotals.Suffix
        && FieldAt(string.Join('.', names[..^1])) is { } table
            ? ColumnTotals.LabelOf(table, field)
            : field.Label;

    /// <summary>Names what the kind of a step computes.</summary>
    private Text? ResultOf(string step, string path) =>
        StepOf(step)?.Paths.FirstOrDefault(result => result.Path == path)?.Label;

    /// <summary>Names a value with which a path is compared.</summary>
    public Text OptionOf(string path, string id)
    {
        var option = path.Split('.') switch
        {
            ["outcome"] => StepOf(Owner)?.Outcome(id)?.Label,
            [var step, "outcome"] => StepOf(step)?.Outcome(id)?.Label,
            ["from", _] => LabelOf(id),
            _ => FieldAt(path)?.Options.FirstOrDefault(candidate => candidate.Id == id)?.Label,
        };
        return option ?? new(id);
    }

    public Field? FieldAt(string path)
    {
        var names = path.Replace("[]", "", StringComparison.Ordinal).Split('.');
        if (names.Length > 1 && FieldsOf(names[0]) is { IsEmpty: false } fields)
            return NamedField.FindIn(fields, names.AsSpan(1));
        var ownerFields = FieldsOf(Owner);
        return NamedField.FindIn(
            [.. rows?.Fields ?? [], .. ownerFields, .. ownerFields.SelectMany(field => field.Fields)],
            names
        );
    }

    /// <summary>The name of a step, an interrupt or a span.</summary>
    public Text? LabelOf(string id) =>
        NamedField.StepLabel(Workflow, id) ?? Workflow.Spans.FirstOrDefault(span => span.Id == id)?.Name;

    /// <summary>Many steps have a field such as "Ngày họp", so it is named with its step.</summary>
    private Text PrefixWithStep(string step, Text name) =>
        LabelOf(step) is { } label ? new($"{label.Vi} › {name.Vi}", $"{label.En} › {name.En}") : name;

    private HumanStep? StepOf(string id) => Workflow.Nodes.GetValueOrDefault(id) as HumanStep;

    private Interrupt? InterruptOf(string id) => Workflow.Interrupts.FirstOrDefault(interrupt => interrupt.Id == id);

    private ImmutableArray<Field> FieldsOf(string id) => StepOf(id)?.Fields ?? InterruptOf(id)?.Fields ?? [];
}
