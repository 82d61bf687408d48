using Procedures.Definitions;
using Procedures.Publishing;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Decides whether a case may move to another version: only if a case that began on that version, and got the same answers, would be
/// where this one is. See docs/reference/engine.md#migrating-cases.
/// </summary>
/// <param name="run">the case under the new version, before the migration</param>
internal sealed class MigrationObstacles(Run run, MigrateCase migrate)
{
    private readonly VersionDifferences differences = VersionDifferences.Between(migrate.From, run.Definition);

    private CaseState State => run.State;
    private Definition NewVersion => run.Definition;

    /// <summary>
    /// Refuses every case that may have come to a changed restricted step, whether it has or not. So the refusal
    /// reveals nothing about the case. Call this before any check that depends on where the case really is.
    /// </summary>
    public Refusal? FindSecretObstacle()
    {
        if (State.Class.IsNeedToKnow())
            return null;
        var secretSteps = migrate.From.SecretStepsIn(State).Union(NewVersion.SecretStepsIn(State));
        var changed = differences.ChangedSecrets.Union(secretSteps.Where(step => Mapped(step) != step));
        return
            changed.Overlaps(MayHaveEntered(migrate.From, secretSteps))
            || changed.Overlaps(MayHaveEntered(NewVersion, secretSteps))
            ? MigrationRefusals.MayHavePassedSecret
            : null;
    }

    public Refusal? FindObstacle()
    {
        var keepsPlaces = State.Tokens.Values.All(token => PlaceOf(token) == token.Node);
        if (differences.KeepsAllPaths && keepsPlaces)
            return null;
        return ObstacleOnPath() ?? new RecordedForms(run.Under(NewVersion), migrate.From).FindObstacle(PlaceOf);
    }

    /// <summary>
    /// Walks both versions. What the walk misses in the case's own version, such as a step that an interrupt has closed or a repair has
    /// passed over, is not caused by the new version.
    /// </summary>
    private Refusal? ObstacleOnPath()
    {
        var taken = new RoutesTaken(run.Facts.History());
        var before = new CaseWalk(run.Under(migrate.From), taken, token => token.Node, _ => true);
        var after = new CaseWalk(run.Under(NewVersion), taken, PlaceOf, differences.HasSameConditions);

        var missed = after.Missed.Except(before.Missed.Select(Mapped)).Select(id => NewVersion[id]).ToArray();
        string[] offPath = [.. before.Unreached.Select(PlaceOf)];
        var skipped = missed
            .Where(node => node is not FinishNode && !after.IsAhead(node.Id))
            .Concat(new PassedSteps(NewVersion).List(migrate.From, offPath));
        if (skipped.FirstOrDefault() is { } step)
            return MigrationRefusals.SkipsStep(step);
        if (missed.Length > 0 || after.Unreached.Except(before.Unreached).Any())
            return MigrationRefusals.TakesOtherPath;
        var repeated = NewVersion.Nodes.Values.Where(node => after.WouldRepeat(node) && !before.IsAhead(node.Id));
        if (repeated.MinBy(node => node.Id, StringComparer.Ordinal) is { } done)
            return MigrationRefusals.RepeatsStep(done);

        var tangledBefore = before.Tangled.Concat(before.RegroupedForks(scope => scope.Fork)).Select(Mapped);
        if (after.Tangled.Concat(after.RegroupedForks(scope => Mapped(scope.Fork))).Except(tangledBefore).Any())
            return MigrationRefusals.HasOtherBranches;
        return after.Passed.FirstOrDefault(DoesMore) is { } changed ? MigrationRefusals.DoesMore(changed) : null;
    }

    /// <summary>Whether an automatic node that the case has passed now does what it did not do then.</summary>
    private bool DoesMore(Node node) =>
        (node, migrate.From.Nodes.GetValueOrDefault(node.Id)) switch
        {
            (RegisterChange now, RegisterChange then) => now.Effects.Any(effect =>
                then.Effects.All(earlier => earlier.Kind != effect.Kind)
            ),
            (_, { } then) => CaseWalk.DoesSomething(node) && then.Kind != node.Kind,
            _ => false,
        };

    /// <summary>The nodes that the case has done or may have entered, judged only by the completed steps that everybody sees.</summary>
    private HashSet<string> MayHaveEntered(Definition definition, ImmutableHashSet<string> secretSteps)
    {
        var done = State.Visits.Keys.Where(step => !secretSteps.Contains(step)).ToHashSet();
        var targets = definition.Interrupts.Where(interrupt => done.Contains(interrupt.Id));
        var following = definition.Lines.ToLookup(line => line.From, line => line.To);
        return Reach.Search(
            [definition.First, .. done, .. targets.Select(interrupt => interrupt.GoTo).OfType<string>()],
            node => following[node].Where(next => !IsVisibleStep(next))
        );

        bool IsVisibleStep(string id) =>
            definition.Nodes.GetValueOrDefault(id) is HumanStep && !secretSteps.Contains(id);
    }

    private string PlaceOf(Token token) => Mapped(token.Node);

    private string Mapped(string node) => migrate.Mapping.GetValueOrDefault(node, node);
}
