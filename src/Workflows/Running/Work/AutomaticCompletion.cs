using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Work that nobody has done by its day is done as it stands: an invitation goes out though nobody has touched it, a suspension ends.</summary>
internal sealed class AutomaticCompletion(Run run) : RunPart(run)
{
    internal void DoByItself(WorkItem item)
    {
        var step = Definition.Step(item.Step);
        var untouched = HumanStep.Untouched(new StepContext(Run, step, item));
        var outcome = step
            .Outcomes.FirstOrDefault(otherOutcome => otherOutcome.ByItself?.Of(untouched).Day <= Today)
            ?.Id;
        // what somebody has begun to write, where it may go out; else what the form starts with
        foreach (var form in new[] { Facts.Draft(item.Id), Run.Offers.Offer(item, null).Prefill })
            if (form is { } data && MayStand(item, step, outcome, data))
                return;
    }

    private bool MayStand(WorkItem item, HumanStep step, string? outcome, JsonElement data)
    {
        try
        {
            Run.Completion.Enter(
                item,
                step,
                new CompleteWorkItem(
                    item.Id,
                    item.Version,
                    outcome,
                    data,
                    ImmutableSortedDictionary<string, DossierTick>.Empty,
                    null,
                    null
                )
                {
                    By = By,
                },
                Deadline.ByItself
            );
            return true;
        }
        catch (RefusedException)
        {
            // nothing is written before all is right; it goes on waiting for somebody
            return false;
        }
    }
}
