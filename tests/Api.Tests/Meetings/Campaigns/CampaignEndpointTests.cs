using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>Campaigns over HTTP, as another program uses them.</summary>
public sealed class CampaignEndpointTests(AHost host) : IClassFixture<AHost>
{
    [Fact]
    public async Task A_campaign_is_opened_launched_and_read_over_the_api()
    {
        var services = host.Factory.Services;
        await services
            .GetRequiredService<DefinitionStore>()
            .ImportAsync(CampaignProcedures.CongressJson(), publish: true);
        await services
            .GetRequiredService<DefinitionStore>()
            .ImportAsync(CampaignProcedures.CampaignJson(), publish: true);
        var officer = await host.AsAsync(host.UserWith("provincial-organisation-officer"));
        var request = new
        {
            procedure = CampaignProcedures.Campaign,
            organisation = host.Cell,
            subject = new { kind = "organisation", organisation = host.Cell },
            data = new { },
        };

        var opened = await officer.PostAsJsonAsync("/api/campaigns", request).JsonAsync();
        var id = opened.Text("id");
        (await officer.GetAsync($"/api/campaigns/{id}").ProblemAsync(404, "not-found"))
            .Text("title")
            .ShouldNotBeEmpty();
        var launching = (
            await CompleteAsync(
                officer,
                opened,
                "accept",
                new
                {
                    name = "Đại hội chi bộ 2026",
                    termName = "2026–2031",
                    scheduledBy = "2026-02-02",
                    heldBy = "2026-06-30",
                    closedBy = "2026-08-31",
                }
            )
        ).GetProperty("case");
        await CompleteAsync(officer, launching, null, new { });
        await services.GetRequiredService<CampaignLauncher>().RunAsync();

        var board = await officer.GetAsync($"/api/campaigns/{id}").JsonAsync();
        var total = board.GetProperty("total");
        var scope = total.GetProperty("scope").GetInt32();
        scope.ShouldBeGreaterThan(10);
        // the host's clock runs on
        board.Text("headline").ShouldEndWith($" ngày 05/01/2026: 0/{scope} chi bộ hoàn thành đại hội, đạt 0 %");
        board.Items("milestones").Select(column => column.Text("id")).ShouldBe(["scheduled", "held", "planned"]);
        await StaleFormTests.ShouldShowAChangeInBetweenAsync(
            await host.ScreenAsync(host.UserWith("provincial-organisation-officer"), $"/campaigns/{id}")
        );
        board.Items("units").Sum(unit => unit.GetProperty("counts").GetProperty("scope").GetInt32()).ShouldBe(scope);

        (await officer.GetAsync("/api/campaigns").JsonAsync())
            .Items()
            .Select(campaign => campaign.Text("name"))
            .ShouldContain("Đại hội chi bộ 2026");
        var secretary = await host.AsAsync(host.Secretary);
        var subCase = (await secretary.GetAsync($"/api/campaigns/{id}/cases").JsonAsync()).Items().Single();
        subCase.GetProperty("organisation").GetProperty("id").GetInt32().ShouldBe(host.Cell);
        (await secretary.GetAsync($"/api/cases/{subCase.Text("case")}").JsonAsync()).Text("state").ShouldBe("running");

        (await officer.PostAsJsonAsync("/api/campaigns", request).ProblemAsync(409, "launched-twice"))
            .Text("title")
            .ShouldBe("Đại hội chi bộ 2026 đã mở ngày 05/01/2026; đồng chí bổ sung đơn vị trong đợt đó.");
    }

    private static async Task<JsonElement> CompleteAsync(
        HttpClient client,
        JsonElement @case,
        string? outcome,
        object data
    )
    {
        var item = await client.GetAsync($"/api/work-items/{ACase.FirstItem(@case)}").JsonAsync();
        return await client.CompleteAsync(item, (JsonObject)JsonSerializer.SerializeToNode(data)!, outcome).JsonAsync();
    }
}
