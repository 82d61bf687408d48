using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>Deferrals extend the limitation period, which here is five years from 15 January 2022.</summary>
public sealed class DeferralTests
{
    private static ASimulatedCase Opened() =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "screen",
                """
                "eventDate": "on",
                "fields": [ { "id": "on", "type": "date", "vi": "Ngày" }, { "id": "until", "type": "date", "vi": "Đến ngày", "future": true }, { "id": "limit", "type": "date", "vi": "Hết thời hiệu", "readOnly": true, "future": true, "prefill": "terms.limitDay" } ],
                "outcomes": [ { "id": "done", "vi": "Xem xét" }, { "id": "defer", "vi": "Chưa xem xét", "suspendsUntil": "until" } ]
                """
            )
            .Finish("over")
            .Lines("start -> screen", "screen.done -> over")
            .With(
                "terms",
                """{ "limitDay": { "addDays": [ { "addMonths": [ { "value": "2022-01-15" }, 60 ] }, "case.daysSuspended" ] } }"""
            )
            .With(
                "interrupts",
                """[ { "id": "in-hospital", "command": "event", "vi": "Điều trị nội trú", "suspendsUntil": "until", "fields": [ { "id": "until", "type": "date", "vi": "Đến ngày", "future": true } ] } ]"""
            )
            .OpenedAbout();

    private static string Limit(ASimulatedCase @case) =>
        Value.GetValue(@case.Does("screen").State.Visits["screen"].Data, "limit").Print();

    [Fact]
    public void A_deferral_extends_the_limit_and_reminds_the_assignee_on_the_next_working_day()
    {
        var @case = Opened()
            .On("2026-11-09")
            .Does("screen", "defer", data: """{ "on": "2026-11-09", "until": "2027-03-20" }""");
        @case.State.Status.ShouldBe(CaseStatus.Suspended);
        @case.On("2027-03-22").Province.Mails.ShouldHaveSingleItem().On.ShouldBe(new(2027, 3, 22));
        @case.Accepts(new Resume("Con đủ 12 tháng", new(2027, 3, 22)) { By = ASimulatedCase.Secretary });
        Limit(@case).ShouldBe("26/05/2027");
    }

    [Fact]
    public void An_interrupt_suspends_the_case_at_its_step_and_extends_the_limit()
    {
        var @case = Opened()
            .On("2026-11-02")
            .Accepts(
                new RaiseInterrupt("in-hospital", "Vào viện", new(2026, 11, 2))
                {
                    By = ASimulatedCase.Secretary,
                    Data = JsonElement.Parse("""{ "until": "2026-11-23" }"""),
                }
            );
        @case.State.Status.ShouldBe(CaseStatus.Suspended);
        @case.OpenSteps.ShouldBe(["screen"]);
        @case.On("2026-11-23").Accepts(new Resume("Ra viện", new(2026, 11, 23)) { By = ASimulatedCase.Secretary });
        Limit(@case).ShouldBe("05/02/2027"); // 21 days more
    }

    [Fact]
    public void A_manual_suspension_does_not_extend_the_limit()
    {
        var @case = Opened()
            .Accepts(new Suspend("Chờ ý kiến", new(2026, 1, 5)) { By = ASimulatedCase.Secretary })
            .On("2026-02-05");
        @case.Accepts(new Resume("Đã có ý kiến", new(2026, 2, 5)) { By = ASimulatedCase.Secretary });
        Limit(@case).ShouldBe("15/01/2027");
    }
}
