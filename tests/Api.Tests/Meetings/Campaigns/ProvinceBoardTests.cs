using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>A year of congresses at the true size of a province, with a short procedure for each cell.</summary>
[Trait("group", "stress")]
public sealed class ProvinceBoardTests(AWholeProvince host) : IClassFixture<AWholeProvince>
{
    private const string EveryCell =
        """{ "field": "organisation.type", "op": "in", "value": ["cell", "grassroots-cell"] }""";
    private const string TermEnds =
        """{ "field": "organisation.termUntil", "op": "at-most", "value": { "field": "plan.closedBy" } }""";

    [Fact]
    public async Task The_board_of_a_full_province_shows_the_share_of_finished_cells_and_links_to_each()
    {
        var officer = host.UserWith("provincial-organisation-officer");
        var id = await LaunchedAsync(await host.AsAsync(officer));
        var officials = new Officials(host.Anonymous);
        var cells = (await officials.GetAsync(officer, $"/api/campaigns/{id}/cases")).Items()[..20];
        foreach (var cell in cells)
            while (await officials.NextAsync(officer, cell.Text("case")) is { } act)
                await (await officials.SendAsync(act)).JsonAsync();

        var browser = await PortalSession.SignInAsync(host, officer);
        var board = await browser.GetAsync($"/campaigns/{id}");
        board.ShouldContain("20/3.494 = 0,57 %");
        board.ShouldContain("chi bộ hoàn thành đại hội đến 8 giờ");
        // the number opens its list, and the list each cell
        var name = cells[0].Text("name");
        var address = $"/cases/{cells[0].Text("case")}";
        var done = $"/campaigns/{id}/cases?show=done";
        board.ShouldContain($"href=\"{done}\"");
        (await browser.GetAsync(done)).ShouldContain($"<a href=\"{address}\">{name}</a>");
        (await browser.GetAsync(address)).ShouldContain(name);
    }

    private async Task<string> LaunchedAsync(HttpClient officer)
    {
        var definitions = host.Factory.Services.GetRequiredService<DefinitionStore>();
        await definitions.ImportAsync(CampaignProcedures.CongressJson(), publish: true);
        await definitions.ImportAsync(
            CampaignProcedures
                .CampaignJson()
                .Replace(EveryCell, $$"""{ "all": [{{EveryCell}}, {{TermEnds}}] }""", StringComparison.Ordinal),
            publish: true
        );
        var province = DemoProvince.Province.Value;
        var opened = await officer
            .PostAsJsonAsync(
                "/api/campaigns",
                new
                {
                    procedure = CampaignProcedures.Campaign,
                    organisation = province,
                    subject = new { kind = "organisation", organisation = province },
                    data = new { },
                }
            )
            .JsonAsync();
        var planned = await CompleteAsync(
            opened,
            "accept",
            new
            {
                name = "Đại hội chi bộ 2027",
                termName = "2027–2032",
                scheduledBy = "2027-03-15",
                heldBy = "2027-06-30",
                closedBy = "2027-08-31",
            }
        );
        await CompleteAsync(planned.GetProperty("case"), null, new { });
        await host.Factory.Services.GetRequiredService<CampaignLauncher>().RunAsync();
        return opened.Text("id");

        async Task<JsonElement> CompleteAsync(JsonElement @case, string? outcome, object data) =>
            await officer
                .CompleteAsync(
                    await officer.GetAsync($"/api/work-items/{ACase.FirstItem(@case)}").JsonAsync(),
                    (JsonObject)JsonSerializer.SerializeToNode(data)!,
                    outcome
                )
                .JsonAsync();
    }
}

/// <summary>The full demo in the spring of the congresses.</summary>
public sealed class AWholeProvince : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Demo:Full"] = "true", ["Clock:Start"] = "2027-03-01T08:00" };
}
