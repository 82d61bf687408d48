using System.Diagnostics.CodeAnalysis;

namespace Procedures;

/// <summary>How people read a date, in both languages and on every machine: 05/01/2026.</summary>
public static class Dates
{
    public const string Pattern = "dd/MM/yyyy";

    public static string Print(this DateOnly date) => date.ToString(Pattern, CultureInfo.InvariantCulture);

    [return: NotNullIfNotNull(nameof(date))]
    public static string? Print(this DateOnly? date) => date?.Print();
}
