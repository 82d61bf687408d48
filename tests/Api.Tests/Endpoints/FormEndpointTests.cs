namespace Procedures.Api.Tests.Endpoints;

/// <summary>The forms of the level above over HTTP: who sees which, who locks them, and what is said to who may not.</summary>
[Collection<WithShippedProcedures>]
public sealed class FormEndpointTests(AHost host)
{
    [Fact]
    public async Task Each_sees_the_forms_of_his_own_organisation_and_below_and_who_keeps_no_members_locks_nothing()
    {
        var officer = await host.AsAsync(host.UserWith("provincial-organisation-officer"));
        var province = await officer.GetAsync("/api/figures/forms?period=2026-H1").JsonAsync();
        (
            province.Text("period"),
            province.GetProperty("forms").GetArrayLength(),
            province.GetProperty("mayKeep").GetBoolean()
        ).ShouldBe(("2026-H1", 7, true));
        var commune = province.GetProperty("below")[0].GetProperty("unit").GetProperty("id").GetInt32();

        var secretary = await host.AsAsync(host.Secretary);
        await secretary.GetAsync($"/api/figures/forms?unit={commune}&period=2026-H1").ProblemAsync(404, "not-found");
        await secretary
            .PostAsJsonAsync("/api/figures/forms/lock", new { unit = commune, period = "2026-H1" })
            .ProblemAsync(404, "not-found");
        await officer.GetAsync("/api/figures/forms?period=nonsense").ProblemAsync(404, "not-found");
        await officer
            .PostAsJsonAsync("/api/figures/forms/lock", new { period = "2026-H1" })
            .ProblemAsync(422, "period-runs");
    }

    [Fact]
    public async Task The_workbook_and_the_report_are_files()
    {
        var officer = await host.AsAsync(host.UserWith("provincial-organisation-officer"));
        using var excel = await officer.PostAsJsonAsync("/api/figures/forms/excel", new { period = "2026-H1" });
        excel.Content.Headers.ContentType!.MediaType.ShouldBe(
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
        );
        using var word = await officer.GetAsync("/api/figures/forms/word?period=2026-H1");
        word.Content.Headers.ContentType!.MediaType.ShouldBe(
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
        );
    }
}
