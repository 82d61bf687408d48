using System.Text.RegularExpressions;

namespace Procedures.Mails;

/// <summary>A merge field that the texts of an email may use: <c>{step}</c>.</summary>
public sealed record MailField(string Id, Text Name, Text Example);

/// <summary>One text of an email as it comes with the program.</summary>
/// <param name="Label">the text's purpose, as shown in the list</param>
/// <param name="One">the English text for a count of 1; null if it is the same</param>
/// <param name="Fields">the merge fields that it may use</param>
/// <param name="Says">the shipped wording</param>
public sealed record MailText(string Id, Text Label, Text Says, string? One, ImmutableArray<string> Fields);

/// <summary>
/// One of the system's own emails, read from a file in <c>workflows/mails</c>. Its texts have merge fields in braces.
/// Merged values are never scanned for more merge fields. Restricted emails have no such template, so nobody can make them reveal more.
/// </summary>
/// <param name="When">when it is sent</param>
public sealed partial record MailTemplate(
    string Id,
    Text Name,
    Text When,
    ImmutableArray<MailField> Fields,
    ImmutableArray<MailText> Texts
)
{
    public static MailTemplate Read(string id, string json)
    {
        using var file = JsonDocument.Parse(json);
        var root = file.RootElement;
        return new MailTemplate(
            id,
            ReadText(root),
            ReadText(root.GetProperty("when")),
            [
                .. root.GetProperty("fields")
                    .EnumerateArray()
                    .Select(field => new MailField(
                        StringOf(field, "id")!,
                        ReadText(field),
                        ReadText(field.GetProperty("example"))
                    )),
            ],
            [
                .. root.GetProperty("texts")
                    .EnumerateArray()
                    .Select(text => new MailText(
                        StringOf(text, "id")!,
                        ReadText(text.GetProperty("label")),
                        ReadText(text),
                        StringOf(text, "one"),
                        text.TryGetProperty("fields", out var fields)
                            ? [.. fields.EnumerateArray().Select(field => field.GetString()!)]
                            : []
                    )),
            ]
        );
    }

    public MailText? Find(string id) => Texts.FirstOrDefault(text => text.Id == id);

    /// <summary>Returns the first merge field that the text may not use, or null if there is none.</summary>
    internal static string? FirstUnknownField(MailText text, string words) =>
        Placeholder()
            .Matches(words)
            .Select(match => match.Groups["name"].Value)
            .FirstOrDefault(name => !text.Fields.Contains(name));

    /// <summary>Returns a text with example values in its merge fields.</summary>
    public string FillWithExamples(string words, Language language) =>
        Merge(words, name => Fields.FirstOrDefault(field => field.Id == name)?.Example.In(language) ?? $"{{{name}}}");

    /// <summary>Replaces the merge fields with their values. A value is always treated as plain text.</summary>
    internal static string Merge(string words, Func<string, string> value) =>
        Placeholder().Replace(words, match => value(match.Groups["name"].Value));

    internal static Text ReadText(JsonElement json) => new(StringOf(json, "vi") ?? "", StringOf(json, "en"));

    private static string? StringOf(JsonElement json, string name) =>
        json.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    [GeneratedRegex(@"\{(?<name>[^{}\s]+)\}", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Placeholder();
}
