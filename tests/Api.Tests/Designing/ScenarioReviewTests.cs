using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Designing;

/// <summary>A draft breaks scenarios. The preview says how, and an update fits them to the draft.</summary>
[Collection<WithOwnCases>]
[Trait("group", "slow")]
public sealed class ScenarioReviewTests(AHost host)
{
    private const string Scenario = """
        { "given": { "clock": "2026-01-05" }, "steps": [
          { "do": "open" },
          { "do": "complete", "step": "request", "example": false, "data": { "reason": "Việc nhà" },
            "expect": { "outcome": "done", "waitsAt": ["decide"], "deadline": { "of": "decide", "due": "2026-01-07" } } },
          { "do": "complete", "step": "decide", "expect": { "result": "granted" } } ] }
        """;

    private string id = "";
    private HttpClient administrator = null!;
    private JsonObject draft = null!;

    private string Designer => $"/api/designer/procedures/{id}";

    [Fact]
    public async Task Updating_a_scenario_adds_the_inserted_step_and_keeps_the_expected_deadline()
    {
        await ChangeAsync("inserted", definition => InsertBefore(definition, "decide"));
        var failed = (await FailedAsync()).ShouldHaveSingleItem();
        failed
            .GetProperty("explanation")
            .Sentence()
            .ShouldBe("Thao tác 2, ngày 05/01/2026. Bước đang chờ: “Xem lại”; kịch bản ghi “Xét duyệt”.");
        Updates(failed).ShouldBe(["Làm thêm bước “Xem lại”."]);
        await UpdateAllAsync();
        var steps = (await ScenariosAsync())
            .Single()
            .GetProperty("scenario")
            .GetProperty("cases")[0]
            .GetProperty("steps");
        steps[1].GetProperty("expect").GetRawText().ShouldBe("""{"outcome":"done"}""");
        steps[2].GetProperty("expect").GetProperty("deadline").Text("due").ShouldBe("2026-01-07");
    }

    [Fact]
    public async Task A_longer_deadline_becomes_the_expected_one()
    {
        await ChangeAsync("longer", definition => definition.Step("decide")["deadline"] = Days(3));
        Updates((await FailedAsync()).Single())
            .ShouldBe(["Ghi theo kết quả mới. Hạn của “Xét duyệt”: 08/01/2026; kịch bản ghi 07/01/2026."]);
        await UpdateAllAsync();
    }

    [Fact]
    public async Task A_removed_step_is_skipped_and_the_preview_says_what_is_no_longer_checked()
    {
        await ChangeAsync("removed", definition =>
        {
            definition["root"]!["activities"]!
                .AsArray()
                .RemoveAll(step => (string?)step!["id"] is "decide" or "refused");
            Lines(definition).RemoveAll(line => (string?)line!["source"]!["activity"] == "decide");
            Lines(definition)[1]!["target"]!["activity"] = "granted";
        });
        var updates = Updates((await FailedAsync()).Single());
        updates.ShouldContain("Không làm bước “Xét duyệt” nữa.");
        updates.ShouldContain("Thôi kiểm tra điều này. Hồ sơ không có hạn của “Xét duyệt”.");
        await UpdateAllAsync();
    }

    [Fact]
    public async Task A_scenario_with_a_refused_form_is_explained_and_still_fails_after_an_update()
    {
        var field = JsonNode.Parse("""{ "id": "where", "type": "text", "vi": "Nơi nghỉ", "required": true }""");
        await ChangeAsync("refused", definition => definition.Step("request")["fields"]!.AsArray().Add(field));
        (await UpdateAsync(["Đơn"])).EnsureSuccessStatusCode();
        var failed = (await FailedAsync()).Single();
        failed.GetProperty("explanation").Sentence().ShouldMatch("(?i)Không làm được bước “Nhận đơn”.*nơi nghỉ");
        Updates(failed).ShouldBeEmpty();
    }

    [Fact]
    public async Task The_API_publishes_despite_a_failing_scenario_and_the_scenario_can_be_updated_with_a_later_draft()
    {
        await ChangeAsync("later", definition => InsertBefore(definition, "decide"));
        await administrator
            .PostAsJsonAsync($"{Designer}/publications", new { revision = draft["revision"], reason = "Thử" })
            .JsonAsync();
        await DraftAsync(definition => definition["name"] = "Xét đơn nghỉ phép");
        (await FailedAsync()).Single().GetProperty("failedBefore").GetBoolean().ShouldBeTrue();
        await UpdateAllAsync();
    }

    [Fact]
    public async Task A_scenario_that_cannot_even_begin_does_not_stop_the_preview()
    {
        await ChangeAsync("unfit", definition => definition["name"] = "Xét đơn nghỉ phép");
        var scenario = JsonNode.Parse(Scenario)!;
        scenario["given"]!["records"] = JsonNode.Parse(
            """[{ "of": "@official-999", "record": "rating", "from": "2025-01-01" }]"""
        );
        (
            await administrator.PutAsJsonAsync($"/api/procedures/{id}/scenarios/Sai", new { scenario })
        ).EnsureSuccessStatusCode();
        (await FailedAsync()).ShouldHaveSingleItem().Text("file").ShouldBe("Sai");
    }

    [Fact]
    public async Task Nothing_is_updated_to_a_draft_that_was_not_seen()
    {
        await ChangeAsync("unseen", definition => InsertBefore(definition, "decide"));
        draft["revision"] = -1;
        (await (await UpdateAsync(["Đơn"])).Content.ReadAsStringAsync()).ShouldContain("stale-draft");
        (await FailedAsync()).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task A_shipped_scenario_is_updated_as_a_copy_and_returns_when_the_copy_is_deleted()
    {
        id = "member-discipline";
        administrator = await host.AdministratorAsync();
        var count = (await ScenariosAsync()).Length;
        await DraftAsync(definition => InsertBefore(definition, "announce"));
        var file = (await FailedAsync())[0].Text("file");
        await UpdateAllAsync();
        (await ScenariosAsync()).Length.ShouldBe(count);
        (await administrator.DeleteAsync($"/api/procedures/{id}/scenarios/{file}")).EnsureSuccessStatusCode();
        (await FailedAsync()).Select(failed => failed.Text("file")).Distinct().ShouldBe([file]);
    }

    [Fact]
    public async Task Two_versions_are_compared_in_both_directions_and_not_with_another_procedure()
    {
        await ChangeAsync("compared", definition => InsertBefore(definition, "decide"));
        var first = (await administrator.DefinitionAsync(id, "Published"))["id"];
        (await administrator.GetStringAsync($"{Designer}/versions/{draft["id"]}/changes?since={first}")).ShouldContain(
            "Thêm bước"
        );
        (await administrator.GetStringAsync($"{Designer}/versions/{first}/changes?since={draft["id"]}")).ShouldContain(
            "Bỏ bước"
        );
        await administrator
            .GetAsync($"{Designer}/versions/{first}/changes?since={Shipped.Id("admission")}")
            .ProblemAsync(404, "not-found");
    }

    /// <summary>Publishes a small procedure with one scenario that holds, and then changes its draft.</summary>
    private async Task ChangeAsync(string procedure, Action<JsonObject> edit)
    {
        id = procedure;
        administrator = await host.AdministratorAsync();
        var definition = Editing.SmallDefinition(id);
        definition.Step("decide")["deadline"] = Days(2);
        await administrator.SaveAsync(definition, publish: true).SavedAsync();
        (
            await administrator.PutAsJsonAsync(
                $"/api/procedures/{id}/scenarios/Đơn",
                new { scenario = JsonNode.Parse(Scenario) }
            )
        ).EnsureSuccessStatusCode();
        (await FailedAsync()).ShouldBeEmpty();
        await DraftAsync(edit);
    }

    private async Task DraftAsync(Action<JsonObject> edit)
    {
        var definition = await administrator.DefinitionAsync(id);
        edit(definition);
        draft = await administrator.SaveAsync(definition).SavedAsync();
    }

    private async Task<JsonElement[]> FailedAsync()
    {
        var preview = await administrator.PostAsJsonAsync($"{Designer}/publication-preview", new { }).JsonAsync();
        return [.. preview.GetProperty("scenarios").GetProperty("failed").EnumerateArray()];
    }

    private async Task<JsonElement[]> ScenariosAsync() =>
        [.. (await administrator.GetAsync($"/api/procedures/{id}/scenarios").JsonAsync()).Items()];

    private Task<HttpResponseMessage> UpdateAsync(IEnumerable<string> files) =>
        administrator.PostAsJsonAsync($"{Designer}/scenario-updates", new { revision = draft["revision"], files });

    private async Task UpdateAllAsync()
    {
        (await UpdateAsync((await FailedAsync()).Select(failed => failed.Text("file")))).EnsureSuccessStatusCode();
        (await FailedAsync()).ShouldBeEmpty();
    }

    private static string[] Updates(JsonElement failed) =>
        [.. failed.GetProperty("updates").EnumerateArray().Select(update => update.Sentence())];

    private static JsonObject Days(int amount) =>
        new()
        {
            ["lasts"] = new JsonObject { ["amount"] = amount, ["unit"] = "working-days" },
        };

    private static JsonArray Lines(JsonObject definition) => definition["root"]!["connections"]!.AsArray();

    /// <summary>Puts a task on the last line that leads to a step.</summary>
    private static void InsertBefore(JsonObject definition, string step)
    {
        const string task = """
            { "id": "again", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Xem lại" },
              "who": [{ "role": "committee-secretary", "of": "grassroots" }] }
            """;
        definition["root"]!["activities"]!.AsArray().Add(JsonNode.Parse(task));
        var into = Lines(definition).Last(line => (string?)line!["target"]!["activity"] == step)!;
        var onwards = into.DeepClone();
        into["target"]!["activity"] = "again";
        onwards["source"] = new JsonObject { ["activity"] = "again", ["port"] = "done" };
        Lines(definition).Add(onwards);
    }
}
