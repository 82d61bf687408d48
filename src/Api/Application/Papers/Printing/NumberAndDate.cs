using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Handles the number and the date, which are the clerk's part of a paper. The clerk adds them after the signer has approved the rest.
/// </summary>
internal static class NumberAndDate
{
    /// <summary>The form without its numbers, so that the register gives the next ones.</summary>
    /// <param name="date">null: a typed date stays, and a missing one is today</param>
    public static JsonElement ForNextNumber(HumanStep step, JsonElement form, DateOnly? date, DateOnly today) =>
        Rewrite(step, form, typed => date is null && !string.IsNullOrEmpty(typed) ? typed : (date ?? today).ToIso());

    public static JsonElement LeaveOut(HumanStep step, JsonElement form) => Rewrite(step, form, _ => null);

    /// <summary>Removes the merge fields that show the number or the date and do not come from the form.</summary>
    public static Dictionary<string, object?> LeaveOut(Dictionary<string, object?> mergeFields)
    {
        if (mergeFields.GetValueOrDefault("paper") is Dictionary<string, object?> paper)
        {
            paper.Remove("number");
            paper["date"] =
                $"ngày {TemplateCatalogue.Blank} tháng {TemplateCatalogue.Blank} năm {TemplateCatalogue.Blank}";
        }
        if (mergeFields.GetValueOrDefault("step") is Dictionary<string, object?> step)
        {
            step.Remove("paper");
            step.Remove("eventDate");
        }
        foreach (var row in mergeFields.GetValueOrDefault("list") as IEnumerable<Dictionary<string, object?>> ?? [])
            LeaveOut(row);
        return mergeFields;
    }

    private static JsonElement Rewrite(HumanStep step, JsonElement form, Func<string?, string?> dateFor)
    {
        var document = step.Issues!;
        var root = JsonSerializer.SerializeToNode(form) as JsonObject ?? [];
        var papers = document.Rows is { } rows ? (root[rows] as JsonArray ?? []).OfType<JsonObject>() : [root];
        foreach (var paper in papers)
        {
            if (document.NumberField is { } number)
                paper.Remove(number);
            if (document.DateField is { } date)
                SetDate(paper, date);
        }
        if (document.DateField is null && step.EventDate is { } eventDate)
            SetDate(root, eventDate);
        return JsonSerializer.SerializeToElement(root);

        void SetDate(JsonObject part, string field)
        {
            if (dateFor(part[field]?.ToString()) is { } day)
                part[field] = day;
            else
                part.Remove(field);
        }
    }
}
