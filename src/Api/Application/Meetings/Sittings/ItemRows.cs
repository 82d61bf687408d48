using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>The rows "items" that are sent beside the fields of a sitting's forms.</summary>
internal static class ItemRows
{
    public static WorkItemKey Key(this AgendaItem item) => new(item.Case, item.WorkItem);

    /// <summary>Returns the rows in order. A row without a task gets the default key, which is on no agenda.</summary>
    public static OrderedDictionary<WorkItemKey, JsonElement> List(JsonElement? form)
    {
        var rows = new OrderedDictionary<WorkItemKey, JsonElement>();
        foreach (var value in Value.GetValue(form ?? CaseJson.Empty, SittingFields.Items).Items)
        {
            var row = (value as ObjectValue)?.Json ?? CaseJson.Empty;
            rows.TryAdd(WorkItemKey.TryParse(Value.TextAt(row, SittingFields.Item), out var key) ? key : default, row);
        }
        return rows;
    }

    /// <summary>Whether completing this task changes the agenda or writes its items. Most meetings of a cell take no vote.</summary>
    public static bool IsChangedBy(this Sitting sitting, WorkItem work, JsonElement form) =>
        sitting.HasItemsAt(work) && (sitting.Step.IsSitting || !sitting.Items.IsEmpty || CalledIn(form).Length > 0);

    /// <summary>Returns the tasks of the rows that were put to the meeting.</summary>
    public static WorkItemKey[] CalledIn(JsonElement form) =>
        [.. List(form).Where(row => TreatmentOf(row.Value) != ItemTreatments.NotCalled).Select(row => row.Key)];

    /// <summary>Adds the sitting's day to an item's entry. That day determines the rules for the item.</summary>
    public static JsonElement OnDay(JsonElement? entry, DateOnly day)
    {
        var form = JsonNode.Parse((entry ?? CaseJson.Empty).GetRawText())!.AsObject();
        foreach (var field in SittingFields.FilledForAllItems)
            form.Remove(field);
        form[VoteSheetFields.MeetingDate] = Value.Of(day).ToJson();
        return JsonSerializer.SerializeToElement(form);
    }

    /// <summary>Returns the rows with nothing but their tasks and their counts; null if the form has no rows.</summary>
    public static JsonElement? CountsIn(JsonElement form)
    {
        var rows = List(form)
            .Select(row =>
                row.Value.EnumerateObject()
                    .Where(field => field.Name == SittingFields.Item || SittingFields.Counts.Contains(field.Name))
                    .DistinctBy(field => field.Name)
                    .ToDictionary(field => field.Name, field => field.Value)
            )
            .ToArray();
        return rows.Length == 0
            ? null
            : JsonSerializer.SerializeToElement(new Dictionary<string, object> { [SittingFields.Items] = rows });
    }

    public static string TreatmentOf(JsonElement? entry) =>
        entry is { } row
            ? Value.TextAt(row, ItemTreatments.Field) ?? ItemTreatments.Separate
            : ItemTreatments.NotCalled;
}
