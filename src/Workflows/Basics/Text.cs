using System.Text.Json.Serialization;

namespace Procedures;

/// <summary>A sentence or label in both languages of the product. English falls back to Vietnamese.</summary>
public sealed record Text(string Vi, string? English = null)
{
    [JsonIgnore]
    public string En => string.IsNullOrEmpty(English) ? Vi : English;

    public string In(Language language) => language == Language.English ? En : Vi;

    public override string ToString() => Vi;
}

public enum Language
{
    Vietnamese,
    English,
}

public static class LanguageExtensions
{
    /// <summary>Chooses one of two texts, for code that writes in one language and needs no <see cref="Text"/>.</summary>
    public static string Say(this Language language, string vi, string en) => language == Language.English ? en : vi;
}
