using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Completes work when nobody has done it by its day. For example, an invitation is sent, or a suspension ends.
/// It stores only values that follow from the case. It ignores drafts, which nobody has sent, and constant prefills,
/// which are only suggestions for a person.
/// </summary>
internal sealed class AutomaticCompletion(Run run) : RunPart(run)
{
    internal void Complete(WorkItem item)
    {
        var step = Definition.Step(item.Step);
        var initialValues = HumanStep.InitialValues(new StepContext(Run, step, item));
        var outcome = step
            .Outcomes.FirstOrDefault(candidate => candidate.ByItself?.Evaluate(initialValues).Day <= Today)
            ?.Id;
        var prefill = Run.Offers.Offer(item, null).Prefill;
        var data = FormFields.Build(prefill.EnumerateObject().Where(value => !IsSuggestion(value)));
        try
        {
            Run.Completion.Enter(item, step, CompleteWorkItem.Create(item.Id, outcome, data, By), Deadline.ByItself);
        }
        catch (RefusedException)
        {
            // a refused form writes nothing, so the work keeps waiting for a person
        }

        bool IsSuggestion(JsonProperty value) =>
            step.Field(value.Name) is { ReadOnly: false, Prefill: LiteralTerm }
            && item.Prefill?.Property(value.Name) is null;
    }
}
