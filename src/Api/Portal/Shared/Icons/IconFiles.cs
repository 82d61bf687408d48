using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Procedures.Api.Portal.Shared.Icons;

/// <summary>
/// The icons of lucide-static 1.62.0 that the pages use (LICENSE beside them), without their outer svg element.
/// </summary>
internal static partial class IconFiles
{
    private const string SvgAttributes = """
        class="icon" viewBox="0 0 24 24" aria-hidden="true"
        """;

    private static readonly FrozenDictionary<string, string> Shapes = Read().ToFrozenDictionary();
    private static readonly FrozenDictionary<string, string> Elements = Shapes.ToFrozenDictionary(
        icon => icon.Key,
        icon => $"<svg {SvgAttributes}>{icon.Value}</svg>"
    );

    public static string ShapesOf(string name) => Shapes[name];

    /// <summary>The whole element. A page has dozens, so each is put together only once.</summary>
    public static string SvgOf(string name) => Elements[name];

    public static bool Has(string name) => Shapes.ContainsKey(name);

    private static IEnumerable<KeyValuePair<string, string>> Read()
    {
        var assembly = typeof(IconFiles).Assembly;
        foreach (
            var resource in assembly
                .GetManifestResourceNames()
                .Where(name => name.StartsWith("icon:", StringComparison.Ordinal))
        )
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(resource)!);
            yield return new(resource["icon:".Length..], SvgContent().Match(reader.ReadToEnd()).Groups[1].Value.Trim());
        }
    }

    [GeneratedRegex(@"<svg[^>]*>(.*)</svg>", RegexOptions.Singleline)]
    private static partial Regex SvgContent();
}
