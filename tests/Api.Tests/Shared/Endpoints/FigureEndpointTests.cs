using System.Net;
using Procedures.Api.Tests.Designing;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>The figures and a leader's first page in the demo province, over HTTP.</summary>
[Collection<WithShippedProcedures>]
public sealed class FigureEndpointTests(AHost host)
{
    private const string Officer = "tochuc.xa01";

    [Fact]
    public async Task The_board_has_as_many_members_as_the_page_of_the_organisation_and_the_list_of_members()
    {
        var officer = await host.AsAsync(Officer);
        var board = await officer.GetAsync("/api/figures").JsonAsync();
        var unit = board.GetProperty("unit").GetProperty("id").GetInt32();
        var members = board.Items("lines").Single(line => line.Text("id") == "members").GetProperty("n").GetInt32();
        members.ShouldBeGreaterThan(0);
        members.ShouldBe(
            (await officer.GetAsync($"/api/organisations/{unit}").JsonAsync()).GetProperty("members").GetInt32()
        );
        foreach (var by in new[] { "unit", "kind", "area" })
            (await officer.GetAsync($"/api/figures?by={by}").JsonAsync())
                .Items("parts")
                .Sum(part => part.GetProperty("members").GetInt32())
                .ShouldBe(members, by);
    }

    [Fact]
    public async Task A_number_opens_a_list_that_goes_on_page_by_page()
    {
        var officer = await host.AsAsync(Officer);
        var seen = new HashSet<int>();
        var next = (string?)"";
        var count = 0;
        while (next is not null)
        {
            var page = await officer
                .GetAsync($"/api/figures/list/members?period=2025&cursor={Uri.EscapeDataString(next)}")
                .JsonAsync();
            foreach (var row in page.Items())
                seen.Add(row.GetProperty("person").GetInt32()).ShouldBeTrue("nobody stands there twice");
            count = page.GetProperty("count").GetInt32();
            next = page.TryGetProperty("next", out var cursor) ? cursor.GetString() : null;
        }
        seen.Count.ShouldBe(count);
    }

    [Fact]
    public async Task A_leader_starts_at_the_dashboard_and_a_cell_secretary_at_their_cell()
    {
        var leader = await PortalSession.SignInAsync(host, Officer);
        WebUtility.HtmlDecode(await leader.GetAsync("/")).ShouldContain("<h1>Bảng tình hình</h1>");
        var secretary = await PortalSession.SignInAsync(host, host.Secretary);
        using var answer = await secretary.Client.GetAsync("/");
        answer.StatusCode.ShouldBe(HttpStatusCode.Found);
        answer.Headers.Location!.ToString().ShouldMatch(@"/organisations/\d+$");
        await (await host.AsAsync(host.Secretary)).GetAsync("/api/home").ProblemAsync(404, "not-found");
        (await (await host.AsAsync(Officer)).GetAsync("/api/home").JsonAsync())
            .Items("figures")
            .ShouldAllBe(figure => figure.Text("address").StartsWith('/'));
    }

    [Fact]
    public async Task Unknown_figures_and_those_of_other_units_are_not_found_and_invalid_entries_are_refused()
    {
        var secretary = await host.AsAsync(host.Secretary);
        var province = 1;
        await secretary.GetAsync($"/api/figures?unit={province}").ProblemAsync(404, "not-found");
        await secretary.GetAsync("/api/figures/list/nothing").ProblemAsync(404, "not-found");
        await secretary.GetAsync("/api/figures/list/disciplined").ProblemAsync(404, "not-found");
        await secretary
            .PostAsJsonAsync(
                "/api/figures/entries",
                new
                {
                    unit = province,
                    kind = "target",
                    figure = "admitted",
                    period = "2026",
                    number = 5,
                    source = "x",
                }
            )
            .ProblemAsync(404, "not-found");
        await secretary
            .PostAsJsonAsync(
                "/api/figures/entries",
                new
                {
                    unit = host.Cell,
                    kind = "target",
                    figure = "admitted",
                    period = "2026-13",
                    number = 5,
                    source = "x",
                }
            )
            .ProblemAsync(400, "bad-request");
        await secretary
            .PostAsJsonAsync(
                "/api/figures/entries",
                new
                {
                    unit = host.Cell,
                    kind = "target",
                    figure = "admitted",
                    period = "2026",
                    number = -5,
                    source = "x",
                }
            )
            .ProblemAsync(422, "invalid");
    }
}
