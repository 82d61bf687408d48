namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>A straight piece of an arrow in a gutter or a channel. Its ends are positions in the grid.</summary>
/// <param name="Corridor">the gutter or channel</param>
/// <param name="Key">pieces with the same key belong to arrows that leave one card or reach one card; they run together</param>
internal sealed record ArrowPiece(int Corridor, int From, int To, string Key)
{
    public int Length => Math.Abs(To - From);

    public bool Overlaps(ArrowPiece other) =>
        Corridor == other.Corridor
        && Math.Min(From, To) <= Math.Max(other.From, other.To)
        && Math.Min(other.From, other.To) <= Math.Max(From, To);
}

internal static class Tracks
{
    /// <summary>Gives each piece the first track of its corridor on which it meets no other arrow. Short pieces choose first, so fewer lines cross.</summary>
    public static Dictionary<ArrowPiece, int> Assign(IEnumerable<ArrowPiece> pieces)
    {
        var bundles = pieces.GroupBy(piece => (piece.Corridor, piece.Key));
        var tracks = new Dictionary<ArrowPiece, int>();
        foreach (var bundle in bundles.OrderBy(bundle => bundle.Max(piece => piece.Length)))
        {
            var taken = tracks.Where(other => bundle.Any(other.Key.Overlaps)).Select(other => other.Value).ToHashSet();
            var track = Enumerable.Range(0, taken.Count + 1).First(candidate => !taken.Contains(candidate));
            foreach (var piece in bundle)
                tracks[piece] = track;
        }
        return tracks;
    }
}
