using Procedures.Running;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Photos and scans on the line of a paper.</summary>
public sealed class ScanTests
{
    private static readonly PaperLine Minutes = new("BB", "meet-1"),
        Application = new("1-KNĐ");

    private static ACase Done()
    {
        var @case = Of(
            new Drawn()
                .With("dossier", """[{"code":"1-KNĐ","vi":"Đơn xin vào Đảng"}]""")
                .Task("meet")
                .Finish("done")
                .Lines("meet > done")
        );
        @case.Completes("meet");
        return @case;
    }

    [Fact]
    public void The_paper_that_is_signed_last_is_scanned_when_the_case_has_ended()
    {
        var @case = Done();
        @case.State.IsClosed.ShouldBeTrue();
        @case.Does(new AddScans(Minutes, ["a", "b"]) { By = Secretary });
        @case.Does(new AddScans(Application, ["c"]) { By = Secretary });
        @case
            .Events.OfType<PaperScanned>()
            .Select(scanned => (scanned.Line.Step, Files: string.Join(' ', scanned.Files)))
            .ShouldBe([("meet", "a b"), (null, "c")]);
    }

    [Fact]
    public void A_photo_is_taken_off_with_a_reason_and_the_history_keeps_that_it_was_there()
    {
        var @case = Done();
        @case.Does(new AddScans(Minutes, ["a"]) { By = Secretary });
        @case
            .RefusesAt("reason", new TakeOffScan(Minutes, "a", " ") { By = Secretary })
            .ShouldBe("Say why it is taken off.");
        @case.Does(new TakeOffScan(Minutes, "a", "Chụp nhầm") { By = Secretary });
        @case.Events.OfType<PaperScanned>().ShouldHaveSingleItem();
        @case.Events.OfType<ScanTakenOff>().Single().Reason.ShouldBe("Chụp nhầm");
    }

    [Fact]
    public void Nothing_is_put_on_a_line_that_is_not_there_and_nothing_is_no_photo()
    {
        var @case = Done();
        new AddScans(new("BB", "vote-1"), ["a"]) { By = Secretary }
            .FitsIn(@case.State)
            .ShouldBeFalse();
        new AddScans(new("2-KNĐ"), ["a"]) { By = Secretary }
            .FitsIn(@case.State)
            .ShouldBeFalse();
        @case.RefusesAt("files", new AddScans(Minutes, []) { By = Secretary }).ShouldContain("30 files");
        @case.RefusesAt("files", new AddScans(Minutes, ["a", "a"]) { By = Secretary }).ShouldContain("30 files");
    }
}
