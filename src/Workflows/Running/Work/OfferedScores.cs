using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Points that a form asks for: what a page needs to add them up while they are typed.</summary>
/// <param name="Column">the name of the column, which says who gives the points</param>
/// <param name="Before">the columns that others filled in earlier</param>
/// <param name="Sum">the current sum; null while something is missing</param>
/// <param name="Ceiling">the best grade that the points allow</param>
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

    /// <summary>The field for the reason why the grade differs from the previous column's.</summary>
    public string? Reason { get; init; }
}

/// <param name="Points">by line, as they were typed there</param>
public sealed record OfferedColumn(Text Name, decimal? Sum, string? Grade, JsonElement Points);

/// <param name="Barred">why the grade is barred, whatever the points</param>
public sealed record OfferedBand(string Id, Text Name, decimal From, Text? Barred);
