using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>A placeholder in a template, which prints or tests a value of the case.</summary>
/// <param name="Path">"cell-vote.meetingDate"</param>
/// <param name="Rows">the repeats around it, outermost first</param>
/// <param name="Each">true if the template loops over the value's rows</param>
/// <param name="Line">the line in the template's text, from 1</param>
public sealed record TemplatePlace(string Path, ImmutableArray<string> Rows, bool Each = false, int Line = 1)
{
    /// <summary>
    /// The placeholders that decide whether anything is printed here. For a placeholder that opens a block, these are
    /// only the enclosing conditions.
    /// </summary>
    internal ImmutableArray<TemplatePlace> Conditions { get; init; } = [];

    /// <summary>True if the placeholder opens a block, so its value is only tested.</summary>
    internal bool OpensBlock { get; init; }
}

/// <summary>A shared part that a template includes: "_head".</summary>
public readonly record struct TemplatePart(string Name, int Line);

/// <summary>Something wrong with a template's text, with what to do about it.</summary>
/// <param name="Line">from 1</param>
public sealed record TemplateFault(int Line, string Vi, string En)
{
    public Text Sentence => new($"Dòng {Line}: {Vi}", $"Line {Line}: {En}");
}

/// <summary>
/// The text of a printed paper: HTML with logic-less Handlebars marks. The host prints it. This type only reads the names that it uses, so
/// that it can be checked with its procedure. Marks: <c>{{path}}</c>, <c>{{#if}}</c>, <c>{{#unless}}</c>, <c>{{#each}}</c>,
/// <c>{{else}}</c>, <c>{{> part}}</c>, <c>{{! note}}</c>. Values are always escaped. A mark that would not escape its value is a fault.
/// </summary>
/// <param name="Places">every path it names, in order</param>
/// <param name="Parts">the templates that it includes</param>
/// <param name="Faults">the syntax errors in the template</param>
public sealed partial record PaperTemplate(
    ImmutableArray<TemplatePlace> Places,
    ImmutableArray<TemplatePart> Parts,
    ImmutableArray<TemplateFault> Faults
)
{
    /// <summary>The end of the merge field that is set if somebody answered a question with yes.</summary>
    private const string AnsweredYes = "-yes";

    /// <summary>The <see cref="EventClaims"/> that are printed although nobody answered yes.</summary>
    internal ImmutableArray<string> Claims { get; private init; } = [];

    public static PaperTemplate Read(string text)
    {
        var places = ImmutableArray.CreateBuilder<TemplatePlace>();
        var parts = ImmutableArray.CreateBuilder<TemplatePart>();
        var faults = ImmutableArray.CreateBuilder<TemplateFault>();
        var claims = ImmutableArray.CreateBuilder<string>();
        var openBlocks = new Stack<OpenBlock>();
        var lines = new LineCounter(text);
        var lastEnd = 0;
        foreach (Match mark in Mark().Matches(text))
        {
            ReadFixedText(lastEnd, mark.Index);
            lastEnd = mark.Index + mark.Length;
            var line = lines.GetLine(mark.Index);
            var sign = mark.Groups["sign"].Value;
            var word = mark.Groups["word"].Value;
            var path = WithoutBrackets(mark.Groups["path"].Value);
            switch (sign, word, path)
            {
                case ("!", _, _):
                    break;
                case ("", "else", ""):
                    if (openBlocks.Count == 0)
                        faults.Add(
                            new(
                                line,
                                "{{else}} không nằm trong chỗ nào đã mở. Bỏ đi.",
                                "{{else}} is not inside a block. Remove it."
                            )
                        );
                    else
                        openBlocks.Push(openBlocks.Pop().InElsePart);
                    break;
                case ("", { Length: > 0 }, ""):
                    places.Add(PlaceAt(WithoutBrackets(word), line));
                    break;
                case (">", { Length: > 0 }, ""):
                    parts.Add(new(word, line));
                    break;
                case ("#", "if" or "unless" or "each", { Length: > 0 }):
                    var tested = PlaceAt(path, line) with { Each = word == "each", OpensBlock = true };
                    places.Add(tested);
                    openBlocks.Push(new(word, tested, mark.Value, NeedsValue: word != "unless"));
                    break;
                case ("/", _, "") when openBlocks.TryPeek(out var block) && block.Block == word:
                    openBlocks.Pop();
                    break;
                case ("/", _, _):
                    faults.Add(MisplacedEnd(mark.Value, openBlocks, line));
                    break;
                default:
                    faults.Add(UnreadableMark(mark.Value, sign, line));
                    break;
            }
        }
        ReadFixedText(lastEnd, text.Length);
        faults.AddRange(
            openBlocks.Select(block => new TemplateFault(
                block.Line,
                $"{block.Mark} chưa đóng. Thêm {{{{/{block.Block}}}}} ở chỗ hết.",
                $"{block.Mark} is never closed. Add {{{{/{block.Block}}}}} where it ends."
            ))
        );
        return new PaperTemplate(places.ToImmutable(), parts.ToImmutable(), [.. faults.OrderBy(fault => fault.Line)])
        {
            Claims = claims.ToImmutable(),
        };

        void ReadFixedText(int from, int to)
        {
            CheckStrayBraces(from, to);
            if (!openBlocks.Any(block => block.NeedsYes))
                claims.AddRange(EventClaims.Find(text[from..to]));
        }

        TemplatePlace PlaceAt(string path, int line) =>
            new(path, [.. openBlocks.Select(block => block.Rows).OfType<string>().Reverse()], Line: line)
            {
                Conditions = [.. openBlocks.Where(block => block.NeedsValue).Select(block => block.Tested)],
            };

        // braces outside a mark mean that a brace is missing
        void CheckStrayBraces(int from, int to)
        {
            var at = text.AsSpan(from, to - from).IndexOf("{{");
            if (at < 0)
                at = text.AsSpan(from, to - from).IndexOf("}}");
            if (at >= 0)
                faults.Add(
                    new(
                        lines.GetLine(from + at),
                        "thiếu một dấu ngoặc nhọn. Trường viết là {{…}}.",
                        "a brace is missing. A field is written {{…}}."
                    )
                );
        }
    }

    /// <param name="NeedsValue">the current part of the block is printed only if the tested place has a value</param>
    private readonly record struct OpenBlock(string Block, TemplatePlace Tested, string Mark, bool NeedsValue)
    {
        public string? Rows => Tested.Each ? Tested.Path : null;
        public int Line => Tested.Line;
        public bool NeedsYes => NeedsValue && Tested.Path.EndsWith(AnsweredYes, StringComparison.Ordinal);
        public OpenBlock InElsePart => this with { NeedsValue = !NeedsValue };
    }

    private static TemplateFault MisplacedEnd(string mark, Stack<OpenBlock> open, int line) =>
        open.TryPeek(out var other)
            ? new(
                line,
                $"{mark} đóng nhầm chỗ: {other.Mark} ở dòng {other.Line} phải đóng trước bằng {{{{/{other.Block}}}}}.",
                $"{mark} is out of order. First close {other.Mark} on line {other.Line} with {{{{/{other.Block}}}}}."
            )
            : new(line, $"{mark} không đóng chỗ nào. Bỏ đi.", $"{mark} has no matching opening tag. Remove it.");

    private static TemplateFault UnreadableMark(string mark, string sign, int line) =>
        mark.StartsWith("{{{", StringComparison.Ordinal) || sign == "" && mark.Contains('&', StringComparison.Ordinal)
            ? new(
                line,
                $"{mark} in chữ như mã của trang. Viết bằng hai dấu ngoặc: {{{{…}}}}.",
                $"{mark} would print the text as HTML. Use two braces: {{{{…}}}}."
            )
            : new(
                line,
                $"{mark} không đọc được. Chọn lại trường trong danh sách.",
                $"{mark} cannot be read. Choose the field from the list."
            );

    /// <summary>Handlebars writes names with other letters in brackets: <c>document.[6-KNĐ].number</c>.</summary>
    private static string WithoutBrackets(string path) =>
        path.Replace("[", "", StringComparison.Ordinal).Replace("]", "", StringComparison.Ordinal);

    [GeneratedRegex(
        @"\{\{(?:(?<sign>!)[^}]*|(?<sign>[#/>]?)\s*(?<word>[^\s{}#/>!&^~]+)(?:\s+(?<path>[^\s{}]+))?\s*|[^}]*)\}\}\}?",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    internal static partial Regex Mark();
}

/// <summary>Finds the line number of a position in a text. If positions are asked for in order, it reads the text only once.</summary>
internal sealed class LineCounter(string text)
{
    private int line = 1,
        position;

    public int GetLine(int index)
    {
        if (index < position)
            (line, position) = (1, 0);
        line += text.AsSpan(position, index - position).Count('\n');
        position = index;
        return line;
    }
}
