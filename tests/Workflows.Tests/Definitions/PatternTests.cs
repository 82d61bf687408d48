using Procedures.Definitions;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Checks;
using Procedures.Workflows.Tests.Rehearsing;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Definitions;

/// <summary>The patterns for new procedures work without any change.</summary>
public sealed class PatternTests
{
    public static TheoryData<string> Patterns =>
        [
            .. Directory
                .EnumerateFiles(Path.Combine(Shipped.Folder, "patterns"), "*.json")
                .Select(file => Path.GetFileNameWithoutExtension(file))
                .Order(StringComparer.Ordinal),
        ];

    private static string Read(string pattern) =>
        File.ReadAllText(Path.Combine(Shipped.Folder, "patterns", $"{pattern}.json"));

    [Theory, MemberData(nameof(Patterns))]
    public void A_pattern_may_be_published_as_it_is(string pattern) =>
        CheckExamples
            .All(Read(pattern))
            .Where(problem => problem.Check != "post-nobody-holds")
            .Select(problem => $"{problem.Check} {problem.Node} {problem.Path}: {problem.Sentence.En}")
            .ShouldBeEmpty();

    [Theory, MemberData(nameof(Patterns))]
    public void The_rehearsal_of_a_pattern_finds_nothing(string pattern) =>
        Rehearsed.Of(WorkflowDocument.Parse(Read(pattern)).ToDefinition())!.Findings.ShouldBeEmpty();

    [Theory]
    [InlineData("request", "answered")]
    [InlineData("report", "accepted")]
    [InlineData("consultation", "concluded")]
    public void A_case_runs_by_a_pattern_from_its_first_form_to_its_end(string pattern, string end)
    {
        WorkflowDocument.TryRead(Read(pattern), out var definition, out _).ShouldBeTrue();
        var scenario = Scenario.Read(
            $$"""
            { "specification": 0, "name": "straight", "procedure": "{{pattern}}", "cases": [ { "name": "straight", "given": { "clock": "2026-03-02" }, "steps": [
              { "do": "open" }, { "do": "go", "to": "{{end}}", "expect": { "state": "finished", "result": "{{end}}" } } ] } ] }
            """
        );
        var run = ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, [definition!]);
        run.Failures.ShouldBeEmpty();
        run.Province.Cases.Single().State.Title.ShouldNotBeNullOrEmpty("the case is called by what it is about");
    }
}
