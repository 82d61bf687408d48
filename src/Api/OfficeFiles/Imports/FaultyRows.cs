using Procedures.Api.OfficeFiles.Excel;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Writes the rejected rows of a list unchanged, with a column for the reason. The user can correct the file and upload it again.
/// </summary>
public static class FaultyRows
{
    public const string Reason = "Lý do";

    /// <param name="reasons">the rows to write, by their place; rows of several sheets go into one sheet</param>
    public static void Write(Stream to, IListFile file, IReadOnlyDictionary<LinePlace, string> reasons)
    {
        SheetWriter? writer = null;
        var columns = new List<string>();
        try
        {
            foreach (var row in file.Rows(reasons.ContainsKey))
            {
                // the sheets of a file usually have the same columns; a column with another title keeps its position
                if (writer is null)
                {
                    columns = [.. row.Titles];
                    writer = new SheetWriter(
                        to,
                        row.At.Sheet,
                        [.. columns.Select(title => new SheetColumn(title)), new SheetColumn(Reason, 60)]
                    );
                }
                var values = new SheetValue[columns.Count + 1];
                for (var column = 0; column < row.Values.Length; column++)
                    if (
                        (columns.IndexOf(row.Titles[column]) is >= 0 and var same ? same : column) is var at
                        && at < columns.Count
                    )
                        values[at] = row.Values[column];
                values[^1] = reasons[row.At];
                writer.WriteRow(values);
            }
            writer ??= new SheetWriter(to, Reason, [new SheetColumn(Reason, 60)]);
        }
        finally
        {
            writer?.Dispose();
        }
    }
}
