using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

public class CancelPaperTests
{
    private const string Decision = """{"document":{"code":"QĐ","vi":"Quyết định","series":"QĐ/CB","issuer":"cell"}}""";

    [Fact]
    public void A_paper_that_has_not_gone_out_is_cancelled_and_its_step_is_due_again_with_another_number()
    {
        var @case = Issued(
            new Drawn().Document("decide", Decision).Task("send").Finish("done").Lines("decide > send, send > done")
        );
        @case.Waiting.ShouldBe("send");
        @case.Does(Cancelling(@case));
        @case.Waiting.ShouldBe("decide");
        @case.State.Papers.Single().Lapsed.ShouldBeTrue();
        @case.Completes("decide", "issued");
        @case
            .State.Papers.Select(paper => (paper.Number, paper.Lapsed))
            .ShouldBe([("01-QĐ/CB", true), ("02-QĐ/CB", false)]);
        @case.Waiting.ShouldBe("send");
    }

    [Fact]
    public void The_same_number_of_another_year_does_not_cancel_it()
    {
        var @case = Issued(
            new Drawn().Document("decide", Decision).Task("send").Finish("done").Lines("decide > send, send > done")
        );
        @case.Refuses(Cancelling(@case) with { Date = @case.Today.AddYears(1) }, "already-done");
    }

    [Fact]
    public void It_takes_a_reason()
    {
        var @case = Issued(
            new Drawn().Document("decide", Decision).Task("send").Finish("done").Lines("decide > send, send > done")
        );
        @case.Refuses(Cancelling(@case) with { Reason = " " }, "reason-missing");
    }

    [Fact]
    public void One_that_has_gone_out_is_revoked_by_another_paper()
    {
        var sent = Issued(
            new Drawn()
                .Document("decide", Decision)
                .Task("send")
                .Task("file")
                .Finish("done")
                .Lines("decide > send, send > file, file > done")
        );
        sent.Completes("send");
        sent.Refuses(Cancelling(sent), "paper-is-out");

        var closed = Issued(new Drawn().Document("decide", Decision).Finish("done").Lines("decide > done"));
        closed.State.IsClosed.ShouldBeTrue();
        closed.Refuses(Cancelling(closed), "paper-is-out");
    }

    [Fact]
    public void One_that_has_changed_the_register_stays()
    {
        var @case = Issued(
            new Drawn()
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

    private static ACase Issued(Drawn drawn)
    {
        var @case = ACase.Of(drawn);
        @case.Completes("decide", "issued");
        return @case;
    }

    private static CancelPaper Cancelling(ACase @case) =>
        new("QĐ", @case.State.Papers[0].Number, "Ghi sai tên") { By = ACase.Secretary };
}
