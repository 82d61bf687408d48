using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Crossing;

/// <summary>No dead end: the four main procedures in every kind of cell, by every opener, at every level, under every generation of rules.</summary>
[Trait("group", "slow")]
public sealed class CrossingTests(ITestOutputHelper output)
{
    private static readonly DateOnly DayOfDemo = new(2026, 1, 5);
    private static readonly DateOnly NewestChange = Shipped.Tables.Rules.All.Max(rule => rule.From);

    [Theory]
    [InlineData("admission", 15)]
    [InlineData("branch-congress", 10)]
    [InlineData("member-rating", 15)]
    [InlineData("member-discipline", 80)]
    public void A_sample_of_the_combinations_ends_or_is_rightly_refused_at_the_start(string procedure, int size) =>
        Cross(procedure, size);

    [Theory, Trait("group", "procedures")]
    [InlineData("admission")]
    [InlineData("branch-congress")]
    [InlineData("member-rating")]
    [InlineData("member-discipline")]
    public void Every_combination_ends_or_is_rightly_refused_at_the_start(string procedure) =>
        Cross(procedure, int.MaxValue);

    /// <summary>On that day the grassroots committees merge into the commune, so the rows of the competence table change under the case.</summary>
    [Theory]
    [InlineData(CompetenceTargets.LowerCommittee, "removal")]
    [InlineData(CompetenceTargets.Committee, "expulsion")]
    public void A_sanction_that_is_under_way_at_the_reform_is_issued_by_the_body_that_voted(string target, string grade)
    {
        var procedure = Shipped.Definition("member-discipline");
        var unit = UnitKind.All.Single(kind => $"{kind}" == "small, without standing committees");
        var course = new Course(target, grade, ("duty", JsonValue.Create("assigned-above")));
        var combination = new Combination(procedure, unit, procedure.Start.Who[0], course, new(2026, 7, 26));

        var results = ResultsOf(combination, Straddling.AtEveryStep, new Random(1));

        results.Where(result => result.Fault is not null).ShouldBeEmpty();
    }

    /// <summary>This covers the matters of all other procedures too.</summary>
    [Fact]
    public void Every_matter_of_a_cell_is_decided_by_a_body_that_can_exist()
    {
        var gaps =
            from procedure in Shipped.Definitions.DistinctBy(procedure => procedure.Matter)
            where procedure.Start.For.IsDefaultOrEmpty || procedure.Start.For.Any(OrganisationTypes.IsCell)
            from day in Generations.OfCompetence(procedure).Append(NewestChange)
            where !Shipped.Tables.Competence.Parties(procedure.Matter, day).IsEmpty
            from unit in UnitKind.All
            let tree = unit.Built.Organisations
            let row = Shipped.Tables.Competence.Find(
                procedure.Matter,
                SceneTree.Cell,
                day,
                tree,
                CompetenceTargets.IsDefault
            )
            where row is null || !tree.Bodies.IsAt(row.DeciderBody, tree.TypeAt(row.Decider, day))
            select $"{procedure.Matter}; {unit}; {day:yyyy-MM-dd}";

        string.Join('\n', gaps).ShouldBeEmpty();
    }

    private void Cross(string procedure, int size)
    {
        var random = new Random(1);
        var combinations = Combinations(Shipped.Definition(procedure)).ToArray();
        random.Shuffle(combinations);
        var results = combinations
            .Take(size)
            .SelectMany(chosen => ResultsOf(chosen.Combination, chosen.Straddling, random))
            .ToArray();

        foreach (var (end, count) in results.CountBy(result => result.End ?? "no end"))
            output.WriteLine($"{procedure}: {count} {end}");
        var faults = results
            .Where(result => result.Fault is not null)
            .GroupBy(result => string.Concat(result.Fault!.Where(letter => !char.IsDigit(letter))))
            .Select(same =>
                $"{same.Count()} times {same.First().Fault}\n  in {same.First().Combination}\n  and {same.Last().Combination}"
            )
            .ToArray();
        results.ShouldNotBeEmpty();
        faults.Length.ShouldBe(0, string.Join('\n', faults));
    }

    /// <summary>Processes a combination on its day, and then again from the day before.</summary>
    private static IEnumerable<Result> ResultsOf(Combination combination, Straddling straddling, Random random)
    {
        var onOneDay = Process(combination);
        yield return onOneDay;
        if (straddling == Straddling.Never)
            yield break;
        var turningPoints =
            straddling == Straddling.AtEveryStep
                ? Enumerable.Range(0, onOneDay.Steps + 1)
                : [random.Next(onOneDay.Steps)];
        foreach (var steps in turningPoints)
            yield return Process(combination with { StepsBefore = steps });
    }

    private static Result Process(Combination combination)
    {
        var @case = new CrossedCase(combination);
        var fault = @case.Process();
        return new(combination, @case.Steps, @case.End, fault);
    }

    private static IEnumerable<(Combination Combination, Straddling Straddling)> Combinations(Definition procedure)
    {
        var changes = Generations.Of(procedure);
        var ofCompetence = Generations.OfCompetence(procedure);
        return from day in changes.Union([DayOfDemo, NewestChange]).Order()
            from unit in UnitKind.All
            from opener in procedure.Start.Who
            let isUsualOpener = opener == procedure.Start.Who[0]
            from plain in CoursesOf(procedure.Id, day)
            from course in isUsualOpener ? VariantsOf(procedure.Id, plain).Prepend(plain) : [plain]
            select (new Combination(procedure, unit, opener, course, day), StraddlingOn(day, isUsualOpener));

        Straddling StraddlingOn(DateOnly day, bool isUsualOpener)
        {
            if (day == changes[0] || day == DayOfDemo || !isUsualOpener)
                return Straddling.Never;
            return ofCompetence.Contains(day) ? Straddling.AtEveryStep : Straddling.AtOneStep;
        }
    }

    private static IEnumerable<Course> CoursesOf(string procedure, DateOnly day)
    {
        var ofTargets = CompetenceTargets.All.Select(target => new Course(target));
        var sanctions = Shipped.Tables.Rules.GetValue("grades.member", day).Grades.Grades;
        return procedure switch
        {
            "member-rating" => ofTargets,
            "member-discipline" => sanctions.SelectMany(grade =>
                ofTargets.Select(course => course with { Grade = grade.Id })
            ),
            _ => [new()],
        };
    }

    /// <summary>What else brings a case to another level.</summary>
    private static IEnumerable<Course> VariantsOf(string procedure, Course plain)
    {
        if (procedure == "admission")
            yield return plain with
            {
                Answer = ("formerMember", JsonValue.Create(true)),
            };
        if (procedure != "member-discipline")
            yield break;
        yield return plain with
        {
            Answer = ("duty", JsonValue.Create("assigned-above")),
        };
        yield return plain with
        {
            IsTakenOver = true,
        };
    }

    /// <summary>Where in a case the rules change.</summary>
    private enum Straddling
    {
        Never,
        AtOneStep,
        AtEveryStep,
    }

    private sealed record Result(Combination Combination, int Steps, string? End, string? Fault);
}
