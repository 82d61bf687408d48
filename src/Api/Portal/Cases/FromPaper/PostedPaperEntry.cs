using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems.FromPaper;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Portal.Cases.FromPaper;

/// <summary>Reads the page of an entry from paper. Its inputs are named after the paths of the request, such as "steps.cv.cvDate".</summary>
internal static class PostedPaperEntry
{
    public const string Until = "until",
        Papers = "papers",
        Steps = "steps";

    public static string PathOf(PaperStepView step) => FieldPath.Under(Steps, step.Step.Id);

    /// <summary>Returns the draft with what the page has posted. A step that the page did not show keeps what was typed for it.</summary>
    public static JsonElement Read(PaperEntryRequest draft, PaperEntryView shown, IFormCollection form)
    {
        var data = JsonSerializer.SerializeToElement(draft, JsonSerializerOptions.Web);
        data = FormEdits.Put(data, Until, form[FieldPath.Name(Until)].FirstOrDefault() ?? draft.Until);
        foreach (var step in shown.Steps.Where(step => WasShown(PathOf(step))))
            data = FormEdits.Put(data, PathOf(step), ValuesAt(PathOf(step), step.Fields));
        return WasShown(Papers) ? FormEdits.Put(data, Papers, ValuesAt(Papers, shown.Papers)) : data;

        bool WasShown(string path) =>
            form.Keys.Any(name => name.StartsWith($"{FieldPath.Name(path)}.", StringComparison.Ordinal));

        JsonNode? ValuesAt(string path, IReadOnlyList<FieldView> fields) =>
            JsonSerializer.SerializeToNode(PostedForm.ReadAt(fields, form, path));
    }

    public static PaperEntryRequest ToRequest(JsonElement data) =>
        data.Deserialize<PaperEntryRequest>(JsonSerializerOptions.Web)!;

    /// <summary>Returns the fields with their paths as their ids, so that one form can hold those of many steps.</summary>
    public static FieldView[] PrefixIds(string path, IEnumerable<FieldView> fields) =>
        [.. fields.Select(field => field with { Id = FieldPath.Under(path, field.Id) })];
}
