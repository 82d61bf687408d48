namespace Procedures.Campaigns;

/// <summary>How a result is written where it is counted by groups: "excellent@ngoài hệ thống chính trị".</summary>
public static class ResultKey
{
    public const char Separator = '@';

    public static string Create(string result, string? group) =>
        string.IsNullOrEmpty(group) ? result : $"{result}{Separator}{group}";

    public static (string Result, string Group) Read(string key) =>
        key.IndexOf(Separator, StringComparison.Ordinal) is >= 0 and var at ? (key[..at], key[(at + 1)..]) : (key, "");
}
