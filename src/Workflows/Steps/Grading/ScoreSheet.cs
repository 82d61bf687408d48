using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Votes.Grades;

namespace Procedures.Steps;

/// <summary>Something for which points are typed: a criterion, a group of them, or all.</summary>
/// <param name="Kind">points, met (all or none) or computed</param>
/// <param name="Points">the points of a computed line</param>
public sealed record ScoreLine(
    string Id,
    string? Group,
    Text Label,
    decimal Max,
    decimal Step,
    string Kind,
    decimal? Points = null
);

/// <summary>
/// One column of points under the rules of a given day. It lists the lines to score, and calculates the sum and the
/// barred grades.
/// </summary>
/// <param name="getRule">a rule's value on that day</param>
/// <param name="values">the values that gates and criteria read</param>
/// <param name="reasonOf">returns the text that explains a gate</param>
internal sealed class ScoreSheet(
    Scores settings,
    Func<string, RuleValue> getRule,
    IValues values,
    Func<GradeRestriction, Text> reasonOf
)
{
    private readonly CriteriaRule criteria = getRule(settings.Criteria).Criteria;
    private readonly ImmutableArray<Criterion> applicable =
    [
        .. getRule(settings.Criteria).Criteria.Criteria.Where(criterion => criterion.When?.Holds(values) != false),
    ];

    private ImmutableArray<ScoreLine>? cachedLines;
    private ImmutableSortedDictionary<string, Text>? barredByGates;

    public ImmutableArray<Band> Bands { get; } = settings.Bands is { } bands ? getRule(bands).Bands.Bands : [];

    public ImmutableArray<ScoreLine> Lines =>
        cachedLines ??= settings.By switch
        {
            Scores.ByCriteria =>
            [
                .. applicable.Select(criterion => new ScoreLine(
                    criterion.Id,
                    criterion.Group,
                    criterion.Name,
                    criterion.Max,
                    criterion.Step,
                    JsonNamingPolicy.CamelCase.ConvertName(criterion.By.ToString()),
                    ComputedPoints(criterion)
                )),
            ],
            Scores.ByGroups =>
            [
                .. criteria
                    .InOrder.Select(group =>
                        (group, of: applicable.Where(criterion => criterion.Group == group.Id).ToArray())
                    )
                    .Where(entry => entry.of.Length > 0)
                    .Select(entry => CombinedLine(entry.group.Id, entry.group.Name, entry.of)),
            ],
            _ => [CombinedLine(Scores.Total, new("Tổng điểm", "Total"), criteria.Criteria)],
        };

    private static ScoreLine CombinedLine(string id, Text label, IReadOnlyCollection<Criterion> combinedCriteria) =>
        new(
            id,
            null,
            label,
            combinedCriteria.Sum(criterion => criterion.Max),
            combinedCriteria.Min(criterion => criterion.Step),
            "points"
        );

    private decimal? ComputedPoints(Criterion criterion) =>
        criterion.By == CriterionKind.Computed
            ? Scoring.ComputePoints(criterion, values.GetValue(criterion.Of!))
            : null;

    /// <summary>Returns the points of a line; null: none were entered yet.</summary>
    public static decimal? PointsOf(ScoreLine line, JsonElement given) =>
        line.Kind == "computed"
            ? line.Points
            : Value.GetValue(given, line.Id) switch
            {
                { YesNo: { } met } => met ? line.Max : 0,
                var typed => typed.Number,
            };

    /// <summary>Returns the sum of the points, scaled to the total of all criteria; null while a line is missing.</summary>
    public decimal? SumOf(JsonElement given)
    {
        var points = Lines.Select(line => PointsOf(line, given)).ToArray();
        if (points.Any(point => point is null))
            return null;
        return settings.By == Scores.ByTotal
            ? points[0]
            : Scoring.ScaleToFullTotal(
                points.Sum() ?? 0,
                applicable.Sum(criterion => criterion.Max),
                criteria.Criteria.Sum(criterion => criterion.Max)
            );
    }

    /// <summary>
    /// Returns the grades that the gates or too few points bar, each with its reason. A null sum is not known yet.
    /// </summary>
    public ImmutableSortedDictionary<string, Text> BarredGrades(decimal? sum)
    {
        var barred = barredByGates ??= settings.Gates is { } gates
            ? GradesBarredByGates(getRule(gates).Gates, values, reasonOf)
            : ImmutableSortedDictionary<string, Text>.Empty;
        if (sum is not { } points)
            return barred;
        var tooFewPoints = new Text(
            $"tổng điểm là {Value.Of(points).Print()}",
            $"the total score is {Numbers.Format(points).En}"
        );
        return barred.SetItems(
            Bands
                .Where(band => points < band.From)
                .Select(band =>
                    KeyValuePair.Create(
                        band.Id,
                        barred.TryGetValue(band.Id, out var gateReason)
                            ? JoinReasons(tooFewPoints, gateReason)
                            : tooFewPoints
                    )
                )
        );
    }

    public static ImmutableSortedDictionary<string, Text> GradesBarredByGates(
        GatesRule rule,
        IValues values,
        Func<GradeRestriction, Text> reasonOf
    ) =>
        rule
            .Gates.Where(gate => !gate.Unless.Holds(values))
            .SelectMany(gate => gate.Blocks.Select(grade => (Grade: grade, Words: Merge.Fill(reasonOf(gate), values))))
            .GroupBy(entry => entry.Grade, entry => entry.Words)
            .ToImmutableSortedDictionary(
                grade => grade.Key,
                grade => grade.Distinct().Aggregate(JoinReasons),
                StringComparer.Ordinal
            );

    private static Text JoinReasons(Text first, Text second) =>
        new($"{first.Vi}; {second.Vi}", $"{first.En}; {second.En}");

    /// <summary>The best grade that points and gates leave open.</summary>
    public Band? Ceiling(ImmutableSortedDictionary<string, Text> barred) =>
        Bands.FirstOrDefault(band => !barred.ContainsKey(band.Id));

    /// <summary>The field as it is stored: what was typed, and the values calculated from it.</summary>
    public JsonObject ToStored(JsonElement given)
    {
        // lines that no longer apply are left out
        var lines = Lines
            .Select(line => (Line: line, Points: PointsOf(line, given)))
            .Where(entry => entry.Points is not null)
            .ToArray();
        var stored = new JsonObject
        {
            [Scores.Given] = new JsonObject(
                lines.Select(line =>
                    KeyValuePair.Create(
                        line.Line.Id,
                        line.Line.Kind == "met"
                            ? JsonValue.Create(line.Points > 0)
                            : (JsonNode?)JsonValue.Create(line.Points!.Value)
                    )
                )
            ),
        };
        var groups =
            settings.By == Scores.ByGroups
                ? lines.Select(line => (line.Line.Id, line.Points))
                : lines
                    .Where(line => line.Line.Group is not null)
                    .GroupBy(line => line.Line.Group!)
                    .Select(group => (Id: group.Key, Points: group.Sum(entry => entry.Points)));
        if (groups.ToArray() is { Length: > 0 } sums)
            stored[Scores.Group] = new JsonObject(
                sums.Select(entry => KeyValuePair.Create(entry.Id, (JsonNode?)JsonValue.Create(entry.Points!.Value)))
            );
        if (SumOf(given) is not { } sum)
            return stored;
        stored[Scores.Sum] = sum;
        var barred = BarredGrades(sum);
        if (Bands.FirstOrDefault(band => sum >= band.From) is { } bandByPoints)
            stored[Scores.Band] = bandByPoints.Id;
        if (Ceiling(barred) is { } best)
            stored[Scores.Ceiling] = best.Id;
        stored[Scores.Blocked] = new JsonArray([
            .. barred.Select(pair => new JsonObject
            {
                [Scores.Grade] = pair.Key,
                ["vi"] = pair.Value.Vi,
                ["en"] = pair.Value.En,
            }),
        ]);
        return stored;
    }
}
