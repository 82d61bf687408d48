using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>One moment of a rehearsed case, with the steps of a scenario that lead to it. It never changes.</summary>
internal sealed record Walk(ScenarioRun Run, ImmutableList<ScenarioStep> Steps)
{
    /// <summary>A step that is done in parts may repeat a part. More rounds than this bring nothing new.</summary>
    private const int MaxParts = 6;

    /// <summary>Names the latest turn that gave unusual answers. A later branch may depend on them.</summary>
    public string Answers { get; init; } = "";

    /// <summary>The events that the last step caused.</summary>
    public IEnumerable<CaseEvent> NewEvents => Case.Entries.Skip(EntriesBefore).SelectMany(entry => entry.Events);

    /// <summary>The nodes to which the last step brought the case, except those that it skipped.</summary>
    public IEnumerable<string> NewlyReached
    {
        get
        {
            var skipped = NewEvents
                .OfType<RouteTaken>()
                .Where(route => route.Port == Node.Skipped)
                .Select(route => route.Node);
            return NewEvents.OfType<TokenPlaced>().Select(placed => placed.Token.Node).Except(skipped);
        }
    }

    public SimulatedCase Case => Run.Case!;
    public CaseState State => Case.State;
    public SimulatedProvince Province => Run.Province;

    /// <summary>Why the last step could not be done; null if it was done.</summary>
    public Text? Failure { get; private init; }

    /// <summary>Two walks with the same position would continue alike.</summary>
    public string Position
    {
        get
        {
            var tokens = State.Tokens.Values.Select(token =>
                $"{token.Node}/{Math.Min(State.PartsOf(token.Node).Length, MaxParts)}"
            );
            var done = State
                .Visits.Where(visit => !visit.Value.Lapsed)
                .Select(visit => $"{visit.Key}:{visit.Value.Outcome}");
            return $"{string.Join(' ', tokens.Order(StringComparer.Ordinal))}|{string.Join(' ', done)}|{Answers}|{State.Status}";
        }
    }

    private int EntriesBefore { get; init; }

    public Walk Then(ScenarioStep step)
    {
        var next = Run.After(step);
        var failure = next.Refusal is { } refusal ? Describe(refusal) : next.Cause?.Explanation;
        if (Run.Case is { } before && next.Case?.Id != before.Id)
            failure ??= new("Trong lúc chờ, một hồ sơ khác đã tự mở.", "Another case opened during the wait.");
        return this with
        {
            Run = next,
            Steps = Steps.Add(step),
            Failure = failure,
            EntriesBefore = Run.Case?.Entries.Count ?? 0,
        };
    }

    /// <summary>The step that moves the clock. It names the case, because others may open meanwhile.</summary>
    public ScenarioStep WaitUntil(DateOnly day) =>
        new()
        {
            At = day,
            Case = State.Procedure,
            Period = State.Occasion?.Period?.Id,
        };

    /// <summary>The step that moves the clock to the end of the next wait; null if the case waits for no day.</summary>
    public ScenarioStep? EndOfWait() =>
        State.Deadlines.Values.Where(deadline => deadline.IsWait).MinBy(deadline => deadline.Due) is { } wait
            ? WaitUntil(wait.Due)
            : null;

    private static Text Describe(Refusal refusal)
    {
        var hasOwnSentence =
            refusal.Errors.IsEmpty || refusal.Sentence != new Errors(refusal.Errors).ToRefusal().Sentence;
        return hasOwnSentence ? refusal.Sentence : refusal.Errors.Values.First()[0];
    }
}
