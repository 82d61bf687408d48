using Procedures.Definitions;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Formats;

/// <summary>Finds the properties of a file that the program never reads. Each is a warning whose path starts at the root of the file.</summary>
public static class UnknownProperties
{
    /// <summary>
    /// If one of these is misspelt, more people can read a case than the author of the workflow intended.
    /// </summary>
    private static readonly string[] ConfidentialityProperties = ["private", "class", "circle", "never"];

    public static ImmutableArray<DefinitionProblem> List(WorkflowDocument procedure)
    {
        var file = Root(JsonElement.Parse(procedure.Json.ToJsonString()));
        Source[] steps = [.. file["root"]["activities"].Items];
        return [.. Find(ProcedureFormat.File, file).Select(problem => problem with { Node = StepAt(problem.Path) })];

        string? StepAt(string path) =>
            steps
                .Where(step => path.StartsWith($"{step.Path}.", StringComparison.Ordinal))
                .Select(step => step["id"].Text)
                .FirstOrDefault();
    }

    public static ImmutableArray<DefinitionProblem> CheckScenario(JsonElement scenario) =>
        [.. Find(ScenarioFormat.File, Root(scenario))];

    /// <summary>Finds values that a scenario gives for fields which the step's form does not have. The engine ignores them.</summary>
    /// <param name="path">where the variant is in its file</param>
    /// <param name="procedures">the definitions of the cases that ran in the variant</param>
    public static IEnumerable<DefinitionProblem> CheckForms(
        ScenarioCase variant,
        string path,
        IEnumerable<Definition> procedures
    )
    {
        var steps = procedures
            .SelectMany(procedure => procedure.Nodes.Values)
            .OfType<HumanStep>()
            .ToLookup(step => step.Id);
        return from command in variant.Steps.Index()
            from form in FormsOf(command.Item)
            where steps.Contains(form.Step)
            let data = Root(form.Data) with
            {
                Path = $"{path}.steps[{command.Index}].{form.Path}",
            }
            from problem in Find(ScenarioFormat.DataOf([.. steps[form.Step]]), data)
            select problem;
    }

    private static IEnumerable<(string Step, string Path, JsonElement Data)> FormsOf(ScenarioStep command)
    {
        if (command is { Do: "complete", Step: { } completed, Data: { } given })
            yield return (completed, "data", given);
        foreach (var (step, data) in command.With ?? ImmutableSortedDictionary<string, JsonElement>.Empty)
            yield return (step, $"with.{step}", data);
    }

    /// <summary>
    /// Creates a source whose problems are discarded, because the readers of the file already report them.
    /// </summary>
    private static Source Root(JsonElement json) => new(json, "$", Problems: []);

    private static IEnumerable<DefinitionProblem> Find(Shape format, Source file)
    {
        foreach (var (source, shape) in format.ObjectsIn(file))
        foreach (var (name, value) in source.Properties.Where(property => IsUnknown(property.Name, shape)))
        {
            var suggestion = NearestName.Find(name, Candidates(source, shape), isStrict: shape.IsOpen);
            var wouldDisclose =
                suggestion is not null
                && ConfidentialityProperties.Contains(suggestion)
                && source[suggestion].IsNothing;
            if (suggestion is not null || !shape.IsOpen)
                yield return new(
                    value.Path,
                    UnknownPropertyMessage(name, suggestion),
                    wouldDisclose ? Severity.Error : Severity.Warning
                );
        }
    }

    /// <summary>Elsa's serialiser adds names such as "$id".</summary>
    private static bool IsUnknown(string name, ObjectShape shape) => shape.Find(name) is null && !name.StartsWith('$');

    /// <summary>A name is rarely a misspelling of a property that the object already has. In an open object it never counts as one.</summary>
    private static IEnumerable<string> Candidates(Source source, ObjectShape shape)
    {
        var namesByPresence = shape
            .Properties.Select(property => property.Name)
            .ToLookup(name => !source[name].IsNothing);
        return shape.IsOpen ? namesByPresence[false] : namesByPresence[false].Concat(namesByPresence[true]);
    }

    private static Text UnknownPropertyMessage(string name, string? suggestion) =>
        suggestion is null
            ? new($"Không có thuộc tính “{name}” ở chỗ này của tệp.", $"Unknown property “{name}”.")
            : new(
                $"Không có thuộc tính “{name}” ở chỗ này của tệp. Có phải là “{suggestion}”?",
                $"Unknown property “{name}”. Did you mean “{suggestion}”?"
            );
}
