using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>
/// Runs a case along the main path, then returns to each step and tries its other turns (the other things that people
/// can do). It follows each turn to an end, or to a position that it has seen. It does not try every combination.
/// </summary>
internal sealed class Explorer(Definition definition, CancellationToken cancel)
{
    /// <summary>The limit is a count and not a time, so that a draft gets the same answer on every machine.</summary>
    private const int MaxMoves = 2_000;

    /// <summary>A refused turn is tried again on other paths, which may bring the facts that it needs.</summary>
    private const int MaxAttempts = 3;

    /// <summary>A step may have to wait for a planned day, or for a period of notice.</summary>
    private static readonly int[] DaysToWait = [10, 45, 400];

    private readonly PossibleTurns turns = new(definition);
    private readonly Steering steering = new(definition, cancel);
    private readonly Queue<(Walk From, Turn Turn)> pendingTurns = [];
    private readonly Dictionary<string, int> attempts = [];
    private readonly HashSet<string> playedTurns = [];
    private readonly HashSet<string> plannedForms = [];
    private readonly HashSet<string> positions = [];
    private readonly List<(Walk At, RehearsalFinding Finding)> stops = [];
    private int moves;

    public int Moves => moves + steering.Moves;

    public bool IsCutShort => moves >= MaxMoves;

    public IReadOnlyList<(Walk At, RehearsalFinding Finding)> Stops => stops;

    /// <summary>Returns every moment that the case reaches, as it reaches it.</summary>
    /// <param name="missing">the nodes to steer to, before any other turn is tried. It is read again after each of them</param>
    public IEnumerable<Walk> Explore(Walk start, params IEnumerable<string> missing)
    {
        foreach (var walk in UsualPathFrom(start))
            yield return walk;
        foreach (var target in missing)
        {
            if (steering.SteerTo(target, start) is not [.. var before, var arrived])
                continue;
            foreach (var walk in before.Concat(UsualPathFrom(arrived with { Answers = target })))
                yield return walk;
        }
        while (TakePendingTurn() is { } turned)
            foreach (var walk in UsualPathFrom(turned))
                yield return walk;
    }

    private IEnumerable<Walk> UsualPathFrom(Walk first)
    {
        for (var walk = first; walk is not null && !IsCutShort; walk = Continue(walk))
            yield return walk;
    }

    private Walk? TakePendingTurn()
    {
        while (!IsCutShort && pendingTurns.TryDequeue(out var pending))
        {
            if (
                !playedTurns.Contains(pending.Turn.Name)
                && PlayTurn(pending.From, pending.Turn) is { Failure: null } turned
            )
                return turned;
        }
        return null;
    }

    /// <summary>Returns the next moment on the usual path; null where this path ends.</summary>
    private Walk? Continue(Walk walk)
    {
        if (walk.State.IsClosed)
            return null;
        if (walk.State.Faults.FirstOrDefault() is { } parked)
            return StopAt(walk, new DeadEnds(walk).ReportParked(parked));
        if (walk.State.Tokens.Values.CountBy(token => token.Node).Any(node => node.Value > MaxTokensAt(node.Key)))
            return StopAt(walk, new DeadEnds(walk).ReportGrowth());
        if (!positions.Add(walk.Position))
            return StopAt(walk, new DeadEnds(walk).ReportLoop());
        if (walk.State.Suspension is { } suspension)
            return NullIfFailed(Play(walk, new() { Do = "resume", By = PossibleTurns.PersonAlias(suspension.By) }));

        PlanInterrupts(walk);
        // the path of a missed deadline comes first, because it ends with the step that was late
        var work = walk.State.WorkItems.Values.OrderBy(item => walk.State.Tokens[item.Token].Host is null).ToArray();
        if (work.Length == 0)
            return PassWait(walk);
        return work.Select(item => Complete(walk, item)).FirstOrDefault(next => next is not null)
            ?? TryAlternatives(walk, work[0]);
    }

    /// <summary>Only a fork inside a loop can put more tokens than this at a node.</summary>
    private int MaxTokensAt(string node) => 2 * definition.Map.CountIncoming(node) + 2;

    private Walk? Complete(Walk walk, WorkItem item)
    {
        Plan(walk, turns.Outcomes(walk, item).Concat(turns.Lateness(walk, item)));
        if (plannedForms.Add($"{item.Step}/{item.Part}"))
            Plan(walk, turns.Counts(walk, item).Concat(turns.Answers(walk, item)));
        var usual = PossibleTurns.Usual(item);
        // a check may demand a field that the form calls optional
        return NullIfFailed(Play(walk, usual)) ?? NullIfFailed(Play(walk, usual with { RequiredOnly = false }));
    }

    /// <summary>The usual input is refused. Tries it later, and then any other outcome or answer.</summary>
    private Walk? TryAlternatives(Walk walk, WorkItem item)
    {
        var usual = PossibleTurns.Usual(item);
        var later = DaysToWait
            .Select(days => Play(walk, walk.WaitUntil(walk.Province.Today.AddDays(days))))
            .TakeWhile(waited => waited.Failure is null)
            .Select(waited => Play(waited, usual));
        var others = turns.Outcomes(walk, item).Concat(turns.Answers(walk, item)).Select(turn => PlayTurn(walk, turn));
        var passed = later.Concat(others).FirstOrDefault(next => next.Failure is null);

        var step = definition.Step(item.Step);
        var refused = Play(walk, usual);
        var deadEnds = new DeadEnds(refused);
        StopAt(
            refused,
            passed is null
                ? deadEnds.ReportRefused(step, refused.Failure!)
                : deadEnds.ReportStop(step, refused.Failure!)
        );
        return passed;
    }

    private Walk? PassWait(Walk walk) => walk.EndOfWait() is { } wait ? NullIfFailed(Play(walk, wait)) : null;

    private void PlanInterrupts(Walk walk)
    {
        var untried = definition.Interrupts.Where(interrupt =>
            interrupt is { GoTo: not null, Command: not "move" } && IsWorthTrying(interrupt.Id)
        );
        try
        {
            Plan(walk, untried.Select(interrupt => PossibleTurns.ForInterrupt(interrupt, walk)).OfType<Turn>());
        }
        catch (RuleFaultException)
        {
            // Nobody could raise it in this case. Its path is reported as not reached.
        }
    }

    private void Plan(Walk walk, IEnumerable<Turn> possible)
    {
        foreach (var turn in possible.Where(turn => IsWorthTrying(turn.Name)))
        {
            attempts[turn.Name] = attempts.GetValueOrDefault(turn.Name) + 1;
            pendingTurns.Enqueue((walk, turn));
        }
    }

    private bool IsWorthTrying(string turn) =>
        !playedTurns.Contains(turn) && attempts.GetValueOrDefault(turn) < MaxAttempts;

    private Walk PlayTurn(Walk walk, Turn turn)
    {
        var next = Play(walk, turn.Step);
        if (next.Failure is null)
            playedTurns.Add(turn.Name);
        return turn.Steers ? next with { Answers = turn.Name } : next;
    }

    private Walk Play(Walk walk, ScenarioStep step)
    {
        cancel.ThrowIfCancellationRequested();
        moves++;
        return walk.Then(step);
    }

    private Walk? StopAt(Walk walk, RehearsalFinding? finding)
    {
        if (finding is not null)
            stops.Add((walk, finding));
        return null;
    }

    private static Walk? NullIfFailed(Walk walk) => walk.Failure is null ? walk : null;
}
