using System.Collections.Immutable;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers;

/// <summary>Runs scenarios on the shipped workflows, and prints their papers with the real templates.</summary>
internal static class ScenarioPapers
{
    public static readonly string Folder = Repository.Workflows;
    public static readonly ShippedFiles Files = new(Folder, null);
    public static readonly Citations Citations = new(Files.Shipped.Rules);
    public static readonly TemplateSet Templates = new TemplateCatalogue(Files.Shipped).On(OverrideSet.Empty, default);
    private static readonly SimulationTables Tables = new(
        Files.Shipped.Competence,
        Files.Shipped.Rules,
        Files.Calendar
    );

    public static readonly ImmutableArray<Definition> AdmissionAndRecognition = Read("admission", "recognition");
    public static readonly ImmutableArray<Definition> All = Read([.. ShippedProcedure.Ids]);

    public sealed record ScenarioPaper(
        string Procedure,
        string Code,
        string? Number,
        bool Lapsed,
        string Step,
        string Html,
        string[] Assumed,
        OrganisationId Issuer,
        string Template,
        MergeFieldBuilder Writer,
        DateOnly Date,
        OrganisationDirectory Tree
    )
    {
        /// <summary>False for the letter of an interrupt: nobody is asked for its blanks.</summary>
        public bool HasReviewPage => All.First(definition => definition.Id == Procedure).Nodes.ContainsKey(Step);
    }

    /// <summary>Every paper of every case of the scenario.</summary>
    public static IReadOnlyList<ScenarioPaper> Of(string procedure, string given, string steps) =>
        Printed(Run(procedure, given, steps).Province);

    /// <summary>The step comments that templates can print at the end of the scenario.</summary>
    public static IReadOnlyDictionary<string, string> Comments(string procedure, string given, string steps) =>
        MergeFieldBuilder.CommentsIn(Run(procedure, given, steps).Case!.Entries, int.MaxValue);

    /// <summary>The province at the end of the first scenario in a file.</summary>
    public static SimulatedProvince ProvinceAfter(string file)
    {
        var scenario = Scenario.Read(File.ReadAllText(Path.Combine(Folder, file)));
        return ScenarioRun.Run(scenario, scenario.Cases[0], Tables, All).Province;
    }

    public static ScenarioRun Run(string procedure, string given, string steps)
    {
        var scenario = Scenario.Read(
            $$"""{ "specification": 0, "name": "papers", "procedure": "{{procedure}}", "cases": [ { "name": "papers", "given": { {{given}} }, "steps": [ {{steps}} ] } ] }"""
        );
        var run = ScenarioRun.Run(scenario, scenario.Cases[0], Tables, All);
        run.Failures.ShouldBeEmpty();
        return run;
    }

    public static IReadOnlyList<ScenarioPaper> Of(string file)
    {
        var scenario = Scenario.Read(File.ReadAllText(Path.Combine(Folder, file)));
        var runs = scenario.Cases.Select(variant => ScenarioRun.Run(scenario, variant, Tables, All));
        return [.. runs.SelectMany(run => Printed(run.Province))];
    }

    /// <summary>The papers of a scenario file. A case left open goes on with example values, until a refusal or for up to 40 steps.</summary>
    public static IEnumerable<ScenarioPaper> ToTheEnd(string file)
    {
        var scenario = Scenario.Read(File.ReadAllText(file));
        foreach (var variant in scenario.Cases)
        {
            var ground = ScenarioSetting.Create(variant.Given.Scene ?? new(), variant.Given.Subject ?? new(), Tables);
            var run = ScenarioRun.Run(scenario, variant, ground, All, checksReplay: false);
            run.Failures.ShouldBeEmpty($"{file}: {variant.Name}");
            if (run.Case is { } open)
                CompleteWithExamples(run.Province, open);
            foreach (var paper in Printed(run.Province))
                yield return paper;
        }
    }

    /// <summary>The papers of a case that goes on with example values after these steps.</summary>
    public static IReadOnlyList<ScenarioPaper> ToTheEnd(string procedure, string given, string steps)
    {
        var run = Run(procedure, given, steps);
        CompleteWithExamples(run.Province, run.Case!);
        return Printed(run.Province);
    }

    private static void CompleteWithExamples(SimulatedProvince province, SimulatedCase @case)
    {
        const int MaxSteps = 40;
        for (var done = 0; done < MaxSteps; done++)
        {
            var next = @case.State.WorkItems.Values.FirstOrDefault(item => !item.Assignees.IsEmpty);
            if (next is null || province.Complete(@case, next.Step) is not Accepted)
                return;
        }
    }

    private static ImmutableArray<Definition> Read(params string[] procedures) =>
        [
            .. procedures.Select(procedure =>
                WorkflowDocument
                    .Parse(File.ReadAllText(Path.Combine(Folder, procedure, "workflow.json")))
                    .ToDefinition()
            ),
        ];

    public static List<ScenarioPaper> Printed(SimulatedProvince province) =>
        [
            .. SimulatedPapers
                .List(province, Citations)
                .Select(printed => new ScenarioPaper(
                    printed.Procedure,
                    printed.Paper.Definition.Code,
                    printed.Paper.Number,
                    printed.Paper.LapsedOn is not null,
                    printed.Paper.Step,
                    Templates.Print(printed.Paper.Definition.Template, printed.Writer.Build()),
                    [
                        .. printed
                            .Writer.Assumed(Templates.TextOf(printed.Paper.Definition.Template))
                            .Select(value => value.Words.Vi)
                            .Distinct(),
                    ],
                    printed.Paper.Issuer,
                    printed.Paper.Definition.Template ?? TemplateTexts.DefaultTemplate,
                    printed.Writer,
                    printed.Paper.Date,
                    province.Organisations
                )),
        ];
}
