using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

public class CancelPaperTests
{
    private const string Decision = """{"document":{"code":"QĐ","vi":"Quyết định","series":"QĐ/CB","issuer":"cell"}}""";

    [Fact]
    public void Cancelling_an_unsent_paper_reopens_its_step_with_a_new_number()
    {
        var @case = Issued(
            new WorkflowBuilder()
                .Document("decide", Decision)
                .Task("send")
                .Finish("done")
                .Lines("decide > send, send > done")
        );
        @case.OpenSteps.ShouldBe("send");
        @case.Does(Cancelling(@case));
        @case.OpenSteps.ShouldBe("decide");
        @case.State.Papers.Single().Lapsed.ShouldBeTrue();
        @case.Completes("decide", "issued");
        @case
            .State.Papers.Select(paper => (paper.Number, paper.Lapsed))
            .ShouldBe([("01-QĐ/CB", true), ("02-QĐ/CB", false)]);
        @case.OpenSteps.ShouldBe("send");
    }

    [Fact]
    public void The_same_number_of_another_year_does_not_cancel_a_paper()
    {
        var @case = Issued(
            new WorkflowBuilder()
                .Document("decide", Decision)
                .Task("send")
                .Finish("done")
                .Lines("decide > send, send > done")
        );
        @case.Refuses(Cancelling(@case) with { Date = @case.Today.AddYears(1) }, "already-done");
    }

    [Fact]
    public void Cancelling_a_paper_needs_a_reason()
    {
        var @case = Issued(
            new WorkflowBuilder()
                .Document("decide", Decision)
                .Task("send")
                .Finish("done")
                .Lines("decide > send, send > done")
        );
        @case.Refuses(Cancelling(@case) with { Reason = " " }, "reason-missing");
    }

    [Fact]
    public void A_sent_paper_cannot_be_cancelled()
    {
        var sent = Issued(
            new WorkflowBuilder()
                .Document("decide", Decision)
                .Task("send")
                .Task("file")
                .Finish("done")
                .Lines("decide > send, send > file, file > done")
        );
        sent.Completes("send");
        sent.Refuses(Cancelling(sent), "paper-is-out");

        var closed = Issued(new WorkflowBuilder().Document("decide", Decision).Finish("done").Lines("decide > done"));
        closed.State.IsClosed.ShouldBeTrue();
        closed.Refuses(Cancelling(closed), "paper-is-out");
    }

    [Fact]
    public void A_paper_that_changed_the_register_cannot_be_cancelled()
    {
        var @case = Issued(
            new WorkflowBuilder()
                .Document("decide", Decision)
                .Register(
                    "record",
                    """[{"kind":"person-became-applicant","from":"today","cell":"case.organisation"}]"""
                )
                .Task("tell")
                .Finish("done")
                .Lines("decide > record, record > tell, tell > done")
        );
        @case.Refuses(Cancelling(@case), "paper-is-out");
    }

    private static ACase Issued(WorkflowBuilder drawn)
    {
        var @case = ACase.Of(drawn);
        @case.Completes("decide", "issued");
        return @case;
    }

    private static CancelPaper Cancelling(ACase @case) =>
        new("QĐ", @case.State.Papers[0].Number, "Ghi sai tên") { By = ACase.Secretary };
}
