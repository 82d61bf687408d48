using System.Text.Json.Nodes;
using Procedures.Workflows.Tests.Simulation;

namespace Procedures.Workflows.Tests.Checks;

/// <summary>Draws a sound workflow with forks, conditions and returns, and then damages it as an edit might.</summary>
internal sealed class RandomDraft(Random dice)
{
    private const string Sometimes = """{ "field": "visits.first", "op": "more-than", "value": 1 }""";

    private readonly AProcedure procedure = new AProcedure()
        .With("start", """{ "who": [{ "role": "cell-secretary", "of": "cell" }] }""")
        .Node("start", "Elsa.Start")
        .Task("first")
        .Finish("over");
    private int count;

    public string Draw()
    {
        procedure.Lines("start -> first");
        procedure.Lines($"{Sequence("first.done", ["first"], depth: 0)} -> over");
        var draft = JsonNode.Parse(procedure.Json)!;
        for (var edits = dice.Next(4); edits > 0; edits--)
            Damage(draft["root"]!["activities"]!.AsArray(), draft["root"]!["connections"]!.AsArray());
        return draft.ToJsonString();
    }

    /// <returns>the port by which the case goes on</returns>
    private string Sequence(string from, List<string> earlier, int depth)
    {
        for (var left = dice.Next(1, 3); left > 0; left--)
            from = depth < 2 && dice.Next(depth + 2) == 0 ? Parallel(from, earlier, depth) : Step(from, earlier);
        return from;
    }

    private string Step(string from, List<string> earlier)
    {
        var id = $"step-{++count}";
        string[] outcomes = dice.Next(5) switch
        {
            0 or 1 => ["done", $"back<{earlier[dice.Next(earlier.Count)]}"],
            2 => ["done", "stop"],
            _ => ["done"],
        };
        procedure.Step(id, dice.Next(5) == 0 ? $"\"onlyWhen\": {Sometimes}" : null, outcomes).Lines($"{from} -> {id}");
        if (outcomes.Contains("stop"))
            procedure.Lines($"{id}.stop -> over");
        earlier.Add(id);
        return $"{id}.done";
    }

    private string Parallel(string from, List<string> earlier, int depth)
    {
        var fork = $"fork-{++count}";
        var join = $"join-{count}";
        string[] branches = [.. Enumerable.Range(0, dice.Next(2, 4)).Select(index => $"b{index}")];
        procedure
            .Fork(fork, branches)
            .Join(join, dice.Next(6) == 0 ? "WaitAny" : "WaitAllActive")
            .Lines($"{from} -> {fork}");
        List<string> passed = [];
        foreach (var branch in branches)
        {
            List<string> inBranch = [.. earlier];
            procedure.Lines($"{Sequence($"{fork}.{branch}", inBranch, depth + 1)} -> {join}");
            passed.AddRange(inBranch.Except(earlier));
        }
        earlier.AddRange(passed);
        return $"{join}.Done";
    }

    /// <summary>Deletes a node, with or without closing the gap, or leads a line elsewhere.</summary>
    private void Damage(JsonArray nodes, JsonArray lines)
    {
        var node = nodes[dice.Next(1, nodes.Count)]!;
        var id = (string)node["id"]!;
        if (lines.Count > 0 && dice.Next(2) == 0)
        {
            lines[dice.Next(lines.Count)]!["target"]!["activity"] = id;
            return;
        }
        var next = lines.FirstOrDefault(line => End(line, "source") == id);
        if (next is not null && dice.Next(5) > 0)
            foreach (var line in lines.Where(line => End(line, "target") == id))
                line!["target"]!["activity"] = End(next, "target");
        lines.RemoveAll(line => End(line, "source") == id || End(line, "target") == id);
        nodes.Remove(node);
    }

    private static string End(JsonNode? line, string end) => (string)line![end]!["activity"]!;
}
