using Procedures.Api.Storage.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Sittings;

/// <summary>The rows "items" that are sent beside the fields of a sitting's forms.</summary>
internal static class ItemRows
{
    public static WorkItemKey Key(this AgendaItem item) => new(item.Case, item.WorkItem);

    /// <summary>Returns the rows in order. A row without a task gets the default key, which is on no agenda.</summary>
    public static OrderedDictionary<WorkItemKey, JsonElement> In(JsonElement? form)
    {
        var rows = new OrderedDictionary<WorkItemKey, JsonElement>();
        foreach (var value in Value.At(form ?? CaseJson.Empty, SittingFields.Items).Items)
        {
            var row = (value as ObjectValue)?.Json ?? CaseJson.Empty;
            rows.TryAdd(WorkItemKey.TryParse(Value.TextAt(row, SittingFields.Item), out var key) ? key : default, row);
        }
        return rows;
    }

    /// <summary>Adds the sitting's day to an item's entry. That day determines the rules for the item.</summary>
    public static JsonElement OnDay(JsonElement? entry, DateOnly day)
    {
        var form = JsonNode.Parse((entry ?? CaseJson.Empty).GetRawText())!.AsObject();
        foreach (var field in SittingFields.OfAllItems)
            form.Remove(field);
        form[VoteSheetFields.MeetingDate] = Value.Of(day).ToJson();
        return JsonSerializer.SerializeToElement(form);
    }

    public static string WayOf(JsonElement? entry) =>
        entry is { } row ? Value.TextAt(row, ItemWays.Field) ?? ItemWays.Own : ItemWays.NotCalled;
}
