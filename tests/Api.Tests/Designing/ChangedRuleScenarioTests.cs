using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Rules;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Designing;

/// <summary>The office changes rules and holidays after its scenarios were written.</summary>
[Trait("group", "slow")]
public sealed class ChangedRuleScenarioTests(AHost host) : IClassFixture<AHost>
{
    private HttpClient administrator = null!;

    [Fact]
    public async Task Shipped_scenarios_pass_after_a_new_rule_and_holiday_and_fail_when_the_draft_breaks_them()
    {
        administrator = await host.AdministratorAsync();
        await AddHolidayAsync("2026-01-07");
        await SetDaysAsync("sla.admission.sponsor-statements", 12);
        var draft = await administrator.DefinitionAsync("admission");
        draft["name"] = "Kết nạp đảng viên mới";

        (await FailedAsync("admission", draft)).ShouldBeEmpty();
        var run = await administrator.PostAsJsonAsync("/api/procedures/admission/scenarios/run", new { }).JsonAsync();
        run.Items().ShouldAllBe(item => item.GetProperty("passed").GetBoolean());

        draft.Step("cell-vote")["threshold"] = "vote.cell.ordinary";
        var failed = await FailedAsync("admission", draft);
        failed.ShouldNotBeEmpty();
        failed.ShouldAllBe(scenario => !scenario.GetProperty("failedBefore").GetBoolean());
    }

    [Fact]
    public async Task A_saved_scenario_keeps_the_rules_and_holidays_of_its_day_and_fails_when_the_draft_breaks_it()
    {
        administrator = await host.AdministratorAsync();
        await SetDaysAsync("sla.admission.readmission-check", 2);
        await AddHolidayAsync("2026-03-03");
        await administrator.SaveAsync(Editing.SmallDefinition("dated"), publish: true).SavedAsync();
        var scenario = JsonNode.Parse(
            """
            { "given": { "clock": "2026-03-02" }, "steps": [ { "do": "open" },
              { "do": "complete", "step": "request", "expect": { "deadline": { "of": "decide", "due": "2026-03-05" } } } ] }
            """
        );
        (
            await administrator.PutAsJsonAsync("/api/procedures/dated/scenarios/Hạn", new { scenario })
        ).EnsureSuccessStatusCode();
        await SetDaysAsync("sla.admission.readmission-check", 3);
        await AddHolidayAsync("2026-03-04");
        var draft = await administrator.DefinitionAsync("dated");

        (await FailedAsync("dated", draft)).ShouldBeEmpty();

        draft.Step("decide")["deadline"]!["rule"] = "sla.admission.opinions";
        (await FailedAsync("dated", draft)).ShouldHaveSingleItem().Items("updates").ShouldNotBeEmpty();
    }

    private async Task SetDaysAsync(string rule, int days)
    {
        var request = await administrator.OverrideRequestAsync($"rule/{rule}", "2026-01-05", ("amount", days));
        await administrator.SaveOverrideAsync($"rule/{rule}", request);
    }

    private Task<JsonElement> AddHolidayAsync(string day) =>
        administrator
            .PostAsJsonAsync(
                "/api/calendars",
                new
                {
                    day,
                    kind = "off",
                    name = "Nghỉ tránh bão",
                    state = "assumed",
                    reason = "Bão",
                }
            )
            .JsonAsync();

    private async Task<JsonElement[]> FailedAsync(string procedure, JsonObject draft)
    {
        var preview = await administrator
            .PostAsJsonAsync($"/api/designer/procedures/{procedure}/publication-preview", new { definition = draft })
            .JsonAsync();
        return [.. preview.GetProperty("scenarios").Items("failed")];
    }
}
