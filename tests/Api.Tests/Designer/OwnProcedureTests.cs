using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Endpoints;

namespace Procedures.Api.Tests.Designer;

/// <summary>A first procedure of an office's own: from a pattern to its last day in use.</summary>
[Collection<WithOwnProcedures>]
public sealed class OwnProcedureTests(AHost host)
{
    private async Task PublishAsync(string id, Action<JsonObject>? edit = null, string? pattern = null)
    {
        var administrator = await host.AdministratorAsync();
        var drawing = pattern is null
            ? Editing.SmallDrawing(id)
            : JsonNode
                .Parse(
                    (await administrator.GetAsync("/api/designer/patterns").JsonAsync())
                        .Items()
                        .Single(one => one.Text("id") == pattern)
                        .GetProperty("definition")
                        .GetRawText()
                )!
                .AsObject();
        drawing.Remove("id");
        drawing["definitionId"] = id;
        edit?.Invoke(drawing);
        await administrator.SaveAsync(drawing, publish: true).SavedAsync();
    }

    /// <summary>A case whose first step says why; gives the open work that follows.</summary>
    private async Task<JsonElement> AskedAsync(string procedure, string reason)
    {
        var secretary = await host.AsAsync(host.Secretary);
        var opened = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure,
                    organisation = host.Cell,
                    subject = new
                    {
                        kind = "applicant",
                        name = $"Người xin nghỉ {procedure}",
                        birthDate = "1990-01-01",
                    },
                    data = new { },
                }
            )
            .JsonAsync();
        await secretary
            .CompleteAsync(
                await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync(),
                new JsonObject { ["reason"] = reason },
                "done"
            )
            .JsonAsync();
        return (await secretary.GetAsync($"/api/cases/{opened.Text("id")}").JsonAsync()).Items("openWorkItems")[0];
    }

    [Theory]
    [InlineData("Procedures.Approval")]
    [InlineData("Procedures.Task")]
    public async Task Whoever_goes_on_with_a_case_reads_what_was_filled_in_before(string kind)
    {
        var procedure = $"read-{kind[11..].ToLowerInvariant()}";
        await PublishAsync(procedure, drawing => drawing.Step("decide")["type"] = kind);
        var next = await AskedAsync(procedure, "Chăm mẹ ốm ở quê");
        var browser = await PortalSession.SignInAsync(host, next.Items("assignees")[0].Text("userName"));
        WebUtility
            .HtmlDecode(await browser.GetAsync($"/work-items/{next.Text("id")}"))
            .ShouldContain("Chăm mẹ ốm ở quê");
    }

    [Fact]
    public async Task A_procedure_begun_from_a_pattern_is_offered_at_once_and_its_cases_are_called_by_what_they_are_about()
    {
        await PublishAsync("from-pattern", pattern: "request");
        var secretary = await host.AsAsync(host.Secretary);
        string[] topics = ["Sửa nhà văn hóa", "Thêm báo Nhân Dân"];
        foreach (var topic in topics)
        {
            var opened = await secretary
                .PostAsJsonAsync(
                    "/api/cases",
                    new
                    {
                        procedure = "from-pattern",
                        organisation = host.Cell,
                        subject = new { kind = "organisation" },
                        data = new { },
                    }
                )
                .JsonAsync();
            await secretary
                .CompleteAsync(
                    await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync(),
                    new JsonObject { ["topic"] = topic, ["detail"] = "Đã xuống cấp" },
                    "send"
                )
                .JsonAsync();
        }
        (await secretary.GetAsync("/api/cases?procedure=from-pattern").JsonAsync())
            .Items()
            .Select(row => row.GetProperty("subject").Text("name"))
            .ShouldBe(topics, ignoreOrder: true);
    }

    [Fact]
    public async Task A_procedure_that_is_not_used_any_more_begins_no_case_lets_the_running_ones_go_on_and_may_be_used_again()
    {
        await PublishAsync("short-lived", drawing => drawing["name"] = "Đơn dùng ít ngày");
        var administrator = await host.AdministratorAsync();
        var secretary = await host.AsAsync(host.Secretary);
        var running = await AskedAsync("short-lived", "Việc nhà");

        const string Stop = "/api/designer/procedures/short-lived/stop";
        await administrator.PostAsJsonAsync(Stop, new { reason = " " }).ProblemAsync(422, "reason-missing");
        (await administrator.PostAsJsonAsync(Stop, new { reason = "Đã có mẫu của tỉnh" })).StatusCode.ShouldBe(
            HttpStatusCode.NoContent
        );
        (await OfferedAsync()).ShouldNotContain("short-lived");
        await administrator.PostAsJsonAsync(Stop, new { reason = "Lần nữa" }).ProblemAsync(409, "not-in-use");
        var handler = await host.AsAsync(running.Items("assignees")[0].Text("userName"));
        await handler
            .CompleteAsync(await handler.GetAsync($"/api/work-items/{running.Text("id")}").JsonAsync(), [], "agree")
            .JsonAsync();

        (await administrator.PostAsync("/api/designer/procedures/short-lived/use-again", null)).StatusCode.ShouldBe(
            HttpStatusCode.NoContent
        );
        (await OfferedAsync()).ShouldContain("short-lived");

        var told = (await administrator.GetAsync("/api/users/protocol").JsonAsync())
            .Items()
            .Select(entry => entry.Text("sentence"))
            .ToArray();
        told.ShouldContain("Thôi dùng quy trình Đơn dùng ít ngày.");
        told.ShouldContain("Dùng lại quy trình Đơn dùng ít ngày.");

        async Task<IEnumerable<string>> OfferedAsync() =>
            (await secretary.GetAsync("/api/procedures").JsonAsync()).Items().Select(row => row.Text("id"));
    }
}
