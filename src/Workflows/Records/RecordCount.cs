namespace Procedures.Records;

/// <summary>The result of a figure, with the details behind the number.</summary>
/// <param name="Whole">for a share: the total</param>
public sealed record RecordCount(decimal Number, decimal? Whole = null)
{
    /// <summary>The records that were counted.</summary>
    public ImmutableArray<KeptRecord> Records { get; init; } = [];

    /// <summary>The options or committees that have no record.</summary>
    public ImmutableArray<Text> Missing { get; init; } = [];

    /// <summary>The same figure for each option, or for each holder of the post.</summary>
    public ImmutableArray<(Text Name, RecordCount Count)> Parts { get; init; } = [];
}
