using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds duplicate ids among a step's outcomes or fields, dossier lines, spans, interrupts, cases of a switch and branches of a fork.
/// For duplicate step ids see <see cref="Unreadable"/>.
/// </summary>
internal sealed class DuplicateIds() : ErrorCheck("duplicate-ids")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        return
        [
            .. FindDuplicates(null, "dossier", definition.Dossier.Select(line => line.Code)),
            .. FindDuplicates(null, "spans", definition.Spans.Select(span => span.Id)),
            // Several interrupts of a command may share an id. The first one that fits is used, and paths use the same name for all.
            .. FindDuplicates(
                null,
                "interrupts",
                definition.Nodes.Keys.Concat(definition.Interrupts.Select(interrupt => interrupt.Id).Distinct())
            ),
            .. graph.Steps.SelectMany(step =>
                (IEnumerable<DefinitionProblem>)
                    [
                        .. FindDuplicates(step.Id, "outcomes", step.Outcomes.Select(outcome => outcome.Id)),
                        .. FindDuplicates(step.Id, "checks", step.Checks.Select(check => check.Id)),
                        .. FindDuplicateFields(step.Id, "fields", step.Fields),
                    ]
            ),
            .. definition
                .Nodes.Values.OfType<FlowSwitch>()
                .SelectMany(node =>
                    FindDuplicates(
                        node.Id,
                        "cases",
                        node.Cases.Select(branch => branch.Port).Append(FlowSwitch.Default)
                    )
                ),
            .. definition
                .Nodes.Values.OfType<FlowFork>()
                .SelectMany(node => FindDuplicates(node.Id, "branches", node.Branches)),
        ];
    }

    private IEnumerable<DefinitionProblem> FindDuplicateFields(string node, string path, IEnumerable<Field> fields) =>
        FindDuplicates(node, path, fields.Select(field => field.Id))
            .Concat(
                fields.SelectMany(field =>
                    field.Fields.IsEmpty ? [] : FindDuplicateFields(node, $"{path}[{field.Id}].fields", field.Fields)
                )
            );

    private IEnumerable<DefinitionProblem> FindDuplicates(string? node, string path, IEnumerable<string> ids) =>
        ids.GroupBy(id => id)
            .Where(group => group.Count() > 1)
            .Select(group =>
                Error(
                    node,
                    $"{path}[{group.Key}]",
                    $"Mã “{group.Key}” dùng hai lần.",
                    $"The id “{group.Key}” is used twice."
                )
            );
}
