using System.Text.RegularExpressions;
using Procedures.Definitions;

namespace Procedures.Papers;

/// <summary>
/// A paper that is written at its step, in plain text with fields such as <c>{subject.name}</c>.
/// Its pattern (the layout) adds the letterhead and the signature. It belongs to the workflow, so it is published and exported with it.
/// </summary>
/// <param name="Body">a paragraph on each line</param>
/// <param name="Recipients">one on each line</param>
public sealed partial record PaperWording(string Pattern, string About, string Body, string Recipients)
{
    private const string Decision = "decision";
    private const string Letter = "letter";
    private const string Minutes = "minutes";
    private const int MaxCharacters = 10_000;

    /// <summary>Returns the merge fields that a wording may use: all except the flags.</summary>
    public static ImmutableArray<PaperField> FieldsOf(Definition definition, PrintedPaper paper) =>
        [.. PaperFields.Build([(definition, paper)], rules: null).Where(field => !field.IsAsked)];

    internal IEnumerable<string> Paths =>
        FieldMark().Matches($"{About} {Body} {Recipients}").Select(mark => mark.Groups["path"].Value).Distinct();

    internal static PaperWording? Read(Source source)
    {
        if (source.IsNothing)
            return null;
        var wording = new PaperWording(TextOf("pattern"), TextOf("about"), TextOf("text"), TextOf("to"));
        if (wording.Pattern is not (Decision or Letter or Minutes))
            source["pattern"]
                .ReportError(
                    "Đề nghị chọn loại văn bản: quyết định, công văn hoặc biên bản.",
                    "Choose a layout: decision, letter or minutes."
                );
        if (wording.About.Length + wording.Body.Length + wording.Recipients.Length > MaxCharacters)
            source["text"]
                .ReportError(
                    "Văn bản dài quá 10.000 ký tự. Đề nghị rút ngắn.",
                    "The paper has more than 10,000 characters. Shorten it."
                );
        return wording;

        string TextOf(string property) => Spelling.Normalize(source[property].Text ?? "");
    }

    /// <summary>
    /// Converts the wording to a template. Only known fields become Handlebars marks. Everything else stays text.
    /// </summary>
    public string ToTemplate(IEnumerable<PaperField> fields)
    {
        var fieldsByPath = fields.ToDictionary(field => field.Path);
        var about = $"<p class=\"about\">{ToMarkup(About)}</p>";
        var lines = LinesOf(Body);
        var grounds = Pattern == Decision ? lines.TakeWhile(line => LegalBasisLine().IsMatch(line)).ToArray() : [];
        var recipients = string.Concat(
            LinesOf(Recipients).Select(line => $"<li>- {ToMarkup(TrimLeadingDash(line))}</li>")
        );
        string[] parts =
        [
            "{{> _head}}",
            Pattern switch
            {
                Decision => $"<h1>Quyết định</h1>{about}",
                Minutes => $"<h1>Biên bản</h1>{about}",
                _ => $"<div class=\"letter\"><h1>Công văn</h1>{about}</div>",
            },
            "{{> _grounds}}",
            .. grounds.Select(line => $"<p class=\"basis\">- {ToMarkup(TrimLeadingDash(line))}</p>"),
            Pattern == Decision ? "<p class=\"act\">{{paper.bodyName}}<br>quyết định</p>" : "",
            .. lines.Skip(grounds.Length).SelectMany(Blocks),
            "<div class=\"ends\">",
            Pattern == Minutes
                ? Signature("NGƯỜI GHI BIÊN BẢN")
                : $"<ul class=\"to\"><li>Nơi nhận:</li>{recipients}</ul>",
            Pattern == Minutes ? Signature("CHỦ TRÌ HỘI NGHỊ") : "{{> _sign}}",
            "</div>",
        ];
        return string.Join('\n', parts);

        // a table ends its paragraph, and the rest of the line begins another
        IEnumerable<string> Blocks(string line)
        {
            var table = FieldMark().Matches(line).FirstOrDefault(mark => FieldAt(mark)?.Table is not null);
            if (table is null)
                return line.Length == 0 ? [] : [$"<p>{WithEmphasis(ToMarkup(line))}</p>"];
            var rest = line[(table.Index + table.Length)..].TrimStart('.', ';', ',', ' ');
            return [.. Blocks(line[..table.Index].TrimEnd()), FieldAt(table)!.Mark, .. Blocks(rest)];
        }

        string ToMarkup(string text) =>
            FieldOrSpecialCharacter()
                .Replace(text, found =>
                    FieldAt(found) is { Table: null } field
                        ? MarkupOf(field) + (field.IsMoney ? "" : found.Groups["unit"].Value)
                        : Escape(found.Value)
                );

        PaperField? FieldAt(Match mark) => fieldsByPath.GetValueOrDefault(mark.Groups["path"].Value);
    }

    /// <summary>
    /// Returns a field's markup. Each row of a list gets a line, and typed text keeps its line breaks.
    /// </summary>
    private static string MarkupOf(PaperField field) =>
        field.Columns.IsEmpty
            ? $"<span class=\"words\">{field.Mark}</span>"
            : field.Mark.Replace("<p>", "<br>", StringComparison.Ordinal).Replace("</p>", "", StringComparison.Ordinal);

    /// <summary>The number of an article is bold, and the words before an addressee are italic.</summary>
    private static string WithEmphasis(string line) =>
        Address().Replace(Article().Replace(line, "<strong>$0</strong>"), "<em>$0</em>");

    private static string Signature(string post) =>
        $"<div class=\"sign\"><p>{post}</p><p class=\"room\">(ký, ghi rõ họ tên)</p></div>";

    internal static string Escape(string text) =>
        string.Concat(
            text.Select(character => char.IsLetterOrDigit(character) ? $"{character}" : $"&#{(int)character};")
        );

    private static string[] LinesOf(string text) =>
        text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static string TrimLeadingDash(string line) => line.TrimStart('-', '–', ' ');

    private const string FieldPattern = @"\{(?<path>[A-Za-z0-9][A-Za-z0-9_.-]*)\}";

    [GeneratedRegex(FieldPattern)]
    internal static partial Regex FieldMark();

    /// <summary>A field, or a character that has a special meaning in HTML or Handlebars.</summary>
    [GeneratedRegex(FieldPattern + MoneyInWords.TypedUnit + @"|[{}<>&\\]")]
    private static partial Regex FieldOrSpecialCharacter();

    [GeneratedRegex(@"^[-– ]*(Căn cứ|Xét|Theo đề nghị) ", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex LegalBasisLine();

    [GeneratedRegex(@"^Điều \d+[.:]")]
    private static partial Regex Article();

    [GeneratedRegex("^Kính (gửi|trình):")]
    private static partial Regex Address();
}
