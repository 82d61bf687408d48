using System.Text.RegularExpressions;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>The path of a value in a form, such as "sponsors[0].togetherSince". Errors, drafts and input names use the same path.</summary>
public static partial class FieldPath
{
    public static string Under(string? prefix, string field) =>
        string.IsNullOrEmpty(prefix) ? field : $"{prefix}.{field}";

    public static string Row(string path, int row) => $"{path}[{row}]";

    /// <summary>The input's name; no other input of a page begins with "f.".</summary>
    public static string Name(string path) => "f." + path;

    /// <summary>An id for labels and for the links of the error summary.</summary>
    public static string Id(string path) => "f-" + InvalidIdCharacters().Replace(path, "-").TrimEnd('-');

    /// <summary>"sponsors[2].member" → sponsors, 2, member.</summary>
    public static IEnumerable<object> Parts(string path)
    {
        foreach (Match part in Part().Matches(path))
            yield return part.Groups[2].Success
                ? int.Parse(part.Groups[2].Value, CultureInfo.InvariantCulture)
                : part.Groups[1].Value;
    }

    [GeneratedRegex("[^A-Za-z0-9_]+")]
    private static partial Regex InvalidIdCharacters();

    [GeneratedRegex(@"([A-Za-z0-9_-]+)|\[([0-9]{1,4})\]")]
    private static partial Regex Part();
}
