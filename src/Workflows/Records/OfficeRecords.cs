using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Records;

/// <summary>Finds the kinds of records that are defined as rule values.</summary>
public static class OfficeRecords
{
    private const string Prefix = "record.";

    public static string RuleIdOf(string kind) => Prefix + kind;

    /// <summary>
    /// Returns a kind that the office has defined. Null for an unknown or a built-in kind, so that no rule can redefine
    /// a built-in kind such as sanctions.
    /// </summary>
    public static RecordRule? FindOfficeKind(this RuleBook rules, string kind, DateOnly on) =>
        RecordKinds.Find(kind) is null && rules.TryAt(RuleIdOf(kind), on, out var rule)
            ? rule.Content as RecordRule
            : null;

    /// <summary>The office's kinds on a day, by id.</summary>
    public static IEnumerable<(string Id, RecordRule Rule)> OfficeKinds(this RuleBook rules, DateOnly on)
    {
        foreach (var kind in rules.All.Select(KindOf).OfType<string>().Distinct())
            if (rules.FindOfficeKind(kind, on) is { } rule)
                yield return (kind, rule);
    }

    /// <summary>A built-in kind or one of the office.</summary>
    public static RecordKind? FindAnyKind(this RuleBook rules, string kind, DateOnly on) =>
        RecordKinds.Find(kind) ?? rules.FindOfficeKind(kind, on)?.AsKind(kind);

    /// <summary>The kinds that only some posts may read, on any day.</summary>
    internal static IEnumerable<string> RestrictedKinds(this RuleBook rules) =>
        rules.All.Where(value => value.Content is RecordRule { IsRestricted: true }).Select(KindOf).OfType<string>();

    private static string? KindOf(RuleValue value) =>
        value.Content is RecordRule && value.Id.StartsWith(Prefix, StringComparison.Ordinal)
            ? value.Id[Prefix.Length..]
            : null;
}
