using System.Text.Json;
using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

/// <summary>The committee's officer may annul a decision. Its secretary has the last task, and so has the cell's.</summary>
public sealed class InterruptRulesTests
{
    private static readonly DateOnly Decided = new(2026, 2, 20);

    private static ACase AfterTheDecision()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .With(
                    "interrupts",
                    """
                    [{"id":"annul","command":"event","vi":"Hủy","after":"decide","who":[{"role":"organisation-officer","of":"grassroots"}],
                      "fields":[{"id":"isWrong","type":"yesNo"}],
                      "checks":[{"id":"wrong","path":"isWrong","that":{"field":"isWrong","op":"is-not","value":false},"vi":"Không sai.","en":"Not wrong."}]}]
                    """
                )
                .Task("decide", """{"eventDate":"on","fields":[{"id":"on","type":"date"}]}""")
                .Task(
                    "file",
                    """{"who":[{"role":"cell-secretary","of":"cell"},{"role":"committee-secretary","of":"grassroots"}]}"""
                )
                .Finish("end")
                .Lines("decide > file, file > end")
        );
        @case.Completes("decide", data: """{"on":"2026-02-20"}""");
        return @case;
    }

    private static RaiseInterrupt Annulment => new("annul", "Sai thủ tục", Decided) { By = ACase.Officer };

    [Fact]
    public void A_handler_below_the_named_level_cannot_raise_it()
    {
        var @case = AfterTheDecision();

        @case.Refuses(Annulment with { By = ACase.Secretary }, "not-allowed");
        @case.Does(Annulment with { By = ACase.CommitteeSecretary });
    }

    [Fact]
    public void It_is_not_older_than_the_step_that_it_follows() =>
        AfterTheDecision().RefusesAt("on", Annulment with { On = Decided.AddDays(-1) }).ShouldContain("20/02/2026");

    [Fact]
    public void Its_checks_refuse_its_form() =>
        AfterTheDecision()
            .RefusesAt("isWrong", Annulment with { Data = JsonElement.Parse("""{"isWrong":false}""") })
            .ShouldBe("Not wrong.");
}
