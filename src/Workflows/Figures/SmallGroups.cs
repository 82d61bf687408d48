using System.Collections.Immutable;

namespace Procedures.Figures;

/// <summary>
/// Keeps small groups of people out of a published table: a figure below the least one is not said, and neither are as many others as it takes that no subtraction gives it.
/// Whoever knows the whole table, the sums and the words "fewer than" included, finds at least two numbers that each figure that is not said may be.
/// </summary>
/// <remarks>
/// It may be another one when there is a ring of figures that are not said, going by rows and columns in turn, along which one more and one less change no sum and no word. So
/// each small figure gets such a ring, the one that costs least to read.
/// </remarks>
public sealed class SmallGroups
{
    // a sum is worth more than any number of figures, and among these the large ones more than the small
    private const int Inner = 1_000,
        Sum = 1_000_000;

    private readonly int least,
        rows,
        columns;
    private readonly int[][] figures;
    private readonly bool[][] unsaid;

    private SmallGroups(IReadOnlyList<IReadOnlyList<int>> counted, int least)
    {
        (this.least, rows, columns) = (least, counted.Count, counted[0].Count);
        figures =
        [
            .. counted.Select(row => (int[])[.. row, row.Sum()]),
            [
                .. Enumerable.Range(0, columns).Select(column => counted.Sum(row => row[column])),
                counted.Sum(row => row.Sum()),
            ],
        ];
        unsaid = [.. figures.Select(row => row.Select(IsSmall).ToArray())];
    }

    /// <param name="counted">rows of equal length, without sums</param>
    /// <param name="least">the smallest figure that is said; nothing and what is not there may always be said</param>
    public static ToldFigures Tell(IReadOnlyList<IReadOnlyList<int>> counted, int least)
    {
        if (
            counted.Count == 0
            || counted[0].Count == 0
            || counted.Any(row => row.Count != counted[0].Count || row.Any(figure => figure < 0))
        )
            throw new ArgumentException("A table has rows of equal length and no figure below 0.", nameof(counted));
        var table = new SmallGroups(counted, least);
        return table.Protect() ? table.Visible() : table.TotalAlone();
    }

    private bool IsSmall(int figure) => figure > 0 && figure < least;

    /// <summary>False when the small figures cannot be kept while anything beside the total is said.</summary>
    private bool Protect()
    {
        for (var row = 0; row <= rows; row++)
        for (var column = 0; column <= columns; column++)
        {
            if (!IsSmall(figures[row][column]))
                continue;
            var ring = new[] { Ring(row, column, 1), Ring(row, column, -1) }
                .OfType<(int Cost, List<(int Row, int Column)> Cells)>()
                .OrderBy(found => found.Cost)
                .Select(found => found.Cells)
                .FirstOrDefault();
            if (ring is null)
                return false;
            foreach (var (along, across) in ring)
                unsaid[along][across] = true;
        }
        return true;
    }

    private ToldFigures Visible() =>
        new([
            .. figures.Select(
                (row, at) =>
                    row.Select(
                            (figure, column) =>
                                unsaid[at][column]
                                    ? new ToldFigure(null, IsSmall(figure))
                                    : new ToldFigure(figure, false)
                        )
                        .ToImmutableArray()
            ),
        ]);

    private ToldFigures TotalAlone() =>
        new([
            .. figures.Select(
                (row, at) =>
                    row.Select(
                            (figure, column) =>
                                at < rows || column < columns ? new ToldFigure(null, false)
                                : IsSmall(figure) ? new ToldFigure(null, true)
                                : new ToldFigure(figure, false)
                        )
                        .ToImmutableArray()
            ),
        ]);

    /// <summary>The cheapest ring through a figure along which it would be one more, or one less; null when there is none.</summary>
    private (int Cost, List<(int Row, int Column)> Cells)? Ring(int row, int column, int step)
    {
        if (!MayMove(row, column, step))
            return null;
        // from the figure's column back to its row; columns are counted on after the rows
        var start = rows + 1 + column;
        var (costs, before) = (
            Enumerable.Repeat(int.MaxValue, rows + columns + 2).ToArray(),
            new int[rows + columns + 2]
        );
        var next = new PriorityQueue<int, int>([(start, 0)]);
        costs[start] = 0;
        while (next.TryDequeue(out var from, out var cost) && from != row)
        {
            if (cost > costs[from])
                continue;
            var isRow = from <= rows;
            foreach (var to in isRow ? Enumerable.Range(rows + 1, columns + 1) : Enumerable.Range(0, rows + 1))
            {
                var (along, across) = isRow ? (from, to - rows - 1) : (to, from - rows - 1);
                if ((along, across) == (row, column) || !MayMove(along, across, isRow ? step : -step))
                    continue;
                var sum = cost + CostOf(along, across);
                if (sum >= costs[to])
                    continue;
                (costs[to], before[to]) = (sum, from);
                next.Enqueue(to, sum);
            }
        }
        if (costs[row] == int.MaxValue)
            return null;
        var ring = new List<(int, int)>();
        for (var at = row; at != start; at = before[at])
            ring.Add(at <= rows ? (at, before[at] - rows - 1) : (before[at], at - rows - 1));
        return (costs[row], ring);
    }

    /// <summary>Whether a figure may be one more or less without another word for it. A sum moves the other way: what its row or column has more, it has too.</summary>
    private bool MayMove(int row, int column, int step)
    {
        var figure = figures[row][column];
        var moved = (row == rows) == (column == columns) ? figure + step : figure - step;
        return IsSmall(figure) ? IsSmall(moved) : (row < rows || column < columns) && figure >= least && moved >= least;
    }

    private int CostOf(int row, int column) =>
        unsaid[row][column] ? 0
        : row == rows || column == columns ? Sum
        : Inner + Math.Min(figures[row][column], Inner - 1);
}
