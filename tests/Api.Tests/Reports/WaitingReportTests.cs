using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Definitions;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reports;

/// <summary>Its queue is processed only when a report or the test asks for it.</summary>
public sealed class AHostWithoutIndexing : AHost
{
    protected override void AddServices(IServiceCollection services) => services.RemoveBackgroundWork();
}

/// <summary>A report is whole or it is refused. These tests damage cases and fill the queue, so they have their own host.</summary>
[Trait("group", "slow")]
public sealed class WaitingReportTests(AHostWithoutIndexing host) : IClassFixture<AHostWithoutIndexing>
{
    private const string Leader = "bithu.tinh";

    [Fact]
    public async Task During_a_backlog_no_page_route_or_export_gives_a_total()
    {
        var procedure = await APaymentProcedure.PublishAsync(host, "pay-backlog");
        await procedure.RequestAsync(new { amount = 100 });
        var leader = await host.AsAsync(Leader);
        var query = new { procedure = "pay-backlog", view = "cases" };
        var view = new
        {
            name = "Tiền chờ",
            query,
            onDashboard = true,
            inBrief = true,
        };
        var queue = new Statement("insert into report_queue (case_id) values ($1:case)");
        var id = IdOf(await procedure.RequestAsync(new { amount = 200 }));
        await host.Get<IDatabase>().WriteAsync([.. Enumerable.Range(0, 2_001).Select(_ => queue.With(id))]);
        await leader.PostAsJsonAsync("/api/statistics/views", view).JsonAsync();

        foreach (var route in (string[])["cases", "steps"])
            await leader.GetAsync($"/api/statistics/{route}?procedure=pay-backlog").ProblemAsync(503, "still-counting");
        foreach (var list in (string[])["report", "step-times"])
            await leader
                .PostAsJsonAsync($"/api/lists/{list}/excel", new { filter = query })
                .ProblemAsync(503, "still-counting");
        foreach (var page in (string[])["/statistics", "/statistics/cases", "/lists/report/excel", "/"])
        {
            var text = (await Visitor.AtAsync(host, Leader, $"{page}?procedure=pay-backlog&view=cases")).Text;
            text.ShouldContain("còn đang đếm hồ sơ", customMessage: page);
            text.ShouldNotContain("100 đồng", customMessage: page);
        }

        var inBrief = (await host.GetAsync(Leader, "/api/brief")).GetProperty("reports").Items("lines");
        inBrief.ShouldContain(line => line.Text("note")!.Contains("còn đang đếm hồ sơ"));

        await host.Get<ReportIndexer>().CatchUpAsync();
        (await procedure.LinesAsync())[^1].ShouldBe("Tổng: 2, 300");
    }

    [Theory]
    [InlineData(
        "cut",
        "update case_events set payload = substr(payload, 1, 20) where case_id = $1:case and number = 2"
    )]
    [InlineData("emptied", "update case_events set payload = null where case_id = $1:case and number = 2")]
    [InlineData("lost", "delete from case_events where case_id = $1:case and number = 2")]
    public async Task A_damaged_case_is_named_and_stops_only_the_reports_that_need_it(string kind, string damage)
    {
        var procedure = await APaymentProcedure.PublishAsync(host, $"pay-{kind}");
        await procedure.RequestAsync(new { amount = 100 });
        var (id, number) = await DamagedCaseAsync(procedure, damage);
        var leader = await host.AsAsync(Leader);

        var problem = await leader
            .GetAsync($"/api/statistics/cases?procedure=pay-{kind}")
            .ProblemAsync(409, "case-unreadable");

        problem.Text("title").ShouldContain(number);
        (await CheckAsync()).State.En.ShouldContain(number);
        (await procedure.LinesAsync(user: "bithu.xa01"))[^1].ShouldBe("Tổng: 1, 100");
        (await procedure.LinesAsync("period=last-month"))[^1].ShouldBe("Tổng: 0, ");
        await leader.GetAsync("/api/statistics/cases?procedure=admission").JsonAsync();

        await RepairAsync(id);
        (await procedure.LinesAsync())[^1].ShouldBe("Tổng: 2, 300");
        (await CheckAsync()).IsBad.ShouldBeFalse();
    }

    [Fact]
    public async Task A_damaged_case_that_is_restricted_is_named_nowhere()
    {
        var procedure = await APaymentProcedure.PublishAsync(host, "pay-hidden");
        var (id, _) = await DamagedCaseAsync(
            procedure,
            "delete from case_events where case_id = $1:case and number = 2"
        );
        await RunAsync($"update cases set class = {(int)Confidentiality.C} where id = $1:case", id);

        (await procedure.LinesAsync()).ShouldBe(["Tổng: 0, "]);
        (await CheckAsync()).IsBad.ShouldBeFalse();
    }

    private async Task<(CaseId Id, string Number)> DamagedCaseAsync(APaymentProcedure procedure, string damage)
    {
        var id = await procedure.RequestAsync(new { amount = 200 }, DemoProvince.CellOfNine.Value);
        var number = (await (await host.AsAsync(Leader)).GetAsync($"/api/cases/{id}").JsonAsync()).Text("number");
        await host.Get<IDatabase>().WriteAsync([new Statement("drop table if exists kept_events").With()]);
        await RunAsync("create table kept_events as select * from case_events where case_id = $1:case", IdOf(id));
        await RunAsync(damage, IdOf(id));
        return (IdOf(id), number);
    }

    private async Task RepairAsync(CaseId id)
    {
        await RunAsync("insert or replace into case_events select * from kept_events where case_id = $1:case", id);
        await host.Get<ReportIndexer>().RestartAsync();
    }

    private Task RunAsync(string sql, CaseId id) => host.Get<IDatabase>().WriteAsync([new Statement(sql).With(id)]);

    private async Task<HealthFinding> CheckAsync() =>
        (await host.Get<Doctor>().CheckAsync()).Single(check => check.Id == "reports");

    private static CaseId IdOf(string id) => new(Guid.Parse(id));
}
