using System.Text.Json;
using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

/// <summary>What a finished step still demands of those that follow it.</summary>
public sealed class EarlierStepsTests
{
    private const string Day = """{"id":"on","type":"date","required":true}""";

    private static ACase AfterTheResolution()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .With("dossier", """[{"code":"CV","vi":"Lý lịch","en":"CV","required":true}]""")
                .Document(
                    "resolve",
                    $$"""
                    {"eventDate":"on","fields":[{{Day}},{"id":"number","type":"text"}],"dossier":[{"code":"CV","outcomes":["issued"]}],
                     "document":{"code":"NQ","vi":"Nghị quyết","en":"Resolution","series":"NQ/CB","issuer":"cell","numberField":"number","dateField":"on"} }
                    """
                )
                .Task("read", $$"""{"eventDate":"on","fields":[{{Day}}]}""")
                .Approval(
                    "decide",
                    $$"""
                    {"eventDate":"on","fields":[{{Day}}],
                     "outcomes":[{"id":"approve","vi":"Duyệt"},{"id":"refuse","vi":"Từ chối","commentRequired":true}]}
                    """
                )
                .Finish("end")
                .Line("resolve", "issued", "read")
                .Line("read", "done", "decide")
                .Line("decide", "approve", "end")
                .Line("decide", "refuse", "end")
        );
        @case.Does(@case.Completing("resolve", "issued", data: On("2026-02-20"), ticked: "CV"));
        // a task may be older than the paper before it
        @case.Completes("read", data: On("2026-02-10"));
        return @case;
    }

    private static string On(string day) => $$"""{"on":"{{day}}"}""";

    private static TickDossier Tick(string state) =>
        new("CV", new DossierTick(state, null, null, null, null)) { By = ACase.Secretary };

    [Fact]
    public void An_approval_is_not_older_than_the_paper_that_led_to_it()
    {
        var @case = AfterTheResolution();

        @case
            .RefusesAt("on", @case.Completing("decide", "approve", data: On("2026-02-19")))
            .ShouldContain("20/02/2026");
        @case.Completes("decide", "approve", data: On("2026-02-20"));
    }

    [Fact]
    public void A_step_is_not_corrected_to_a_day_after_it_was_entered()
    {
        var @case = AfterTheResolution().On("20-03-2026");
        var correction = new CorrectStep("read", JsonElement.Parse(On("2026-03-10")), "Gõ nhầm") { By = ACase.Officer };

        @case.RefusesAt("on", correction).ShouldStartWith("This step was entered on 02/03/2026");
    }

    [Fact]
    public void A_required_paper_that_goes_missing_stops_the_case_until_it_is_back()
    {
        var @case = AfterTheResolution();
        @case.Does(Tick(DossierState.None));

        @case.Preview("decide", "{}").Obstacles.ShouldHaveSingleItem().Sentence.En.ShouldContain("marked as missing");
        @case.RefusesAt("dossier.CV", @case.Completing("decide", "approve", data: On("2026-02-20")));
        @case.Does(Tick(DossierState.Checked));
        @case.Completes("decide", "approve", data: On("2026-02-20"));
    }

    [Fact]
    public void A_case_with_a_missing_paper_can_be_refused()
    {
        var @case = AfterTheResolution();
        @case.Does(Tick(DossierState.None));

        @case.Does(@case.Completing("decide", "refuse", data: On("2026-02-20"), comment: "Thiếu lý lịch"));
        @case.OpenSteps.ShouldBeEmpty();
    }
}
