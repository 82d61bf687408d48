using System.Text.Json;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Checks that warn but do not refuse.</summary>
public sealed class WarningTests
{
    [Fact]
    public void A_warning_appears_once_its_field_is_filled_and_does_not_block_the_step()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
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
        @case.Preview("sign", "{}").Warnings.ShouldBeEmpty();
        @case.Preview("sign", """{"signedOn":"2026-02-21"}""").Warnings.ShouldBeEmpty();
        @case
            .Preview("sign", """{"signedOn":"2026-02-20"}""")
            .Warnings.ShouldHaveSingleItem()
            .Vi.ShouldBe("Ngày 20/02/2026 còn sớm.");
        @case.Completes("sign", data: """{"signedOn":"2026-02-20"}""");
        @case.State.IsClosed.ShouldBeTrue();
    }

    [Theory]
    [InlineData("""{"until":"2041-03-02"}""", null)]
    [InlineData("""{"until":"30/9/2072"}""", "Đến: 30/09/2072 là 46 năm nữa. Đề nghị kiểm tra lại năm.")]
    [InlineData(
        """{"rows":[{},{"due":"2072-09-30"}]}""",
        "Dòng 2 – Hạn: 30/09/2072 là 46 năm nữa. Đề nghị kiểm tra lại năm."
    )]
    [InlineData("""{"retiresOn":"2060-01-01"}""", null)]
    public void A_date_far_ahead_gives_a_warning_unless_its_field_has_an_upper_limit(string typed, string? warning)
    {
        const string Form = """
            {"fields":[{"id":"until","type":"date","vi":"Đến","future":true},
              {"id":"retiresOn","type":"date","future":true,"notAfter":[{"addMonths":["today",600]}]},
              {"id":"rows","type":"repeat","fields":[{"id":"due","type":"date","vi":"Hạn","future":true}]}]}
            """;
        var @case = ACase.Of(new WorkflowBuilder().Task("plan", Form).Finish("end").Lines("plan > end"));

        (@case.Preview("plan", typed).Warnings.SingleOrDefault()?.Vi).ShouldBe(warning);
    }

    [Theory]
    [InlineData("1922-10-01", 1)]
    [InlineData("1999-10-01", 0)]
    public void A_date_before_the_birth_of_the_member_in_its_row_gives_a_warning(string firstDay, int warnings)
    {
        var scenario = Shipped.ScenarioNamed("01-earlier-decisions");
        var opened = scenario.Cases[0] with { Steps = [scenario.Cases[0].Steps[0]] };
        var run = ScenarioRun.Run(scenario, opened, Shipped.Tables, Shipped.Definitions);
        var item = run.Case!.WorkItemOf("enter")!;
        var typed = JsonElement.Parse($$"""{"tenures":[{"member":5,"firstDay":"{{firstDay}}"}]}""");

        var offer = run.Province.PreviewTask(run.Case, item.Id, SimulatedProvince.ActorOf(item.Assignees[0]), typed);

        offer.Warnings.Length.ShouldBe(warnings);
        offer.Warnings.ShouldAllBe(warning => warning.Vi.Contains("trước ngày sinh"));
    }

    [Theory]
    [InlineData("2027-06-04", true)]
    [InlineData("2027-06-05", false)]
    public void Signing_a_ratification_during_the_complaint_period_gives_a_warning(string signedOn, bool isWarned)
    {
        var scenario = Shipped.ScenarioNamed("01-from-calendar-to-ratified-committee");
        var until = scenario.Cases[0] with
        {
            Steps = [.. scenario.Cases[0].Steps.TakeWhile(step => step.Step != "ratification")],
        };
        var run = ScenarioRun.Run(scenario, until, Shipped.Tables, Shipped.Definitions);
        run.Failures.ShouldBeEmpty();
        var item = run.Case!.WorkItemOf("ratification")!;
        var warnings = run
            .Province.PreviewTask(
                run.Case,
                item.Id,
                SimulatedProvince.ActorOf(item.Assignees[0]),
                JsonElement.Parse($$"""{"signedOn":"{{signedOn}}"}""")
            )
            .Warnings;
        // both days are also before the committee's vote
        warnings[^1].En.ShouldContain("is before the date of");
        warnings
            .SkipLast(1)
            .Select(warning => warning.Vi)
            .ShouldBe(
                isWarned
                    ?
                    [
                        "Thời hạn khiếu nại về bầu cử đến hết ngày 04/06/2027. Ký trước ngày đó thì quyết định có thể phải xem lại.",
                    ]
                    : []
            );
    }
}
