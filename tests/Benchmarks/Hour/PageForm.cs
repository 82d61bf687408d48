using System.Net;
using System.Text.RegularExpressions;

namespace Procedures.Benchmarks.Hour;

/// <summary>Reads a form of our own pages. An HTML parser would take a large share of the cores that are being measured.</summary>
internal static partial class PageForm
{
    /// <summary>What a browser sends when nobody has typed anything.</summary>
    /// <param name="input">the name of any input of the form, or its beginning</param>
    public static Dictionary<string, string> With(string input, string page)
    {
        var inside = page.IndexOf($" name=\"{input}", StringComparison.Ordinal);
        if (inside < 0)
            throw new HttpRequestException($"The page has no input {input}.");
        var start = page.LastIndexOf("<form", inside, StringComparison.Ordinal);
        var end = page.IndexOf("</form>", inside, StringComparison.Ordinal);

        var fields = new Dictionary<string, string>();
        for (var match = Input().Match(page, start, end - start); match.Success; match = match.NextMatch())
        {
            var tag = match.Value;
            if (Unticked().IsMatch(tag))
                continue;
            var value = tag.StartsWith("<select", StringComparison.Ordinal) ? Selected() : Value();
            fields[match.Groups["name"].Value] = WebUtility.HtmlDecode(value.Match(tag).Groups[1].Value);
        }
        return fields;
    }

    [GeneratedRegex(
        """<(?:(?:input|textarea)[^>]*? name="(?<name>[^"]+)"[^>]*>|select[^>]*? name="(?<name>[^"]+)".*?</select>)""",
        RegexOptions.Singleline
    )]
    private static partial Regex Input();

    [GeneratedRegex("""type="(?:radio|checkbox|file)"(?![^>]* checked)""")]
    private static partial Regex Unticked();

    [GeneratedRegex(""" value="([^"]*)""")]
    private static partial Regex Value();

    [GeneratedRegex("""<option value="([^"]*)"[^>]* selected""")]
    private static partial Regex Selected();
}
