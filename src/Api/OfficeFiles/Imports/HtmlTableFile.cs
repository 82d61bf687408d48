using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Csv;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Reads the largest table of a web page, which is what web systems often export as "Excel". It streams the tags, because a parsed page
/// takes twenty times its size in memory. It also reads Excel 2003 XML, which has the same rows and cells under other names.
/// </summary>
internal sealed partial class HtmlTableFile : TableFile
{
    private sealed class Table(int number)
    {
        public int Number => number;
        public int Rows,
            Column;
        public TableFileRow Row = new();
        public StringBuilder? Cell;
        public Dictionary<int, int> OccupiedUntilRow = [];
        public (int Rows, int Columns) Span;
    }

    private readonly string path;
    private readonly TextReading reading;
    private readonly int largest;
    private List<Merge> merges = [];

    public HtmlTableFile(string path, string fileName, TextReading reading)
    {
        (this.path, this.reading) = (path, reading);
        Sheets = [new(fileName, false)];
        var rows = new Dictionary<int, int>();
        foreach (var (table, _) in ReadAllRows([]))
            rows[table] = rows.GetValueOrDefault(table) + 1;
        if (rows.Count == 0)
            throw new UnreadableException(ReadRefusals.NoTable);
        largest = rows.MaxBy(pair => pair.Value).Key;
    }

    public override IReadOnlyList<SheetName> Sheets { get; }

    public override IReadOnlyList<Merge> Merges(int sheet) => merges;

    public override IEnumerable<TableFileRow> Rows(int sheet)
    {
        var allMerges = new List<(int Table, Merge Merge)>();
        foreach (var (table, row) in ReadAllRows(allMerges))
            if (table == largest && row.Width > 0)
                yield return row;
        merges = [.. allMerges.Where(entry => entry.Table == largest).Select(entry => entry.Merge)];
    }

    private IEnumerable<(int Table, TableFileRow Row)> ReadAllRows(List<(int, Merge)> allMerges)
    {
        var open = new Stack<Table>();
        var tables = 0;
        using var page = reading.Open(path);
        foreach (var (tag, text) in Tokens(page))
        {
            if (tag.Length == 0)
            {
                if (open.TryPeek(out var inside) && inside.Cell is { Length: < 32_767 } cell)
                    cell.Append(text);
                continue;
            }
            if (tag == "table")
                open.Push(new Table(tables++));
            if (open.Count > ListFiles.MaxDepth)
                throw new UnreadableException(ReadRefusals.TooDeep);
            if (!open.TryPeek(out var table))
                continue;
            if (tag is "td" or "th" or "/td" or "/th" or "tr" or "/tr" or "/table")
                EndCell(table, allMerges);
            if (tag is "tr" or "/tr" or "/table" && table.Row.Width > 0)
                yield return (table.Number, table.Row);
            if (tag is "tr")
            {
                table.Row.Begin(
                    Math.Max(table.Rows + 1, Number(text, "Index")),
                    text.Contains("display:none", StringComparison.OrdinalIgnoreCase) || Number(text, "Hidden") == 1
                );
                (table.Rows, table.Column) = (table.Row.Number, 0);
            }
            else if (tag is "/tr")
                table.Row.Begin(table.Rows, hidden: false);
            else if (tag is "/table")
                open.Pop();
            else if (tag is "td" or "th")
            {
                table.Column = Math.Max(table.Column, Number(text, "Index") - 1);
                while (table.OccupiedUntilRow.GetValueOrDefault(table.Column) >= table.Rows)
                    table.Column++;
                table.Cell = new StringBuilder();
                table.Span = (
                    Math.Max(Number(text, "rowspan"), Number(text, "MergeDown") + 1),
                    Math.Max(Number(text, "colspan"), Number(text, "MergeAcross") + 1)
                );
            }
            else
                table.Cell?.Append(' ');
        }
    }

    private void EndCell(Table table, List<(int, Merge)> allMerges)
    {
        if (table.Cell is not { } text)
            return;
        table.Cell = null;
        var rows = Math.Clamp(table.Span.Rows, 1, 10_000);
        var columns = Math.Clamp(table.Span.Columns, 1, TableFileRow.MaxColumns);
        table.Row.Set(table.Column, reading.CellOf(WebUtility.HtmlDecode(text.ToString()).Trim()));
        if (rows > 1 || columns > 1)
            allMerges.Add(
                (table.Number, new Merge(table.Rows, table.Column, table.Rows + rows - 1, table.Column + columns - 1))
            );
        for (var column = 0; column < columns; column++, table.Column++)
            if (rows > 1)
                table.OccupiedUntilRow[table.Column] = table.Rows + rows - 1;
    }

    /// <summary>Returns the tags with their content, and the text between them. Tag names are in lower case, and end tags have a slash.</summary>
    private static IEnumerable<(string Tag, string Text)> Tokens(TextReader page)
    {
        var text = new StringBuilder();
        string? skipUntil = null;
        for (int letter; (letter = page.Read()) >= 0; )
        {
            if (letter != '<' || !(char.IsLetter((char)page.Peek()) || page.Peek() is '/' or '!' or '?'))
            {
                if (skipUntil is null && text.Length < 32_767)
                    text.Append((char)letter);
                continue;
            }
            if (text.Length > 0)
                yield return ("", text.ToString());
            text.Clear();
            var inside = ReadTag(page);
            var name = Name().Match(inside) is { Success: true } found
                ? found.Groups[1].Value + found.Groups[2].Value.ToLowerInvariant()
                : "!";
            if (skipUntil is not null && name != skipUntil)
                continue;
            skipUntil = name is "style" or "script" && !inside.EndsWith('/') ? $"/{name}" : null;
            var closes = name.StartsWith('/') ? "/" : "";
            yield return (
                name.TrimStart('/') switch
                {
                    "row" => $"{closes}tr",
                    "cell" => $"{closes}td",
                    _ => name,
                },
                inside
            );
            if (inside.EndsWith('/') && name is "cell" or "row" or "td" or "tr")
                yield return (name is "cell" or "td" ? "/td" : "/tr", "");
        }
    }

    private static string ReadTag(TextReader page)
    {
        var tag = new StringBuilder();
        var quote = '\0';
        for (int letter; (letter = page.Read()) >= 0; )
        {
            var isComment = tag.Length >= 3 && tag[0] == '!' && tag[1] == '-' && tag[2] == '-';
            if (letter == '>' && (isComment ? tag.Length >= 5 && tag[^1] == '-' && tag[^2] == '-' : quote == '\0'))
                break;
            if (!isComment && letter is '"' or '\'')
                quote =
                    quote == '\0' ? (char)letter
                    : quote == letter ? '\0'
                    : quote;
            // only the end of a comment is needed
            if (isComment && tag.Length > 8)
                tag.Remove(3, tag.Length - 5);
            if (tag.Length < 8_192)
                tag.Append((char)letter);
        }
        return tag.ToString();
    }

    private static int Number(string tag, string attribute)
    {
        var at = tag.IndexOf(attribute, StringComparison.OrdinalIgnoreCase);
        if (at < 0)
            return 0;
        var value = tag.AsSpan(at + attribute.Length).TrimStart(" =\"'");
        var end = value.IndexOfAnyExceptInRange('0', '9');
        return int.TryParse(
            end < 0 ? value : value[..end],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        )
            ? number
            : 0;
    }

    [GeneratedRegex(@"^(/?)(?:\w+:)?(\w+)", RegexOptions.CultureInvariant)]
    private static partial Regex Name();
}
