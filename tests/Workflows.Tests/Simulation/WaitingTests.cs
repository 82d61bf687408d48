using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>The "wait" step of a scenario.</summary>
public sealed class WaitingTests
{
    private static ScenarioRun RunScenario(string wait)
    {
        var drawn = new AProcedure()
            .Node("start", "Elsa.Start")
            .Task("first")
            .Finish("over")
            .Lines("start -> first", "first.done -> over")
            .Build();
        var scenario = Scenario.Read(
            $$"""{ "specification": 0, "name": "waiting", "procedure": "test", "cases": [ { "name": "waiting", "given": { "clock": "2026-01-05" }, "steps": [ { "do": "open" }, {{wait}} ] } ] }"""
        );
        return ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, [drawn]);
    }

    [Theory]
    [InlineData("task", "Không có việc mới nào đến trong hai năm tới, nên đồng hồ không chạy tiếp.")]
    [InlineData("mail", "Không có thư nào gửi đi trong hai năm tới, nên đồng hồ không chạy tiếp.")]
    [InlineData("deadline", "Không có thời hạn nào đến trong hai năm tới, nên đồng hồ không chạy tiếp.")]
    public void Waiting_for_something_that_never_comes_fails_and_leaves_the_clock_unchanged(string what, string message)
    {
        var run = RunScenario($$"""{ "do": "wait", "until": "{{what}}" }""");
        run.Province.Today.ShouldBe(new(2026, 1, 5));
        run.Case!.State.WorkItems.Values.Single().Step.ShouldBe("first");
        run.Refusal!.Sentence.Vi.ShouldBe(message);
        run.Moments.Select(moment => (moment.Step, moment.Refused)).ShouldBe([(1, null), (2, "nothing-comes")]);
        run.Failures.ShouldHaveSingleItem().Step.ShouldBe(2);
    }

    [Fact]
    public void Waiting_for_working_days_advances_the_clock() =>
        RunScenario("""{ "do": "wait", "workingDays": 3 }""").Province.Today.ShouldBe(new(2026, 1, 8));
}
