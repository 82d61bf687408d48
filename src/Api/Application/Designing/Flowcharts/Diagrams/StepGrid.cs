namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>
/// Flows the paths into rows, like lines of text. A side path gets rows of its own below the row that it leaves.
/// The designer does the same. Both are tested against <c>tests/Examples/drawings/rows.txt</c>.
/// </summary>
internal sealed class StepGrid
{
    private readonly int columns;
    private readonly Func<string, bool> isUnfolded;

    /// <summary>The cell from which a side path leaves, by the path's last step.</summary>
    private readonly Dictionary<PathStep, GridCell> origins = [];

    public StepGrid(PathTree tree, int columns, Func<string, bool> isUnfolded)
    {
        this.columns = columns;
        this.isUnfolded = isUnfolded;
        var rows = tree.Roots.SelectMany(root => Place(root, firstColumn: 0, band: 0, depth: 0));
        // a path to which only a restricted step leads is a root, and belongs to the band of that step
        Rows = [.. rows.OrderBy(row => row.Band)];
        Cells = Rows.SelectMany(row => row.Cells).ToDictionary(cell => cell.Step.Id);
        Links = [.. Cells.Values.SelectMany(LinksFrom)];
    }

    public IReadOnlyList<GridRow> Rows { get; }
    public IReadOnlyDictionary<string, GridCell> Cells { get; }
    public IReadOnlyList<GridLink> Links { get; }

    private IEnumerable<GridRow> Place(PathStep[] path, int firstColumn, int band, int depth)
    {
        var rows = new List<GridRow>();
        foreach (var step in path)
        {
            if (depth == 0)
                band = Math.Max(band, step.Phase);
            if (rows is not [.., var last] || last.Band != band || firstColumn + last.Cells.Count == columns)
                rows.Add(new(band, depth));
            var row = rows[^1];
            row.Cells.Add(new(step, row, firstColumn + row.Cells.Count, !step.CanFold || isUnfolded(step.Id)));
        }
        return rows.SelectMany(row => PlaceBranches(row).Prepend(row));
    }

    private List<GridRow> PlaceBranches(GridRow row)
    {
        var rows = new List<GridRow>();
        // from right to left, so that an arrow down passes to the left of the side paths above its own
        foreach (var cell in row.Cells.Where(cell => cell.IsUnfolded).Reverse())
        {
            foreach (var (_, path) in cell.Step.Branches)
            {
                origins[path[^1]] = cell;
                // one column stays free for the name of the outcome
                var lastThatFits = Math.Max(1, columns - path.Length);
                rows.AddRange(Place(path, Math.Min(cell.Column + 1, lastThatFits), row.Band, row.Depth + 1));
            }
        }
        return rows;
    }

    private IEnumerable<GridLink> LinksFrom(GridCell cell)
    {
        var step = cell.Step;
        // readers take the arrow from a card's side for the usual outcome, so only a jump from the first port gets this
        // arrow
        var usual = step.Jumps.FirstOrDefault(exit => exit.Port == step.FirstPort);
        GridLink?[] links =
        [
            Link(step.Straight, to => to.Row == cell.Row ? LinkKind.Next : LinkKind.Wrap),
            .. step.Branches.Select(branch => Link(branch.Exit, _ => LinkKind.Branch)),
            Link(usual, to => RejoinKind(step, to)),
        ];
        return links.OfType<GridLink>();

        GridLink? Link(StepExit? exit, Func<GridCell, LinkKind?> kindFor)
        {
            if (exit?.Line is not { } line || !Cells.TryGetValue(line.To, out var target))
                return null;
            return kindFor(target) is { } kind ? new(kind, line, cell, target) : null;
        }
    }

    /// <summary>
    /// The end of a side path gets an arrow if it leads to the rest of the row that it left, or to the step after that row.
    /// </summary>
    private LinkKind? RejoinKind(PathStep end, GridCell to)
    {
        if (!origins.TryGetValue(end, out var origin))
            return null;
        if (to.Row == origin.Row)
            return to.Column > origin.Column ? LinkKind.Rejoin : null;
        var afterRow = origin.Row.Cells[^1].Step.Straight?.Line?.To;
        return to.Step.Id == afterRow ? LinkKind.Wrap : null;
    }
}
