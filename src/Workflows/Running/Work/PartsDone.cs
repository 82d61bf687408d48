using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>The finished parts of a step that is not done yet, and the part that is due.</summary>
public sealed record PartsDone(ImmutableArray<FinishedPart> Finished, string Next)
{
    /// <summary>Returns a field's value from the finished parts. The last value typed wins.</summary>
    internal Value GetValue(string path) =>
        Finished
            .Where(part => part.Voided is null)
            .Reverse()
            .Select(part =>
                Value.GetValue(part.Data, path) is { IsEmpty: false } typed ? typed
                : part.Record is { } record ? Value.GetValue(record, path)
                : Value.Empty
            )
            .FirstOrDefault(value => !value.IsEmpty)
        ?? Value.Empty;

    /// <summary>What was written so far, as if the step had been done with the last part.</summary>
    internal Visit? SoFar =>
        Finished.LastOrDefault(part => part.Voided is null) is not { } last
            ? null
            : new Visit(0, last.Part, last.EventDate, last.At, last.By, MergeForms(Finished, CaseJson.Empty))
            {
                Record = last.Record,
                Words = last.Words,
                Number = last.Number,
            };

    /// <summary>What was typed in all parts, as one form.</summary>
    internal static JsonElement MergeForms(ImmutableArray<FinishedPart> finished, JsonElement last)
    {
        if (finished.IsEmpty)
            return last;
        var all = new JsonObject();
        foreach (
            var data in finished
                .Where(part => part.Voided is null)
                .Select(part => part.Data)
                .Append(last)
                .Where(data => data.ValueKind == JsonValueKind.Object)
        )
        foreach (var field in data.EnumerateObject())
            all[field.Name] = JsonNode.Parse(field.Value.GetRawText());
        return JsonSerializer.SerializeToElement(all, CaseJson.Options);
    }
}

/// <summary>A part of a step that somebody has finished. It is never edited: it is voided with a reason and made anew.</summary>
/// <param name="Number">the entry that finished it</param>
public sealed record FinishedPart(
    string Part,
    DateOnly EventDate,
    Instant At,
    PersonId By,
    int Number,
    JsonElement Data
)
{
    /// <summary>The part's result data.</summary>
    public JsonElement? Record { get; init; }
    public Text? Words { get; init; }

    /// <summary>Why it does not count any more; null: it does.</summary>
    public string? Voided { get; init; }
}
