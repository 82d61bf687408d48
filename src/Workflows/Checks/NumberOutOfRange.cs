using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a number that is too large for what it sets. The file reader accepts such numbers, so that a version that is
/// already published keeps running.
/// </summary>
internal sealed class NumberOutOfRange() : ErrorCheck("number-out-of-range")
{
    /// <summary>A rehearsal fills in this many rows at every attempt.</summary>
    private const int MaxRequiredRows = 200;

    /// <summary>The limit of every number inside a property of this name. Any other number has the limit of a form's number.</summary>
    private static readonly Dictionary<string, decimal> Limits = new(StringComparer.OrdinalIgnoreCase)
    {
        ["minItems"] = FormReader.MaxRows,
        ["maxItems"] = FormReader.MaxRows,
        ["addDays"] = 3_660,
        ["addWorkingDays"] = 1_000,
        ["addMonths"] = 1_200,
    };

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var file = new Source(JsonSerializer.SerializeToElement(graph.Document.Json), "", []);
        var stepProblems = file["root"]["activities"].Items.SelectMany(step => CheckPart(graph, step["id"].Text, step));
        var rowProblems = graph.Steps.SelectMany(step => CheckRowCounts(step, "fields", step.Fields, outerRows: 1));
        return [.. CheckPart(graph, null, file["customProperties"]["procedure"]), .. stepProblems, .. rowProblems];
    }

    private IEnumerable<DefinitionProblem> CheckPart(WorkflowGraph graph, string? node, Source part) =>
        from property in part.Properties
        where property.Name is not ("metadata" or "customProperties")
        from found in FindTooLarge(property.Value.Input, FieldConversion.MaxNumber)
        let limit = Numbers.Format(found.Limit)
        select Error(
            node,
            property.Name,
            $"{DescribePlace(graph, node).Vi}: số {found.Number} lớn quá. Ở đây nhiều nhất là {limit.Vi}.",
            $"{DescribePlace(graph, node).En}: the number {found.Number} is too large. The limit here is {limit.En}."
        );

    private static IEnumerable<(string Number, decimal Limit)> FindTooLarge(Source value, decimal limit) =>
        value.Json.ValueKind switch
        {
            JsonValueKind.Number when !value.Json.TryGetDecimal(out var number) || Math.Abs(number) > limit =>
            [
                (value.Json.GetRawText(), limit),
            ],
            JsonValueKind.Array => value.Items.SelectMany(item => FindTooLarge(item, limit)),
            JsonValueKind.Object => value.Properties.SelectMany(property =>
                FindTooLarge(property.Value, LimitIn(property.Name, limit))
            ),
            _ => [],
        };

    /// <summary>
    /// A condition inside a formula may compare large numbers, so it does not inherit the limit of the formula.
    /// </summary>
    private static decimal LimitIn(string property, decimal outer) =>
        property is "that" or "when" ? FieldConversion.MaxNumber : Limits.GetValueOrDefault(property, outer);

    /// <summary>
    /// Limits the required and example rows. For a table inside a table, the two row counts are multiplied.
    /// </summary>
    private IEnumerable<DefinitionProblem> CheckRowCounts(
        HumanStep step,
        string path,
        ImmutableArray<Field> fields,
        decimal outerRows
    )
    {
        foreach (var table in fields.Where(field => field.Type == FieldType.Repeat))
        {
            var exampleRows = (table.Example as LiteralTerm)?.Value.Number ?? 0;
            var rows = Math.Max(Math.Max(1, table.MinItems ?? 1), Math.Abs(exampleRows));
            var pathOfTable = $"{path}[{table.Id}]";
            if (exampleRows >= 0 && rows <= MaxRequiredRows / outerRows)
            {
                foreach (var problem in CheckRowCounts(step, $"{pathOfTable}.fields", table.Fields, outerRows * rows))
                    yield return problem;
                continue;
            }
            yield return Error(
                step.Id,
                $"{pathOfTable}.minItems",
                $"{DescribePlace(step).Vi}: số dòng tối thiểu và số dòng mẫu của “{table.Label.Vi}” phải từ 0 đến {MaxRequiredRows}.",
                $"{DescribePlace(step).En}: “{table.Label.En}” can have 0 to {MaxRequiredRows} required or example rows."
            );
        }
    }
}
