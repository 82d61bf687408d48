using Procedures.Api.Application.Cases.Forms;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>Describes points in words, and gives the page's script what it needs to do the same while they are typed.</summary>
internal static class ScoreWords
{
    /// <summary>
    /// "89,9 điểm · cao nhất được xếp Hoàn thành tốt nhiệm vụ, vì tổng điểm là 89,9"; empty while something is missing.
    /// If only a total is typed, it is not repeated.
    /// </summary>
    public static string Summary(ScoresView scores, Language language)
    {
        if (scores.Sum is not { } sum || scores.Bands.FirstOrDefault(band => band.Id == scores.Ceiling) is not { } best)
            return "";
        var better = scores.Bands.TakeWhile(band => band.Id != best.Id).LastOrDefault();
        var points = language.Say("tổng điểm là ", "the total score is ") + language.Number(sum);
        var why = better is null ? "" : $", {language.Say("vì", "because")} {better.Barred ?? points}";
        return BestGradeTemplate(scores, language)
                .Replace("{sum}", language.Number(sum), StringComparison.Ordinal)
                .Replace("{best}", best.Label, StringComparison.Ordinal) + why;
    }

    public static string ScriptData(ScoresView scores, string path, Language language)
    {
        return JsonSerializer.Serialize(
            new
            {
                bands = scores.Bands.Select(band => new
                {
                    id = band.Id,
                    label = band.Label,
                    from = band.From,
                    barred = band.Barred,
                }),
                grade = scores.Field is { } field
                    ? FieldPath.Name(
                        path.Contains('.', StringComparison.Ordinal)
                            ? FieldPath.Under(path[..path.LastIndexOf('.')], field)
                            : field
                    )
                    : null,
                found = BestGradeTemplate(scores, language),
                why = language.Say(", vì {why}", ", because {why}"),
                few = language.Say("tổng điểm là {sum}", "the total score is {sum}"),
            },
            JsonSerializerOptions.Web
        );
    }

    private static string BestGradeTemplate(ScoresView scores, Language language) =>
        scores.By == "total"
            ? language.Say("Cao nhất được xếp {best}", "Highest possible grade: {best}")
            : language.Say("{sum} điểm · cao nhất được xếp {best}", "Score {sum} · highest possible grade: {best}");

    /// <summary>Returns what was typed for a line, from either the posted or the stored form of the value.</summary>
    public static string InputText(JsonElement? value, ScoreLineView line)
    {
        if (value is not { } stored)
            return "";
        if (stored.ValueKind != JsonValueKind.Object)
            return FormatPoints(stored);
        return (stored.Property("given") ?? stored).Property(line.Id) is { } points ? FormatPoints(points) : "";
    }

    private static string FormatPoints(JsonElement value) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetDecimal(out var points)
            ? Language.Vietnamese.Number(points)
            : FormJson.ToText(value);
}
