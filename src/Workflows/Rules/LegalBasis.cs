using System.Text.Json.Serialization;

namespace Procedures.Rules;

/// <summary>How certain a value is: confirmed from the text itself, reported by another source, or assumed until somebody settles it.</summary>
[JsonConverter(typeof(EnumNameConverter<Confidence>))]
public enum Confidence
{
    [JsonStringEnumMemberName("confirmed")]
    Confirmed,

    [JsonStringEnumMemberName("reported")]
    Reported,

    [JsonStringEnumMemberName("assumed")]
    Assumed,
}

/// <summary>The document on which a rule value is based. Numbers repeat in other years, so the number and the date identify a document.</summary>
/// <param name="Type">Điều lệ, Quy định, Hướng dẫn …</param>
/// <param name="Article">the point, as the document numbers it</param>
/// <param name="Note">what is not certain about it</param>
public sealed record LegalBasis(string Type, string Issuer, string Number, DateOnly Date, string? Article, string? Note)
{
    private const string Arrow = " → ";

    /// <summary>The number of the text that has replaced this one on the day in question, and that papers cite instead.</summary>
    [JsonIgnore]
    internal string? ReplacedBy { get; init; }

    /// <summary>The citation with the article or point: "điểm 3.7a, 06-HD/TW, 9-6-2025".</summary>
    [JsonIgnore]
    public string Citation => Article is null ? ToString() : $"{Article}, {this}";

    /// <summary>As a paper cites it among its grounds: "Quy định số 208-QĐ/TW, ngày 26-7-2026 của Ban Chấp hành Trung ương, điểm 5.1"; the Charter has a name and no number.</summary>
    [JsonIgnore]
    public string InFull =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(Number.Any(char.IsAsciiDigit) ? $"{Type} số {Number}, ngày {Date:d-M-yyyy} của {Issuer}" : $"{Number}")}{(Article is null ? "" : $", {Article}")}"
        );

    /// <summary>As a document is cited in Vietnamese: "208-QĐ/TW, 26-7-2026".</summary>
    public override string ToString()
    {
        var numberAndDate = string.Create(CultureInfo.InvariantCulture, $"{Number}, {Date:d-M-yyyy}");
        return ReplacedBy is null ? numberAndDate : numberAndDate + Arrow + ReplacedBy;
    }

    /// <summary>Removes the later text from the end of a sentence that cites a replaced one.</summary>
    public static string WithoutSuccessor(string sentence) => sentence.Split(Arrow)[0];
}
