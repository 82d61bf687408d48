using System.Text;
using HandlebarsDotNet;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Escapes a merged value, and turns its line breaks into <c>&lt;br&gt;</c>. So what was typed keeps its lines in every template, on the
/// page as in the PDF and the Word file.
/// </summary>
internal sealed class LineKeepingEncoder : ITextEncoder
{
    /// <summary>The space keeps two words apart for whoever reads a paper's text without its tags.</summary>
    public const string Break = " <br>";

    private readonly ITextEncoder escaping = new HandlebarsConfiguration().TextEncoder!;

    public void Encode(string? text, TextWriter target)
    {
        if (string.IsNullOrEmpty(text))
            return;
        foreach (var (index, line) in text.Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n').Index())
        {
            if (index > 0)
                target.Write(Break);
            escaping.Encode(line, target);
        }
    }

    public void Encode(StringBuilder? text, TextWriter target) => Encode(text?.ToString(), target);

    public void Encode<T>(T? text, TextWriter target)
        where T : IEnumerator<char>
    {
        var whole = new StringBuilder();
        while (text is not null && text.MoveNext())
            whole.Append(text.Current);
        Encode(whole, target);
    }
}
