namespace Procedures.Api.Storage.Database;

/// <summary>Rows in the order of their units' paths, so that those of a unit and all below it lie together.</summary>
public sealed class ByUnit<T>
{
    // No path compares as equal, so a search ends before the first one that is not less.
    private static readonly Comparer<string> LessOrGreater = Comparer<string>.Create(
        (stored, sought) => string.CompareOrdinal(stored, sought) < 0 ? -1 : 1
    );

    private readonly string[] paths;
    private readonly T[] rows;

    public ByUnit(IEnumerable<T> rows, Func<T, string> pathOf)
    {
        this.rows = [.. rows];
        paths = Array.ConvertAll(this.rows, row => pathOf(row));
        // most rows come from an index by path
        if (paths.Zip(paths.Skip(1), string.CompareOrdinal).All(order => order <= 0))
            return;
        this.rows =
        [
            .. this.rows.Index().OrderBy(row => paths[row.Index], StringComparer.Ordinal).Select(row => row.Item),
        ];
        Array.Sort(paths, StringComparer.Ordinal);
    }

    /// <summary>The rows of a unit and of all units below it.</summary>
    public IReadOnlyList<T> this[string path] =>
        new ArraySegment<T>(rows)[CountBefore(path)..CountBefore(UnitPaths.EndOf(path))];

    private int CountBefore(string path) => ~Array.BinarySearch(paths, path, LessOrGreater);
}
