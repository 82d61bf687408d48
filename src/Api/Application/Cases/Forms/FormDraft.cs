using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>
/// What somebody has typed so far. The outcome, the step to return to, the comment, the dossier lines and the passages are stored beside the
/// fields, under keys that no field can have. <c>Version</c> is the draft's version. <c>ItemVersion</c> is the version of the task that it was
/// typed for.
/// </summary>
public sealed record FormDraft(
    JsonElement Data,
    string? Outcome,
    string? ReturnTo,
    string? Comment,
    int Version,
    int ItemVersion
)
{
    private const string OutcomeKey = "$outcome",
        ReturnToKey = "$returnTo",
        CommentKey = "$comment",
        DossierKey = "$dossier",
        PassagesKey = "$passages",
        ItemKey = "$item";

    /// <summary>Lines that were typed and not yet ticked.</summary>
    public IReadOnlyDictionary<string, TypedLine> Dossier { get; init; } = ImmutableDictionary<string, TypedLine>.Empty;

    /// <summary>When the draft was saved, in real time; null if it is shown but not saved.</summary>
    public Instant? At { get; init; }

    /// <inheritdoc cref="Draft.LeftBy"/>
    public PersonId? LeftBy { get; init; }

    public static FormDraft Read(Draft stored)
    {
        var data = JsonNode.Parse(stored.Data.GetRawText()) as JsonObject ?? [];
        JsonNode? Extract(string key)
        {
            var node = data[key];
            data.Remove(key);
            return node;
        }
        var outcome = (string?)Extract(OutcomeKey);
        var returnTo = (string?)Extract(ReturnToKey);
        var comment = (string?)Extract(CommentKey);
        var item = (int?)Extract(ItemKey) ?? 0;
        var dossier = Extract(DossierKey)?.Deserialize<Dictionary<string, TypedLine>>(JsonSerializerOptions.Web) ?? [];
        data.Remove(PassagesKey);
        return new FormDraft(JsonSerializer.SerializeToElement(data), outcome, returnTo, comment, stored.Version, item)
        {
            Dossier = dossier,
            At = stored.At,
            LeftBy = stored.LeftBy,
        };
    }

    /// <summary>The typed text for free passages of the papers. Null: the draft says nothing about them.</summary>
    public static IReadOnlyDictionary<string, string>? PassagesIn(Draft stored) =>
        stored.Data.Property(PassagesKey)?.Deserialize<Dictionary<string, string>>();

    /// <param name="itemVersion">the task's version, used if the request gives none</param>
    public static JsonElement Write(DraftRequest request, int itemVersion)
    {
        var node = request.Data is { ValueKind: JsonValueKind.Object } given
            ? JsonNode.Parse(given.GetRawText())!.AsObject()
            : [];
        foreach (var reserved in node.Select(pair => pair.Key).Where(key => key.StartsWith('$')).ToArray())
            node.Remove(reserved);
        if (!string.IsNullOrEmpty(request.Outcome))
            node[OutcomeKey] = request.Outcome;
        if (!string.IsNullOrEmpty(request.ReturnTo))
            node[ReturnToKey] = request.ReturnTo;
        if (!string.IsNullOrEmpty(request.Comment))
            node[CommentKey] = request.Comment;
        if (request.Dossier is { Count: > 0 } lines)
            node[DossierKey] = JsonSerializer.SerializeToNode(lines, JsonSerializerOptions.Web);
        if (request.Passages is { } passages)
            node[PassagesKey] = JsonSerializer.SerializeToNode(passages);
        node[ItemKey] = request.ItemVersion ?? itemVersion;
        return JsonSerializer.SerializeToElement(node);
    }
}

/// <param name="Version">the draft version that the form was shown with, 0 if there was no draft; null: any version</param>
/// <param name="Dossier">lines typed and not yet ticked</param>
/// <param name="ItemVersion">the version of the task that the form was shown with; null: the current one</param>
public sealed record DraftRequest(
    JsonElement? Data,
    int? Version = null,
    string? Outcome = null,
    string? ReturnTo = null,
    string? Comment = null,
    IReadOnlyDictionary<string, TypedLine>? Dossier = null,
    int? ItemVersion = null
)
{
    /// <summary>The typed text for free passages of the papers, by id. Null: the draft keeps those that it has.</summary>
    public IReadOnlyDictionary<string, string>? Passages { get; init; }
}
