using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

public enum CellKind : byte
{
    Empty,
    Text,
    Number,
    Day,
    Error,
}

/// <summary>A cell as the file stores it. A day has the number by which Excel counts days since 1900.</summary>
/// <param name="Shown">how much of a day its format shows: "4/1988" typed into Excel is stored as 1-4-1988</param>
/// <param name="Indent">how far the text is moved in</param>
public readonly record struct Cell(
    CellKind Kind,
    string? Raw,
    double Number = 0,
    KnownPart Shown = KnownPart.Day,
    byte Indent = 0
)
{
    public string Text => Raw ?? "";
    public bool IsEmpty => Kind == CellKind.Empty;
}

/// <summary>A row of a sheet with something in it. The next row comes in the same object: keep a <see cref="Copy"/>.</summary>
public sealed class BookRow
{
    /// <summary>Columns further right are not looked at.</summary>
    public const int MaxColumns = 200;

    private Cell[] cells = new Cell[32];

    public int Number { get; private set; }
    public bool Hidden { get; private set; }

    /// <summary>One more than the last column that has something.</summary>
    public int Width { get; private set; }

    public Cell this[int column] => column < Width ? cells[column] : default;

    public void Begin(int number, bool hidden)
    {
        Array.Clear(cells, 0, Width);
        (Number, Hidden, Width) = (number, hidden, 0);
    }

    public void Set(int column, Cell cell)
    {
        if (column >= MaxColumns || (cell.IsEmpty && column >= Width))
            return;
        if (column >= cells.Length)
            Array.Resize(ref cells, Math.Max(column + 1, cells.Length * 2));
        cells[column] = cell;
        Width = Math.Max(Width, column + 1);
    }

    public BookRow Copy() =>
        new()
        {
            cells = cells.AsSpan(0, Width).ToArray(),
            Number = Number,
            Hidden = Hidden,
            Width = Width,
        };
}

/// <summary>Cells that were joined into one; columns and rows from the first to the last, both included. Columns count from 0.</summary>
public readonly record struct Merge(int Row, int Column, int LastRow, int LastColumn);

internal sealed record SheetName(string Name, bool Hidden);

/// <summary>A file of tables. Its rows are read anew each time, so that nothing of a large file is held.</summary>
internal abstract class Book
{
    public abstract IReadOnlyList<SheetName> Sheets { get; }

    /// <summary>The rows that have something, from the top.</summary>
    public abstract IEnumerable<BookRow> Rows(int sheet);

    /// <summary>Known when the rows of the sheet were read to their end.</summary>
    public virtual IReadOnlyList<Merge> Merges(int sheet) => [];

    /// <summary>What is printed on top of each page; known like the merges.</summary>
    public virtual string PageHeader(int sheet) => "";
}
