using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Fits a scenario to a workflow that was changed on purpose, one difference at a time.</summary>
/// <param name="steps">the steps of one variant, as they are in its file; they are changed in place</param>
/// <param name="before">the workflow for which the scenario was written</param>
public sealed class ScenarioUpdate(JsonArray steps, Definition before, Definition after)
{
    private const string Expect = "expect";

    /// <summary>These expectations are about the response to one command. All others are about the case.</summary>
    private static readonly string[] ResponseExpectations =
    [
        "refused",
        "errorAt",
        "outcome",
        "explains",
        "opened",
        "lateEntry",
        "moves",
    ];

    /// <summary>These properties of a step do not belong to its command.</summary>
    private static readonly string[] NonCommandProperties = ["at", "case", "period", Expect];

    /// <summary>Removes the cause of the run's first failure.</summary>
    /// <returns>what was changed; null when a person must rewrite the scenario</returns>
    public Text? Apply(ScenarioRun run)
    {
        // a parked case is a fault of the workflow, and no scenario should learn to expect it
        if (run.Cause is not { } failure || run.Case?.State.Faults.Any() == true)
            return null;
        var step = steps[failure.Step - 1]!.AsObject();
        return SkipRemovedStep(step) ?? PassNewStep(run, failure.Step) ?? ExpectWhatWasFound(step, failure);
    }

    private Text? SkipRemovedStep(JsonObject step)
    {
        var id = (string?)step["step"] ?? (string?)step["to"];
        if (id is null || after.Nodes.ContainsKey(id) || !before.Nodes.TryGetValue(id, out var removed))
            return null;
        if (step.ContainsKey("to"))
            step["to"] = before.Lines.FirstOrDefault(line => line.From == id)?.To;
        else
        {
            Extract(step, name => !NonCommandProperties.Contains(name));
            Extract(step[Expect], name => ResponseExpectations.Contains(name));
        }
        return new($"Không làm bước “{removed.Label.Vi}” nữa.", $"Removed the step “{removed.Label.En}”.");
    }

    /// <summary>Completes the new step as soon as it opens. The expectations about the case at that point move to after the new step.</summary>
    private Text? PassNewStep(ScenarioRun run, int failedAt)
    {
        var moments = run.Moments.Take(failedAt).ToArray();
        var id = moments[^1].Waiting.FirstOrDefault(IsNewWork);
        var wasRefusedItself = (string?)steps[failedAt - 1]!["step"] == id && moments[^1].Refused is not null;
        if (id is null || wasRefusedItself)
            return null;
        var openedBy = Array.FindLastIndex(moments, moment => !moment.Waiting.Contains(id)) + 1;
        var aboutCase = Extract(steps[openedBy]![Expect], name => !ResponseExpectations.Contains(name));
        steps.Insert(
            openedBy + 1,
            new JsonObject
            {
                ["do"] = "complete",
                ["step"] = id,
                [Expect] = aboutCase,
            }
        );
        var label = after[id].Label;
        return new($"Làm thêm bước “{label.Vi}”.", $"Added the step “{label.En}”.");
    }

    private bool IsNewWork(string id) =>
        !before.Nodes.ContainsKey(id) && after.Nodes.GetValueOrDefault(id) is HumanStep;

    private static Text? ExpectWhatWasFound(JsonObject step, ScenarioFailure failure)
    {
        if (failure.Change is not { } change || Find(step[Expect], change.Path) is not { } expected)
            return null;
        var why = failure.Explanation;
        if (change.Found is { } found)
        {
            expected.ReplaceWith(JsonSerializer.SerializeToNode(found));
            return new($"Ghi theo kết quả mới. {why.Vi}", $"Updated the expected result: {why.En}.");
        }
        if (expected.Parent is JsonArray list)
            list.Remove(expected);
        else
            expected.Parent!.AsObject().Remove(expected.GetPropertyName());
        return new($"Thôi kiểm tra điều này. {why.Vi}", $"This is no longer checked: {why.En}.");
    }

    private static JsonNode? Find(JsonNode? node, IEnumerable<object> path) =>
        path.Aggregate(node, (parent, part) => (parent, part) switch
            {
                (JsonArray list, int position) => list[position],
                (JsonObject properties, string name) => properties[name],
                // the file may have a single value instead of a list
                _ => parent,
            });

    /// <summary>Removes some properties from an object, and returns them.</summary>
    private static JsonObject Extract(JsonNode? from, Func<string, bool> isMatch)
    {
        var properties = from as JsonObject ?? [];
        var matches = properties.Where(property => isMatch(property.Key)).ToArray();
        foreach (var (name, _) in matches)
            properties.Remove(name);
        return new(matches);
    }
}
