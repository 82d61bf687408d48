using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Moves running cases across random edits, and compares each with a case that began on the new version and got the same answers.</summary>
public sealed class MigrationPropertyTests
{
    [Theory, InlineData(100, Traits = ["group", "slow"]), InlineData(1000, Traits = ["group", "procedures"])]
    public void A_moved_case_skips_no_step_and_takes_the_branches_of_a_new_case(int seeds)
    {
        var moved = Enumerable.Range(0, seeds).Count(MovesAndEndsRightly);

        moved.ShouldBeInRange(seeds / 4, seeds * 3 / 4, "both answers must be common, or the test shows nothing");
    }

    private static bool MovesAndEndsRightly(int seed)
    {
        var random = new Random(seed);
        var workflow = new EditableWorkflow(random);
        var @case = ACase.Of(workflow.Draw());
        Run(@case, steps: random.Next(5), random, seed);
        for (var edits = random.Next(1, 4); edits > 0; edits--)
            workflow.Edit();
        var next = workflow.Draw().Read(version: 2);
        var move = new MigrateCase(
            @case.Definition,
            next.VersionId,
            ImmutableSortedDictionary<string, string>.Empty,
            "Sửa"
        )
        {
            By = ACase.Administrator,
        };
        if (@case.With(next).Decide(move) is Refused)
            return false;

        @case.Does(move);
        Run(@case, int.MaxValue, random, seed);
        var fresh = ACase.Unopened(next);
        fresh.Open();
        Run(fresh, int.MaxValue, random, seed);

        ShouldEndLike(@case, fresh, $"seed {seed}");
        return true;
    }

    private static void ShouldEndLike(ACase moved, ACase fresh, string seed)
    {
        (moved.State.Outcome, fresh.State.Outcome).ShouldBe(("done", "done"), seed);
        var afterMove = moved.Events.SkipWhile(@event => @event is not CaseMigrated).ToArray();
        afterMove.OfType<RouteTaken>().ShouldBeSubsetOf(fresh.Events.OfType<RouteTaken>(), seed);
        fresh.State.Visits.Keys.ShouldBeSubsetOf(moved.State.Visits.Keys, seed);
        moved.State.Visits.Values.ShouldAllBe(visit => visit.Count == 1, seed);
        foreach (var step in fresh.State.Visits.Keys)
        foreach (var field in fresh.Definition.Step(step).Fields.Where(field => field.Required))
            Value.GetValue(moved.State.Visits[step].Data, field.Id).IsEmpty.ShouldBeFalse(seed);
    }

    /// <summary>Completes open tasks in any order. A field always gets the same answer.</summary>
    private static void Run(ACase @case, int steps, Random random, int seed)
    {
        for (; steps > 0 && @case.State.WorkItems.Values.ToArray() is [_, ..] open; steps--)
        {
            var step = @case.Definition.Step(open[random.Next(open.Length)].Step);
            var answers = step.Fields.ToDictionary(
                field => field.Id,
                field => new Random(seed * 1000 + int.Parse(field.Id[1..], null)).Next(EditableWorkflow.Values)
            );
            @case.Completes(step.Id, data: JsonSerializer.Serialize(answers));
        }
    }
}
