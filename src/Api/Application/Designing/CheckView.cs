using Procedures.Definitions;

namespace Procedures.Api.Application.Designing;

/// <summary>Something wrong with a workflow, as the designer shows it.</summary>
/// <param name="Check">id of the check; null: the file could not be read at all</param>
/// <param name="Severity">error blocks publishing, warning does not</param>
/// <param name="Node">the step; null: the problem is in the procedure's settings</param>
/// <param name="Path">the JSON path inside it, so that a click leads to the field</param>
public sealed record CheckView(string? Check, string Severity, string? Node, string Path, TextView Text)
{
    public static CheckView From(DefinitionProblem problem) =>
        new(
            problem.Check,
            problem.Severity == Procedures.Definitions.Severity.Error ? "error" : "warning",
            problem.Node,
            problem.Path,
            TextView.From(problem.Sentence)
        );
}

/// <summary>A text in both languages.</summary>
public sealed record TextView(string Vi, string En)
{
    public static TextView From(Text text) => new(text.Vi, text.En);
}
