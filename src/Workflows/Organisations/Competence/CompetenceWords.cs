using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Organisations;

/// <summary>
/// Writes a row of the competence table as a sentence: "Ban chấp hành cấp cơ sở đề nghị (ít nhất 2/3), ban thường vụ cấp trên trực tiếp
/// quyết định (trên 1/2); khi cấp cơ sở là đảng bộ cơ sở. Từ 25/07/2016. Căn cứ: …".
/// </summary>
/// <param name="on">the day whose rule values are named</param>
internal sealed class CompetenceWords(Bodies bodies, RuleBook rules, IEnumerable<TermWords> conditions, DateOnly on)
{
    /// <summary>The places of the table, lowest first. Each has the words that follow a body's name, and a name of its own.</summary>
    private static readonly ImmutableArray<(string Id, Text Of, Text Name)> Levels =
    [
        (Places.Cell, new("chi bộ", "of the cell"), new("Chi bộ", "The cell")),
        (
            CompetenceCondition.Case,
            new("của tổ chức có hồ sơ", "of the case's own organisation"),
            new("Tổ chức có hồ sơ", "The case's own organisation")
        ),
        (Places.Grassroots, new("cấp cơ sở", "at grassroots level"), new("Cấp cơ sở", "The grassroots organisation")),
        (
            Places.Above,
            new("cấp trên trực tiếp", "at the next level up"),
            new("Cấp trên trực tiếp", "The parent organisation")
        ),
        (Places.Province, new("cấp tỉnh", "of the province"), new("Cấp tỉnh", "The province")),
    ];

    /// <summary>All grades, in the order of their rules.</summary>
    private readonly ImmutableArray<Grade> grades =
    [
        .. rules
            .All.Select(value => value.Content)
            .OfType<GradesRule>()
            .SelectMany(rule => rule.Grades)
            .DistinctBy(grade => grade.Id),
    ];

    /// <summary>The places of the table with their names, lowest first.</summary>
    public static IEnumerable<(string Id, Text Name)> Named => Levels.Select(level => (level.Id, level.Name));

    /// <summary>The whole sentence.</summary>
    public Text Of(CompetenceRow row) => new(Of(row, Language.Vietnamese), Of(row, Language.English));

    public Text GradeName(string id) => grades.FirstOrDefault(grade => grade.Id == id)?.Name ?? new(id);

    private string Of(CompetenceRow row, Language language)
    {
        var conditionText = string.Join(
            language.Say(" và ", " and "),
            row.When.Select(condition => DescribeCondition(condition, language))
        );
        var since = (row.From, row.To) switch
        {
            ({ } from, { } to) => language.Say(
                $" Từ {from.Print()} đến {to.Print()}.",
                $" From {from.Print()} to {to.Print()}."
            ),
            ({ } from, null) => language.Say($" Từ {from.Print()}.", $" Since {from.Print()}."),
            (null, { } to) => language.Say($" Đến {to.Print()}.", $" Until {to.Print()}."),
            _ => "",
        };
        var conditions = conditionText.Length == 0 ? "" : language.Say("; khi ", ", if ") + conditionText;
        return $"{DescribeBodies(row, language)}{conditions}.{since} {language.Say("Căn cứ", "Legal basis")}: {row.Basis}.";
    }

    private string DescribeBodies(CompetenceRow row, Language language)
    {
        if (row.Refused is { } refused)
            return language.Say($"Không lập hồ sơ (“{refused.Vi}”)", $"No case is opened (“{refused.En}”)");
        if (row.Bodies is { } all)
            return string.Join(
                    "; ",
                    all.Select(party =>
                        $"{DescribeBody(party, language)} ({DescribeThreshold(party, language)}) {DescribePowers(party.May!, language)}"
                    )
                )
                .UpperFirst();
        var decides =
            $"{DescribeBody(row.Decider!, language)} {language.Say("quyết định", "decides")} ({DescribeThreshold(row.Decider!, language)})";
        return (
            row.Proposer is { } proposer
                ? $"{DescribeBody(proposer, language)} {language.Say("đề nghị", "proposes")} ({DescribeThreshold(proposer, language)}), {decides}"
                : decides
        ).UpperFirst();
    }

    /// <summary>Names a body with its level: "the standing committee at the next level up".</summary>
    private string DescribeBody(CompetentParty party, Language language)
    {
        var of = party.Of == Places.Cell ? "" : " " + Levels.First(level => level.Id == party.Of).Of.In(language);
        var instead = party.OrElse is { } other
            ? language.Say(
                $", nơi không có thì {bodies.NameOf(other).LowerFirst()}",
                $" or, if there is none, the {bodies.LabelOf(other).En.LowerFirst()}"
            )
            : "";
        return $"{language.Say("", "the ")}{bodies.LabelOf(party.Body).In(language).LowerFirst()}{of}{instead}";
    }

    /// <summary>Names the voting threshold: "more than half".</summary>
    private string DescribeThreshold(CompetentParty party, Language language) =>
        rules.TryAt(party.Rule, on, out var rule)
            ? rule.Short?.In(language) ?? language.Say(rule.Vi, rule.En)
            : party.Rule;

    private string DescribePowers(Powers may, Language language) =>
        may.WithAll switch
        {
            Power.Decide => language.Say("quyết định", "decides"),
            Power.Propose => language.Say("đề nghị", "proposes"),
            null => string.Join(
                language.Say(" và ", " and "),
                new[]
                {
                    (May: Power.Decide, Verb: language.Say("quyết định", "decides on")),
                    (May: Power.Propose, Verb: language.Say("đề nghị", "proposes")),
                }
                    .Select(entry =>
                        (
                            entry.Verb,
                            Grades: grades
                                .Where(grade => may.Over(grade.Id) == entry.May)
                                .Select(grade => grade.Name.In(language).LowerFirst())
                                .ToArray()
                        )
                    )
                    .Where(entry => entry.Grades.Length > 0)
                    .Select(entry => $"{entry.Verb} {string.Join(", ", entry.Grades)}")
            ),
        };

    private string DescribeCondition(CompetenceCondition condition, Language language)
    {
        if (condition.Target is { } targets)
            return language.Say("người được xét là ", "the person concerned is ")
                + string.Join(
                    language.Say(" hoặc ", " or "),
                    targets.Select(target => CompetenceTargets.NameOf(target).In(language).LowerFirst())
                );
        if (condition.Term is { } term)
            return
                conditions.FirstOrDefault(words =>
                    words.Term == term && Value.From(words.Is).IsSameAs(Value.From(condition.Is!.Value))
                )
                    is { } known
                ? known.Name.In(language).LowerFirst()
                : $"{term} = {Value.From(condition.Is!.Value).Print()}";
        var place = Levels.First(level => level.Id == condition.Of).Name.In(language).LowerFirst();
        return string.Join(
            language.Say(" và ", " and "),
            new[]
            {
                condition.Type is { } type
                    ? language.Say(
                        $"{place} là {OrganisationTypes.NameOf(type).LowerFirst()}",
                        $"{place} is a {OrganisationTypes.LabelOf(type).En.LowerFirst()}"
                    )
                    : null,
                condition.Flag is { } flag
                    ? $"{place}: {OrganisationFlags.LabelOf(flag).In(language).LowerFirst()}"
                    : null,
                condition.WithoutFlag is { } without
                    ? $"{place}: {OrganisationFlags.LabelWithout(without).In(language).LowerFirst()}"
                    : null,
            }.OfType<string>()
        );
    }
}
