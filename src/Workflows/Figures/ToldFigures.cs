using System.Collections.Immutable;

namespace Procedures.Figures;

/// <summary>A figure as it is published.</summary>
/// <param name="Number">null: it is not said</param>
/// <param name="IsSmall">it is not said because it is a small one, and that much is</param>
public readonly record struct ToldFigure(int? Number, bool IsSmall)
{
    /// <param name="least">the smallest figure that is said</param>
    public Text Words(int least) =>
        Number is { } number ? new(number.ToString("#,0", Definitions.Vietnamese.Culture))
        : IsSmall ? new($"dưới {least}", $"fewer than {least}")
        : new("không nêu", "not given");
}

/// <summary>A table as it is published: its last row and its last column are sums.</summary>
public sealed record ToldFigures(ImmutableArray<ImmutableArray<ToldFigure>> Rows)
{
    /// <summary>Of the whole table.</summary>
    public ToldFigure Total => Rows[^1][^1];
}
