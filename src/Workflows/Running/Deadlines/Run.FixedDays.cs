using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Fixed days that follow from an event of the case, or from its campaign, move when that does. The first day stands beside the new one.</summary>
internal sealed partial class Run
{
    /// <param name="head">with what the paths begin that have changed: an event's id, or "campaign"</param>
    private void FollowDays(string head, string reason)
    {
        foreach (
            var deadline in State.Deadlines.Values.Where(one =>
                one is { Reminder: null, RestingWith: null, Length: null }
            )
        )
            if (
                DrawnDay(deadline) is { } drawn
                && LooksAt(drawn, head)
                && drawn.Of(Values()).Day is { } day
                && day != deadline.Due
            )
                Emit(
                    new DeadlineChanged(
                        deadline.IsWait
                            ? Schedule(deadline with { Due = day })
                            : Afresh(Until(deadline, day) with { OriginalDue = deadline.OriginalDue }),
                        "extended",
                        reason
                    )
                );
    }

    private Term? DrawnDay(Deadline deadline) =>
        deadline.IsSpan
            ? definition.Spans.FirstOrDefault(span => span.Id == deadline.Of)?.Due
            : definition.Nodes.GetValueOrDefault(deadline.Of) switch
            {
                HumanStep step => step.Deadline?.Due,
                WaitStep wait => wait.Until,
                _ => null,
            };

    /// <summary>Whether the term, or a term that it stands on, reads a path with this head.</summary>
    private bool LooksAt(Term term, string head)
    {
        var seen = new HashSet<string>();
        var open = new Stack<Term>([term]);
        while (open.TryPop(out var next))
        {
            if (
                next.References.Any(reference =>
                    !reference.IsRule && reference.Name.StartsWith($"{head}.", StringComparison.Ordinal)
                )
            )
                return true;
            foreach (var name in definition.TermsNamedBy(next).Where(seen.Add))
                open.Push(definition.Terms[name]);
        }
        return false;
    }
}
