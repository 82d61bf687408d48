using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Cases.WorkItems.Agenda;
using Procedures.Api.Portal.Papers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>What a step's form holds when it is posted, by one of its buttons or while somebody types.</summary>
/// <param name="Dossier">only the changed lines, so that an untouched line is not ticked in the name of whoever saves</param>
/// <param name="ItemVersion">the version of the work item that the form was shown with</param>
/// <param name="DraftVersion">the version of the draft that the form was shown with, 0 if there was no draft, or null
/// if not posted</param>
internal sealed record PostedStep(
    JsonElement Data,
    IReadOnlyDictionary<string, TypedLine> Dossier,
    string? Outcome,
    string? ReturnTo,
    string? Comment,
    int ItemVersion,
    int? DraftVersion
)
{
    /// <summary>The name of a field that only the preview and the check page post.</summary>
    public const string PassagesOnly = "passagesOnly";

    /// <summary>The name of the field with the code of a paper that the main button marks as checked.</summary>
    public const string CheckedBySending = "checks";

    public IReadOnlyDictionary<string, string>? Passages { get; init; }

    public static PostedStep Read(WorkItemView item, IFormCollection form)
    {
        var outcome = OutcomeOf(item, form);
        var data = PostedForm.Read(item.Form.Fields, form);
        if (form.ContainsKey(OutboxPosts.WithoutPrivateField))
            data = WithSavedPrivateValues(data, item);
        string?[] comments = [TextOf(form, "comment"), TextOf(form, $"comment.{outcome}")];
        var comment = string.Join('\n', comments.OfType<string>());
        return new(
            PostedItems.AddTo(data, item.Sitting, form),
            WithPaperOfButton(ReadChangedDossierLines(item, form), item, form),
            outcome,
            outcome is null ? null : TextOf(form, $"returnTo.{outcome}"),
            comment.Length > 0 ? comment : null,
            int.TryParse(TextOf(form, "version"), out var version) ? version : item.Version,
            DraftVersionOf(form)
        )
        {
            Passages = PostedPassages.Read(item.Passages, form),
        };
    }

    /// <summary>
    /// Reads the preview or the check page. Only the passages and the blanks are read. Everything else comes from the
    /// draft.
    /// </summary>
    public static PostedStep ReadPassages(WorkItemView item, CompleteRequest? drafted, IFormCollection form)
    {
        var baseRequest = drafted
            ?? CompleteRequest.WithInitialValues(new StepForm(item, Language.Vietnamese).Item.Form);
        var dossier = item.Draft?.Dossier ?? ImmutableDictionary<string, TypedLine>.Empty;
        var version = baseRequest.Version ?? item.Version;
        var data = baseRequest.Data!.Value;
        foreach (var (field, words) in PostedPassages.ReadFilledFields(form, item.Form.Fields))
            data = FormEdits.Put(data, field, words);
        return new(
            data,
            dossier,
            baseRequest.Outcome,
            baseRequest.ReturnTo,
            baseRequest.Comment,
            version,
            DraftVersionOf(form)
        )
        {
            Passages = PostedPassages.Read(item.Passages, form),
        };
    }

    private static JsonElement WithSavedPrivateValues(JsonElement data, WorkItemView item)
    {
        var withheld = item.Form.Fields.IntersectBy(item.DevicePermit?.PrivateFields ?? [], field => field.Id);
        foreach (var field in withheld.Where(field => field is { ReadOnly: false, Value: not null }))
            data = FormEdits.Put(data, field.Id, JsonSerializer.SerializeToNode(field.Value));
        return data;
    }

    private static int? DraftVersionOf(IFormCollection form) =>
        int.TryParse(TextOf(form, "draft"), out var draft) ? draft : null;

    /// <summary>Returns the action of the clicked button. The button of an outcome counts as "send".</summary>
    public static string? ActOf(IFormCollection form) =>
        TextOf(form, "act") ?? (TextOf(form, "outcome") is null ? null : "send");

    /// <summary>The outcome of the pressed button. A draft has the outcome whose reason was typed, or else the one that it had.</summary>
    private static string? OutcomeOf(WorkItemView item, IFormCollection form)
    {
        if (TextOf(form, "outcome") is { } clicked)
            return clicked;
        if (ActOf(form)?.Split(':') is ["preview", var previewed])
            return previewed;
        if (ActOf(form) is "send" or "preview")
            return TextOf(form, "straight");
        var chosen = TextOf(form, "chosen");
        var commented = item
            .Outcomes.Select(outcome => outcome.Id)
            .Where(id => TextOf(form, $"comment.{id}") is not null)
            .ToArray();
        if (commented.Length > 0)
            return commented.FirstOrDefault(id => id != chosen) ?? chosen;
        // a comment outside the folded sections belongs to the main outcome, which the input "straight" holds
        return TextOf(form, "comment") is null ? chosen : TextOf(form, "straight");
    }

    public DraftRequest Draft =>
        new(Data, DraftVersion, Outcome, ReturnTo, Comment, Dossier, ItemVersion) { Passages = Passages };

    public CompleteRequest Completion =>
        new(Outcome, Data, Ticks, Comment, ReturnTo, ItemVersion) { Passages = Passages, IsFromPage = true };

    public IReadOnlyDictionary<string, DossierTickRequest> Ticks =>
        Dossier.ToDictionary(line => line.Key, line => line.Value.ToRequest());

    /// <summary>Reads the inputs "d.{code}.state", "d.{code}.paperDate" and "d.{code}.keptAt".</summary>
    private static Dictionary<string, TypedLine> ReadChangedDossierLines(WorkItemView item, IFormCollection form) =>
        item
            .Dossier.Where(line => form.ContainsKey($"d.{line.Code}.state"))
            .Select(line =>
                (
                    Line: line,
                    Typed: new TypedLine(
                        form[$"d.{line.Code}.state"][^1],
                        TextOf(form, $"d.{line.Code}.paperDate"),
                        TextOf(form, $"d.{line.Code}.keptAt")
                    )
                )
            )
            .Where(entry =>
                entry.Typed.State != entry.Line.State
                || entry.Typed.PaperDate != (entry.Line.PaperDate is { } date ? date.Print() : null)
                || entry.Typed.KeptAt != (entry.Line.KeptAt is { Length: > 0 } location ? location : null)
            )
            .ToDictionary(entry => entry.Line.Code, entry => entry.Typed);

    private static Dictionary<string, TypedLine> WithPaperOfButton(
        Dictionary<string, TypedLine> lines,
        WorkItemView item,
        IFormCollection form
    )
    {
        var paper = item.Dossier.FirstOrDefault(line => line.Code == TextOf(form, CheckedBySending));
        if (paper is not null && TextOf(form, "act") == "send" && TextOf(form, "outcome") is null)
            lines[paper.Code] = new(DossierState.Checked, paper.PaperDate?.Print(), paper.KeptAt);
        return lines;
    }

    private static string? TextOf(IFormCollection form, string name) =>
        form[name].ToString().Trim() is { Length: > 0 } word ? word : null;
}
