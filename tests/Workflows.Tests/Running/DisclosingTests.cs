using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A step that only a circle may know until another step is done.</summary>
public sealed class DisclosingTests
{
    private static Drawn Procedure(string until) =>
        new Drawn()
            .Task("names", $$"""{"class":{"is":"C","until":"{{until}}","then":"B"},"neutral":{"vi":"Chuẩn bị"} }""")
            .Task(
                "meet",
                """{"outcomes":[{"id":"held","vi":"Đã họp"},{"id":"postponed","vi":"Hoãn"},{"id":"again","vi":"Làm lại"}]}"""
            )
            .Task("last")
            .Finish("done")
            .Lines("names > meet, meet.held > last, meet.postponed > meet, meet.again > names, last > done");

    [Fact]
    public void What_was_secret_until_a_step_is_open_once_it_is_done()
    {
        var @case = ACase.Of(Procedure("meet.held"));
        @case.Definition.SecretSteps().ShouldBe(["names"]);
        @case.Completes("names");
        @case.Completes("meet", "postponed");
        Secret(@case).ShouldBe(["names"], "a meeting that was put off discloses nothing");
        @case.Completes("meet", "held");
        Secret(@case).ShouldBeEmpty();
        @case.Definition.Disclosing(@case.State.Disclosed).ForOutsiders().Nodes.Keys.ShouldContain("names");
    }

    [Fact]
    public void Done_anew_it_is_secret_anew()
    {
        var @case = ACase.Of(Procedure("meet"));
        @case.Completes("names");
        @case.Completes("meet", "again");
        Secret(@case).ShouldBe(["names"]);
    }

    private static IEnumerable<string> Secret(ACase @case) =>
        @case.Definition.Disclosing(@case.State.Disclosed).SecretSteps();
}
