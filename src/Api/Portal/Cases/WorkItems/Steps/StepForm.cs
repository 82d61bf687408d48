using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>Arranges a work item for its page: one outcome is the main button, and the others are folded with their own fields.</summary>
public sealed class StepForm
{
    public StepForm(WorkItemView item, Language language)
    {
        MainOutcome = item.Outcomes is [var first, ..] && CanBeMainButton(first, item) ? first : null;
        Others = [.. item.Outcomes.Where(outcome => outcome != MainOutcome)];
        var fields = VoteCounts
            .WithImpliedCountsOptional(item.Form.Fields, language)
            .Select(field => PlacedByOutcome(field, item));
        Item = item with { Form = new FormView([.. fields]) };
    }

    public WorkItemView Item { get; }

    /// <summary>The outcome of the main button; null if the step has no outcomes, or no usual one.</summary>
    public OutcomeView? MainOutcome { get; }

    public IReadOnlyList<OutcomeView> Others { get; }

    /// <summary>The only paper that the main outcome still needs. Its button says that it was checked, so it needs no tick.</summary>
    public DossierLineView? PaperOfMainButton =>
        Item
            .Dossier.Where(line => line.State != DossierState.Checked && Item.PapersToCheck.Contains(line.Code))
            .ToArray()
            is [{ State: not ("expired" or "lapsed") } only]
        && MainOutcome?.DossierNeeded.Contains(only.Code) == true
            ? only
            : null;

    /// <summary>Returns the request that an outcome's button would send now.</summary>
    /// <param name="outcome">null for the draft's outcome, or else the usual one</param>
    public CompleteRequest BuildRequest(CompleteRequest? drafted, string? outcome)
    {
        var request = drafted ?? CompleteRequest.WithInitialValues(Item.Form);
        return request with { Outcome = outcome ?? request.Outcome ?? Item.UsualOutcome, Passages = Item.Passages };
    }

    public FieldView[] FieldsOf(OutcomeView outcome) =>
        [.. Item.Form.Fields.Where(field => field.Shown && field.OnlyWith == outcome.Id)];

    /// <summary>The main button offers no choice of return step, and needs a reason only if it is the only outcome.</summary>
    private static bool CanBeMainButton(OutcomeView outcome, WorkItemView item) =>
        outcome.ReturnsTo.Count < 2 && (!outcome.CommentRequired || item.Outcomes.Count == 1);

    private FieldView PlacedByOutcome(FieldView field, WorkItemView item)
    {
        if (field.OnlyWith is not { } outcome)
            return field;
        var required = field with { Required = field.RequiredWithIt };
        if (Others.Any(other => other.Id == outcome))
            return required;
        if (outcome == MainOutcome?.Id)
            return required with { OnlyWith = null };
        // nobody knows yet which outcome will be computed
        return item.FindsOutcome ? field with { OnlyWith = null } : field;
    }
}
