using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>One of many tasks that are completed together.</summary>
/// <param name="Data">the item's own fields; they override the shared ones, as its outcome and comment do</param>
public sealed record BulkCompletionItem(
    [Required] string? Id,
    int? Version = null,
    JsonElement? Data = null,
    IReadOnlyDictionary<string, DossierTickRequest>? Dossier = null,
    string? Outcome = null,
    string? Comment = null
);

/// <summary>Identical steps of many cases, done with one outcome.</summary>
/// <param name="Data">the fields that all of them share</param>
public sealed record CompleteManyRequest(
    [Required] IReadOnlyList<BulkCompletionItem>? Items,
    string? Outcome = null,
    JsonElement? Data = null,
    string? Comment = null
);

/// <summary>The result for one item of a bulk command.</summary>
/// <param name="Code">the refusal code; null if the item was done</param>
/// <param name="Errors">sentences by path</param>
public sealed record BulkRowView(
    string Id,
    bool Done,
    string? Code,
    string? Sentence,
    IReadOnlyDictionary<string, IReadOnlyList<string>>? Errors
);

public sealed record BulkView(IReadOnlyList<BulkRowView> Items);

/// <summary>
/// Runs the same command on many tasks, each as an ordinary action in its own case. A refused item does not affect the others. A
/// request that is sent twice is done once.
/// </summary>
[Singleton]
public sealed class BulkCommands(WorkItemCommands commands)
{
    /// <summary>Delegates the items to a colleague.</summary>
    public Task<BulkView> HandOverAsync(
        Viewer viewer,
        IReadOnlyList<string> items,
        PersonId to,
        string? reason,
        Idempotency? idempotency,
        Language language
    ) =>
        RunEachAsync(items, idempotency, language, (key, _, retryKey) =>
            commands.DelegateAsync(viewer, key, to, reason, retryKey)
        );

    /// <summary>Claims the items from the queue.</summary>
    public Task<BulkView> ClaimAsync(
        Viewer viewer,
        IReadOnlyList<string> items,
        Idempotency? idempotency,
        Language language
    ) => RunEachAsync(items, idempotency, language, (key, _, retryKey) => commands.ClaimAsync(viewer, key, retryKey));

    /// <summary>
    /// Gives the viewer's items back to the queue or to the person who delegated them. Takes back items that the viewer delegated.
    /// </summary>
    public Task<BulkView> ReleaseAsync(
        Viewer viewer,
        IReadOnlyList<string> items,
        Idempotency? idempotency,
        Language language
    ) => RunEachAsync(items, idempotency, language, (key, _, retryKey) => commands.ReleaseAsync(viewer, key, retryKey));

    public Task<BulkView> CompleteAsync(
        Viewer viewer,
        CompleteManyRequest request,
        Idempotency? idempotency,
        Language language
    ) =>
        RunEachAsync(
            [.. (request.Items ?? []).Select(item => item.Id ?? "")],
            idempotency,
            language,
            (key, index, retryKey) =>
                commands.CompleteAsync(viewer, key, ToRequest(request, request.Items![index]), retryKey)
        );

    /// <summary>Builds the ordinary completion request for one item.</summary>
    public static CompleteRequest ToRequest(CompleteManyRequest many, BulkCompletionItem item) =>
        new(
            item.Outcome ?? many.Outcome,
            Merge(many.Data, item.Data),
            item.Dossier,
            item.Comment ?? many.Comment,
            null,
            item.Version
        )
        {
            OnSheet = true,
        };

    /// <summary>Merges an item's own fields over the shared fields.</summary>
    public static JsonElement? Merge(JsonElement? shared, JsonElement? itemData)
    {
        if (itemData is not { ValueKind: JsonValueKind.Object } itemFields)
            return shared;
        if (shared is not { ValueKind: JsonValueKind.Object } sharedFields)
            return itemData;
        var data = JsonObject.Create(sharedFields)!;
        foreach (var field in itemFields.EnumerateObject())
            data[field.Name] = JsonNode.Parse(field.Value.GetRawText());
        return JsonSerializer.SerializeToElement(data);
    }

    private static async Task<BulkView> RunEachAsync(
        IReadOnlyList<string> items,
        Idempotency? idempotency,
        Language language,
        Func<WorkItemKey, int, Idempotency?, Task<CommandResult>> act
    )
    {
        var rows = new List<BulkRowView>(items.Count);
        for (var index = 0; index < items.Count; index++)
        {
            var result = WorkItemKey.TryParse(items[index], out var key)
                ? await act(
                    key,
                    index,
                    idempotency is null ? null : idempotency with { Key = $"{idempotency.Key} {key}" }
                )
                : CommandResult.Refused(Refusals.NotFound);
            rows.Add(
                new(
                    items[index],
                    result.IsDone,
                    result.Refusal?.Code,
                    result.Refusal?.Sentence.In(language),
                    result.Refusal?.Errors.ToDictionary(
                        error => error.Key,
                        error => (IReadOnlyList<string>)[.. error.Value.Select(sentence => sentence.In(language))]
                    )
                )
            );
        }
        return new(rows);
    }
}
