using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>Sending the clock of a story to what comes next.</summary>
public sealed class WaitingTests
{
    private static ScenarioRun Tell(string wait)
    {
        var drawn = new AProcedure()
            .Node("start", "Elsa.Start")
            .Task("first")
            .Finish("over")
            .Lines("start -> first", "first.done -> over")
            .Drawn();
        var scenario = Scenario.Read(
            $$"""{ "specification": 0, "name": "waiting", "procedure": "test", "cases": [ { "name": "waiting", "given": { "clock": "2026-01-05" }, "steps": [ { "do": "open" }, {{wait}} ] } ] }"""
        );
        return ScenarioRun.Of(scenario, scenario.Cases[0], Shipped.Tables, [drawn]);
    }

    [Theory]
    [InlineData("task", "Không có việc mới nào đến trong hai năm tới, nên đồng hồ không chạy tiếp.")]
    [InlineData("mail", "Không có thư nào gửi đi trong hai năm tới, nên đồng hồ không chạy tiếp.")]
    [InlineData("deadline", "Không có thời hạn nào đến trong hai năm tới, nên đồng hồ không chạy tiếp.")]
    public void The_clock_stays_where_it_is_while_nothing_comes(string what, string said)
    {
        var run = Tell($$"""{ "do": "wait", "until": "{{what}}" }""");
        run.Province.Today.ShouldBe(new(2026, 1, 5));
        run.Case!.State.WorkItems.Values.Single().Step.ShouldBe("first");
        run.Refusal!.Sentence.Vi.ShouldBe(said);
        run.Moments.Select(moment => (moment.Step, moment.Refused)).ShouldBe([(1, null), (2, "nothing-comes")]);
        run.Failures.ShouldHaveSingleItem().Step.ShouldBe(2);
    }

    [Fact]
    public void A_number_of_working_days_passes_whatever_comes() =>
        Tell("""{ "do": "wait", "workingDays": 3 }""").Province.Today.ShouldBe(new(2026, 1, 8));
}
