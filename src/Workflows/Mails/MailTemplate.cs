using System.Collections.Immutable;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Procedures.Mails;

/// <summary>Something that the texts of a mail may merge: <c>{step}</c>.</summary>
public sealed record MailField(string Id, Text Name, Text Example);

/// <summary>One text of a mail as it comes with the program.</summary>
/// <param name="Label">what it is for, in the list</param>
/// <param name="One">its English where the counted number is 1; null: the same</param>
/// <param name="Fields">what it may merge</param>
public sealed record MailText(string Id, Text Label, Text Says, string? One, ImmutableArray<string> Fields);

/// <summary>
/// A mail of the system itself as a file of <c>workflows/mails</c> has it: its texts, each with merge fields in braces. What is merged is never read again for merge
/// fields. Mails about what only a circle may know are none of these: nobody can make them say more.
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
            Words(root),
            Words(root.GetProperty("when")),
            [
                .. root.GetProperty("fields")
                    .EnumerateArray()
                    .Select(field => new MailField(
                        StringOf(field, "id")!,
                        Words(field),
                        Words(field.GetProperty("example"))
                    )),
            ],
            [
                .. root.GetProperty("texts")
                    .EnumerateArray()
                    .Select(text => new MailText(
                        StringOf(text, "id")!,
                        Words(text.GetProperty("label")),
                        Words(text),
                        StringOf(text, "one"),
                        text.TryGetProperty("fields", out var fields)
                            ? [.. fields.EnumerateArray().Select(field => field.GetString()!)]
                            : []
                    )),
            ]
        );
    }

    public MailText? Find(string id) => Texts.FirstOrDefault(text => text.Id == id);

    /// <summary>What a text merges that it may not; null: nothing.</summary>
    internal static string? Foreign(MailText text, string words) =>
        Place()
            .Matches(words)
            .Select(place => place.Groups["name"].Value)
            .FirstOrDefault(name => !text.Fields.Contains(name));

    /// <summary>A text as somebody will read it, with made-up values.</summary>
    public string Example(string words, Language language) =>
        Merge(words, name => Fields.FirstOrDefault(field => field.Id == name)?.Example.In(language) ?? $"{{{name}}}");

    /// <summary>Puts the values in. They are text, whatever stands in them.</summary>
    internal static string Merge(string words, Func<string, string> value) =>
        Place().Replace(words, place => value(place.Groups["name"].Value));

    internal static Text Words(JsonElement json) => new(StringOf(json, "vi") ?? "", StringOf(json, "en"));

    private static string? StringOf(JsonElement json, string name) =>
        json.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    [GeneratedRegex(@"\{(?<name>[^{}\s]+)\}", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Place();
}
