using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Steps;

namespace Procedures.Mails;

/// <summary>
/// The texts of the system's own emails. An override holds the texts that the office changed, by id, each as <c>{ "vi", "en"? }</c>.
/// The other texts stay as shipped, and follow the wording of later releases.
/// </summary>
public sealed class MailKind : OverrideKind
{
    public const string Kind = "mail";

    /// <summary>The suffix of the id of the field that holds a text's English version.</summary>
    public const string EnglishSuffix = "En";
    private const int MaxLength = 1000;

    public override string Id => Kind;
    public override Text Name => new("Thư của hệ thống", "System emails");
    public override bool HasBasis => false;

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> ReadShippedItems(Shipped files) =>
        files.Mails.Values.ToDictionary(
            mail => mail.Id,
            mail =>
                ImmutableArray.Create(
                    new ContentPeriod(
                        null,
                        null,
                        BuildContent(mail.Texts.ToDictionary(text => text.Id, text => text.Says), mail.Name)
                    )
                )
        );

    public override Text NameOf(string key, JsonElement content) =>
        MailTemplate.ReadText(content) is { Vi.Length: > 0 } name ? name : new(key);

    /// <summary>Returns all texts of the email, with the merge fields written as words.</summary>
    public override Text DescribeContent(string key, JsonElement content, OverrideContext context)
    {
        if (!context.Shipped.Mails.TryGetValue(key, out var mail))
            return new(key);
        var texts = mail.Texts.Select(text => WordingOf(content, text)).ToArray();
        return new(
            string.Join(" · ", texts.Select(text => Describe(mail, text.Vi, Language.Vietnamese))),
            string.Join(" · ", texts.Select(text => Describe(mail, text.En, Language.English)))
        );
    }

    public override ImmutableArray<Field> BuildForm(string key, JsonElement? currentContent, OverrideContext context) =>
        !context.Shipped.Mails.TryGetValue(key, out var mail)
            ? []
            :
            [
                .. mail.Texts.SelectMany(text =>
                    new[]
                    {
                        new Field(text.Id, FieldType.LongText, text.Label)
                        {
                            Required = true,
                            Help = FieldsHint(mail, text),
                        },
                        new Field(
                            text.Id + EnglishSuffix,
                            FieldType.LongText,
                            new($"{text.Label.Vi} (tiếng Anh)", $"{text.Label.En} (English)")
                        ),
                    }
                ),
            ];

    public override JsonObject BuildInitialValues(string key, JsonElement currentContent, OverrideContext context)
    {
        var filled = new JsonObject();
        foreach (var text in context.Shipped.Mails[key].Texts)
        {
            var wording = WordingOf(currentContent, text);
            filled[text.Id] = wording.Vi;
            filled[text.Id + EnglishSuffix] = wording.English;
        }
        return filled;
    }

    public override OverrideContent Read(
        string key,
        JsonElement typed,
        JsonElement? currentContent,
        OverrideContext context
    )
    {
        var mail = context.Shipped.Mails[key];
        var errors = ImmutableArray.CreateBuilder<FieldError>();
        var changed = new Dictionary<string, Text>();
        foreach (var text in mail.Texts)
        {
            var wording = new Text(
                Value.GetValue(typed, text.Id).Print().CollapseWhitespace(),
                Value.GetValue(typed, text.Id + EnglishSuffix).Print().CollapseWhitespace().NullIfEmpty()
            );
            if (Fault(mail, text, wording.Vi) is { } fault)
                errors.Add(new(text.Id, fault));
            if (wording.English is { } other && Fault(mail, text, other) is { } englishFault)
                errors.Add(new(text.Id + EnglishSuffix, englishFault));
            if (wording.Vi != text.Says.Vi || wording.English is not null && wording.English != text.Says.English)
                changed[text.Id] = wording.English == text.Says.English ? new(wording.Vi) : wording;
        }
        return errors.Count > 0 ? new(null, errors.ToImmutable()) : new(BuildContent(changed, mail.Name), []);
    }

    public override Text? FindContentError(string key, JsonElement content, OverrideContext context)
    {
        if (!context.Shipped.Mails.TryGetValue(key, out var mail))
            return new($"Không có thư “{key}”.", $"There is no email “{key}”.");
        foreach (var entry in content.EnumerateObject().Where(entry => entry.Value.ValueKind == JsonValueKind.Object))
        {
            if (mail.Find(entry.Name) is not { } text)
                return new(
                    $"Thư “{mail.Name.Vi}” không có câu “{entry.Name}”.",
                    $"The email “{mail.Name.En}” has no text “{entry.Name}”."
                );
            var wording = MailTemplate.ReadText(entry.Value);
            if (
                (
                    Fault(mail, text, wording.Vi)
                    ?? (wording.English is { } english ? Fault(mail, text, english) : null)
                ) is
                { } fault
            )
                return fault;
        }
        return null;
    }

    /// <summary>Returns nothing, because workflows do not use the system's emails.</summary>
    public override IEnumerable<UsedAt> FindUsages(WorkflowGraph graph, string key) => [];

    private static Text? Fault(MailTemplate mail, MailText text, string words) =>
        words.Length == 0 ? new($"{text.Label.Vi}: chưa có chữ nào.", $"{text.Label.En}: enter some text.")
        : words.Length > MaxLength
            ? new(
                $"{text.Label.Vi}: tối đa {MaxLength} ký tự.",
                $"{text.Label.En}: use {Numbers.Format(MaxLength).En} characters or fewer."
            )
        : words.Contains('\n', StringComparison.Ordinal)
            ? new($"{text.Label.Vi}: viết liền trên một dòng.", $"{text.Label.En}: remove the line breaks.")
        : MailTemplate.FirstUnknownField(text, words) is { } unknownField
            ? new(
                $"{text.Label.Vi}: không có trường {{{unknownField}}}. {FieldsHint(mail, text).Vi}",
                $"{text.Label.En}: there is no field {{{unknownField}}}. {FieldsHint(mail, text).En}"
            )
        : null;

    /// <summary>Returns the form's hint about the allowed merge fields: "Trường dùng được: {count} số đếm được."</summary>
    private static Text FieldsHint(MailTemplate mail, MailText text)
    {
        var fields = mail.Fields.Where(field => text.Fields.Contains(field.Id)).ToArray();
        return fields.Length == 0
            ? new("Câu này không dùng trường nào.", "This text has no merge fields.")
            : new(
                $"Trường dùng được: {string.Join(", ", fields.Select(field => $"{{{field.Id}}} {field.Name.Vi}"))}.",
                $"Fields: {string.Join(", ", fields.Select(field => $"{{{field.Id}}} {field.Name.En}"))}."
            );
    }

    private static string Describe(MailTemplate mail, string words, Language language) =>
        MailTemplate.Merge(words, field =>
            $"[{mail.Fields.FirstOrDefault(candidate => candidate.Id == field)?.Name.In(language) ?? field}]"
        );

    private static Text WordingOf(JsonElement content, MailText text) =>
        content.Property(text.Id) is { } entry && MailTemplate.ReadText(entry) is { Vi.Length: > 0 } wording
            ? wording with
            {
                English = wording.English ?? text.Says.English,
            }
            : text.Says;

    private static JsonElement BuildContent(Dictionary<string, Text> texts, Text name)
    {
        var content = new JsonObject { ["vi"] = name.Vi, ["en"] = name.English };
        foreach (var (id, text) in texts)
        {
            var wording = new JsonObject { ["vi"] = text.Vi };
            if (text.English is { } english)
                wording["en"] = english;
            content[id] = wording;
        }
        return JsonSerializer.SerializeToElement(content);
    }
}
