using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>
/// Checks the HTML of a template that an office writes. Only layout tags are allowed, so a template cannot add a script, picture, link or
/// style to a page. A missing end tag is reported with its line.
/// </summary>
internal static partial class TemplateHtml
{
    private static readonly FrozenSet<string> AllowedTags = FrozenSet.Create(
        "header",
        "h1",
        "h2",
        "h3",
        "p",
        "div",
        "span",
        "strong",
        "b",
        "em",
        "i",
        "u",
        "small",
        "sub",
        "sup",
        "ul",
        "ol",
        "li",
        "table",
        "thead",
        "tbody",
        "tfoot",
        "tr",
        "th",
        "td",
        "br",
        "hr"
    );
    private static readonly FrozenSet<string> VoidTags = FrozenSet.Create("br", "hr");

    public static ImmutableArray<TemplateFault> FindFaults(string text)
    {
        var faults = ImmutableArray.CreateBuilder<TemplateFault>();
        var openTags = new Stack<(string Name, int Line)>();
        var reportedTags = new HashSet<string>();
        var lines = new LineCounter(text);
        foreach (Match tag in Tag().Matches(text))
        {
            var line = lines.GetLine(tag.Index);
            var name = tag.Groups["name"].Value.ToLowerInvariant();
            if (name.Length == 0)
            {
                faults.Add(new(line, "dấu < đứng một mình. Viết &lt;.", "unexpected <. Use &lt; instead."));
                continue;
            }
            if (!AllowedTags.Contains(name))
            {
                // do not report the end tag of a tag that was already reported
                if (tag.Groups["end"].Length == 0)
                    reportedTags.Add(name);
                else if (reportedTags.Contains(name))
                    continue;
                faults.Add(
                    new(
                        line,
                        $"mẫu không dùng <{name}>. Bỏ thẻ này, giữ lại chữ.",
                        $"<{name}> is not allowed in templates. Remove the tag and keep the text."
                    )
                );
                continue;
            }
            if (tag.Groups["rest"].Value is { Length: > 0 } rest && !Attributes().IsMatch(rest))
                faults.Add(
                    new(
                        line,
                        $"<{name}> chỉ được có class, scope, colspan, rowspan. Bỏ phần còn lại.",
                        $"<{name}> can only have class, scope, colspan and rowspan. Remove the other attributes."
                    )
                );
            if (VoidTags.Contains(name))
                continue;
            if (tag.Groups["end"].Length == 0)
                openTags.Push((name, line));
            else if (openTags.TryPeek(out var last) && last.Name == name)
                openTags.Pop();
            else
            {
                faults.Add(
                    openTags.Any(entry => entry.Name == name)
                        ? new(
                            last.Line,
                            $"<{last.Name}> chưa đóng. Thêm </{last.Name}> trước </{name}> ở dòng {line}.",
                            $"<{last.Name}> is not closed. Add </{last.Name}> before </{name}> on line {line}."
                        )
                        : new(
                            line,
                            $"</{name}> không đóng thẻ nào. Bỏ đi.",
                            $"</{name}> has no matching opening tag. Remove it."
                        )
                );
                // close the tags up to the matching one, so that the enclosing tags do not report the same fault again
                while (openTags.Any(entry => entry.Name == name) && openTags.Pop().Name != name) { }
            }
        }
        faults.AddRange(
            openTags.Select(entry => new TemplateFault(
                entry.Line,
                $"<{entry.Name}> chưa đóng. Thêm </{entry.Name}>.",
                $"<{entry.Name}> is not closed. Add </{entry.Name}>."
            ))
        );
        return [.. faults.OrderBy(fault => fault.Line)];
    }

    /// <summary>
    /// Matches a tag or a lone "&lt;". An HTML comment is therefore an error; authors use <c>{{! note}}</c>.
    /// </summary>
    [GeneratedRegex(
        """<(?<end>/?)(?<name>[A-Za-z][A-Za-z0-9]*)(?<rest>[^<>]*)>|<""",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Tag();

    [GeneratedRegex(
        """^(\s+(class|scope|colspan|rowspan)="[A-Za-z0-9 _-]*")*\s*/?$""",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Attributes();
}
