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

/// <summary>A cell as the file stores it. A date is Excel's count of days since 1900.</summary>
/// <param name="Shown">which parts of a date its format shows: "4/1988" typed into Excel is stored as 1-4-1988</param>
/// <param name="Indent">how far the text is indented</param>
public readonly record struct Cell(
    CellKind Kind,
    string? Raw,
    double Number = 0,
    KnownPart Shown = KnownPart.Day,
    byte Indent = 0
)
{
    /// <summary>The number's format as Excel writes it, such as 0.00; null: it has none.</summary>
    public string? Format { get; init; }

    public string Text => Raw ?? "";
    public bool IsEmpty => Kind == CellKind.Empty;
}

/// <summary>A non-empty row of a sheet. The object is reused for the next row, so make a <see cref="Copy"/> to keep it.</summary>
public sealed class TableFileRow
{
    /// <summary>Columns beyond this limit are ignored.</summary>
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

    public TableFileRow Copy() =>
        new()
        {
            cells = cells.AsSpan(0, Width).ToArray(),
            Number = Number,
            Hidden = Hidden,
            Width = Width,
        };
}

/// <summary>Cells that were joined into one; columns and rows from the first to the last, both included. Columns count from 0.</summary>
public readonly record struct MergedRange(int Row, int Column, int LastRow, int LastColumn);

internal sealed record SheetName(string Name, bool Hidden);

/// <summary>A file of tables. Its rows are read again on every pass, so that a large file is not kept in memory.</summary>
internal abstract class TableFile
{
    public abstract IReadOnlyList<SheetName> Sheets { get; }

    /// <summary>Returns the non-empty rows, from the top.</summary>
    public abstract IEnumerable<TableFileRow> Rows(int sheet);

    /// <summary>Returns the merged cells. They are known only after all rows of the sheet have been read.</summary>
    public virtual IReadOnlyList<MergedRange> Merges(int sheet) => [];

    /// <summary>Returns the header that is printed on each page. It is known only after all rows have been read.</summary>
    public virtual string PageHeader(int sheet) => "";
}
