namespace Procedures.Figures;

/// <summary>
/// Hides small groups of people in a published table. A figure below the minimum is hidden, with enough others that it cannot be found by
/// subtraction. For a reader who knows the whole table, including the sums and the words "fewer than", each hidden figure has at least two
/// possible values.
/// </summary>
/// <remarks>
/// A hidden figure has a second possible value if it lies on a ring of hidden figures that alternates between rows and columns. Adding and
/// subtracting one in turn along the ring must change no sum and no "fewer than" label. Each small figure gets the ring that hides the
/// least information.
/// </remarks>
public sealed class SmallGroups
{
    // hiding a sum costs more than hiding other figures, and hiding a large figure costs more than hiding a small one
    private const int InnerCost = 1_000,
        SumCost = 1_000_000;

    private readonly int least,
        rows,
        columns;
    private readonly int[][] figures;
    private readonly bool[][] hidden;

    private SmallGroups(IReadOnlyList<IReadOnlyList<int>> counted, int least)
    {
        this.least = least;
        rows = counted.Count;
        columns = counted[0].Count;
        figures =
        [
            .. counted.Select(row => (int[])[.. row, row.Sum()]),
            [
                .. Enumerable.Range(0, columns).Select(column => counted.Sum(row => row[column])),
                counted.Sum(row => row.Sum()),
            ],
        ];
        hidden = [.. figures.Select(row => row.Select(IsSmall).ToArray())];
    }

    /// <summary>Adds the sums and returns the table for publishing, with its small figures hidden.</summary>
    /// <param name="counted">rows of equal length, without sums</param>
    /// <param name="smallestShown">the smallest figure that is shown; zero may always be shown</param>
    public static PublishedFigures Publish(IReadOnlyList<IReadOnlyList<int>> counted, int smallestShown)
    {
        if (
            counted.Count == 0
            || counted[0].Count == 0
            || counted.Any(row => row.Count != counted[0].Count || row.Any(figure => figure < 0))
        )
            throw new ArgumentException(
                "All rows must be the same length, and no figure may be negative.",
                nameof(counted)
            );
        var table = new SmallGroups(counted, smallestShown);
        return table.TryHideRings() ? table.ToTable(table.ShowUnlessHidden) : table.ToTable(table.ShowOnlyIfTotal);
    }

    private bool IsSmall(int figure) => figure > 0 && figure < least;

    /// <summary>Hides a ring for each small figure. Returns false if that is impossible, so that only the total can be shown.</summary>
    private bool TryHideRings()
    {
        for (var row = 0; row <= rows; row++)
        for (var column = 0; column <= columns; column++)
        {
            if (!IsSmall(figures[row][column]))
                continue;
            var ring = new[] { FindCheapestRing(row, column, 1), FindCheapestRing(row, column, -1) }
                .OfType<(int Cost, List<(int Row, int Column)> Cells)>()
                .OrderBy(found => found.Cost)
                .Select(found => found.Cells)
                .FirstOrDefault();
            if (ring is null)
                return false;
            foreach (var (ringRow, ringColumn) in ring)
                hidden[ringRow][ringColumn] = true;
        }
        return true;
    }

    private PublishedFigures ToTable(Func<int, int, PublishedFigure> figureAt) =>
        new([.. figures.Select((cells, row) => cells.Select((_, column) => figureAt(row, column)).ToImmutableArray())]);

    private PublishedFigure ShowUnlessHidden(int row, int column) =>
        hidden[row][column] ? new(null, IsSmall(figures[row][column])) : new(figures[row][column], false);

    private PublishedFigure ShowOnlyIfTotal(int row, int column)
    {
        if (row < rows || column < columns)
            return new(null, false);
        return IsSmall(figures[row][column]) ? new(null, true) : new(figures[row][column], false);
    }

    /// <summary>
    /// Finds the cheapest ring that lets a figure change by <paramref name="step"/> (1 or -1). Returns null if there is
    /// none.
    /// </summary>
    private (int Cost, List<(int Row, int Column)> Cells)? FindCheapestRing(int row, int column, int step)
    {
        if (!CanChangeUnnoticed(row, column, step))
            return null;
        // finds a path from the figure's column back to its row; columns are numbered after the rows
        var start = rows + 1 + column;
        var costs = Enumerable.Repeat(int.MaxValue, rows + columns + 2).ToArray();
        var before = new int[rows + columns + 2];
        var next = new PriorityQueue<int, int>([(start, 0)]);
        costs[start] = 0;
        while (next.TryDequeue(out var from, out var cost) && from != row)
        {
            if (cost > costs[from])
                continue;
            var isRow = from <= rows;
            foreach (var to in isRow ? Enumerable.Range(rows + 1, columns + 1) : Enumerable.Range(0, rows + 1))
            {
                var (ringRow, ringColumn) = isRow ? (from, to - rows - 1) : (to, from - rows - 1);
                if (
                    (ringRow, ringColumn) == (row, column)
                    || !CanChangeUnnoticed(ringRow, ringColumn, isRow ? step : -step)
                )
                    continue;
                var sum = cost + CostOf(ringRow, ringColumn);
                if (sum >= costs[to])
                    continue;
                costs[to] = sum;
                before[to] = from;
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

    /// <summary>
    /// Checks whether a figure can be one more or less and keep its label. A sum takes the opposite step, because it must change with its
    /// row or column.
    /// </summary>
    private bool CanChangeUnnoticed(int row, int column, int step)
    {
        var figure = figures[row][column];
        var moved = (row == rows) == (column == columns) ? figure + step : figure - step;
        return IsSmall(figure) ? IsSmall(moved) : (row < rows || column < columns) && figure >= least && moved >= least;
    }

    private int CostOf(int row, int column) =>
        hidden[row][column] ? 0
        : row == rows || column == columns ? SumCost
        : InnerCost + Math.Min(figures[row][column], InnerCost - 1);
}
