using System.Text.Json.Serialization;

namespace Procedures.Api.Storage.Rules;

/// <summary>What the product does about one clause of a regulation. A row has a scenario, a reason or a question.</summary>
/// <param name="Clause">its number in the text: "4.3.1"</param>
/// <param name="Vi">its meaning, in our own words</param>
public sealed record RegulationClause(string Clause, string Vi, string En)
{
    /// <summary>The number of the text: "294-QĐ/TW".</summary>
    public string Regulation { get; init; } = "";

    /// <summary>The procedure and the name of the scenario that proves the clause: "admission/06-extended-once".</summary>
    public string? Scenario { get; init; }

    /// <summary>The names of the scenario's cases that try to break the clause.</summary>
    public ImmutableArray<string> Cases { get; init; } = [];

    /// <summary>How those cases prove it.</summary>
    public ClauseProof? Shows { get; init; }

    /// <summary>The part of a proved clause that the product does not cover; null: it covers the whole row.</summary>
    public ClauseNote? Leaves { get; init; }

    /// <summary>Why the product does not apply the clause.</summary>
    public ClauseNote? NotCovered { get; init; }

    /// <summary>What the office must answer, because the text leaves it open.</summary>
    public ClauseNote? Question { get; init; }

    /// <summary>The id of the rule whose override answers the question; null: there is none.</summary>
    public string? Rule { get; init; }

    /// <summary>Reads the rows of all texts in a folder "workflows". They keep the order of their files.</summary>
    public static ImmutableArray<RegulationClause> ReadAll(string workflows)
    {
        var folder = Path.Combine(workflows, "regulations", "clauses");
        if (!Directory.Exists(folder))
            return [];
        var files = Directory.GetFiles(folder, "*.json", SearchOption.AllDirectories);
        return [.. files.Order(StringComparer.Ordinal).SelectMany(Read)];
    }

    private static IEnumerable<RegulationClause> Read(string path)
    {
        var file = JsonSerializer.Deserialize<ClauseFile>(File.ReadAllText(path), JsonSerializerOptions.Web)!;
        return file.Clauses.Select(clause => clause with { Regulation = file.Regulation });
    }

    private sealed record ClauseFile(string Regulation, RegulationClause[] Clauses);
}

/// <summary>A reason or a question, in both languages.</summary>
public sealed record ClauseNote(string Vi, string En);

/// <summary>What a scenario must show to prove a clause.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ClauseProof>))]
public enum ClauseProof
{
    /// <summary>
    /// The clause requires or forbids something, and the system refuses or does not offer the opposite.
    /// </summary>
    Refusal,

    /// <summary>A vote or an election is counted at its boundary.</summary>
    Threshold,

    /// <summary>A time limit has its due day.</summary>
    Deadline,

    /// <summary>The system does it automatically, so nobody can do otherwise.</summary>
    Effect,

    /// <summary>The clause only allows something.</summary>
    Permission,
}
