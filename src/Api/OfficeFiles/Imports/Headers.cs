using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The header of a sheet and the positions of its columns.</summary>
/// <param name="Row">the first row of the header, as Excel numbers it</param>
/// <param name="LastRow">the last row of the header, because titles may take two rows</param>
/// <param name="Columns">the position of each field</param>
/// <param name="Meanings">the meaning at each position, if the column's title or the user's answer gives one</param>
/// <param name="Encoding">the font encoding of the titles</param>
/// <param name="Known">how many titles were recognised</param>
/// <param name="Titles">the titles of all columns</param>
public sealed record Header(
    int Row,
    int LastRow,
    ImmutableSortedDictionary<ImportField, int> Columns,
    ImmutableDictionary<int, string> Meanings,
    FontEncoding Encoding,
    int Known,
    ImmutableArray<string> Titles
)
{
    public int this[ImportField field] => Columns.GetValueOrDefault(field, -1);

    public bool HasName =>
        this[ImportField.Name] >= 0 || this[ImportField.FamilyName] >= 0 && this[ImportField.GivenName] >= 0;
}

internal static class Headers
{
    public const int SearchedRows = 30;
    private const int NeededTitles = 3,
        MaxHeaderRows = 3;

    /// <summary>
    /// Finds the header: the row near the top with the most known titles. It needs at least three. A row that has a
    /// name column is preferred.
    /// A half-empty row is joined with the rows below it: "Ngày vào Đảng" over "Chính thức".
    /// Titles are tried as they are and decoded from the old fonts. The encoding with the most known titles wins.
    /// </summary>
    public static Header? Find(IReadOnlyList<TableFileRow> rows, ListKind kind, ReadContext context)
    {
        var chosen = context.HeaderRow;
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
                        Read(rows, first, last, kind, encoding, context.Answers) is var found
                        && (best is null || (found.HasName, found.Known).CompareTo((best.HasName, best.Known)) > 0)
                        && (chosen is not null || found.Known >= NeededTitles)
                    )
                        best = found;
        }
        return best;
    }

    private static Header Read(
        IReadOnlyList<TableFileRow> rows,
        int first,
        int last,
        ListKind kind,
        FontEncoding encoding,
        IReadOnlyDictionary<string, string> answers
    )
    {
        var byPosition = JoinTitles(rows, first, last, encoding).ToDictionary();
        ImmutableArray<string> titles =
        [
            .. Enumerable
                .Range(0, byPosition.Keys.DefaultIfEmpty(-1).Max() + 1)
                .Select(column => byPosition.GetValueOrDefault(column, "")),
        ];
        var known = 0;
        var claims = new List<(int Position, string Meaning, int Rank)>();
        foreach (var column in ColumnMeanings.NameColumns(titles, rows.Max(row => row.Width)))
        {
            var title = titles.ElementAtOrDefault(column.Position) ?? "";
            var proposed = ColumnMeanings.Propose(title, kind);
            var answer = answers.GetValueOrDefault(column.Id);
            var isAnswered = answer is not null && ColumnMeanings.ChoicesFor(kind).Any(choice => choice.Id == answer);
            var isRemark = ColumnTitles.Match(title, kind).Field == ImportField.Remark;
            if (proposed is not null || isRemark || isAnswered && title.Length > 0)
                known++;
            if (isAnswered)
                claims.Add((column.Position, answer!, Rank: -1));
            else if (proposed is var (meaning, rank))
                claims.Add((column.Position, meaning, rank));
        }
        // if two columns have the same meaning, the better match keeps it and the other gets none
        var meanings = claims
            .OrderBy(claim => claim.Rank)
            .DistinctBy(claim =>
                claim.Meaning is ColumnMeanings.Own or ColumnMeanings.Ignore ? $"{claim.Position}" : claim.Meaning
            )
            .ToImmutableDictionary(claim => claim.Position, claim => claim.Meaning);
        var fields =
            from column in meanings
            let field = ColumnMeanings.FieldOf(column.Value, kind)
            where field != ImportField.Unknown
            select KeyValuePair.Create(field, column.Key);
        return new(
            rows[first].Number,
            rows[last].Number,
            fields.ToImmutableSortedDictionary(),
            meanings,
            encoding,
            known,
            titles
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
