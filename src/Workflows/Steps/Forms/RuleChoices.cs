using Procedures.Rules;

namespace Procedures.Steps;

/// <summary>Choices that a rule names: <c>"optionsFrom": "rule:rating.grades"</c>.</summary>
public static class RuleChoices
{
    private const string Prefix = "rule:";

    internal static string From(string rule) => Prefix + rule;

    /// <summary>The rule in a source of options; null: the options come from elsewhere.</summary>
    public static string? RuleOf(string? optionsFrom) =>
        optionsFrom?.StartsWith(Prefix, StringComparison.Ordinal) == true ? optionsFrom[Prefix.Length..] : null;

    public static ImmutableArray<FieldOption> List(RuleValue? rule) =>
        rule?.Content switch
        {
            GradesRule grades =>
            [
                .. grades.Grades.Select(grade => new FieldOption(grade.Id, grade.Name) { Short = grade.Short }),
            ],
            BandsRule bands => [.. bands.Bands.Select(band => new FieldOption(band.Id, band.Name))],
            ListRule list => [.. list.Items.Select(item => new FieldOption(item, new Text(item)))],
            _ => [],
        };
}
