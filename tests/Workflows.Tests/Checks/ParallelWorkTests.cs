using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Simulation;

namespace Procedures.Workflows.Tests.Checks;

[Trait("group", "slow")]
public sealed class ParallelWorkTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void The_checks_answer_on_any_draft_and_one_that_passes_never_opens_a_step_twice(int block) =>
        Sweep(block * 200, drafts: 200);

    [Fact, Trait("group", "procedures")]
    public void Many_more_drafts_are_checked_and_walked() => Sweep(firstSeed: 400, drafts: 1_000);

    private static void Sweep(int firstSeed, int drafts)
    {
        var published = 0;
        foreach (var seed in Enumerable.Range(firstSeed, drafts))
        {
            var dice = new Random(seed);
            var draft = WorkflowDocument.Parse(new RandomDraft(dice).Draw());
            var problems = Should.NotThrow(() => DefinitionChecks.Run(draft, CheckFacts.None), $"seed {seed}");
            if (problems.Any(problem => problem.Severity == Severity.Error))
                continue;
            published++;
            for (var walks = 0; walks < 6; walks++)
                Walk(draft.ToDefinition(), dice, seed);
        }
        published.ShouldBeInRange(drafts / 5, drafts * 4 / 5);
    }

    [Theory]
    [InlineData("paper")]
    [InlineData("over")]
    public void Two_approvals_that_meet_without_a_join_are_an_error_where_they_meet(string target)
    {
        var draft = TwoChecks("done")
            .Task("paper")
            .Lines($"one.done -> {target}", $"two.done -> {target}", "paper.done -> over");

        ErrorsOf(draft).Where(error => error.Check == "missing-join").ShouldHaveSingleItem().Node.ShouldBe(target);
    }

    [Fact]
    public void Two_refusals_may_lead_to_the_same_end()
    {
        var draft = TwoChecks("done", "stop")
            .Join("join")
            .Lines("one.done -> join", "two.done -> join", "join -> over", "one.stop -> over", "two.stop -> over");

        ErrorsOf(draft).ShouldBeEmpty();
    }

    [Fact]
    public void A_return_to_a_deleted_step_is_named()
    {
        var draft = TwoChecks("done", "back<gone")
            .Join("join")
            .Lines("one.done -> join", "two.done -> join", "join -> over");

        ErrorsOf(draft)
            .Where(error => error.Check == "unknown-target")
            .Select(error => error.Node)
            .ShouldBe(["one", "two"], ignoreOrder: true);
    }

    [Fact]
    public void A_fork_of_thirty_branches_with_conditions_and_returns_is_checked_completely()
    {
        string[] branches = [.. Enumerable.Range(1, 30).Select(number => $"b{number}")];
        var draft = new AProcedure()
            .Task("first")
            .Fork("fork", branches)
            .Join("join")
            .Finish("over")
            .Lines("first.done -> fork", "join -> over");
        foreach (var id in branches)
            draft
                .Decision($"if-{id}", """{ "field": "visits.first", "op": "is", "value": 1 }""")
                .Task(id, "done", "back<first", "stop")
                .Lines(
                    $"fork.{id} -> if-{id}",
                    $"if-{id}.True -> {id}",
                    $"if-{id}.False -> join",
                    $"{id}.done -> join",
                    $"{id}.stop -> over"
                );

        var walk = Soundness.Walk(new(WorkflowDocument.Parse(draft.Json), CheckFacts.None));

        walk.IsComplete.ShouldBeTrue();
        walk.Visited.ShouldBe(draft.Build().Nodes.Keys, ignoreOrder: true);
    }

    private static AProcedure TwoChecks(params string[] outcomes) =>
        new AProcedure()
            .With("start", """{ "who": [{ "role": "cell-secretary", "of": "cell" }] }""")
            .Node("start", "Elsa.Start")
            .Fork("fork", "a", "b")
            .Task("one", outcomes)
            .Task("two", outcomes)
            .Finish("over")
            .Lines("start -> fork", "fork.a -> one", "fork.b -> two");

    private static DefinitionProblem[] ErrorsOf(AProcedure draft) =>
        [.. DefinitionChecks.Errors(WorkflowDocument.Parse(draft.Json), CheckFacts.None)];

    private static void Walk(Definition definition, Random dice, int seed)
    {
        var @case = new ASimulatedCase(definition);
        for (var moves = 0; moves < 40 && @case.OpenSteps is { Length: > 0 } open; moves++)
        {
            open.ShouldBeUnique($"seed {seed}");
            var step = definition.Step(open[dice.Next(open.Length)]);
            var outcome = dice.Next(3) > 0 ? step.Outcomes[0] : step.Outcomes[^1];
            @case.Tries(step.Id, outcome.Id, outcome.ReturnsTo.FirstOrDefault());
        }
    }
}
