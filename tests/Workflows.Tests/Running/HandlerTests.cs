using Procedures.Workflows.Tests.Organisations;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Work that goes to whoever handled the step before, or to an organisation that the case names.</summary>
public sealed class HandlerTests
{
    private static WorkflowBuilder Procedure =>
        new WorkflowBuilder()
            .Task(
                "ask",
                """{"who":[{"role":"organisation-officer","of":"grassroots"}],"fields":[{"id":"toCell","type":"organisation","vi":"Chi bộ nơi đến"}]}"""
            )
            .Task("number", """{"who":[{"role":"clerk","of":"handler"}]}""")
            .Task("receive", """{"who":[{"role":"cell-secretary","of":"ask.toCell"}]}""")
            .Decision("there", """{"field":"number.handler","op":"is","value":{"field":"place.grassroots"}}""")
            .Finish("done")
            .Finish("lost")
            .Lines("ask > number, number > receive, receive > there, there.True > done, there.False > lost");

    [Fact]
    public void The_clerk_of_the_organisation_that_asked_numbers_it_and_the_named_cell_receives_it()
    {
        var @case = Of(Procedure);
        @case.Completes("ask", by: Officer, data: """{"toCell":10}""");
        @case
            .Item("number")
            .Assignees.Select(assignee => (assignee.Person, assignee.Organisation))
            .ShouldBe([(Clerk.Person!.Value, ATree.Id(3))]);
        @case.Completes("number", by: Clerk);
        @case.Item("receive").Assignees.ShouldHaveSingleItem().Organisation.ShouldBe(ATree.Id(10));
        @case.Completes("receive", by: Person(103));
        @case.State.Outcome.ShouldBe("done", "the number was given at the grassroots committee");
    }

    [Fact]
    public void A_step_entered_on_behalf_of_a_cell_counts_as_handled_by_the_cell()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task("a")
                .Task("b", """{"who":[{"role":"cell-secretary","of":"handler"}]}""")
                .Finish("done")
                .Lines("a > b, b > done")
        );
        @case.Completes("a", by: Officer);
        @case.Item("b").Assignees.ShouldHaveSingleItem().Person.ShouldBe(Secretary.Person!.Value);
    }
}
