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
            new WorkflowBuilder()
                .With("dossier", """[{"code":"1-KNĐ","vi":"Đơn xin vào Đảng"}]""")
                .Task("meet")
                .Finish("done")
                .Lines("meet > done")
        );
        @case.Completes("meet");
        return @case;
    }

    [Fact]
    public void Scans_can_be_added_after_the_case_has_ended()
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
    public void Removing_a_scan_needs_a_reason_and_is_recorded_in_the_history()
    {
        var @case = Done();
        @case.Does(new AddScans(Minutes, ["a"]) { By = Secretary });
        @case
            .RefusesAt("reason", new TakeOffScan(Minutes, "a", " ") { By = Secretary })
            .ShouldBe("Enter a reason for removing this photo.");
        @case.Does(new TakeOffScan(Minutes, "a", "Chụp nhầm") { By = Secretary });
        @case.Events.OfType<PaperScanned>().ShouldHaveSingleItem();
        @case.Events.OfType<ScanTakenOff>().Single().Reason.ShouldBe("Chụp nhầm");
    }

    [Fact]
    public void Scans_for_an_unknown_line_and_empty_or_duplicate_files_are_refused()
    {
        var @case = Done();
        new AddScans(new("BB", "vote-1"), ["a"]) { By = Secretary }
            .RefersOnlyToItemsIn(@case.State)
            .ShouldBeFalse();
        new AddScans(new("2-KNĐ"), ["a"]) { By = Secretary }
            .RefersOnlyToItemsIn(@case.State)
            .ShouldBeFalse();
        @case.RefusesAt("files", new AddScans(Minutes, []) { By = Secretary }).ShouldContain("30 photos or scans");
        @case
            .RefusesAt("files", new AddScans(Minutes, ["a", "a"]) { By = Secretary })
            .ShouldContain("30 photos or scans");
    }
}
