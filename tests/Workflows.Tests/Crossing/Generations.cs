using System.Text.Json;
using Procedures.Definitions;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Crossing;

/// <summary>The days on which the rules of a procedure change, read from the shipped data.</summary>
internal static class Generations
{
    /// <summary>The first day of the procedure's rows of competence, and each day on which a row or the type of a unit changes.</summary>
    public static DateOnly[] OfCompetence(Definition procedure)
    {
        var table = JsonElement.Parse(File.ReadAllText(Path.Combine(Shipped.Folder, "rules", "competence.json")));
        var days =
            from row in table.GetProperty("rows").EnumerateArray()
            where row.GetProperty("matters").EnumerateArray().Any(matter => matter.ValueEquals(procedure.Matter))
            from day in Bounds(Value.GetValue(row, "from").Day, Value.GetValue(row, "to").Day)
            select day;
        var changesOfType = UnitKind
            .All.SelectMany(unit => unit.Built.Organisations.All)
            .SelectMany(organisation => organisation.Types.Skip(1))
            .Select(type => type.From);
        return [.. days.Union(changesOfType).Order()];
    }

    /// <summary>The days of <see cref="OfCompetence"/>, and the changes of every rule that the procedure names or its scenarios use.</summary>
    public static DateOnly[] Of(Definition procedure)
    {
        var drawing = File.ReadAllText(Path.Combine(Shipped.Folder, procedure.Id, "workflow.json"));
        var used = UsedByScenarios(procedure).Concat(Shipped.Tables.Competence.RulesOf(procedure.Matter)).ToHashSet();
        var ofCompetence = OfCompetence(procedure);
        var ofRules =
            from rule in Shipped.Tables.Rules.All
            where used.Contains(rule.Id) || drawing.Contains($"{rule.Id}\"", StringComparison.Ordinal)
            from day in Bounds(rule.From, rule.To)
            where day > ofCompetence[0]
            select day;
        return [.. ofRules.Union(ofCompetence).Order()];
    }

    private static IEnumerable<string> UsedByScenarios(Definition procedure) =>
        from file in Directory.EnumerateFiles(Path.Combine(Shipped.Folder, procedure.Id, "scenarios"))
        let scenario = Scenario.Read(File.ReadAllText(file))
        let given = scenario.Cases[0].Given
        let ground = ScenarioSetting.Create(given.Scene ?? new(), given.Subject ?? new(), Shipped.Tables)
        from @case in ScenarioRun
            .Run(scenario, scenario.Cases[0], ground, [procedure], checksReplay: false)
            .Province.Cases
        from rule in @case.State.RulesUsed
        select rule.Split('@')[0];

    private static IEnumerable<DateOnly> Bounds(DateOnly? first, DateOnly? last) =>
        new[] { first, last?.AddDays(1) }.OfType<DateOnly>();
}
