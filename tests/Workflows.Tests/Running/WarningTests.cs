using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Checks that say something and refuse nothing.</summary>
public sealed class WarningTests
{
    [Fact]
    public void A_warning_is_said_as_soon_as_its_field_is_filled_in_and_stops_nobody()
    {
        var @case = ACase.Of(
            new Drawn()
                .Task(
                    "sign",
                    """
                    {"fields":[{"id":"signedOn","type":"date"}],
                     "checks":[{"id":"early","path":"signedOn","warns":true,"that":{"field":"signedOn","op":"more-than","value":"2026-02-20"},"vi":"Ngày {signedOn} còn sớm.","en":"{signedOn} is early."}]}
                    """
                )
                .Finish("end")
                .Lines("sign > end")
        );
        @case.Looks("sign", "{}").Warnings.ShouldBeEmpty();
        @case.Looks("sign", """{"signedOn":"2026-02-21"}""").Warnings.ShouldBeEmpty();
        @case
            .Looks("sign", """{"signedOn":"2026-02-20"}""")
            .Warnings.ShouldHaveSingleItem()
            .Vi.ShouldBe("Ngày 20/02/2026 còn sớm.");
        @case.Completes("sign", data: """{"signedOn":"2026-02-20"}""");
        @case.State.IsClosed.ShouldBeTrue();
    }

    [Theory]
    [InlineData("2027-06-04", true)]
    [InlineData("2027-06-05", false)]
    public void Whoever_signs_a_ratification_is_told_while_the_result_may_still_be_complained_about(
        string signedOn,
        bool told
    )
    {
        var scenario = Shipped.Scenarios().Single(one => one.File == "01-from-calendar-to-ratified-committee").Scenario;
        var until = scenario.Cases[0] with
        {
            Steps = [.. scenario.Cases[0].Steps.TakeWhile(step => step.Step != "ratification")],
        };
        var run = ScenarioRun.Of(scenario, until, Shipped.Tables, Shipped.Definitions);
        run.Failures.ShouldBeEmpty();
        var item = run.Case!.WorkItemOf("ratification")!;
        var warnings = run
            .Province.Look(
                run.Case,
                item.Id,
                SimulatedProvince.ActorOf(item.Assignees[0]),
                System.Text.Json.JsonElement.Parse($$"""{"signedOn":"{{signedOn}}"}""")
            )
            .Warnings;
        warnings
            .Select(warning => warning.Vi)
            .ShouldBe(
                told
                    ?
                    [
                        "Thời hạn khiếu nại về bầu cử đến hết ngày 04/06/2027. Ký trước ngày đó thì quyết định có thể phải xem lại.",
                    ]
                    : []
            );
    }
}
