using System.Diagnostics.CodeAnalysis;

namespace Procedures;

/// <summary>Dates as text: 05/01/2026 for people, in both languages, and ISO (2026-01-05) for data.</summary>
public static class Dates
{
    public const string Pattern = "dd/MM/yyyy";
    private const string IsoPattern = "yyyy-MM-dd";

    public static string Print(this DateOnly date) => date.ToString(Pattern, CultureInfo.InvariantCulture);

    [return: NotNullIfNotNull(nameof(date))]
    public static string? Print(this DateOnly? date) => date?.Print();

    public static string ToIso(this DateOnly date) => date.ToString(IsoPattern, CultureInfo.InvariantCulture);

    internal static string? ToIso(this DateOnly? date) => date?.ToIso();

    public static DateOnly ParseIso(ReadOnlySpan<char> text) =>
        DateOnly.ParseExact(text, IsoPattern, CultureInfo.InvariantCulture);

    public static DateOnly? ParseIsoOrNull(string? text) =>
        DateOnly.TryParseExact(text, IsoPattern, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            ? date
            : null;
}
