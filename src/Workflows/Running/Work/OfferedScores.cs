using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Points that a form asks for: what a page needs to add them up while they are typed.</summary>
/// <param name="Column">who gives them</param>
/// <param name="Before">what others gave</param>
/// <param name="Sum">so far; null while something is missing</param>
/// <param name="Ceiling">the best grade that is open with them</param>
public sealed record OfferedScores(
    string By,
    Text Column,
    ImmutableArray<ScoreLine> Lines,
    ImmutableArray<OfferedColumn> Before,
    ImmutableArray<OfferedBand> Bands,
    decimal? Sum,
    string? Ceiling
)
{
    /// <summary>Field of the grade that may not go beyond the ceiling.</summary>
    public string? Chosen { get; init; }

    /// <summary>Field of the reason for another grade than in the column before.</summary>
    public string? Reason { get; init; }
}

/// <param name="Points">by line, as they were typed there</param>
public sealed record OfferedColumn(Text Name, decimal? Sum, string? Grade, JsonElement Points);

/// <param name="Barred">why it is not open, whatever the points</param>
public sealed record OfferedBand(string Id, Text Name, decimal From, Text? Barred);
