using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>Identity numbers and the like are told to who recorded them and to who has work in the case now; whoever else sees the case does not need them.</summary>
internal static class PrivateFields
{
    public static bool Knows(PersonId viewer, PersonId? recordedBy, CaseState @case) =>
        recordedBy == viewer || @case.WorkItems.Values.Any(item => item.Assignees.Any(one => one.Person == viewer));

    public static ImmutableArray<Field> Told(ImmutableArray<Field> fields, bool knows) =>
        knows || !HasAny(fields) ? fields : [.. fields.Where(field => !field.Private).Select(field => field with { Fields = Told(field.Fields, knows) })];

    /// <summary>What was recorded, without its private values.</summary>
    public static JsonElement Told(JsonElement data, ImmutableArray<Field> fields, bool knows) =>
        knows || data.ValueKind != JsonValueKind.Object || !HasAny(fields) ? data : JsonSerializer.SerializeToElement(Without(data, fields));

    /// <summary>An event without private values, wherever it holds them: what was sent, what a form began with, and the case before something was taken back.</summary>
    public static CaseEvent Told(CaseEvent @event, Definition definition, PersonId viewer, CaseState @case) => @event switch
    {
        WorkItemCompleted done => done with { Data = Told(done.Data, FieldsOf(done.Step, definition), Knows(viewer, done.By, @case)) },
        WorkItemOpened { Item: { Prefill: { } given } item } => new WorkItemOpened(item with { Prefill = Told(given, FieldsOf(item.Step, definition), Knows(viewer, null, @case)) }),
        TakenBack taken => taken with
        {
            Before = taken.Before with
            {
                Visits = taken.Before.Visits.SetItems(taken.Before.Visits.Select(visit =>
                    KeyValuePair.Create(visit.Key, visit.Value with { Data = Told(visit.Value.Data, FieldsOf(visit.Key, definition), Knows(viewer, visit.Value.By, @case)) }))),
            },
        },
        _ => @event,
    };

    public static ImmutableArray<Field> FieldsOf(string step, Definition definition) => definition.Nodes.GetValueOrDefault(step) is HumanStep human ? human.Fields : [];

    private static bool HasAny(ImmutableArray<Field> fields) => fields.Any(field => field.Private || HasAny(field.Fields));

    private static JsonNode? Without(JsonElement data, ImmutableArray<Field> fields)
    {
        if (data.ValueKind == JsonValueKind.Array) return new JsonArray([.. data.EnumerateArray().Select(row => Without(row, fields))]);
        if (data.ValueKind != JsonValueKind.Object) return JsonNode.Parse(data.GetRawText());
        var told = new JsonObject();
        foreach (var property in data.EnumerateObject())
        {
            var field = fields.FirstOrDefault(one => one.Id == property.Name);
            if (field is { Private: true }) continue;
            told[property.Name] = field is null || field.Fields.IsEmpty ? JsonNode.Parse(property.Value.GetRawText()) : Without(property.Value, field.Fields);
        }
        return told;
    }
}
