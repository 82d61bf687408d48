using System.Text.Json.Serialization;
using Procedures.Api.Application.Rules.Regulations.Texts;

namespace Procedures.Api.Application.Rules.Regulations.Matching;

/// <summary>What is known about a value when its passage is looked for.</summary>
/// <param name="Sentence">the text of the rule</param>
/// <param name="Quantity">null if the value is not a single number</param>
/// <param name="Citation">the clause that it cites, in this text or in an earlier one</param>
public sealed record SoughtValue(string Sentence, Quantity? Quantity, string? Citation)
{
    /// <summary>Its passage in the text that it cites, if that is an earlier one and has been uploaded.</summary>
    public Clause? Earlier { get; init; }

    /// <summary>A person has confirmed the value against <see cref="Earlier"/>.</summary>
    public bool IsPinned { get; init; }

    /// <summary>The index of the clause that a person has chosen for it.</summary>
    public int? Chosen { get; init; }
}

[JsonConverter(typeof(JsonStringEnumConverter<MatchResult>))]
public enum MatchResult
{
    [JsonStringEnumMemberName("different")]
    Different,

    [JsonStringEnumMemberName("same")]
    Same,

    /// <summary>No passage states such a quantity, or the match is doubtful.</summary>
    [JsonStringEnumMemberName("not-found")]
    NotFound,

    /// <summary>The value is not a number, so a person must read its passage.</summary>
    [JsonStringEnumMemberName("no-number")]
    NoNumber,
}

/// <param name="Passages">the indexes of the likeliest clauses, the best first</param>
/// <param name="Stated">the quantity in the best clause that stands for the value</param>
/// <param name="Coverage">see <see cref="ClauseScore.Coverage"/></param>
public sealed record ValueMatch(
    MatchResult Result,
    ImmutableArray<int> Passages,
    StatedQuantity? Stated,
    double Coverage
);
