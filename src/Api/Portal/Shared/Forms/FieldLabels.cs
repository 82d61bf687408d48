using Procedures.Api.Application.WorkItems;

namespace Procedures.Api.Portal.Shared.Forms;

internal static class FieldLabels
{
    private const int LongestSummary = 10_000;

    /// <summary>The label, and whether the field may stay empty.</summary>
    public static string Of(FieldView field, Language language) =>
        field switch
        {
            { Required: true } or { ReadOnly: true } or { Type: "yesNo" } => field.Label,
            { MayBeDemanded: true } =>
                $"{field.Label} {new Text("(tùy trường hợp)", "(where it applies)").In(language)}",
            _ => $"{field.Label} {new Text("(không bắt buộc)", "(optional)").In(language)}",
        };

    /// <summary>The value for a summary. A long list is only counted.</summary>
    public static string? ValueOf(FieldView field, Language language)
    {
        if (!RowWindow.IsLong(field) || field.ValueWords is not { Length: > LongestSummary })
            return field.ValueWords;
        var rows = field.Value!.Value.GetArrayLength();
        return new Text($"{rows} dòng", $"{rows} rows").In(language);
    }
}
