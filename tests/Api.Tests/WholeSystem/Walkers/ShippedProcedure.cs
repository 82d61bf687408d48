using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>A folder of <c>workflows</c>. Its scenarios tell the walker whom a case can be about, and on which day.</summary>
internal sealed class ShippedProcedure(string id, ReferenceData reference)
{
    private static readonly string Root = Repository.Workflows;

    /// <summary>A day on which a grassroots committee still stands between cell and commune, and one on which it does not.</summary>
    private static readonly DateOnly[] Days = [new(2026, 1, 5), new(2027, 1, 5)];

    private static readonly DateOnly DemoBegins = new(2025, 7, 1);

    private readonly ConcurrentDictionary<(string Step, string Value), bool> valuesRead = [];
    private readonly string json = File.ReadAllText(Path.Combine(Root, id, "workflow.json"));
    private readonly Scenario[] scenarios =
    [
        .. Directory
            .GetFiles(Path.Combine(Root, id, "scenarios"))
            .Order()
            .Select(File.ReadAllText)
            .Select(Scenario.Read),
    ];
    private readonly SimulationTables tables = new(
        reference.Competence,
        reference.Rules,
        reference.Calendars.Province,
        reference.Directory.Known
    );

    public static IEnumerable<string> Ids =>
        new DirectoryInfo(Root)
            .GetFiles("workflow.json", SearchOption.AllDirectories)
            .Select(file => file.Directory!.Name)
            .Order();

    public Definition Definition { get; } = reference.Definitions.LatestEvenIfOff(id)!;

    /// <summary>Every outcome of every step, as "step:outcome".</summary>
    public IEnumerable<string> Outcomes =>
        Definition
            .Nodes.Values.OfType<HumanStep>()
            .SelectMany(step => step.Outcomes.Select(outcome => $"{step.Id}:{outcome.Id}"));

    /// <summary>The outcomes to which the walker knows no path. The file says why.</summary>
    public string[] Unreached { get; } =
    [
        .. from line in File.ReadLines(
            Path.Combine(Repository.Root, "tests", "Api.Tests", "WholeSystem", "Walkers", "unreached.txt")
        )
        where line.StartsWith($"{id}/", StringComparison.Ordinal)
        select line[(id.Length + 1)..],
    ];

    public StartingPoint Demo => StartingPoint.OfDemo(Usual);

    public StartingPoint DemoOn(DateOnly day) => StartingPoint.OfDemo(Usual with { Clock = day });

    public StartingPoint MainScene => StartingPoint.OfScene("main scene", Usual, tables);

    /// <summary>What is given in the scenario that comes farthest, among those on a day on which the demo has its officials.</summary>
    private ScenarioGiven Usual =>
        field ??= Runs.MaxBy(run => (run.Variant.Given.Clock >= DemoBegins, run.Case.State.Visits.Count)).Variant.Given;

    private (ScenarioCase Variant, SimulatedCase Case)[] Runs =>
        field ??= [
            .. from scenario in scenarios
            from variant in scenario.Cases
            let ground = ScenarioSetting.Create(variant.Given.Scene ?? new(), variant.Given.Subject ?? new(), tables)
            let run = ScenarioRun.Run(
                scenario,
                variant,
                ground,
                reference.Definitions.PublishedOrSwitchedOff,
                checksReplay: false
            )
            let cases = run.Province.Cases.Where(@case => @case.State.Procedure == id)
            from @case in cases.OrderByDescending(@case => @case.State.Visits.Count).Take(1)
            select (variant with { Given = AsOpened(variant.Given, @case.State) }, @case),
        ];

    private ScenarioGiven AsOpened(ScenarioGiven given, CaseState @case)
    {
        // a case may open by itself ahead of its period, but the start page offers the running one
        var openedOn = @case.OpenedAt.Day;
        var firstDay = @case.Occasion?.Period?.Start ?? openedOn;
        var opened = given with { Clock = firstDay > openedOn ? firstDay : openedOn };
        // a scenario may be set in a cell, where the start page offers only committees
        var isForCommittees =
            Definition.Start.For.Contains(OrganisationTypes.GrassrootsCommittee)
            && !Definition.Start.For.Contains(OrganisationTypes.Cell);
        if (isForCommittees && given.Subject?.Organisation is null)
            return opened with { Subject = new(Organisation: "grassroots") };
        if (@case.Organisation != SceneTree.Province)
            return opened;
        // a scenario only pretends that a campaign has sub-cases; here a cell's term must really end
        return opened with
        {
            Subject = new(Organisation: "province"),
            Scene = new(TermUntil: opened.Clock.AddMonths(3)),
        };
    }

    public IEnumerable<(StartingPoint Ground, IReadOnlyList<CaseEntry> Story)> ScenarioHistories() =>
        Runs.Select(run =>
            (StartingPoint.OfScene(run.Variant.En ?? run.Variant.Name, run.Variant.Given, tables), run.Case.Entries)
        );

    public IEnumerable<StartingPoint> OtherScenes()
    {
        var scene = Usual.Scene ?? new();
        foreach (var day in Days)
        {
            var given = Usual with { Clock = day };
            yield return StartingPoint.OfScene(
                $"sectional committee {day.Year}",
                given with
                {
                    Scene = scene with { Kind = "cell", Sectional = true, CellCommittee = 3 },
                },
                tables
            );
            yield return StartingPoint.OfScene(
                $"grassroots cell {day.Year}",
                given with
                {
                    Scene = scene with { Kind = "grassroots-cell" },
                },
                tables
            );
            if (Definition.SubjectKind == Subject.OrganisationKind)
                yield return StartingPoint.OfScene(
                    $"committee {day.Year}",
                    given with
                    {
                        Subject = new(Organisation: "grassroots"),
                    },
                    tables
                );
        }
    }

    /// <summary>Whether a condition of the workflow reads a value of a step.</summary>
    public bool Reads(string step, string value) =>
        valuesRead.GetOrAdd((step, value), _ =>
            Regex.IsMatch(json, $"\"{step}\\.{value}\"|\"field\": \"(?!outcome){value}\"")
        );
}
