using Procedures.Api.Application.Cases.Forms;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Demo;

/// <summary>Makes "Fill in an example" type the same kind of names and texts as the demo's history has.</summary>
internal sealed class DemoExamples : IExampleWords
{
    /// <summary>The ids of the fields for a paper's number end with this.</summary>
    private const string PaperNumberSuffix = "No";

    /// <summary>The workflows' own examples call every place and person "Mẫu".</summary>
    private static readonly (string Placeholder, string Words)[] Phrases =
    [
        ("thôn Mẫu", "thôn Suối Mơ"),
        ("xã Mẫu", $"xã {DemoPlaces.SmallCommune}"),
        ("tỉnh Mẫu", $"tỉnh {DemoPlaces.Province}"),
        ("Đồng chí Mẫu", $"Đồng chí {DemoPeople.NameOfApplicant(0)}"),
        ("tuyển dụng Mẫu", $"tuyển dụng tỉnh {DemoPlaces.Province}"),
    ];

    public JsonElement Reword(JsonElement form, IEnumerable<Field> fields, CaseState state)
    {
        if (JsonSerializer.SerializeToNode(form) is not JsonObject values)
            return form;
        // two records of one day must name the same venue, and the API's examples are not reworded
        var venue = values[VoteSheetFields.Place]?.DeepClone();
        Reword(values, fields, state, rowIndex: 0);
        if (venue is not null)
            values[VoteSheetFields.Place] = venue;
        return JsonSerializer.SerializeToElement(values);
    }

    private static void Reword(JsonObject values, IEnumerable<Field> fields, CaseState @case, int rowIndex)
    {
        foreach (var (id, value) in values.ToArray())
        {
            var field = fields.FirstOrDefault(field => field.Id == id);
            if (value is JsonArray rows)
                foreach (var (index, row) in rows.OfType<JsonObject>().Index())
                    Reword(row, field?.Fields ?? [], @case, index);
            else if (DemoPlaceholders.Placeholder().IsMatch($"{value}"))
                values[id] = NameFor(field, values, @case, rowIndex)
                    ?? TextFor(id, field, values, @case, rowIndex)
                    ?? $"{value}";
            else if (field is { Example: not null } && value?.GetValueKind() == JsonValueKind.String)
                values[id] = Phrases.Aggregate($"{value}", (text, phrase) =>
                    text.Replace(phrase.Placeholder, phrase.Words, StringComparison.Ordinal)
                );
        }
    }

    /// <summary>Returns null if the field does not ask for a person's name. Each row gets another name.</summary>
    private static string? NameFor(Field? field, JsonObject row, CaseState @case, int rowIndex)
    {
        if (field is not { Id: "fullName", Type: FieldType.Text })
            return null;
        var relation = $"{row["relation"]}";
        if (relation is "father" or "mother")
            return DemoPeople.NameOfParent(@case.Subject.Name, isMother: relation == "mother");
        var names = DemoNames.Build(DemoPeople.Kinh, isFemale: rowIndex % 2 == 1);
        return names[(@case.Subject.Name.Sum(letter => letter) + rowIndex) % names.Length];
    }

    /// <summary>Later rows get their number, because a list may not allow two equal rows.</summary>
    private static string? TextFor(string id, Field? field, JsonObject row, CaseState @case, int rowIndex)
    {
        var text = (field is null ? null : DemoTexts.Find(field, @case))
            ?? DemoPlaceholders.ReplacementFor(id, row, @case);
        if (text is null)
            return id.EndsWith(PaperNumberSuffix, StringComparison.Ordinal) ? $"{12 + rowIndex}" : null;
        return rowIndex == 0 ? text : $"{text} ({rowIndex + 1})";
    }
}
