using FsCheck;
using FsCheck.Fluent;
using Procedures.Checks;

namespace Procedures.Workflows.Tests.Running;

/// <summary>The token semantics of docs/reference/engine.md#tokens against a plain model, on random well-formed graphs.</summary>
[Trait("group", "slow")]
public sealed class TokenTests
{
    private static readonly Config Seeded = Config.QuickThrowOnFailure.WithReplay(
        4135021043578263228,
        14439435775082307251
    );

    [Theory, InlineData(60), InlineData(300, Traits = ["group", "procedures"])]
    public void After_any_completions_the_same_steps_wait_as_in_a_plain_model_and_no_token_is_lost(int graphs) =>
        Prop.ForAll(Tape(), Tape(), (graph, decisions) =>
                AgreesWithModel(new ForkedGraph(new Tape(graph)), new Tape(decisions))
            )
            .Check(Seeded.WithMaxTest(graphs).WithEndSize(80));

    /// <summary>Every state that the engine reaches is one that the soundness check explores.</summary>
    [Theory, InlineData(60), InlineData(300, Traits = ["group", "procedures"])]
    public void After_any_completions_the_case_is_in_a_state_that_the_soundness_check_predicts(int graphs) =>
        Prop.ForAll(Tape(), Tape(), (graph, decisions) =>
                StaysInCheckedStates(new ForkedGraph(new Tape(graph)), new Tape(decisions))
            )
            .Check(Seeded.WithMaxTest(graphs).WithEndSize(80));

    private static bool StaysInCheckedStates(ForkedGraph graph, Tape decisions)
    {
        var drawn = graph.Draw();
        var @case = ACase.Of(drawn);
        var space = new TokenSpace(@case.Definition);
        var states = space.Begin(@case.Definition.First).ToArray();
        var completions = new List<string>();
        for (var act = 0; act < 30; act++)
        {
            states = [.. states.Where(state => Waits(state) == @case.OpenSteps).DistinctBy(state => state.Key)];
            states.ShouldNotBeEmpty(
                $"{@case.OpenSteps} after {string.Join(", ", completions)}\nin {string.Join(", ", graph.Lines.Select(line => $"{line.From}.{line.Port}>{line.To}"))}\njoins {string.Join(", ", graph.Joins)}"
            );
            var choices = @case
                .State.WorkItems.Values.GroupBy(item => item.Step)
                .Where(step => step.Count() == 1)
                .Select(step => step.Key)
                .Order(StringComparer.Ordinal)
                .ToArray();
            if (@case.State.IsClosed || choices.Length == 0)
                return true;
            var step = choices[decisions.Next(choices.Length)];
            var returns = graph.Returns[step].Where(@case.State.Visits.ContainsKey).ToArray();
            var chosen = decisions.Next(graph.Outcomes[step].Length + (returns.Length > 0 ? 1 : 0));
            var (outcome, returnTo) =
                chosen < graph.Outcomes[step].Length
                    ? (graph.Outcomes[step][chosen], null)
                    : ("back", returns[decisions.Next(returns.Length)]);
            completions.Add($"{step}.{outcome}{(returnTo is null ? "" : $" to {returnTo}")}");
            @case.Completes(step, outcome, data: $$"""{"n":{{decisions.Next(3)}}}""", returnTo: returnTo);
            states =
            [
                .. states.SelectMany(state =>
                    space
                        .ResultsOfCompleting(state, state.Tokens.Select(token => token.Node).ToList().IndexOf(step))
                        .Where(next => next.Port == outcome && next.Target == returnTo)
                        .Select(next => next.State)
                ),
            ];
        }
        return true;

        string Waits(TokenSpace.State state) =>
            string.Join(
                " ",
                state
                    .Tokens.Select(token => token.Node)
                    .Where(node => @case.Definition[node] is Procedures.Steps.HumanStep)
                    .Order(StringComparer.Ordinal)
            );
    }

    /// <summary>Guards against a generator that produces only trivial graphs.</summary>
    [Fact]
    public void The_random_graphs_have_forks_of_every_mode_returns_and_loops()
    {
        var random = new Random(1);
        var graphs = Enumerable
            .Range(0, 200)
            .Select(_ =>
            {
                var numbers = new byte[80];
                random.NextBytes(numbers);
                return new ForkedGraph(new Tape(numbers));
            })
            .ToArray();
        graphs.SelectMany(graph => graph.Joins.Values).Distinct().Count().ShouldBe(3);
        graphs.Count(graph => graph.Returns.Values.Any(returns => returns.Length > 0)).ShouldBeGreaterThan(100);
        graphs
            .SelectMany(graph => graph.Outcomes.Values)
            .Count(outcomes => outcomes.Contains("again"))
            .ShouldBeGreaterThan(50);
        graphs.SelectMany(graph => graph.Kinds.Values).Count(kind => kind == "end").ShouldBeGreaterThan(20);
    }

    private static Arbitrary<byte[]> Tape() =>
        Arb.From(Gen.Choose(0, 255).Select(number => (byte)number).ArrayOf(), Shorter);

    private static IEnumerable<byte[]> Shorter(byte[] tape)
    {
        for (var cut = tape.Length / 2; cut > 0; cut /= 2)
        for (var at = 0; at + cut <= tape.Length; at += cut)
            yield return [.. tape[..at], .. tape[(at + cut)..]];
        for (var at = 0; at < tape.Length; at++)
            if (tape[at] > 0)
                yield return [.. tape[..at], (byte)(tape[at] / 2), .. tape[(at + 1)..]];
    }

    private static bool AgreesWithModel(ForkedGraph graph, Tape decisions)
    {
        var model = new TokenModel(graph);
        var @case = ACase.Of(graph.Draw());
        var completions = new List<string>();
        for (var act = 0; act < 40 && !model.IsFinished; act++)
        {
            @case.OpenSteps.ShouldBe(model.Waiting, Trace());
            @case.State.Faults.ShouldBeEmpty(Trace());
            model.Waiting.ShouldNotBeEmpty(Trace());
            // A step with two open tasks is ambiguous, so it is never chosen.
            var choices = model
                .Steps.GroupBy(step => step)
                .Where(step => step.Count() == 1)
                .Select(step => step.Key)
                .Order(StringComparer.Ordinal)
                .ToArray();
            if (choices.Length == 0)
                return true;
            var step = choices[decisions.Next(choices.Length)];
            var returns = model.MayReturnTo(step).ToArray();
            var chosen = decisions.Next(graph.Outcomes[step].Length + (returns.Length > 0 ? 1 : 0));
            var (outcome, returnTo) =
                chosen < graph.Outcomes[step].Length
                    ? (graph.Outcomes[step][chosen], null)
                    : ("back", returns[decisions.Next(returns.Length)]);
            var n = decisions.Next(3);
            completions.Add($"{step}.{outcome}{(returnTo is null ? "" : $" to {returnTo}")} with {n}");
            @case.Completes(step, outcome, data: $$"""{"n":{{n}}}""", returnTo: returnTo);
            model.Complete(step, outcome, returnTo, n);
        }
        if (model.IsFinished)
            @case.State.IsClosed.ShouldBeTrue(Trace());
        else
            @case.OpenSteps.ShouldBe(model.Waiting, Trace());
        return true;

        string Trace() =>
            $"after {string.Join(", ", completions)}\nin {string.Join(", ", graph.Lines.Select(line => $"{line.From}.{line.Port}>{line.To}"))}\njoins {string.Join(", ", graph.Joins)}\nreturns {string.Join(", ", graph.Returns.Where(targets => targets.Value.Length > 0).Select(targets => $"{targets.Key}->{string.Join("|", targets.Value)}"))}";
    }
}
