using Procedures.Definitions;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A step that is restricted until another step is completed.</summary>
public sealed class DisclosingTests
{
    private static WorkflowBuilder Procedure(string until) =>
        new WorkflowBuilder()
            .Task("names", $$"""{"class":{"is":"C","until":"{{until}}","then":"B"},"neutral":{"vi":"Chuẩn bị"} }""")
            .Task(
                "meet",
                """{"outcomes":[{"id":"held","vi":"Đã họp"},{"id":"postponed","vi":"Hoãn"},{"id":"again","vi":"Làm lại"}]}"""
            )
            .Task("last")
            .Finish("done")
            .Lines("names > meet, meet.held > last, meet.postponed > meet, meet.again > names, last > done");

    [Fact]
    public void A_restricted_step_is_disclosed_by_the_named_outcome()
    {
        var @case = ACase.Of(Procedure("meet.held"));
        @case.Definition.SecretSteps().ShouldBe(["names"]);
        @case.Completes("names");
        @case.Completes("meet", "postponed");
        Secret(@case).ShouldBe(["names"], "a meeting that was put off discloses nothing");
        @case.Completes("meet", "held");
        Secret(@case).ShouldBeEmpty();
        @case.Definition.WithDisclosedSteps(@case.State.Disclosed).ForOutsiders().Nodes.Keys.ShouldContain("names");
    }

    [Fact]
    public void A_reopened_step_is_restricted_again()
    {
        var @case = ACase.Of(Procedure("meet"));
        @case.Completes("names");
        @case.Completes("meet", "again");
        Secret(@case).ShouldBe(["names"]);
    }

    private static IEnumerable<string> Secret(ACase @case) =>
        @case.Definition.WithDisclosedSteps(@case.State.Disclosed).SecretSteps();
}
