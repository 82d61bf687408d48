using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>
/// Rehearses the move of running cases to a new version. An invented case takes their place, so that no finding shows the content of
/// a real one. It runs under the earlier version to their step, moves, and continues from there.
/// </summary>
/// <param name="Step">where the cases wait</param>
/// <param name="Cases">the real cases. A dead end is proven only if one of them has the values that cause it</param>
public sealed record MoveRehearsal(
    Definition From,
    string Step,
    ImmutableSortedDictionary<string, string> Mapping,
    IReadOnlyList<CaseState> Cases
)
{
    /// <summary>Returns null if no case could be brought to the step and moved in this place.</summary>
    /// <param name="definitions">all procedures, with the new version in place of the one in force</param>
    /// <exception cref="MissingPeopleException">The place lacks a person whom the rehearsal needs.</exception>
    public Rehearsal? Run(
        ScenarioGiven given,
        ScenarioSetting setting,
        IEnumerable<Definition> definitions,
        CancellationToken cancel
    )
    {
        if (Rehearsal.Open(From, given, setting with { Earlier = From }, definitions, cancel) is not { } opened)
            return null;
        var waiting = new Explorer(From, cancel).Explore(opened).FirstOrDefault(IsAtStep);
        if (waiting?.Then(new() { Do = "migrate", Mapping = Mapping }) is not { Failure: null } moved)
            return null;
        return new(
            moved,
            (stuck, finding) =>
                HitsRealCase(waiting.State, stuck, finding) ? finding : finding with { Kind = FindingKind.Stop },
            cancel
        );
    }

    private bool IsAtStep(Walk walk) =>
        !walk.State.IsClosed && !walk.State.Faults.Any() && walk.State.Tokens.Values.Any(token => token.Node == Step);

    private bool HitsRealCase(CaseState invented, Walk stuck, RehearsalFinding finding)
    {
        var next = stuck.Case.Definition;
        var branches = stuck.Case.Events.SkipWhile(@event => @event is not CaseMigrated).OfType<RouteTaken>();
        var causes = finding.Causes.Concat(branches.SelectMany(route => next.ReadBy(next[route.Node]))).ToArray();
        return Cases.Any(real => causes.All(path => IsSameIn(real, invented, path, next)));
    }

    /// <summary>
    /// Secret and private values are never compared, because the result would reveal something about them.
    /// </summary>
    private bool IsSameIn(CaseState real, CaseState invented, Reference path, Definition next)
    {
        if (next.FieldAt(path) is not var (step, field))
            return false;
        if (From.SecretSteps().Contains(step.Id) || From.FieldAt(path)?.Field.Private == true)
            return false;
        return Entered(real) == Entered(invented);

        string Entered(CaseState state) =>
            state.Written.GetValueOrDefault(step.Id)?.ValueAt(field.Id, step).Print() ?? "";
    }
}
