namespace Procedures.Mails;

/// <summary>The texts of one email in one language on one day. The office's overrides replace the shipped texts.</summary>
/// <param name="overrides">the office's texts by id; null if it changed none</param>
public sealed class MailWords(MailTemplate template, JsonElement? overrides, Language language)
{
    /// <summary>Returns one text with its merge fields filled in.</summary>
    public string Format(string id, params ReadOnlySpan<(string Field, object? Value)> values)
    {
        var text = template.Find(id)
            ?? throw new ArgumentException($"The email {template.Id} has no text {id}.", nameof(id));
        var valuesByField = new Dictionary<string, object?>();
        foreach (var (field, value) in values)
            valuesByField[field] = value;
        return MailTemplate.Merge(WordingOf(text, valuesByField.GetValueOrDefault("count") is 1), field =>
            Convert.ToString(valuesByField.GetValueOrDefault(field), CultureInfo.InvariantCulture) ?? ""
        );
    }

    private string WordingOf(MailText text, bool isSingular)
    {
        var changed = overrides.Property(text.Id) is { } found ? MailTemplate.ReadText(found) : null;
        return language switch
        {
            Language.Vietnamese => changed is { Vi.Length: > 0 } vietnamese ? vietnamese.Vi : text.Says.Vi,
            // an override that has only Vietnamese leaves the English text unchanged
            Language.English => changed is { English.Length: > 0 } english ? english.En
            : isSingular && text.One is { } singular ? singular
            : text.Says.En,
        };
    }
}
