using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Reads a column in which every cell is one date.</summary>
public static class DayCells
{
    /// <summary>Returns the full date in a cell. Null for anything else, such as only a year.</summary>
    /// <param name="latest">a two-digit year that would be after this day means 19xx</param>
    public static DateOnly? Read(Cell cell, DateOnly latest) =>
        ReadKnown(cell, latest) is { Part: KnownPart.Day } day ? day.First : null;

    /// <summary>Also reads a month or a year alone, as a date of birth may be.</summary>
    public static KnownDay? ReadKnown(Cell cell, DateOnly latest)
    {
        if (cell.Kind == CellKind.Day)
            return DateParser.ParseNumber(cell.Number, cell.Shown);
        return DateParser.Parse(cell.Text, latest) is [var typed] ? typed : null;
    }

    /// <summary>
    /// Returns the index of a cell that has the month first. Returns -1 if there is none, or if another cell clearly has the day first.
    /// </summary>
    public static int FindMonthFirst(Cell[] column, DateOnly latest) =>
        column.Any(cell => DateParser.IsNumeric(cell.Text) && Read(cell, latest) is { Day: > 12 })
            ? -1
            : Array.FindIndex(column, cell => DateParser.ParseIfOnlyMonthFirst(cell.Text, latest) is not null);
}
