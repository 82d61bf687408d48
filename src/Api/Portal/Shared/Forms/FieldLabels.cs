using Procedures.Api.Application.Shared;
using Procedures.Api.Application.WorkItems;

namespace Procedures.Api.Portal.Shared.Forms;

internal static class FieldLabels
{
    /// <summary>The label, and whether the field may stay empty.</summary>
    public static string Of(FieldView field, Language language) =>
        field switch
        {
            { Required: true } or { ReadOnly: true } or { Type: "yesNo" } => field.Label,
            { MayBeDemanded: true } =>
                $"{field.Label} {new Text("(tùy trường hợp)", "(where it applies)").In(language)}",
            _ => $"{field.Label} {new Text("(không bắt buộc)", "(optional)").In(language)}",
        };
}
