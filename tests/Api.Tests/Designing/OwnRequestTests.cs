using System.Text.Json.Nodes;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing;

/// <summary>An office's own request for money: an opinion and an approval in parallel, and then the default decision.</summary>
[Collection<WithOwnProcedures>]
public sealed class OwnRequestTests(AHost host)
{
    private const string Request = """
        { "topic": "Thăm đồng chí ốm", "phone": "0900000001", "amount": 6000000,
          "items": [{ "what": "Quà", "cost": 2000000 }, { "what": "Thuốc", "cost": 4000000 }] }
        """;

    private string id = "";
    private string caseId = "";

    [Fact]
    public async Task The_default_decision_has_the_title_the_request_and_the_approved_amount_but_no_private_field()
    {
        await RequestAsync("granted");
        await CompleteAsync("check-one", "done");
        await CompleteAsync("check-two", "approve", """{ "granted": 5000000 }""");
        await CompleteAsync("decision", "issued");

        var page = await PageAsync(host.Secretary, $"/cases/{caseId}/papers/decision-1");

        var paper = page.QuerySelector(".paper")!;
        paper.QuerySelector(".about")!.TextContent.ShouldBe("về việc Chi thăm hỏi: Thăm đồng chí ốm");
        paper.TextContent.ShouldMatch(
            "(?s)Số tiền: 6.000.000 đồng.*Thuốc.*Cộng.*Số tiền được duyệt: 5.000.000 đồng.*Điều 2"
        );
        paper.TextContent.ShouldNotContain("0900000001");
    }

    [Fact]
    public async Task The_default_decision_leaves_out_an_amount_that_was_set_before_a_return()
    {
        await RequestAsync("granted-again");
        await CompleteAsync("check-two", "approve", """{ "granted": 5000000 }""");
        await CompleteAsync("check-one", "back");
        await CompleteAsync("request", "send", Request.Replace("6000000", "3000000").Replace("4000000", "1000000"));
        await CompleteAsync("check-one", "done");
        await CompleteAsync("decision", "issued");

        var page = await PageAsync(host.Secretary, $"/cases/{caseId}/papers/decision-1");

        page.QuerySelector(".paper")!.TextContent.ShouldContain("Số tiền: 3.000.000 đồng");
        page.QuerySelector(".paper")!.TextContent.ShouldNotContain("được duyệt");
    }

    [Fact]
    public async Task An_opinion_that_is_drawn_as_a_task_shows_the_request_unfolded()
    {
        await RequestAsync("opinion");
        var (task, user) = await OpenTaskAsync("check-one");

        var page = await PageAsync(user, $"/work-items/{task}");

        var request = page.QuerySelectorAll(".earlier details[open]").ShouldHaveSingleItem();
        request.TextContent.ShouldContain("6.000.000");
        request.Closest("details:not([open])").ShouldBeNull();
    }

    [Theory, InlineData("check-one", "done", "check-two"), InlineData("check-two", "approve", "check-one")]
    public async Task A_case_is_listed_for_moving_at_the_opinion_that_it_waits_for(
        string given,
        string outcome,
        string awaited
    )
    {
        await RequestAsync($"after-{given}");
        await CompleteAsync(given, outcome);
        var administrator = await host.AdministratorAsync();
        var draft = await administrator.DefinitionAsync(id);
        draft["name"] = "Chi thăm hỏi, ốm đau";
        await administrator.SaveAsync(draft).SavedAsync();

        var preview = await administrator
            .PostAsJsonAsync($"/api/designer/procedures/{id}/publication-preview", new { })
            .JsonAsync();

        preview.Items("cases").Single().GetProperty("step").Text("id").ShouldBe(awaited);
    }

    private static JsonObject Read(string file) =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(Repository.Root, file)))!.AsObject();

    private static JsonObject Workflow(string id)
    {
        var workflow = Read("tests/Examples/drawings/visit-money.json");
        workflow["definitionId"] = id;
        workflow["customProperties"]!["procedure"]!["title"] = "request.topic";
        var fields = workflow.Step("request")["fields"]!.AsArray();
        fields[0]!["required"] = false;
        fields.Add(JsonNode.Parse("""{ "id": "topic", "type": "text", "vi": "Về việc" }"""));
        fields.Add(JsonNode.Parse("""{ "id": "phone", "type": "text", "vi": "Điện thoại", "private": true }"""));
        workflow.Step("check-one")["type"] = "Procedures.Task";
        workflow.Step("check-one")["outcomes"] = JsonNode.Parse(
            """[{ "id": "done", "vi": "Gửi ý kiến" }, { "id": "back", "vi": "Trả lại", "returnsTo": ["request"] }]"""
        );
        var lines = workflow["root"]!["connections"]!.AsArray();
        lines.Single(line => (string?)line!["source"]!["activity"] == "check-one")!["source"]!["port"] = "done";
        workflow.Step("check-two")["fields"] = JsonNode.Parse(
            """[{ "id": "granted", "type": "money", "vi": "Số tiền được duyệt" }]"""
        );
        var fresh = Read("src/Workflows/Steps/fresh.json")["Procedures.Document"]!["document"]!;
        workflow.Step("decision")["document"]!["wording"] = fresh["wording"]!.DeepClone();
        return workflow;
    }

    /// <summary>Publishes the procedure, and sends a request that needs both opinions.</summary>
    private async Task RequestAsync(string procedure)
    {
        id = $"request-{procedure}";
        await (await host.AdministratorAsync()).SaveAsync(Workflow(id), publish: true).SavedAsync();
        var secretary = await host.AsAsync(host.Secretary);
        var opened = await secretary
            .PostAsJsonAsync("/api/cases", new { procedure = id, organisation = host.Cell })
            .JsonAsync();
        caseId = opened.Text("id");
        await CompleteAsync("request", "send", Request);
    }

    private async Task<(string Id, string User)> OpenTaskAsync(string step)
    {
        var @case = await (await host.AsAsync(host.Secretary)).GetAsync($"/api/cases/{caseId}").JsonAsync();
        var task = @case.Items("openWorkItems").Single(item => item.GetProperty("step").Text("id") == step);
        return (task.Text("id"), task.Items("assignees")[0].Text("userName"));
    }

    private async Task CompleteAsync(string step, string outcome, string? data = null)
    {
        var (task, user) = await OpenTaskAsync(step);
        var assignee = await host.AsAsync(user);
        var item = await assignee.GetAsync($"/api/work-items/{task}").JsonAsync();
        var form = data is null ? ACase.Examples(item) : JsonNode.Parse(data)!.AsObject();
        await assignee.CompleteAsync(item, form, outcome).JsonAsync();
    }

    private async Task<IDocument> PageAsync(string user, string address) =>
        new HtmlParser().ParseDocument(await (await PortalSession.SignInAsync(host, user)).GetAsync(address));
}
