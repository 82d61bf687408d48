using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>
/// Finds braces that Handlebars and <see cref="PaperTemplate"/> would read differently.
/// It also checks notes, so that nothing can hide a mark that prints without escaping.
/// </summary>
internal static partial class TemplateBraces
{
    public static TemplateFault? FindFault(string text)
    {
        if (Ambiguous().Match(text) is not { Success: true } found)
            return null;
        return new(
            new LineCounter(text).GetLine(found.Index),
            $"không dùng được “{found.Value}”. Trường viết bằng đúng hai dấu ngoặc mỗi bên: {{{{…}}}}.",
            $"“{found.Value}” cannot be used. A field has exactly two braces on each side: {{{{…}}}}."
        );
    }

    [GeneratedRegex(@"\\\{\{|\{\{[\s~]*[{&]|\}~?\}\}", RegexOptions.CultureInvariant)]
    private static partial Regex Ambiguous();
}
