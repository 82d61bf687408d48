using Procedures.Api.Application.Designing.Bundles;
using Procedures.Definitions;
using Procedures.Formats;

namespace Procedures.Api.Application.Designing.Checking;

/// <summary>A procedure in a file, read as an import would read it.</summary>
internal sealed class ProcedureFile
{
    public const string DefaultFileName = "workflow.json";

    public ProcedureFile(JsonFile file)
    {
        File = file;
        Document = WorkflowDocument.Parse(file.Text);
        var json = Document.Json;
        // a copied file may still have the version id of its original
        json["id"] = $"{json["definitionId"]}-{json["version"] ?? 1}";
        var overrides = (json[ProcedureBundle.Property] as JsonObject)?["overrides"];
        if (overrides is not null && (json["customProperties"] as JsonObject)?["procedure"] is JsonObject procedure)
            procedure[PendingOverrides.Property] = overrides.DeepClone();
        Definition = Document.ToDefinition();
    }

    public JsonFile File { get; }
    public WorkflowDocument Document { get; }
    public Definition Definition { get; }

    /// <summary>Finds the line of a check's problem, whose path starts at a step or at the procedure's own properties.</summary>
    public FileProblem Locate(DefinitionProblem problem)
    {
        var path = problem switch
        {
            { Path: "" } => PathFromReader(problem) ?? PathOf(problem.Node),
            { Node: null } => $"$.customProperties.procedure.{problem.Path}",
            _ => $"{PathOf(problem.Node)}.{problem.Path}",
        };
        return File.ReportProblem(path, problem.Severity, $"{problem.Sentence.En} [{problem.Check}]");
    }

    /// <summary>The path of a step; the root of the file if there is no such step.</summary>
    public string PathOf(string? node)
    {
        var steps = Document.Json["root"] is JsonObject root ? IncomingDefinition.Activities(root) : [];
        var step = steps.FirstOrDefault(activity =>
            node is not null && IncomingDefinition.Text(activity["id"]) == node
        );
        return step is null ? "$" : $"$.root.activities[{step.GetElementIndex()}]";
    }

    /// <summary>
    /// A check gives no path for a problem outside the steps, such as a connection. The readers report the same problem
    /// with a path.
    /// </summary>
    private string? PathFromReader(DefinitionProblem problem) =>
        Document
            .Problems.Concat(UnknownProperties.List(Document))
            .FirstOrDefault(read => read.Sentence == problem.Sentence && read.Node == problem.Node)
            ?.Path;
}
