using Procedures.Api.Application.Cases.Forms;
using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

internal static class FieldLabels
{
    private const int MaxSummaryLength = 10_000;
    private const int MaxTitleLength = 36;

    /// <summary>The label, and whether the field may stay empty.</summary>
    public static string Describe(FieldView field, Language language) =>
        field switch
        {
            { Required: true } or { ReadOnly: true } or { Type: FieldType.YesNo } => field.Label,
            { MayBeDemanded: true } or { IsExpected: true } => field.Label,
            _ => $"{field.Label} {new Text("(không bắt buộc)", "(optional)").In(language)}",
        };

    /// <summary>The title of a fold with optional fields: "Thêm: tôn giáo, nơi công tác…".</summary>
    public static string FoldTitle(IReadOnlyList<FieldView> fields, Language language)
    {
        var labels = fields.Select(field => field.Label.LowerFirst()).ToArray();
        var namedCount = Math.Max(
            1,
            labels.Index().Count(label => string.Join(", ", labels[..(label.Index + 1)]).Length <= MaxTitleLength)
        );
        var ellipsis = namedCount < labels.Length ? "…" : "";
        return $"{new Text("Thêm", "Optional details").In(language)}: {string.Join(", ", labels[..namedCount])}{ellipsis}";
    }

    /// <summary>The value for a summary. A long list is only counted.</summary>
    public static string? ValueOf(FieldView field, Language language)
    {
        if (!RowWindow.IsLong(field) || field.ValueWords is not { Length: > MaxSummaryLength })
            return field.ValueWords;
        var rows = field.Value!.Value.GetArrayLength();
        return new Text($"{rows} dòng", Plural.Format(rows, "row")).In(language);
    }
}
