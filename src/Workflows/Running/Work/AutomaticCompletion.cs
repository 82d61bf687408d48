using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Completes work as it is when nobody has done it by its day. For example, an untouched invitation is sent, or a suspension ends.
/// </summary>
internal sealed class AutomaticCompletion(Run run) : RunPart(run)
{
    internal void Complete(WorkItem item)
    {
        var step = Definition.Step(item.Step);
        var initialValues = HumanStep.InitialValues(new StepContext(Run, step, item));
        var outcome = step.Outcomes.FirstOrDefault(candidate => candidate.ByItself?.Of(initialValues).Day <= Today)?.Id;
        // tries the saved draft first; if that is refused, the form's initial values
        foreach (var form in new[] { Facts.Draft(item.Id), Run.Offers.Offer(item, null).Prefill })
            if (form is { } data && TryComplete(item, step, outcome, data))
                return;
    }

    private bool TryComplete(WorkItem item, HumanStep step, string? outcome, JsonElement data)
    {
        try
        {
            Run.Completion.Enter(item, step, CompleteWorkItem.Of(item.Id, outcome, data, By), Deadline.ByItself);
            return true;
        }
        catch (RefusedException)
        {
            // a refused form writes nothing, so the work keeps waiting for a person
            return false;
        }
    }
}
