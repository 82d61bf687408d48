using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Papers.Printing.Blanks;

/// <summary>A merged value or a dotted line in a printed paper.</summary>
/// <param name="Start">where its opening mark begins</param>
/// <param name="End">where its closing mark ends</param>
/// <param name="Name">the path of a merge field, or the template and the number of a dotted line</param>
internal sealed record MarkedPlace(int Start, int End, string Name, string Html)
{
    /// <summary>The dots are part of the template's text. They do not replace a merge field.</summary>
    public bool IsLiteral { get; init; }

    /// <summary>The template expects that the value may be missing, and has dots of its own for it.</summary>
    public bool IsExpected { get; init; }

    public bool IsInRepeat { get; init; }

    /// <summary>It has no value, and is not meant to be filled in by hand.</summary>
    public bool IsBlank { get; init; }
}

/// <summary>
/// Surrounds each merge field and each dotted line of a template with HTML comments, so that they can be found in the printed paper.
/// Merged values are escaped, so they cannot make such a mark.
/// </summary>
internal static partial class BlankMarks
{
    private const string Closing = "<!--]-->";
    private const string Value = "value";
    private const string Missing = "missing";
    private const string Literal = "literal";
    private const string Root = "@root.";

    private const string Dots = @"(…{2,}|\.{4,})";

    /// <summary>Dotted lines that follow each other are one blank, and so is an hour with its minutes.</summary>
    private const string DottedLine = $@"{Dots}(\s+(giờ\s+)?{Dots})*";

    private const string DottedParagraphs = $@"(?<=<p>){Dots}(</p>\s*<p>{Dots})+";

    public static string AddTo(string template, string text)
    {
        var repeatDepth = 0;
        var dottedLines = 0;
        return Token().Replace(text, MarkToken);

        string MarkToken(Match token)
        {
            var path = token.Groups["path"].Value;
            if (token.Groups["otherwise"] is { Success: true, Value: var dots })
                return $"{{{{#if {path}}}}}{MarkField(path)}{{{{else}}}}{WrapInMarks(Missing, path, dots)}{{{{/if}}}}";
            if (path is not ("" or "else"))
                return MarkField(path);
            if (token.Groups["dots"].Success)
                return WrapInMarks(Literal, $"{template}:{++dottedLines}", token.Value);
            if (token.Groups["repeat"] is { Success: true, Value: var sign })
                repeatDepth += sign == "#" ? 1 : -1;
            return token.Value;
        }

        string MarkField(string path) => WrapInMarks(Value, path, $"{{{{{path}}}}}");

        string WrapInMarks(string kind, string name, string content)
        {
            var isOfRow = repeatDepth > 0 && !name.StartsWith(Root, StringComparison.Ordinal);
            var plainName = name.Replace(Root, "", StringComparison.Ordinal);
            return $"<!--[{kind}{(isOfRow ? "*" : "")} {plainName}-->{content}{Closing}";
        }
    }

    public static string RemoveFrom(string printed) => AnyMark().Replace(printed, "");

    /// <summary>Returns a place with its marks, as if its value were missing.</summary>
    public static string Emptied(string printed, MarkedPlace place)
    {
        var valueStart = place.End - Closing.Length - place.Html.Length;
        return printed[place.Start..valueStart] + TemplateCatalogue.Blank + Closing;
    }

    public static MarkedPlace[] List(string printed)
    {
        var handwritten = HandwrittenRanges(printed).ToArray();
        return [.. Place().Matches(printed).Select(Read)];

        MarkedPlace Read(Match place)
        {
            var kind = place.Groups["kind"].Value;
            var html = place.Groups["html"].Value;
            var isDotted = kind != Value || html == TemplateCatalogue.Blank;
            return new(place.Index, place.Index + place.Length, place.Groups["name"].Value, html)
            {
                IsLiteral = kind == Literal,
                IsExpected = kind != Value,
                IsInRepeat = place.Groups["row"].Success,
                IsBlank = isDotted && !handwritten.Any(pen => pen.Start < place.Index && place.Index < pen.End),
            };
        }
    }

    /// <summary>Finds the elements with the class "pen", which marks places that are filled in by hand.</summary>
    private static IEnumerable<(int Start, int End)> HandwrittenRanges(string printed)
    {
        foreach (Match pen in PenTag().Matches(printed))
        {
            var depth = 0;
            var tag = Tag().Match(printed, pen.Index);
            for (; tag.Success; tag = tag.NextMatch())
            {
                if (tag.Groups["name"].Value == pen.Groups["name"].Value)
                    depth += tag.Groups["end"].Success ? -1 : 1;
                if (depth == 0)
                    break;
            }
            yield return (pen.Index, tag.Success ? tag.Index : printed.Length);
        }
    }

    /// <summary>A field with its own dotted line, a field, the start or end of a repeat, any other mark or tag, or a dotted line.</summary>
    [GeneratedRegex(
        $$$$$"""
            \{\{\#if\s+(?<path>[^\s{}<>]+)\}\} \{\{\k<path>\}\} \{\{else\}\} (?<otherwise>{{{{{DottedLine}}}}}) \{\{/if\}\}
            | \{\{\s*(?<path>[^\s{}<>\#/!]+|(\.\./)+[^\s{}<>\#/!]+)\s*\}\}
            | \{\{(?<repeat>[\#/])\s*each\b[^{}]*\}\}
            | \{\{[^}]*\}\}
            | (?<dots>{{{{{DottedParagraphs}}}}} | {{{{{DottedLine}}}}})
            | <[^<>]*>
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant
    )]
    private static partial Regex Token();

    [GeneratedRegex(
        @"<!--\[(?<kind>[a-z]+)(?<row>\*)? (?<name>[^<>]*)-->(?<html>.*?)<!--\]-->",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Place();

    [GeneratedRegex(@"<!--[\[\]][^<>]*-->")]
    private static partial Regex AnyMark();

    [GeneratedRegex("""<(?<name>\w+)[^<>]* class="([\w -]* )?pen( [\w -]*)?"[^<>]*>""", RegexOptions.ExplicitCapture)]
    private static partial Regex PenTag();

    [GeneratedRegex(@"<(?<end>/)?(?<name>\w+)[^<>]*>", RegexOptions.ExplicitCapture)]
    private static partial Regex Tag();
}
