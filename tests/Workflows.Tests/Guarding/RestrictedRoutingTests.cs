using Procedures.Organisations;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Guarding;

public sealed class RestrictedRoutingTests
{
    [Theory]
    [InlineData("B", 107)]
    [InlineData("C", 102)]
    public void A_substitute_gets_ordinary_work_and_restricted_work_follows_the_posts(string @class, int handler)
    {
        Absence[] away = [new(ATree.Person(101), new(2026, 3, 1), new(2026, 3, 31), ATree.Person(107))];
        var @case = ACase.Unopened(OneStep(@class, "cell-secretary").Read(), absences: away);

        @case.Open(ACase.Clerk);

        @case.Item("a").Assignees.Select(assignee => assignee.Person.Value).ShouldBe([handler]);
    }

    [Theory]
    [InlineData("B", 113)]
    [InlineData("C", 114)]
    public void Restricted_work_that_nobody_can_do_goes_to_the_provinces_secretary_and_not_to_the_administrator(
        string @class,
        int handler
    )
    {
        Position[] posts =
        [
            ATree.Post(1, 101, 6, Roles.CellSecretary),
            ATree.Post(2, 113, 1, Roles.Administrator),
            ATree.Post(3, 114, 1, Roles.CommitteeSecretary),
        ];

        var @case = ACase.Of(OneStep(@class, "organisation-head"), posts);

        @case.Item("a").Assignees.Select(assignee => assignee.Person.Value).ShouldBe([handler]);
    }

    [Fact]
    public void Administrators_cannot_reassign_a_task_to_themselves()
    {
        var @case = ACase.Of(OneStep("B", "cell-secretary"));

        @case.Refuses(
            new Reassign(@case.Item("a").Id, ATree.Person(113), "Làm hộ") { By = ACase.Administrator },
            "own-grant"
        );
    }

    private static WorkflowBuilder OneStep(string @class, string role) =>
        new WorkflowBuilder()
            .Task("a", $$"""{"class":"{{@class}}","who":[{"role":"{{role}}","of":"cell"}]}""")
            .Finish("end")
            .Lines("a > end");
}
