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
    private static readonly ImmutableArray<(string Id, Text AfterBody, Text Name)> Levels =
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
    public static IEnumerable<(string Id, Text Name)> LevelNames => Levels.Select(level => (level.Id, level.Name));

    /// <summary>The whole sentence.</summary>
    public Text Describe(CompetenceRow row) => new(Describe(row, Language.Vietnamese), Describe(row, Language.English));

    public Text GradeName(string id) => grades.FirstOrDefault(grade => grade.Id == id)?.Name ?? new(id);

    private string Describe(CompetenceRow row, Language language)
    {
        var sentence = DescribeBodies(row, language).UpperFirst();
        if (row.When.Length > 0)
        {
            var all = row.When.Select(condition => DescribeCondition(condition, language));
            sentence += language.Say("; khi ", ", if ") + JoinWithAnd(all, language);
        }
        return $"{sentence}.{DescribePeriod(row, language)} {language.Say("Căn cứ", "Legal basis")}: {row.Basis}.";
    }

    private static string DescribePeriod(CompetenceRow row, Language language) =>
        (row.From?.Print(), row.To?.Print()) switch
        {
            (null, null) => "",
            (var from, null) => language.Say($" Từ {from}.", $" Since {from}."),
            (null, var to) => language.Say($" Đến {to}.", $" Until {to}."),
            var (from, to) => language.Say($" Từ {from} đến {to}.", $" From {from} to {to}."),
        };

    private string DescribeBodies(CompetenceRow row, Language language)
    {
        if (row.Refused is { } refused)
            return language.Say($"Không lập hồ sơ (“{refused.Vi}”)", $"No case is opened (“{refused.En}”)");
        if (row.Bodies is { } parties)
            return string.Join("; ", parties.Select(WithPowers));

        var decision = WithVerb(row.Decider!, language.Say("quyết định", "decides"));
        return row.Proposer is { } proposer
            ? $"{WithVerb(proposer, language.Say("đề nghị", "proposes"))}, {decision}"
            : decision;

        string WithVerb(CompetentParty party, string verb) =>
            $"{DescribeBody(party, language)} {verb} ({DescribeThreshold(party, language)})";

        string WithPowers(CompetentParty party) =>
            $"{DescribeBody(party, language)} ({DescribeThreshold(party, language)}) {DescribePowers(party.May!, language)}";
    }

    /// <summary>Names a body with its level: "the standing committee at the next level up".</summary>
    private string DescribeBody(CompetentParty party, Language language)
    {
        var words = language.Say("", "the ") + bodies.LabelOf(party.Body).In(language).LowerFirst();
        if (party.Of != Places.Cell)
            words += " " + Levels.First(level => level.Id == party.Of).AfterBody.In(language);
        if (party.OrElse is { } substitute)
        {
            var name = bodies.LabelOf(substitute).In(language).LowerFirst();
            words += language.Say($", nơi không có thì {name}", $" or, if there is none, the {name}");
        }
        return words;
    }

    /// <summary>Names the voting threshold: "more than half".</summary>
    private string DescribeThreshold(CompetentParty party, Language language) =>
        rules.TryAt(party.Rule, on, out var rule)
            ? rule.Short?.In(language) ?? language.Say(rule.Vi, rule.En)
            : party.Rule;

    /// <summary>"decides", or for each power its grades: "decides on reprimand, warning and proposes expulsion".</summary>
    private string DescribePowers(Powers powers, Language language)
    {
        if (powers.WithAll is { } always)
            return always == Power.Decide ? language.Say("quyết định", "decides") : language.Say("đề nghị", "proposes");

        var parts = new List<string>();
        Add(Power.Decide, language.Say("quyết định", "decides on"));
        Add(Power.Propose, language.Say("đề nghị", "proposes"));
        return JoinWithAnd(parts, language);

        void Add(Power power, string verb)
        {
            var covered = grades.Where(grade => powers.PowerFor(grade.Id) == power);
            string[] names = [.. covered.Select(grade => grade.Name.In(language).LowerFirst())];
            if (names.Length > 0)
                parts.Add($"{verb} {string.Join(", ", names)}");
        }
    }

    private string DescribeCondition(CompetenceCondition condition, Language language)
    {
        if (condition.Target is { } targets)
        {
            var names = targets.Select(target => CompetenceTargets.NameOf(target).In(language).LowerFirst());
            var anyOfThem = string.Join(language.Say(" hoặc ", " or "), names);
            return language.Say($"người được xét là {anyOfThem}", $"the person concerned is {anyOfThem}");
        }
        if (condition.Term is { } term)
        {
            var wanted = Value.From(condition.Is!.Value);
            var known = conditions.FirstOrDefault(words => words.Term == term && Value.From(words.Is).IsSameAs(wanted));
            return known?.Name.In(language).LowerFirst() ?? $"{term} = {wanted.Print()}";
        }
        return JoinWithAnd(DescribePlace(condition, language), language);
    }

    /// <summary>What the condition demands of an organisation: its type, a flag, or the lack of one.</summary>
    private static IEnumerable<string> DescribePlace(CompetenceCondition condition, Language language)
    {
        var place = Levels.First(level => level.Id == condition.Of).Name.In(language).LowerFirst();
        if (condition.Type is { } type)
        {
            var name = OrganisationTypes.LabelOf(type).In(language).LowerFirst();
            yield return language.Say($"{place} là {name}", $"{place} is a {name}");
        }
        if (condition.Flag is { } flag)
            yield return $"{place}: {OrganisationFlags.LabelOf(flag).In(language).LowerFirst()}";
        if (condition.WithoutFlag is { } lacking)
            yield return $"{place}: {OrganisationFlags.LabelWithout(lacking).In(language).LowerFirst()}";
    }

    private static string JoinWithAnd(IEnumerable<string> parts, Language language) =>
        string.Join(language.Say(" và ", " and "), parts);
}
