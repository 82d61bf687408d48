using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Ids of steps and outcomes must be kebab-case, and ids of fields camelCase, because paths and URLs contain them.</summary>
internal sealed partial class MalformedIds() : ErrorCheck("ids-in-form")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        [
            .. graph
                .Definition.Nodes.Keys.Where(id => !Kebab().IsMatch(id))
                .Select(id =>
                    Error(
                        id,
                        "id",
                        $"Mã bước “{id}” phải viết thường không dấu, nối bằng gạch ngang.",
                        $"The step id “{id}” must be ASCII kebab-case."
                    )
                ),
            .. graph.Steps.SelectMany(step =>
                step.Outcomes.Where(outcome => !Kebab().IsMatch(outcome.Id))
                    .Select(outcome =>
                        Error(
                            step.Id,
                            $"outcomes[{outcome.Id}].id",
                            $"Mã kết quả “{outcome.Id}” phải viết thường không dấu, nối bằng gạch ngang.",
                            $"The outcome id “{outcome.Id}” must be ASCII kebab-case."
                        )
                    )
            ),
            .. graph.Steps.SelectMany(step =>
                InvalidFieldIds("fields", step.Fields)
                    .Select(field =>
                        Error(
                            step.Id,
                            $"{field.Path}.id",
                            $"Mã trường “{field.Id}” phải là chữ không dấu và số, bắt đầu bằng chữ thường.",
                            $"The field id “{field.Id}” must be camelCase ASCII."
                        )
                    )
            ),
        ];

    private static IEnumerable<(string Path, string Id)> InvalidFieldIds(string path, IEnumerable<Field> fields) =>
        fields.SelectMany(field =>
            InvalidFieldIds($"{path}[{field.Id}].fields", field.Fields)
                .Concat(Camel().IsMatch(field.Id) ? [] : [($"{path}[{field.Id}]", field.Id)])
        );

    [GeneratedRegex("^[a-z0-9]+(-[a-z0-9]+)*$", RegexOptions.CultureInvariant)]
    private static partial Regex Kebab();

    [GeneratedRegex("^[a-z][A-Za-z0-9]*$", RegexOptions.CultureInvariant)]
    private static partial Regex Camel();
}
