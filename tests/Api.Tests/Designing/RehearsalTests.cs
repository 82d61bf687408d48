using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Designing;

/// <summary>The rehearsal before publishing, in the demo's own cells.</summary>
[Collection<WithOwnProcedures>]
public sealed class RehearsalTests(AHost host)
{
    [Fact]
    public async Task A_dead_end_blocks_three_publishing_routes_until_it_is_fixed()
    {
        var administrator = await host.AdministratorAsync();
        var definition = WithWait(Editing.SmallDefinition("stuck"), required: false);

        (await administrator.SaveAsync(definition, publish: true).RefusedAsync("dead-end")).ShouldContain("Ngày về");
        await administrator
            .PostAsJsonAsync("/elsa/api/workflow-definitions/stuck/publish", new { })
            .RefusedAsync("dead-end");
        var draft = await administrator.DefinitionAsync("stuck");
        await PublishAsync(draft).ProblemAsync(422, "dead-end");

        var finding = (await RehearseAsync("stuck", new { })).Items("findings").ShouldHaveSingleItem();
        finding.Text("kind").ShouldBe("dead-end");
        finding.GetProperty("scenario").GetProperty("given").TryGetProperty("unit", out _).ShouldBeTrue();
        (await ShowAsync(draft, finding)).GetProperty("case").Items("faults").ShouldHaveSingleItem();

        draft.Step("request")["fields"]![1]!["required"] = true;
        await administrator.SaveAsync(draft, publish: true).SavedAsync();
    }

    [Fact]
    public async Task A_case_that_lacks_the_day_of_a_new_wait_stays_and_the_draft_is_published()
    {
        var administrator = await host.AdministratorAsync();
        var first = await administrator.SaveAsync(Editing.SmallDefinition("moved"), publish: true).SavedAsync();
        var move = new { version = (string)first["id"]!, step = "decide" };
        await BringCaseToDecisionAsync("moved");
        var draft = await administrator.SaveAsync(WithWait(first, required: true)).SavedAsync();

        (await RehearseAsync("moved", new { move })).Items("findings").ShouldBeEmpty();
        var published = await PublishAsync(draft, move).JsonAsync();

        published.GetProperty("moved").GetInt32().ShouldBe(0);
        published.Items("failed").ShouldHaveSingleItem().Text("sentence").ShouldStartWith("Bản mới cần mục");
    }

    [Fact]
    public async Task A_branch_that_skips_steps_publishes_and_its_case_lists_the_steps_in_order()
    {
        var definition = Editing.SmallDefinition("skipping");
        foreach (var id in "report paper check".Split(' '))
        {
            var task =
                $$"""{ "id": "{{id}}", "type": "Procedures.Task", "who": [ { "role": "cell-secretary", "of": "cell" } ] }""";
            InsertAfterDecision(definition, task, "done");
        }
        var branch =
            """{ "id": "long", "type": "Elsa.FlowDecision", "condition": { "field": "request.reason", "op": "is-not-empty" } }""";
        InsertAfterDecision(definition, branch, "True");
        var skip = """{ "source": { "activity": "long", "port": "False" }, "target": { "activity": "report" } }""";
        definition["root"]!["connections"]!.AsArray().Add(JsonNode.Parse(skip));
        await (await host.AdministratorAsync()).SaveAsync(definition, publish: true).SavedAsync();

        var opened = await BringCaseToDecisionAsync("skipping");

        opened.Items("progress").Select(row => row.Text("step")).TakeLast(3).ShouldBe(["check", "paper", "report"]);
    }

    [Fact]
    public async Task A_gap_in_a_paper_is_shown_and_only_warns()
    {
        var definition = WithReturnDay(Editing.SmallDefinition("gap"), required: false);
        var paper = """
            { "id": "paper", "type": "Procedures.Document", "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "document": { "vi": "Giấy nghỉ", "wording": { "pattern": "letter", "text": "{request.reason} đến {request.back}" } } }
            """;
        InsertAfterDecision(definition, paper, "issued");
        var draft = await (await host.AdministratorAsync()).SaveAsync(definition).SavedAsync();

        var finding = (await RehearseAsync("gap", new { })).Items("findings").ShouldHaveSingleItem();

        finding.GetProperty("text").Sentence().ShouldBe("Văn bản “Giấy nghỉ” có thể bị bỏ trống chỗ “Ngày về”.");
        (await ShowAsync(draft, finding)).Items("papers")[0].Text("html").ShouldContain("<span class=\"words\">……");
        await PublishAsync(draft).JsonAsync();
    }

    [Theory, InlineData(-1), InlineData(99)]
    public async Task A_place_that_does_not_exist_is_not_found(int place)
    {
        var administrator = await host.AdministratorAsync();

        await administrator
            .PostAsJsonAsync("/api/designer/procedures/card/rehearsal", new { place })
            .ProblemAsync(404, "not-found");
    }

    [Fact, Trait("group", "procedures")]
    public async Task No_shipped_procedure_has_a_dead_end_in_the_demo()
    {
        await using var untouched = new AHost();
        await untouched.InitializeAsync();
        await ShippedRehearsals.ShouldPassAsync(untouched);
    }

    private static JsonObject WithWait(JsonObject definition, bool required)
    {
        InsertAfterDecision(
            definition,
            """{ "id": "away", "type": "Procedures.Wait", "until": "request.back" }""",
            "due"
        );
        return WithReturnDay(definition, required);
    }

    private static JsonObject WithReturnDay(JsonObject definition, bool required)
    {
        var field = new
        {
            id = "back",
            type = "date",
            vi = "Ngày về",
            required,
        };
        definition.Step("request")["fields"]!.AsArray().Add(JsonSerializer.SerializeToNode(field));
        return definition;
    }

    private static void InsertAfterDecision(JsonObject definition, string json, string port)
    {
        var step = JsonNode.Parse(json)!;
        var lines = definition["root"]!["connections"]!.AsArray();
        var agreed = lines.Single(line => (string?)line!["source"]!["port"] == "agree")!;
        var onward = agreed.DeepClone();
        onward["source"] = new JsonObject { ["activity"] = (string?)step["id"], ["port"] = port };
        agreed["target"]!["activity"] = (string?)step["id"];
        lines.Add(onward);
        definition["root"]!["activities"]!.AsArray().Add(step);
    }

    private async Task<JsonElement> BringCaseToDecisionAsync(string procedure)
    {
        var secretary = await host.AsAsync(host.Secretary);
        var subject = new
        {
            kind = "applicant",
            name = "Người xin nghỉ 001",
            birthDate = "1990-01-01",
        };
        var opened = await secretary
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure,
                    organisation = host.Cell,
                    subject,
                }
            )
            .JsonAsync();
        var item = await secretary.GetAsync($"/api/work-items/{ACase.FirstItem(opened)}").JsonAsync();
        await secretary.CompleteAsync(item, new JsonObject { ["reason"] = "Việc nhà" }, "done").JsonAsync();
        return opened;
    }

    private Task<JsonElement> RehearseAsync(string procedure, object part) =>
        PostAsync($"/api/designer/procedures/{procedure}/rehearsal", part).JsonAsync();

    private Task<JsonElement> ShowAsync(JsonObject draft, JsonElement finding) =>
        PostAsync(
                $"/api/procedures/{draft["definitionId"]}/simulate",
                new { version = draft["id"], scenario = finding.GetProperty("scenario") }
            )
            .JsonAsync();

    private Task<HttpResponseMessage> PublishAsync(JsonObject draft, params object[] move) =>
        PostAsync(
            $"/api/designer/procedures/{draft["definitionId"]}/publications",
            new
            {
                revision = draft["revision"],
                reason = "Thử",
                move,
            }
        );

    private async Task<HttpResponseMessage> PostAsync(string path, object body) =>
        await (await host.AdministratorAsync()).PostAsJsonAsync(path, body);
}
