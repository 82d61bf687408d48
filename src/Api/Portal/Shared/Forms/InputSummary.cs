using Procedures.Api.Application.Cases.Forms;
using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>Turns what was typed into a form that is no longer open into text, so that the user can copy it elsewhere.</summary>
internal static class InputSummary
{
    public static IReadOnlyList<FieldView> Build(
        IReadOnlyList<FieldView> fields,
        JsonElement typed,
        Language language
    ) =>
        [
            .. fields.Select(field =>
                field with
                {
                    Value = typed.Property(field.Id),
                    ValueWords = typed.Property(field.Id) is { } value ? Describe(field, value, language) : null,
                }
            ),
        ];

    private static string Describe(FieldView field, JsonElement value, Language language) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => string.Join(
                "; ",
                value.EnumerateArray().Select(item => Describe(field, item, language))
            ),
            JsonValueKind.Object => string.Join(
                ", ",
                (field.Fields ?? [])
                    .Select(column => value.Property(column.Id) is { } part ? Describe(column, part, language) : "")
                    .Where(text => text.Length > 0)
            ),
            JsonValueKind.True => language == Language.English ? "Yes" : "Có",
            JsonValueKind.False => language == Language.English ? "No" : "Không",
            _ => DescribeScalar(field, FormJson.ToText(value)),
        };

    private static string DescribeScalar(FieldView field, string text) =>
        field.Options?.FirstOrDefault(option => option.Id == text)?.Label
        ?? (field.Type == FieldType.Date && PostedForm.ParseDate(text) is { } day ? day.Print() : text);
}
