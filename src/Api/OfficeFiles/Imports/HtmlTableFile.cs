using System.Text;
using AngleSharp.Html;
using AngleSharp.Html.Parser;
using AngleSharp.Html.Parser.Tokens;
using AngleSharp.Html.Parser.Tokens.Struct;
using AngleSharp.Text;
using Procedures.Api.OfficeFiles.Csv;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Reads the largest table of a web page, which is what web systems often export as "Excel". It uses AngleSharp's
/// tokenizer, because a parsed
/// page takes twenty times its size in memory. It also reads Excel 2003 XML, which has the same rows and cells under other names.
/// </summary>
internal sealed class HtmlTableFile : TableFile
{
    private const int MaxCellLength = 32_767,
        MaxAttributes = 20,
        MaxRowSpan = 10_000;

    private readonly string path;
    private readonly TextReading reading;
    private readonly int largestTableNumber;
    private List<MergedRange> merges = [];

    public HtmlTableFile(string path, string fileName, TextReading reading)
    {
        (this.path, this.reading) = (path, reading);
        Sheets = [new(fileName, false)];
        var sizes = AllRows().CountBy(table => table.Number).ToArray();
        largestTableNumber =
            sizes.Length > 0
                ? sizes.MaxBy(size => size.Value).Key
                : throw new UnreadableException(ReadRefusals.NoTable);
    }

    public override IReadOnlyList<SheetName> Sheets { get; }

    public override IReadOnlyList<MergedRange> Merges(int sheet) => merges;

    public override IEnumerable<TableFileRow> Rows(int sheet)
    {
        foreach (var table in AllRows().Where(table => table.Number == largestTableNumber))
        {
            merges = table.Merges;
            yield return table.Row;
        }
    }

    /// <summary>Returns a table each time that it has finished a row.</summary>
    private IEnumerable<Table> AllRows()
    {
        var openTables = new Stack<Table>();
        var tables = 0;
        foreach (var token in Tokens())
        {
            var tag = token as HtmlTagToken;
            var name = tag?.Name[(tag.Name.IndexOf(':') + 1)..];
            var isStartTag = token.Type == HtmlTokenType.StartTag;
            if (name == "table" && isStartTag)
                openTables.Push(new Table(tables++));
            if (openTables.Count > ListFiles.MaxDepth)
                throw new UnreadableException(ReadRefusals.TooDeep);
            if (!openTables.TryPeek(out var table))
                continue;
            if (name is not ("td" or "th" or "cell" or "tr" or "row" or "table"))
            {
                if (table.Cell is { Length: < MaxCellLength } cell)
                    cell.Append(
                        token.Type == HtmlTokenType.Character ? Spelling.Truncate(token.Data, MaxCellLength) : " "
                    );
                continue;
            }
            table.EndCell(reading);
            if (name is "td" or "th" or "cell")
            {
                if (isStartTag)
                    table.BeginCell(tag!);
                continue;
            }
            if (table.Row.Width > 0)
                yield return table;
            table.BeginRow(isStartTag && name != "table" ? tag : null);
            if (name == "table" && !isStartTag)
                openTables.Pop();
        }
    }

    private IEnumerable<HtmlToken> Tokens()
    {
        using var page = reading.Open(path);
        using var tokenizer = new HtmlTokenizer(
            new TextSource(new StringTextSource(page.ReadToEnd())),
            HtmlEntityProvider.Resolver
        )
        {
            SkipComments = true,
            SkipRawText = true,
            ShouldEmitAttribute = (ref StructHtmlToken tag, ReadOnlyMemory<char> _) =>
                tag.Attributes.Count < MaxAttributes,
        };
        while (tokenizer.Get() is { Type: not HtmlTokenType.EndOfFile } token)
        {
            if (token is HtmlTagToken { Type: HtmlTokenType.StartTag, Name: "script" or "style", IsSelfClosing: false })
                tokenizer.State = HtmlParseMode.Rawtext;
            yield return token;
        }
    }

    private static int NumberAttribute(HtmlTagToken tag, string attribute) =>
        int.TryParse(tag.GetAttribute(attribute), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    private sealed class Table(int number)
    {
        private readonly Dictionary<int, int> occupiedUntilRow = [];
        private int column;
        private MergedRange span;

        public int Number => number;
        public TableFileRow Row { get; } = new();
        public List<MergedRange> Merges { get; } = [];
        public StringBuilder? Cell { get; private set; }

        /// <param name="tag">the new row's start tag; null if the previous row has ended and no new one starts</param>
        public void BeginRow(HtmlTagToken? tag)
        {
            var isHidden = tag?.GetAttribute("style").Contains("display:none", StringComparison.OrdinalIgnoreCase);
            Row.Begin(
                tag is null ? Row.Number : Math.Max(Row.Number + 1, NumberAttribute(tag, "ss:index")),
                isHidden == true || tag?.GetAttribute("ss:hidden") == "1"
            );
            column = 0;
        }

        public void BeginCell(HtmlTagToken tag)
        {
            column = Math.Clamp(
                NumberAttribute(tag, "ss:index") - 1,
                column,
                Math.Max(column, TableFileRow.MaxColumns)
            );
            while (occupiedUntilRow.GetValueOrDefault(column, -1) >= Row.Number)
                column++;
            var down = Math.Max(NumberAttribute(tag, "rowspan") - 1, NumberAttribute(tag, "ss:mergedown"));
            var across = Math.Max(NumberAttribute(tag, "colspan") - 1, NumberAttribute(tag, "ss:mergeacross"));
            span = new(
                Row.Number,
                column,
                Row.Number + Math.Min(down, MaxRowSpan),
                column + Math.Min(across, TableFileRow.MaxColumns)
            );
            Cell = new();
        }

        public void EndCell(TextReading reading)
        {
            if (Cell is null)
                return;
            Row.Set(column, reading.CellOf(Cell.ToString().Trim()));
            Cell = null;
            var spansRows = span.LastRow > span.Row;
            if (spansRows || span.LastColumn > column)
                Merges.Add(span);
            for (; column <= span.LastColumn; column++)
                if (spansRows && column < TableFileRow.MaxColumns)
                    occupiedUntilRow[column] = span.LastRow;
        }
    }
}
