using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>
/// Walks a template and its parts as printing would, and stops at the first limit that is exceeded.
/// Workflow checks apply it only to a template that is written in the workflow. An office's template from an
/// earlier release must not block a procedure.
/// </summary>
internal sealed class TemplateLimits
{
    private const int MaxCharacters = 100_000;
    private const int MaxMarks = 2_000;
    private const int MaxDepth = 20;
    private const int MaxRepeatDepth = 4;

    private readonly TemplateTexts texts;
    private readonly HashSet<string> openParts = [];
    private readonly Stack<string> openBlocks = [];
    private int markCount;

    private TemplateLimits(TemplateTexts texts) => this.texts = texts;

    /// <summary>Returns null if the template is within all limits. A fault in a part is reported at the line that includes the part.</summary>
    public static TemplateFault? FindFault(TemplateTexts texts, string name) => new TemplateLimits(texts).Walk(name);

    private TemplateFault? Walk(string name)
    {
        // TemplateTexts reports a part that is missing or includes itself
        if (texts[name] is not { } text || !openParts.Add(name))
            return null;
        var fault = FaultOfLength(text) ?? FaultOfMarks(text);
        openParts.Remove(name);
        return fault;
    }

    private static TemplateFault? FaultOfLength(string text) =>
        text.Length > MaxCharacters
            ? new(
                1,
                "mẫu quá dài: tối đa 100.000 ký tự. Bớt lại.",
                "the template is longer than 100,000 characters. Shorten it."
            )
            : null;

    private TemplateFault? FaultOfMarks(string text)
    {
        var lines = new LineCounter(text);
        foreach (Match mark in PaperTemplate.Mark().Matches(text))
        {
            var sign = mark.Groups["sign"].Value;
            var word = mark.Groups["word"].Value;
            var line = lines.GetLine(mark.Index);
            markCount++;
            if (sign == "#")
                openBlocks.Push(word);
            if (sign == "/")
                openBlocks.TryPop(out _);
            if (ExceededLimit(line) is { } fault)
                return fault;
            if (sign == ">" && Walk(word) is { } inside)
                return inside with { Line = line };
        }
        return null;
    }

    private TemplateFault? ExceededLimit(int line)
    {
        if (markCount > MaxMarks)
            return new(
                line,
                "mẫu có hơn 2.000 chỗ {{…}}, tính cả các phần chung. Bớt lại.",
                "the template has more than 2,000 {{…}} tags, including its shared parts. Shorten it."
            );
        if (openBlocks.Count(block => block == "each") > MaxRepeatDepth)
            return new(
                line,
                $"có hơn {MaxRepeatDepth} chỗ lặp lồng trong nhau. Đóng bớt trước khi mở chỗ mới.",
                $"loops are nested more than {MaxRepeatDepth} deep. Close one before opening the next."
            );
        // the first of the open parts is the template itself
        if (openBlocks.Count + openParts.Count - 1 > MaxDepth)
            return new(
                line,
                $"có hơn {MaxDepth} điều kiện, chỗ lặp và phần chung lồng trong nhau. Đóng bớt trước khi mở chỗ mới.",
                $"conditions, loops and shared parts are nested more than {MaxDepth} deep. Close one before "
                    + "opening the next."
            );
        return null;
    }
}
