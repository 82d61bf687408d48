using Procedures.Api.Application.Cases.Forms;
using static Procedures.Steps.MeetingFields;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>Prepares a meeting's motions and their vote counts for display.</summary>
internal static class MotionCounts
{
    private static readonly string[] CountColumns = [For, Against, NoOpinion];

    /// <summary>
    /// Keeps the count columns unfolded. A row normally folds its optional columns, but the user opens it to enter the
    /// counts.
    /// </summary>
    public static FieldView WithOpenCounts(FieldView motions) =>
        motions with
        {
            Fields = [.. motions.Fields!.Select(column => column with { MayBeDemanded = true })],
        };

    public static bool HasAnyCount(FieldView motions) => RowsOf(motions.Value).Any(HasCount);

    public static string Names(FieldView motions) =>
        string.Join("; ", RowsOf(motions.Value).Select(motion => NameOf(motion, motions)));

    /// <summary>Says how each motion went.</summary>
    /// <param name="areAllInFavour">the user has stated that everybody was in favour of the motions that have no
    /// count</param>
    public static string DescribeResults(FieldView motions, bool areAllInFavour, Language language)
    {
        var withoutCount = areAllInFavour
            ? new Text("tất cả tán thành", "all in favour")
            : new Text("không ghi số phiếu", "no count");
        if (!HasAnyCount(motions))
            return $"{Names(motions)}: {withoutCount.In(language)}";
        var results = RowsOf(motions.Value)
            .Select(motion =>
                $"{NameOf(motion, motions)}: {(HasCount(motion) ? CountsOf(motion, motions) : withoutCount.In(language))}"
            );
        return string.Join("; ", results);
    }

    private static string CountsOf(JsonElement motion, FieldView motions)
    {
        var typed = motions.Fields!.Where(column =>
            CountColumns.Contains(column.Id) && FormJson.TextAt(motion, column.Id).Length > 0
        );
        return string.Join(", ", typed.Select(column => $"{column.Label} {FormJson.TextAt(motion, column.Id)}"));
    }

    private static string? NameOf(JsonElement motion, FieldView motions) =>
        motions.Fields![0].Options?.FirstOrDefault(option => option.Id == FormJson.TextAt(motion, Motion))?.Label;

    private static bool HasCount(JsonElement motion) =>
        CountColumns.Any(count => FormJson.TextAt(motion, count).Length > 0);

    private static JsonElement[] RowsOf(JsonElement? rows) =>
        rows is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray()] : [];
}
