using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The header of a sheet and the positions of its columns.</summary>
/// <param name="Row">the first row of the header, as Excel numbers it</param>
/// <param name="LastRow">the last row of the header, because titles may take two rows</param>
/// <param name="Columns">by field</param>
/// <param name="Unused">the titles of columns that are not imported</param>
/// <param name="Encoding">the font encoding of the titles</param>
/// <param name="Known">how many titles were recognised</param>
/// <param name="Titles">the titles of all columns</param>
public sealed record Header(
    int Row,
    int LastRow,
    ImmutableSortedDictionary<Field, int> Columns,
    ImmutableArray<string> Unused,
    FontEncoding Encoding,
    int Known,
    ImmutableArray<string> Titles
)
{
    public int this[Field field] => Columns.GetValueOrDefault(field, -1);
}

internal static class Headers
{
    public const int SearchedRows = 30;
    private const int NeededTitles = 3,
        MaxHeaderRows = 3;

    /// <summary>
    /// Finds the header: the row near the top with the most known titles. It needs at least three, including the name.
    /// A half-empty row is joined with the rows below it: "Ngày vào Đảng" over "Chính thức".
    /// Titles are tried as they are and decoded from the old fonts. The reading with the most known titles wins.
    /// </summary>
    /// <param name="chosen">the row that the user has chosen</param>
    public static Header? Find(IReadOnlyList<TableFileRow> rows, ListKind kind, int? chosen = null)
    {
        Header? best = null;
        for (var first = 0; first < rows.Count; first++)
        {
            if (chosen is { } row && rows[first].Number != row)
                continue;
            for (
                var last = first;
                last < Math.Min(first + MaxHeaderRows, rows.Count)
                    && rows[last].Number - rows[first].Number == last - first;
                last++
            )
                foreach (var encoding in (FontEncoding[])[FontEncoding.Unicode, FontEncoding.Tcvn3, FontEncoding.Vni])
                    if (
                        Of(rows, first, last, kind, encoding) is { } found
                        && (best is null || found.Known > best.Known)
                        && (chosen is not null || found.Known >= NeededTitles)
                    )
                        best = found;
        }
        return best;
    }

    private static Header? Of(
        IReadOnlyList<TableFileRow> rows,
        int first,
        int last,
        ListKind kind,
        FontEncoding encoding
    )
    {
        var columns = new Dictionary<Field, (int Column, int Rank)>();
        var titles = new SortedDictionary<int, string>();
        var known = 0;
        foreach (var (column, title) in JoinTitles(rows, first, last, encoding))
        {
            titles[column] = title;
            var (field, rank) = ColumnTitles.Of(title, kind);
            if (field == Field.Unknown)
                continue;
            known++;
            if (field != Field.Remark && (!columns.TryGetValue(field, out var existing) || rank < existing.Rank))
                columns[field] = (column, rank);
        }
        if (
            !columns.ContainsKey(Field.Name)
            && !(columns.ContainsKey(Field.FamilyName) && columns.ContainsKey(Field.GivenName))
        )
            return null;
        var used = columns.Values.Select(pair => pair.Column).ToHashSet();
        var unused = titles
            .Where(pair => !used.Contains(pair.Key) && ColumnTitles.Of(pair.Value, kind).Field != Field.Order)
            .Select(pair => pair.Value);
        return new Header(
            rows[first].Number,
            rows[last].Number,
            columns.ToImmutableSortedDictionary(pair => pair.Key, pair => pair.Value.Column),
            [.. unused],
            encoding,
            known,
            [
                .. Enumerable
                    .Range(0, titles.Count == 0 ? 0 : titles.Keys.Last() + 1)
                    .Select(column => titles.GetValueOrDefault(column, "")),
            ]
        );
    }

    /// <summary>
    /// Joins the titles of each column from top to bottom.
    /// An upper title also covers the next columns to its right that have only a lower title.
    /// </summary>
    private static IEnumerable<(int Column, string Title)> JoinTitles(
        IReadOnlyList<TableFileRow> rows,
        int first,
        int last,
        FontEncoding encoding
    )
    {
        var width = Enumerable.Range(first, last - first + 1).Max(rowIndex => rows[rowIndex].Width);
        var upperTitles = new string[last - first + 1];
        for (var column = 0; column < width; column++)
        {
            var title = "";
            for (var row = first; row <= last; row++)
            {
                var text = CellText.Clean(OldFonts.Decode(rows[row][column].Text, encoding));
                var hasTitleBelow = Enumerable
                    .Range(row + 1, last - row)
                    .Any(rowIndex => !rows[rowIndex][column].IsEmpty);
                if (text.Length == 0 && hasTitleBelow)
                    text = upperTitles[row - first] ?? "";
                else
                    upperTitles[row - first] = hasTitleBelow ? text : "";
                if (text.Length > 0)
                    title = title.Length == 0 ? text : $"{title} {text}";
            }
            if (title.Length > 0)
                yield return (column, title);
        }
    }
}
