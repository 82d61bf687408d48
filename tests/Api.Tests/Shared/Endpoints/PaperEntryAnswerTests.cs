using System.Text.Json.Nodes;
using Procedures.Running;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>An entry from paper records who did a step, and with which outcome, only as the officer has said it.</summary>
[Collection<WithOwnCases>]
public sealed class PaperEntryAnswerTests(AHost host)
{
    [Theory]
    [InlineData(PaperEntry.DoneBy, null)]
    [InlineData(PaperEntry.Outcome, "no-such-outcome")]
    public async Task A_missing_or_unknown_answer_is_not_replaced_by_the_first_option(string field, string? value)
    {
        var id = (await host.OpenAdmissionAsync()).Text("id");
        var officer = await host.AsAsync("tochuc.xa01");
        var steps = new JsonObject { ["open-dossier"] = new JsonObject { [field] = value } };

        var problem = await officer
            .PostAsJsonAsync($"/api/cases/{id}/from-paper", new { until = "open-dossier", steps })
            .ProblemAsync(422, "invalid");

        problem.GetProperty("errors").Items($"steps.open-dossier.{field}").ShouldHaveSingleItem();
    }

    [Fact]
    public async Task The_preview_names_a_paper_of_an_earlier_step_that_has_gone_missing()
    {
        var id = (await host.OpenAdmissionAsync()).Text("id");
        var (_, secretary, _) = (await host.AdvanceAsync(id, "application"))!.Value;
        await secretary.PutAsJsonAsync($"/api/cases/{id}/dossier/NQ-PC", new { state = "none" }).JsonAsync();
        var officer = await host.AsAsync("tochuc.xa01");

        var preview = await officer
            .PostAsJsonAsync($"/api/cases/{id}/from-paper/preview", new { until = "application" })
            .JsonAsync();

        $"{preview.GetProperty("errors").Items("steps.application").Single()}".ShouldContain("chưa có");
    }
}
