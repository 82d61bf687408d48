using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>Builds the scenario behind a preview: a case in the built-in scene, filled with example values.</summary>
internal static class SampleScenario
{
    /// <summary>Opens a case, and then does the given steps.</summary>
    public static Scenario Build(Definition definition, DateOnly today, params JsonObject[] steps)
    {
        var isDaily = definition.Start.Daily is not null;
        var subject = new JsonObject();
        if (isDaily)
            subject["joinDate"] = today.AddMonths(-11).ToIso();
        else if (definition.SubjectKind == Subject.Member)
            subject["official"] = 5;
        var opening = isDaily ? WaitUntil(today.AddMonths(1)) : new JsonObject { ["do"] = "open" };
        var variant = new JsonObject
        {
            ["name"] = "preview",
            ["given"] = new JsonObject { ["clock"] = today.ToIso(), ["subject"] = subject },
            ["steps"] = new JsonArray([opening, .. steps.Select(step => step.DeepClone())]),
        };
        var scenario = new JsonObject
        {
            ["specification"] = 0,
            ["name"] = "preview",
            ["procedure"] = definition.Id,
            ["cases"] = new JsonArray(variant),
        };
        return Scenario.Read(scenario.ToJsonString());
    }

    /// <param name="outcomes">by step; other steps end with their first outcome</param>
    public static JsonObject GoTo(string step, IReadOnlyDictionary<string, string>? outcomes = null) =>
        new()
        {
            ["do"] = "go",
            ["to"] = step,
            ["until"] = "task",
            ["outcomes"] = JsonSerializer.SerializeToNode(outcomes),
        };

    public static JsonObject Complete(string step, string? outcome = null) =>
        new()
        {
            ["do"] = "complete",
            ["step"] = step,
            ["outcome"] = outcome,
        };

    public static JsonObject WaitUntil(DateOnly day) => new() { ["at"] = day.ToIso() };
}
