using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Forms;

/// <param name="Outcome">
/// the id of one of the task's <c>outcomes</c>; a step that computes its outcome needs none
/// </param>
/// <param name="Data">the values of the form, by field id</param>
/// <param name="Dossier">the lines of the dossier to tick, by code</param>
/// <param name="Comment">a remark for the history</param>
/// <param name="ReturnTo">for an outcome that returns the case: the step to go back to</param>
/// <param name="Version">
/// the <c>version</c> of the task as it was read. If the form has changed since, the answer is 409
/// <c>stale-version</c>. A claim or a hand-over does not change it
/// </param>
public sealed record CompleteRequest(
    string? Outcome,
    JsonElement? Data,
    IReadOnlyDictionary<string, DossierTickRequest>? Dossier,
    string? Comment,
    string? ReturnTo,
    int? Version
)
{
    /// <summary>The request comes from a row of a sheet.</summary>
    [JsonIgnore]
    public bool OnSheet { get; init; }

    /// <summary>The request comes from a page, which requires more answers than the API.</summary>
    [JsonIgnore]
    public bool IsFromPage { get; init; }

    /// <summary>The typed text for free passages of the papers, by id. Null: those that the task shows.</summary>
    public IReadOnlyDictionary<string, string>? Passages { get; init; }

    /// <summary>Unknown JSON properties. Existing clients may send some, so they are not refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, object>? Unknown { get; set; }

    /// <summary>Builds a request with the form's initial values.</summary>
    public static CompleteRequest WithInitialValues(FormView form)
    {
        var values = form
            .Fields.Where(field => field.Value is not null)
            .ToDictionary(field => field.Id, field => field.Value);
        var data = JsonSerializer.SerializeToElement(values);
        return new(Outcome: null, data, Dossier: null, Comment: null, ReturnTo: null, Version: null);
    }
}

/// <summary>Turns a saved draft into a request, and a request into the engine's command.</summary>
internal static class CompleteRequests
{
    public static CompleteWorkItem ToCommandWithPassages(
        FoundWorkItem open,
        CompleteRequest request,
        ViewContext context
    )
    {
        var by = Actors.For(context.Viewer, open.State, open.Item, context);
        return SavedPassages.AddTo(ToCommand(new WorkItemKey(open.State.Id, open.Item.Id), request, by), open);
    }

    public static CompleteWorkItem ToCommand(WorkItemKey key, CompleteRequest request, Actor by)
    {
        var data = request.Data is { ValueKind: JsonValueKind.Object } given ? given : CaseJson.Empty;
        var dossier = (
            request.Dossier ?? ImmutableDictionary<string, DossierTickRequest>.Empty
        ).ToImmutableSortedDictionary(pair => pair.Key, pair => pair.Value.ToTick());
        return new CompleteWorkItem(
            key.Item,
            request.Version,
            request.Outcome.NullIfBlank(),
            data,
            dossier,
            request.Comment.NullIfBlank(),
            request.ReturnTo.NullIfBlank()
        )
        {
            By = by,
            OnSheet = request.OnSheet,
            IsFromPage = request.IsFromPage,
            Passages = SavedPassages.Sorted(request.Passages),
        };
    }

    public static Refusal? Validate(CompleteRequest request)
    {
        foreach (var (code, tick) in request.Dossier ?? ImmutableDictionary<string, DossierTickRequest>.Empty)
            if (tick.Validate() is { } refusal)
                return Refusal.ForField($"dossier.{code}", refusal.Code, refusal.Sentence);
        return
            request.Data is { ValueKind: not (JsonValueKind.Object or JsonValueKind.Null or JsonValueKind.Undefined) }
            ? Refusals.BadRequest
            : null;
    }

    public static CompleteRequest FromDraft(Draft stored)
    {
        var draft = FormDraft.Read(stored);
        return new CompleteRequest(
            draft.Outcome,
            draft.Data,
            draft.Dossier.ToDictionary(line => line.Key, line => line.Value.ToRequest()),
            draft.Comment,
            draft.ReturnTo,
            draft.ItemVersion
        )
        {
            Passages = FormDraft.PassagesIn(stored),
            IsFromPage = true,
        };
    }
}
