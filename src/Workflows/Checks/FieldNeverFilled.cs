using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A field that nobody can fill in: read-only without a value to show, a choice without options, a repeat without columns.</summary>
internal sealed class FieldNeverFilled() : ErrorCheck("field-never-filled")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        [
            .. graph.Steps.SelectMany(step =>
                UnfillableFields("fields", step.Fields).Select(found => ErrorFor(step.Id, found.Path, found.Field))
            ),
            .. graph
                .Definition.Interrupts.Index()
                .SelectMany(indexed =>
                    UnfillableFields($"interrupts[#{indexed.Index}].fields", indexed.Item.Fields)
                        .Select(found => ErrorFor(null, found.Path, found.Field))
                ),
        ];

    private DefinitionProblem ErrorFor(string? node, string path, Field field) =>
        Error(
            node,
            path,
            $"Trường “{field.Label}”: {ReasonOf(field).Vi}.",
            $"The field “{field.Label.En}” {ReasonOf(field).En}."
        );

    private static Text ReasonOf(Field field) =>
        field switch
        {
            { ReadOnly: true } => new(
                "chỉ để xem nhưng không có giá trị nào để hiện",
                "is read-only and has no value to show"
            ),
            { Type: FieldType.Repeat } => new(
                "là nhóm lặp nhưng chưa có cột nào",
                "is a repeating group with no columns"
            ),
            _ => new("để chọn nhưng chưa có lựa chọn nào", "has no choices"),
        };

    /// <param name="isPrefilled">true if the fields are columns of prefilled rows</param>
    private static IEnumerable<(string Path, Field Field)> UnfillableFields(
        string path,
        IEnumerable<Field> fields,
        bool isPrefilled = false
    ) =>
        fields.SelectMany(field =>
            (
                IsUnfillable(field) && !(isPrefilled && field.ReadOnly)
                    ? [($"{path}[{field.Id}]", field)]
                    : Array.Empty<(string, Field)>()
            ).Concat(UnfillableFields($"{path}[{field.Id}].fields", field.Fields, field.Prefill is not null))
        );

    private static bool IsUnfillable(Field field) =>
        field switch
        {
            { IsFedByKind: true } => false,
            { ReadOnly: true, Prefill: null } => true,
            { Type: FieldType.Repeat } => field.Fields.IsEmpty,
            { Type: FieldType.Choice or FieldType.MultiChoice } => field.Options.IsEmpty && field.OptionsFrom is null,
            _ => false,
        };
}
