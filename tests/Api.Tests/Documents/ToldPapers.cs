using System.Collections.Immutable;
using Procedures.Api.Application.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Own;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Documents;

/// <summary>Papers of cases told as scenarios: run by the real engine over the shipped drawings, printed by the real press.</summary>
internal static class ToldPapers
{
    private static readonly string Folder = Path.Combine(Repository.Root, "workflows");
    private static readonly ShippedFiles Files = new(Folder, null);
    private static readonly PaperType Press = new PaperPress(Files.Shipped).On(OwnLayer.Empty, default);
    private static readonly SimulationTables Tables = new(
        Files.Shipped.Competence,
        Files.Shipped.Rules,
        Files.Calendar
    );

    public static readonly ImmutableArray<Definition> Definitions = Read("admission", "recognition");
    private static readonly ImmutableArray<Definition> Others = Read(
        "branch-congress",
        "member-rating",
        "organisation-rating",
        "leader-rating",
        "rating-complaint",
        "commendation",
        "organisation-commendation",
        "member-discipline",
        "organisation-discipline",
        "discipline-appeal",
        "suspension"
    );

    public sealed record Told(
        string Procedure,
        string Code,
        string? Number,
        bool Lapsed,
        string Step,
        string Html,
        string[] Assumed,
        OrganisationId Issuer
    );

    /// <summary>Every paper of every case of the story.</summary>
    public static IReadOnlyList<Told> Of(string procedure, string given, string steps) =>
        Printed(Run(procedure, given, steps).Province);

    /// <summary>The remarks that papers of the case know in the end.</summary>
    public static IReadOnlyDictionary<string, string> Comments(string procedure, string given, string steps) =>
        PaperWriter.CommentsIn(Run(procedure, given, steps).Case!.Entries, int.MaxValue);

    private static ScenarioRun Run(string procedure, string given, string steps)
    {
        var scenario = Scenario.Read(
            $$"""{ "specification": 0, "name": "papers", "procedure": "{{procedure}}", "cases": [ { "name": "papers", "given": { {{given}} }, "steps": [ {{steps}} ] } ] }"""
        );
        var run = ScenarioRun.Of(scenario, scenario.Cases[0], Tables, Definitions);
        run.Failures.ShouldBeEmpty();
        return run;
    }

    public static IReadOnlyList<Told> Of(string file) =>
        [
            .. Scenario.Read(File.ReadAllText(Path.Combine(Folder, file))) is var scenario
                ? scenario.Cases.SelectMany(variant =>
                    Printed(ScenarioRun.Of(scenario, variant, Tables, [.. Definitions, .. Others]).Province)
                )
                : [],
        ];

    private static ImmutableArray<Definition> Read(params string[] procedures) =>
        [
            .. procedures.Select(procedure =>
                WorkflowDocument
                    .Parse(File.ReadAllText(Path.Combine(Folder, procedure, "workflow.json")))
                    .ToDefinition()
            ),
        ];

    private static List<Told> Printed(SimulatedProvince province) =>
        [
            .. SimulatedPapers
                .Of(province)
                .Select(one => new Told(
                    one.Procedure,
                    one.Paper.Drawn.Code,
                    one.Paper.Number,
                    one.Paper.LapsedOn is not null,
                    one.Paper.Step,
                    Press.Print(one.Paper.Drawn.Template, one.Writer.Write()),
                    [
                        .. one
                            .Writer.Assumed(Press.TextOf(one.Paper.Drawn.Template))
                            .Select(value => value.Words.Vi)
                            .Distinct(),
                    ],
                    one.Paper.Issuer
                )),
        ];
}
