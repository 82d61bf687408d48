using Procedures.Definitions;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>After two months without work, a leader's overdue counts must match their lists.</summary>
[Trait("group", "slow")]
public sealed class OverviewTests(AHost host) : IClassFixture<AHost>
{
    private const string Officer = "tochuc.xa01";

    [Fact]
    public async Task The_overdue_count_of_each_unit_matches_its_list_of_deadlines()
    {
        await host.OpenAdmissionAsync("Người xin vào Đảng 077");
        var officer = await host.AsAsync(Officer);
        (await officer.PostAsJsonAsync("/api/simulation/clock", new { to = "2026-03-16" })).EnsureSuccessStatusCode();

        var home = await officer.GetAsync("/api/home").JsonAsync();
        var late = home.Items("late");
        late.ShouldNotBeEmpty();
        foreach (var unit in late)
        {
            (await CountAsync(officer, unit.Text("address"))).ShouldBe(
                unit.GetProperty("late").GetInt32(),
                unit.Text("address")
            );
            unit.GetProperty("days").GetInt32().ShouldBePositive();
            unit.Text("holder").ShouldNotBeEmpty();
        }
        late.Select(unit => unit.GetProperty("days").GetInt32()).ShouldBeInOrder(SortDirection.Descending);
        var all = home.Items("figures").Single(figure => figure.Text("id") == "late");
        (await CountAsync(officer, all.Text("address")))
            .ToString("#,0", Vietnamese.Culture)
            .ShouldBe(all.Text("number"));
    }

    /// <summary>How many deadlines the page has to which an address of the overview leads.</summary>
    private static async Task<int> CountAsync(HttpClient officer, string address)
    {
        var filter = address.Split("/cases?due=late&")[1];
        var count = 0;
        var next = (string?)"";
        while (next is not null)
        {
            var page = await officer.GetAsync($"/api/late?{filter}&cursor={Uri.EscapeDataString(next)}").JsonAsync();
            count += page.Items().Length;
            next = page.TryGetProperty("next", out var cursor) ? cursor.GetString() : null;
        }
        return count;
    }
}
