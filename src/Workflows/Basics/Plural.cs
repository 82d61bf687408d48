namespace Procedures;

/// <summary>English words that follow a count. Vietnamese has no plural.</summary>
public static class Plural
{
    /// <summary>"1 case", "1,950 cases"; with both forms, "1 task is" and "2 tasks are".</summary>
    /// <param name="plural">by default, the singular with an "s"</param>
    public static string Format(decimal count, string singular, string? plural = null) =>
        $"{Language.English.Number(count)} {Word(count, singular, plural)}";

    /// <summary>The word without the count.</summary>
    public static string Word(decimal count, string singular, string? plural = null) =>
        Math.Abs(count) == 1 ? singular : plural ?? $"{singular}s";
}
