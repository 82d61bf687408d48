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
        (Places.Grassroots, new("cấp cơ sở", "at the grass roots"), new("Cấp cơ sở", "The grassroots organisation")),
        (
            Places.Above,
            new("cấp trên trực tiếp", "at the next level above"),
            new("Cấp trên trực tiếp", "The organisation above")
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
    public Text Of(CompetenceRow row) => new(Of(row, false), Of(row, true));

    public Text GradeName(string id) => grades.FirstOrDefault(grade => grade.Id == id)?.Name ?? new(id);

    private string Of(CompetenceRow row, bool en)
    {
        var whom = string.Join(en ? " and " : " và ", row.When.Select(condition => For(condition, en)));
        var since = (row.From, row.To) switch
        {
            ({ } from, { } to) => en
                ? $" From {from.Print()} to {to.Print()}."
                : $" Từ {from.Print()} đến {to.Print()}.",
            ({ } from, null) => en ? $" Since {from.Print()}." : $" Từ {from.Print()}.",
            (null, { } to) => en ? $" Until {to.Print()}." : $" Đến {to.Print()}.",
            _ => "",
        };
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{Who(row, en)}{(whom.Length == 0 ? "" : en ? $", if {whom}" : $"; khi {whom}")}.{since} {(en ? "Legal basis" : "Căn cứ")}: {row.Basis}."
        );
    }

    private string Who(CompetenceRow row, bool en)
    {
        if (row.Refused is { } refused)
            return en ? $"No case is opened (“{refused.En}”)" : $"Không lập hồ sơ (“{refused.Vi}”)";
        if (row.Bodies is { } all)
            return string.Join(
                    "; ",
                    all.Select(party => $"{Party(party, en)} ({Share(party, en)}) {What(party.May!, en)}")
                )
                .UpperFirst();
        var decides = $"{Party(row.Decider!, en)} {(en ? "decides" : "quyết định")} ({Share(row.Decider!, en)})";
        return (
            row.Proposer is { } proposer
                ? $"{Party(proposer, en)} {(en ? "proposes" : "đề nghị")} ({Share(proposer, en)}), {decides}"
                : decides
        ).UpperFirst();
    }

    /// <summary>"ban thường vụ cấp trên trực tiếp"</summary>
    private string Party(CompetentParty party, bool en)
    {
        var of = party.Of == Places.Cell ? "" : " " + In(Levels.First(level => level.Id == party.Of).Of, en);
        var instead = party.OrElse is { } other
            ? en
                ? $", where there is none the {bodies.NameOf(other, true).LowerFirst()}"
                : $", nơi không có thì {bodies.NameOf(other).LowerFirst()}"
            : "";
        return $"{(en ? "the " : "")}{bodies.NameOf(party.Body, en).LowerFirst()}{of}{instead}";
    }

    /// <summary>"trên 1/2"</summary>
    private string Share(CompetentParty party, bool en) =>
        rules.TryAt(party.Rule, on, out var rule)
            ? rule.Short is { } few
                ? In(few, en)
                : en
                    ? rule.En
                    : rule.Vi
            : party.Rule;

    private string What(Powers may, bool en) =>
        may.WithAll switch
        {
            Power.Decide => en ? "decides" : "quyết định",
            Power.Propose => en ? "proposes" : "đề nghị",
            null => string.Join(
                en ? " and " : " và ",
                new[]
                {
                    (May: Power.Decide, Says: en ? "decides on" : "quyết định"),
                    (May: Power.Propose, Says: en ? "proposes" : "đề nghị"),
                }
                    .Select(entry =>
                        (
                            entry.Says,
                            Grades: grades
                                .Where(grade => may.Over(grade.Id) == entry.May)
                                .Select(grade => In(grade.Name, en).LowerFirst())
                                .ToArray()
                        )
                    )
                    .Where(entry => entry.Grades.Length > 0)
                    .Select(entry => $"{entry.Says} {string.Join(", ", entry.Grades)}")
            ),
        };

    private string For(CompetenceCondition condition, bool en)
    {
        if (condition.Target is { } targets)
            return (en ? "the person concerned is " : "người được xét là ")
                + string.Join(
                    en ? " or " : " hoặc ",
                    targets.Select(target => In(CompetenceTargets.NameOf(target), en).LowerFirst())
                );
        if (condition.Term is { } term)
            return
                conditions.FirstOrDefault(words =>
                    words.Term == term && Value.From(words.Is).IsSameAs(Value.From(condition.Is!.Value))
                )
                    is { } known
                ? In(known.Name, en).LowerFirst()
                : $"{term} = {Value.From(condition.Is!.Value).Print()}";
        var place = In(Levels.First(level => level.Id == condition.Of).Name, en).LowerFirst();
        return string.Join(
            en ? " and " : " và ",
            new[]
            {
                condition.Type is { } type
                    ? en
                        ? $"{place} is a {OrganisationTypes.NameOf(type, true).LowerFirst()}"
                        : $"{place} là {OrganisationTypes.NameOf(type).LowerFirst()}"
                    : null,
                condition.Flag is { } flag ? $"{place}: {OrganisationFlags.NameOf(flag, en).LowerFirst()}" : null,
                condition.WithoutFlag is { } without
                    ? $"{place}: {OrganisationFlags.NameWithout(without, en).LowerFirst()}"
                    : null,
            }.OfType<string>()
        );
    }

    private static string In(Text text, bool en) => en ? text.En : text.Vi;
}
