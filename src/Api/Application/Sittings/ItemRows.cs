using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Storage.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Sittings;

/// <summary>The rows "items" that are sent beside the fields of a sitting's forms.</summary>
internal static class ItemRows
{
    public static WorkItemKey Key(this AgendaItem item) => new(item.Case, item.WorkItem);

    /// <summary>The rows in their order. A row that names no work item has the default key, which no agenda has.</summary>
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

    /// <summary>The entry with the day of the sitting, by which its rules are chosen.</summary>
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
