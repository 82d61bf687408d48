using System.Text;
using System.Xml;
using Procedures.Api.OfficeFiles.Csv;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Reads the rows of a file whose header has the given labels, in any order. Like the import of members, it also
/// accepts the usual alternative titles.
/// </summary>
public sealed class LabelledTable
{
    public static readonly Refusal TooMuchText = new(
        "unusable-table",
        "Danh sách có quá nhiều chữ nên không lưu nháp được. Đề nghị rút gọn các ô dài, hoặc bớt dòng.",
        "The list has too much text to save as a draft. Shorten the long entries or remove some rows."
    );

    private const string FullNameKey = "ho va ten";
    private const int MaxTitleLength = 60;

    private readonly FontEncoding encoding;
    private readonly TableFileRow header;

    /// <summary>For each label, the columns that have it.</summary>
    private readonly int[][] columns;
    private readonly List<TableFileRow> rows = [];
    private readonly List<int> hiddenRows = [];
    private readonly List<int> skippedRows = [];

    /// <summary>The label that the file splits into a family name and a given name, with the column of the given name.</summary>
    private readonly (int Label, int Column)? givenName;

    /// <param name="titles">for each label, the keys of its titles. The first is the label itself, and the others are
    /// alternatives</param>
    private LabelledTable(TableFileRow header, FontEncoding encoding, string[][] titles)
    {
        this.header = header;
        this.encoding = encoding;
        string[] own = [.. titles.Select(ofLabel => ofLabel[0])];
        var titled = Enumerable.Range(0, header.Width).ToLookup(column => TitleKey(TextOf(header[column]), own));
        columns = [.. titles.Select(ColumnsOf)];

        var name = Array.FindIndex(titles, ofLabel => ofLabel.Contains(FullNameKey));
        if (
            name >= 0
            && columns[name] is []
            && (Find(ImportField.FamilyName), Find(ImportField.GivenName)) is ([var family], [var given])
        )
        {
            columns[name] = [family];
            givenName = (name, given);
        }

        // an alternative title is not used if it is itself one of the labels
        int[] ColumnsOf(string[] ofLabel) =>
            [.. titled[ofLabel.Skip(1).Except(own).Prepend(ofLabel[0]).FirstOrDefault(titled.Contains, ofLabel[0])]];

        int[] Find(ImportField field) =>
            [
                .. titled
                    .Where(title =>
                        !own.Contains(title.Key) && ColumnTitles.Match(title.Key, ListKind.Members).Field == field
                    )
                    .SelectMany(title => title),
            ];
    }

    /// <summary>The titles of the columns that have values and no label. A column without a title is named by its letter.</summary>
    public IEnumerable<string> Unused =>
        from column in Enumerable.Range(0, rows.Max(row => row.Width)).Except(FoundColumns)
        where column != givenName?.Column && rows.Any(row => row[column].Text.Length > 0)
        let title = TextOf(header[column])
        where ColumnTitles.Match(title, ListKind.Members).Field != ImportField.Order
        select title is "" ? XlsxFile.ColumnLetters(column) : string.Concat(title.Take(MaxTitleLength));

    /// <summary>The numbers that the rows have in the file.</summary>
    public IEnumerable<int> RowNumbers => rows.Select(row => row.Number);

    /// <summary>The numbers of the rows that were left out because Excel does not show them.</summary>
    public IReadOnlyList<int> Hidden => hiddenRows;

    /// <summary>The numbers of the rows that were left out because they number the columns or add them up.</summary>
    public IReadOnlyList<int> Skipped => skippedRows;

    private IEnumerable<int> FoundColumns => columns.SelectMany(found => found.Take(1));

    /// <summary>The cells under the label of that index, with clean text. Null: the file has no such column.</summary>
    public Cell[]? Column(int label) =>
        columns[label] is [var column]
            ? [.. rows.Select(row => row[column] with { Raw = TextOf(row, label, column) })]
            : null;

    private string TextOf(TableFileRow row, int label, int column) =>
        givenName is var (split, given) && split == label
            ? $"{TextOf(row[column])} {TextOf(row[given])}".Trim()
            : TextOf(row[column]);

    /// <summary>The table, or the reason why the file cannot be used.</summary>
    /// <param name="maxCharacters">the limit for the text of all cells under the labels together</param>
    public static (LabelledTable? Table, Refusal? Refusal) Read(
        string path,
        IReadOnlyList<string> labels,
        int maxRows,
        int maxCharacters
    )
    {
        try
        {
            var source = FileKinds.Open(path, "", TextReading.Unicode);
            var (sheet, table) = Find(source, labels);
            table.ReadRows(source, sheet, maxRows);
            // a small workbook can show one long text in every cell
            var characters = table.rows.Sum(row => table.FoundColumns.Sum(column => (long)row[column].Text.Length));
            return characters > maxCharacters ? (null, TooMuchText) : (table, null);
        }
        catch (UnreadableException unreadable)
        {
            return (null, unreadable.Refusal);
        }
        catch (DecoderFallbackException)
        {
            return (null, ReadRefusals.NotUnicode);
        }
        catch (Exception damaged) when (damaged is XmlException or InvalidDataException or EndOfStreamException)
        {
            return (null, ReadRefusals.Damaged);
        }
    }

    /// <summary>
    /// Reads an uploaded stream through a temporary file. Returns the table, or the reason why it cannot be used.
    /// </summary>
    public static async Task<(LabelledTable? Table, Refusal? Refusal)> ReadAsync(
        Stream file,
        IReadOnlyList<string> labels,
        int maxRows,
        int maxCharacters
    )
    {
        var path = Path.GetTempFileName();
        try
        {
            await using (var copy = File.OpenWrite(path))
                await file.CopyToAsync(copy);
            return Read(path, labels, maxRows, maxCharacters);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static (int Sheet, LabelledTable Table) Find(TableFile source, IReadOnlyList<string> labels)
    {
        string[][] titles =
        [
            .. labels.Select(label => ColumnTitles.AlternativesFor(label).Prepend(ColumnTitles.KeyOf(label)).ToArray()),
        ];
        var headers =
            from sheet in Enumerable.Range(0, source.Sheets.Count)
            where !source.Sheets[sheet].Hidden
            from row in source.Rows(sheet).Take(Headers.SearchedRows)
            from encoding in Enum.GetValues<FontEncoding>()
            select (Sheet: sheet, Table: new LabelledTable(row.Copy(), encoding, titles));
        var best = headers.GroupBy(header => header.Table.FoundColumns.Count()).MaxBy(group => group.Key);
        if (best is null || best.Key < Math.Min(2, labels.Count))
            throw Unreadable(
                $"Không thấy dòng tiêu đề có các cột: {string.Join("; ", labels)}.",
                $"No header row was found with these columns: {string.Join("; ", labels)}."
            );
        if (best.DistinctBy(header => header.Sheet).Count() > 1)
            throw Unreadable(
                "Nhiều trang tính có danh sách này. Đề nghị chỉ để một trang.",
                "This list appears on several sheets. Keep only one."
            );
        var duplicate = Array.FindIndex(best.First().Table.columns, found => found.Length > 1);
        if (duplicate >= 0)
            throw Unreadable(
                $"Tệp có hai cột “{labels[duplicate]}”. Đề nghị chỉ để một cột.",
                $"The file has two “{labels[duplicate]}” columns. Keep only one."
            );
        return best.First();
    }

    private void ReadRows(TableFile source, int sheet, int maxRows)
    {
        var titles = new List<string>();
        var followsHeader = false;
        foreach (var row in source.Rows(sheet))
        {
            if (row.Number < header.Number)
            {
                titles.AddRange(Enumerable.Range(0, row.Width).Select(column => TextOf(row[column])));
                continue;
            }
            if (!HasValues(row))
            {
                followsHeader |= IsHeader(row);
                continue;
            }
            if ((followsHeader && RowWords.IsStrictNumbering(row)) || RowWords.IsSum(row, TextOf))
                skippedRows.Add(row.Number);
            else
                rows.Add(row.Copy());
            followsHeader = false;
            if (rows.Count > maxRows)
                throw Unreadable(
                    $"Tệp có hơn {maxRows} dòng.",
                    $"The file has more than {Plural.Format(maxRows, "row")}."
                );
        }
        if (SecrecyMarks.AreInTitles([.. titles, source.PageHeader(sheet)]))
            throw new UnreadableException(SecrecyMarks.Refusal);
        if (rows.Count == 0)
            throw Unreadable("Tệp không có dòng nào dưới dòng tiêu đề.", "The file has no rows below the header.");
        // In a comma-separated file, an unquoted 72,5 becomes two cells and would be read as 72.
        if (source is DelimitedFile && rows.Find(row => row.Width > header.Width) is { } wide)
            throw Unreadable(
                $"Dòng {wide.Number} của tệp có nhiều ô hơn dòng tiêu đề. Đề nghị xem lại dấu phẩy, hoặc lưu thành .xlsx.",
                $"Row {wide.Number} has more columns than the header. Check the commas, or save the file as .xlsx."
            );
        FillMerged(source.Merges(sheet));
        // a merged cell may begin in a hidden row, so these rows are removed last
        hiddenRows.AddRange(rows.Where(row => row.Hidden).Select(row => row.Number));
        rows.RemoveAll(row => row.Hidden);
        if (rows.Count == 0)
            throw Unreadable(
                "Mọi dòng của tệp đang ẩn. Đề nghị bỏ lọc, hoặc cho hiện các dòng cần lấy.",
                "All rows in the file are hidden. Remove the filter, or unhide the rows you need."
            );
    }

    private bool HasValues(TableFileRow row) =>
        FoundColumns.Any(column => TextOf(row[column]).Length > 0) && !IsHeader(row);

    /// <summary>A printed list repeats its header on every page.</summary>
    private bool IsHeader(TableFileRow row) => FoundColumns.All(column => row[column].Text == header[column].Text);

    /// <summary>Copies the value of a cell that spans several rows to each of them.</summary>
    private void FillMerged(IReadOnlyList<MergedRange> merges)
    {
        var starts = merges.ToLookup(merge => (merge.Row, merge.Column), merge => merge.LastRow);
        foreach (var column in FoundColumns)
        {
            var lastRow = 0;
            foreach (var (index, row) in rows.Index())
            {
                if (row.Number <= lastRow)
                    row.Set(column, rows[index - 1][column]);
                else
                    lastRow = starts[(row.Number, column)].FirstOrDefault();
            }
        }
    }

    private string TextOf(Cell cell) => CellText.Clean(RowFont.Decode(cell.Text, encoding));

    /// <summary>A title may add a note to its label: "Ngày sinh (ngày/tháng/năm)".</summary>
    private static string TitleKey(string title, string[] wanted) =>
        ColumnTitles.KeyOf(wanted.Contains(ColumnTitles.KeyOf(title)) ? title : title.Split('(')[0]);

    private static UnreadableException Unreadable(string vi, string en) => new(new Refusal("unusable-table", vi, en));
}
