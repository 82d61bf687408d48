using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Own;
using Procedures.Steps;

namespace Procedures.Mails;

/// <summary>
/// The texts of the system's own mails. An override holds the texts that the office changed, by id, each as <c>{ "vi", "en"? }</c>.
/// The other texts stay as shipped, and follow the wording of later releases.
/// </summary>
public sealed class MailKind : OwnKind
{
    public const string Kind = "mail";

    /// <summary>The suffix of the id of the field that holds a text's English version.</summary>
    public const string English = "En";
    private const int Longest = 1000;

    public override string Id => Kind;
    public override Text Name => new("Thư của hệ thống", "The system's mails");
    public override bool HasBasis => false;

    public override IReadOnlyDictionary<string, ImmutableArray<Stretch>> Shipped(Shipped files) =>
        files.Mails.Values.ToDictionary(
            mail => mail.Id,
            mail =>
                ImmutableArray.Create(
                    new Stretch(
                        null,
                        null,
                        Content(mail.Texts.ToDictionary(text => text.Id, text => text.Says), mail.Name)
                    )
                )
        );

    public override Text NameOf(string key, JsonElement content) =>
        MailTemplate.Words(content) is { Vi.Length: > 0 } name ? name : new(key);

    /// <summary>Returns the mail's first sentences, with the merge fields written as words.</summary>
    public override Text Words(string key, JsonElement content, OwnLook look)
    {
        if (!look.Shipped.Mails.TryGetValue(key, out var mail))
            return new(key);
        var texts = mail.Texts.Select(text => Said(content, text)).ToArray();
        return new(
            string.Join(" · ", texts.Select(text => InWords(mail, text.Vi, Language.Vietnamese))),
            string.Join(" · ", texts.Select(text => InWords(mail, text.En, Language.English)))
        );
    }

    public override ImmutableArray<Field> Form(string key, JsonElement? now, OwnLook look) =>
        !look.Shipped.Mails.TryGetValue(key, out var mail)
            ? []
            :
            [
                .. mail.Texts.SelectMany(text =>
                    new[]
                    {
                        new Field(text.Id, FieldType.LongText, text.Label)
                        {
                            Required = true,
                            Help = Offered(mail, text),
                        },
                        new Field(
                            text.Id + English,
                            FieldType.LongText,
                            new($"{text.Label.Vi} (tiếng Anh)", $"{text.Label.En} (English)")
                        ),
                    }
                ),
            ];

    public override JsonObject Fill(string key, JsonElement now, OwnLook look)
    {
        var filled = new JsonObject();
        foreach (var text in look.Shipped.Mails[key].Texts)
        {
            var said = Said(now, text);
            (filled[text.Id], filled[text.Id + English]) = (said.Vi, said.English);
        }
        return filled;
    }

    public override OwnContent Read(string key, JsonElement typed, JsonElement? now, OwnLook look)
    {
        var mail = look.Shipped.Mails[key];
        var errors = ImmutableArray.CreateBuilder<FieldError>();
        var changed = new Dictionary<string, Text>();
        foreach (var text in mail.Texts)
        {
            var said = new Text(
                OneLine(Value.At(typed, text.Id).Print()),
                OneLine(Value.At(typed, text.Id + English).Print()) is { Length: > 0 } english ? english : null
            );
            if (Fault(mail, text, said.Vi) is { } fault)
                errors.Add(new(text.Id, fault));
            if (said.English is { } other && Fault(mail, text, other) is { } wrong)
                errors.Add(new(text.Id + English, wrong));
            if (said.Vi != text.Says.Vi || said.English is not null && said.English != text.Says.English)
                changed[text.Id] = said.English == text.Says.English ? new(said.Vi) : said;
        }
        return errors.Count > 0 ? new(null, errors.ToImmutable()) : new(Content(changed, mail.Name), []);
    }

    public override Text? Fault(string key, JsonElement content, OwnLook look)
    {
        if (!look.Shipped.Mails.TryGetValue(key, out var mail))
            return new($"Không có thư “{key}”.", $"There is no mail “{key}”.");
        foreach (var own in content.EnumerateObject().Where(own => own.Value.ValueKind == JsonValueKind.Object))
        {
            if (mail.Find(own.Name) is not { } text)
                return new(
                    $"Thư “{mail.Name.Vi}” không có câu “{own.Name}”.",
                    $"The mail “{mail.Name.En}” has no text “{own.Name}”."
                );
            var said = MailTemplate.Words(own.Value);
            if (
                (Fault(mail, text, said.Vi) ?? (said.English is { } english ? Fault(mail, text, english) : null)) is
                { } fault
            )
                return fault;
        }
        return null;
    }

    /// <summary>Returns nothing, because drawings do not use the system's mails.</summary>
    public override IEnumerable<UsedAt> UsedIn(Drawing drawing, string key) => [];

    private static Text? Fault(MailTemplate mail, MailText text, string words) =>
        words.Length == 0 ? new($"{text.Label.Vi}: chưa có chữ nào.", $"{text.Label.En}: nothing is written.")
        : words.Length > Longest
            ? new($"{text.Label.Vi}: tối đa {Longest} ký tự.", $"{text.Label.En}: at most {Longest} characters.")
        : words.Contains('\n', StringComparison.Ordinal)
            ? new($"{text.Label.Vi}: viết liền trên một dòng.", $"{text.Label.En}: write it on one line.")
        : MailTemplate.Foreign(text, words) is { } foreign
            ? new(
                $"{text.Label.Vi}: không có trường {{{foreign}}}. {Offered(mail, text).Vi}",
                $"{text.Label.En}: there is no field {{{foreign}}}. {Offered(mail, text).En}"
            )
        : null;

    /// <summary>Returns the form's hint about the allowed merge fields: "Trường dùng được: {count} số đếm được."</summary>
    private static Text Offered(MailTemplate mail, MailText text)
    {
        var fields = mail.Fields.Where(field => text.Fields.Contains(field.Id)).ToArray();
        return fields.Length == 0
            ? new("Câu này không dùng trường nào.", "It merges no fields.")
            : new(
                $"Trường dùng được: {string.Join(", ", fields.Select(field => $"{{{field.Id}}} {field.Name.Vi}"))}.",
                $"Fields: {string.Join(", ", fields.Select(field => $"{{{field.Id}}} {field.Name.En}"))}."
            );
    }

    private static string OneLine(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string InWords(MailTemplate mail, string words, Language language) =>
        MailTemplate.Merge(words, field =>
            $"[{mail.Fields.FirstOrDefault(otherField => otherField.Id == field)?.Name.In(language) ?? field}]"
        );

    private static Text Said(JsonElement content, MailText text) =>
        content.ValueKind == JsonValueKind.Object
        && content.TryGetProperty(text.Id, out var own)
        && MailTemplate.Words(own) is { Vi.Length: > 0 } said
            ? said with
            {
                English = said.English ?? text.Says.English,
            }
            : text.Says;

    private static JsonElement Content(Dictionary<string, Text> texts, Text name)
    {
        var content = new JsonObject { ["vi"] = name.Vi, ["en"] = name.English };
        foreach (var (id, text) in texts)
        {
            var said = new JsonObject { ["vi"] = text.Vi };
            if (text.English is { } english)
                said["en"] = english;
            content[id] = said;
        }
        return JsonSerializer.SerializeToElement(content);
    }
}
