using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>The merge fields of points: <c>points.sum</c>, <c>points.ceiling</c>, <c>points.group.general</c>.</summary>
internal static class ScoreMergeFields
{
    /// <param name="on">the day whose rules name the grades</param>
    public static Dictionary<string, object?> Build(Scores scores, JsonElement recorded, RuleBook rules, DateOnly on)
    {
        var mergeFields = new Dictionary<string, object?>();
        foreach (var part in recorded.EnumerateObject())
            mergeFields[part.Name] = part.Name switch
            {
                Scores.Band or Scores.Ceiling or Scores.Grade => GradeName(Value.From(part.Value).Print()),
                Scores.Blocked => part
                    .Value.EnumerateArray()
                    .Select(row => new Dictionary<string, object?>
                    {
                        [Scores.Grade] = GradeName(Value.GetValue(row, Scores.Grade).Print()),
                        ["why"] = Value.GetValue(row, "vi").Print(),
                    })
                    .ToList(),
                Scores.Differs => part.Value.ValueKind == JsonValueKind.True ? (object?)true : null,
                _ when part.Value.ValueKind == JsonValueKind.Object => part
                    .Value.EnumerateObject()
                    .ToDictionary(line => line.Name, line => (object?)Value.From(line.Value).Print()),
                _ => Value.From(part.Value).Print(),
            };
        if (recorded.TryGetProperty(Scores.Blocked, out var blocked))
            mergeFields[Scores.BarredPath] = blocked
                .EnumerateArray()
                .ToDictionary(row => Value.GetValue(row, Scores.Grade).Print(), _ => (object?)true);
        return mergeFields;

        string GradeName(string id) =>
            scores.Bands is { } bands && rules.TryAt(bands, on, out var value)
                ? value.Bands.Bands.FirstOrDefault(band => band.Id == id)?.Vi ?? id
                : id;
    }
}
