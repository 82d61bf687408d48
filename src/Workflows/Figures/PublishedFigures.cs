namespace Procedures.Figures;

/// <summary>A figure as it is published, which may be hidden.</summary>
/// <param name="Number">null: the figure is hidden</param>
/// <param name="IsSmall">the figure is hidden because it is small, and the reader is shown that it is small</param>
public readonly record struct PublishedFigure(int? Number, bool IsSmall)
{
    /// <param name="smallestShown">the smallest figure that is shown</param>
    public Text Describe(int smallestShown) =>
        Number is { } number ? Numbers.Format(number)
        : IsSmall ? new($"dưới {smallestShown}", $"fewer than {smallestShown}")
        : new("không nêu", "withheld");
}

/// <summary>A table as it is published: its last row and its last column are sums.</summary>
public sealed record PublishedFigures(ImmutableArray<ImmutableArray<PublishedFigure>> Rows)
{
    /// <summary>The total of the whole table.</summary>
    public PublishedFigure Total => Rows[^1][^1];
}
