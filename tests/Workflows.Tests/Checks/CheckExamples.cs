using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Simulation;
using Procedures.Steps;
using Procedures.Workflows.Tests.Rules;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Checks;

/// <summary>tests/Examples/checks: one file for each check, read by the designer's tests too.</summary>
internal static class CheckExamples
{
    /// <summary>
    /// The shipped rules and competence table, plus the test rules of <see cref="SampleGrades"/>. The date is before 26
    /// July 2026, when communes become the grassroots committees. The grassroots committee has no head of the
    /// organisation board. The template "torn" is malformed on purpose.
    /// </summary>
    public static readonly CheckFacts Facts = new(
        SampleGrades.Book,
        Shipped.Tables.Competence,
        SceneTree.Build(new ScenarioScene(), Shipped.Tables).Organisations,
        new DateOnly(2026, 3, 2)
    )
    {
        Procedures = id =>
            id
                is "admission"
                    or "recognition"
                    or "member-rating"
                    or "organisation-rating"
                    or "member-discipline"
                    or "suspension"
                ? WorkflowDocument
                    .Parse(File.ReadAllText(Path.Combine(Shipped.Folder, id, "workflow.json")))
                    .ToDefinition()
                : null,
        Sheets = [("other", new SharedSheet("gifts"))],
        Templates = new Dictionary<string, PaperTemplate>(Shipped.Templates)
        {
            ["resolution"] = PaperTemplate.Read("{{> head}}<p>{{paper.number}} {{subject.name}} {{open.heldOn}}</p>"),
            ["head"] = PaperTemplate.Read("<h1>{{paper.issuer}}</h1>"),
            ["letter"] = PaperTemplate.Read("<p>{{case.number}} {{open.nobodyAsks}}</p>"),
            ["torn"] = PaperTemplate.Read("<p>{{#if case.number}}</p>"),
        },
    };

    public static IEnumerable<string> Files =>
        Directory
            .EnumerateFiles(Path.Combine(AppContext.BaseDirectory, "Examples", "checks"), "*.json")
            .Order(StringComparer.Ordinal);

    public static JsonElement Read(string check)
    {
        using var file = JsonDocument.Parse(
            File.ReadAllText(Files.Single(file => Path.GetFileNameWithoutExtension(file) == check))
        );
        return file.RootElement.Clone();
    }

    /// <summary>What a check finds in one of its examples, as "node path".</summary>
    public static ImmutableArray<string> Found(string check, string example) =>
        [
            .. All(Read(check).GetProperty(example).GetRawText())
                .Where(problem => problem.Check == check)
                .Select(problem => $"{problem.Node} {problem.Path}")
                .Distinct(),
        ];

    public static ImmutableArray<DefinitionProblem> All(string json) =>
        DefinitionChecks.Run(WorkflowDocument.Parse(json), Facts);
}
