using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Leads a case to one node. At each step it takes the answers that meet most of the conditions on the way.</summary>
internal sealed class Steering(Definition definition, CancellationToken cancel)
{
    /// <summary>For all nodes together. The limit is a count, so that a draft gets the same answer on every machine.</summary>
    private const int MaxMoves = 600;

    private readonly PossibleTurns turns = new(definition);
    private readonly SteeringAnswers answers = new(definition);

    public int Moves { get; private set; }

    public bool IsCutShort => Moves >= MaxMoves;

    /// <summary>Returns the moments from the start to the node, or nothing if the case did not get there.</summary>
    public List<Walk> SteerTo(string target, Walk start)
    {
        var approach = new Approach(definition, target);
        var positions = new HashSet<string>();
        List<Walk> moments = [];
        for (
            var walk = start;
            walk is not null && !IsCutShort && positions.Add(walk.Position);
            walk = Next(walk, approach)
        )
        {
            moments.Add(walk);
            if (walk.NewlyReached.Contains(target))
                return moments;
        }
        return [];
    }

    private Walk? Next(Walk walk, Approach approach)
    {
        if (walk.State.IsClosed)
            return null;
        var item = walk.State.WorkItems.Values.OrderBy(work => approach.PortAt(work.Step) is null).FirstOrDefault();
        if (item is null)
            return walk.EndOfWait() is { } wait && Play(walk, wait) is { Failure: null } waited ? waited : null;

        Walk? best = null;
        var leastDistance = int.MaxValue;
        foreach (var next in Attempts(walk, item, approach).Select(step => Play(walk, step)))
        {
            if (next.Failure is not null)
                continue;
            var distance = DistanceOf(next, item, approach);
            if (distance < leastDistance)
                (best, leastDistance) = (next, distance);
            if (distance == 0 || IsCutShort)
                break;
        }
        return best;
    }

    private IEnumerable<ScenarioStep> Attempts(Walk walk, WorkItem item, Approach approach)
    {
        var step = definition.Step(item.Step);
        var port = approach.PortAt(step.Id);
        if (port == HumanStep.Overdue && turns.Lateness(walk, item).FirstOrDefault() is { } late)
            return [late.Step];
        var outcome = step.Outcomes.FirstOrDefault(candidate => candidate.Id == port);
        var usual = PossibleTurns.Usual(item) with { Outcome = outcome is { Computed: false } ? outcome.Id : null };
        var needsOtherCounts = outcome is { Computed: true } && outcome != step.Outcomes[0];
        var counts = needsOtherCounts ? turns.Counts(walk, item).Select(turn => turn.Step) : [];
        var answered = answers.ForAll(approach.Conditions, step, walk).Select(answer => usual with { Data = answer });
        return [usual, .. answered, .. counts, usual with { RequiredOnly = false }];
    }

    /// <summary>Leaving the path is worse than any wrong answer.</summary>
    private static int DistanceOf(Walk walk, WorkItem done, Approach approach)
    {
        const int OffPath = 1_000;
        var port = approach.PortAt(done.Step);
        var hasLeftPath = walk
            .NewEvents.OfType<WorkItemCompleted>()
            .Any(end => end is { Next: null } && port is not null && end.Step == done.Step && end.Outcome != port);
        try
        {
            return (hasLeftPath ? OffPath : 0)
                + walk.Province.Evaluate(walk.Case, run => approach.DistanceIn(run.Values()));
        }
        catch (RuleFaultException)
        {
            return OffPath;
        }
    }

    private Walk Play(Walk walk, ScenarioStep step)
    {
        cancel.ThrowIfCancellationRequested();
        Moves++;
        return walk.Then(step);
    }
}
