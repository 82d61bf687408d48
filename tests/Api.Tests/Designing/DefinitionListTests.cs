using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Manual;

namespace Procedures.Api.Tests.Designing;

[Collection<WithOwnProcedures>]
[Trait("group", "slow")]
public sealed class DefinitionListTests(AHost host)
{
    private static StringContent Body(string json) => new(json, Encoding.UTF8, "application/json");

    [Fact]
    public async Task The_list_pages_and_finds_names_without_their_marks()
    {
        var administrator = await host.AdministratorAsync();
        for (var i = 1; i <= 3; i++)
            await administrator.SaveAsync(Editing.SmallDefinition($"paged-{i}", $"Rà thử lần {i}")).SavedAsync();
        var page = await administrator
            .GetAsync("/elsa/api/workflow-definitions?versionOptions=Latest&Page=1&PageSize=2&SearchTerm=ra%20THU")
            .JsonAsync();
        page.GetProperty("totalCount").GetInt32().ShouldBe(3);
        page.Items().Single().Text("name").ShouldBe("Rà thử lần 3");
        page.Items("links").ShouldContain(link => link.Text("rel") == "bulk-publish");
        (
            await administrator
                .GetAsync("/elsa/api/workflow-definitions?versionOptions=Published&SearchTerm=ra%20thu")
                .JsonAsync()
        )
            .Items()
            .ShouldBeEmpty();
        (
            await administrator
                .GetAsync(
                    $"/elsa/api/workflow-definitions?versionOptions=&Ids={Shipped.Id("admission")}&Ids={Shipped.Id("recognition")}"
                )
                .JsonAsync()
        )
            .Items()
            .Length.ShouldBe(2);
        (
            await administrator
                .GetAsync(
                    $"/elsa/api/workflow-definitions/many-by-id?ids={Shipped.Id("admission")}&ids={Shipped.Id("recognition")}"
                )
                .JsonAsync()
        )
            .Items()
            .Length.ShouldBe(2);
    }

    [Fact]
    public async Task A_name_is_available_unless_another_procedure_uses_it()
    {
        var administrator = await host.AdministratorAsync();
        async Task<bool> IsFreeAsync(string query) =>
            (
                await administrator
                    .GetAsync("/elsa/api/workflow-definitions/validation/is-name-unique?" + query)
                    .JsonAsync()
            )
                .GetProperty("isUnique")
                .GetBoolean();
        (await IsFreeAsync("name=Ket%20nap%20dang%20vien")).ShouldBeFalse();
        (await IsFreeAsync("name=Ket%20nap%20dang%20vien&definitionId=admission")).ShouldBeTrue();
        (await IsFreeAsync("name=Chưa%20có")).ShouldBeTrue();
    }

    [Fact]
    public async Task Publishing_keeps_one_version_in_force_and_retracting_none()
    {
        var administrator = await host.AdministratorAsync();
        var draft = await administrator.SaveAsync(Editing.SmallDefinition("in-force", "Đơn đang dùng")).SavedAsync();
        var first = await administrator.SaveAsync(draft, publish: true).SavedAsync();
        first["description"] = "Bản hai";
        await administrator.SaveAsync(first, publish: true).SavedAsync();
        var versions = (
            await administrator
                .GetAsync(
                    "/elsa/api/workflow-definitions?versionOptions=AllVersions&Page=0&PageSize=10&DefinitionIds=in-force&OrderBy=Version&OrderDirection=Descending"
                )
                .JsonAsync()
        ).Items();
        versions.Select(version => version.GetProperty("version").GetInt32()).ShouldBe([2, 1]);
        versions.Select(version => version.GetProperty("isPublished").GetBoolean()).ShouldBe([true, false]);
        (await administrator.GetAsync("/api/procedures/in-force").JsonAsync())
            .GetProperty("version")
            .GetInt32()
            .ShouldBe(2);

        await administrator.PostAsJsonAsync("/elsa/api/workflow-definitions/in-force/retract", new { }).JsonAsync();
        await administrator.PostAsJsonAsync("/elsa/api/workflow-definitions/in-force/retract", new { }).JsonAsync();
        await administrator.GetAsync("/api/procedures/in-force").ProblemAsync(404, "not-found");
        var auditEntries = (await administrator.GetAsync("/api/users/protocol").JsonAsync())
            .Items()
            .Where(entry => entry.Text("sentence").Contains((string)first["name"]!, StringComparison.Ordinal));
        auditEntries
            .Select(entry => (entry.Text("sentence"), entry.Text("reason")))
            .ShouldBe(
                [
                    ($"Thôi dùng quy trình {first["name"]}.", "Thôi dùng từ Elsa Studio"),
                    ($"Công bố phiên bản 2 của quy trình {first["name"]}.", "Công bố từ Elsa Studio"),
                    ($"Công bố phiên bản 1 của quy trình {first["name"]}.", "Công bố từ Elsa Studio"),
                ],
                "Studio asks for no reason, and the second time nothing was to do"
            );

        (await administrator.PostAsJsonAsync("/elsa/api/workflow-definitions/in-force/revert/1", new { }).JsonAsync())
            .GetProperty("version")
            .GetInt32()
            .ShouldBe(3);
        ((string?)(await administrator.DefinitionAsync("in-force"))["description"]).ShouldBeNull();
    }

    [Fact]
    public async Task An_exported_workflow_can_be_imported_and_published()
    {
        var administrator = await host.AdministratorAsync();
        var exported = await administrator.GetAsync(
            "/elsa/api/workflow-definitions/admission/export?versionOptions=Latest"
        );
        exported.Content.Headers.ContentDisposition!.FileName.ShouldBe(
            $"admission-v{Shipped.Version("admission")}.json"
        );
        var file = JsonNode.Parse(await exported.Content.ReadAsStringAsync())!.AsObject();
        ((string)file["$schema"]!).ShouldContain("/v3.0.0/");
        file["definitionId"] = "admission-copy";
        file["name"] = "Kết nạp (bản sao)";
        var imported = await administrator
            .PostAsync("/elsa/api/workflow-definitions/import", Body(file.ToJsonString()))
            .JsonAsync();
        imported.Text("definitionId").ShouldBe("admission-copy");
        imported.GetProperty("root").Items("activities").Length.ShouldBe(file["root"]!["activities"]!.AsArray().Count);
        await administrator
            .PostAsJsonAsync("/elsa/api/workflow-definitions/admission-copy/publish", new { })
            .JsonAsync();
    }

    [Fact]
    public async Task An_import_writes_over_a_draft_only_when_that_was_confirmed()
    {
        var administrator = await host.AdministratorAsync();
        await administrator.SaveAsync(Editing.SmallDefinition("imported-over")).SavedAsync();
        var file = Editing.SmallDefinition("imported-over");
        file["description"] = "Từ tệp";
        (
            await administrator
                .PostAsync("/elsa/api/workflow-definitions/import", Body(file.ToJsonString()))
                .RefusedAsync("already-exists")
        ).ShouldContain("ghi đè");
        (
            await administrator
                .PostAsync("/elsa/api/workflow-definitions/import?overwrite=true", Body(file.ToJsonString()))
                .JsonAsync()
        )
            .Text("description")
            .ShouldBe("Từ tệp");
        (await administrator.PostAsync("/elsa/api/workflow-definitions/import", Body(file.ToJsonString())).JsonAsync())
            .GetProperty("revision")
            .GetInt32()
            .ShouldBe(2);
    }

    [Fact]
    public async Task An_import_reports_end_and_join_steps_that_behave_differently_from_Elsa()
    {
        var administrator = await host.AdministratorAsync();
        var file = Editing.SmallDefinition("with-end");
        file["root"]!["activities"]!
            .AsArray()
            .Add(JsonNode.Parse("""{ "id": "stop", "type": "Elsa.End", "metadata": { "displayText": "Dừng" } }"""));
        file["root"]!["activities"]!
            .AsArray()
            .Add(JsonNode.Parse("""{ "id": "join", "type": "Elsa.FlowJoin", "metadata": { "displayText": "Gộp" } }"""));
        var imported = await administrator
            .PostAsync("/elsa/api/workflow-definitions/import", Body(file.ToJsonString()))
            .JsonAsync();
        imported.Items("importNotes").Select(note => note.Text("node")).ShouldBe(["stop", "join"]);
        imported
            .GetProperty("root")
            .Items("activities")
            .First(step => step.Text("id") == "join")
            .GetProperty("mode")
            .GetProperty("expression")
            .Text("value")
            .ShouldBe("WaitAllActive");
    }

    [Fact]
    public async Task An_import_names_a_misspelt_property_and_adds_what_the_editors_need()
    {
        var administrator = await host.AdministratorAsync();
        var file = FilesPage
            .Procedure.Replace("\"required\"", "\"requierd\"")
            .Replace("""{ "activity": "granted" }""", "\"granted\"");

        var imported = await administrator.PostAsync("/elsa/api/workflow-definitions/import", Body(file)).JsonAsync();

        var note = imported.Items("importNotes").ShouldHaveSingleItem();
        note.Text("node").ShouldBe("ask");
        note.GetProperty("text").Text("en").ShouldEndWith("Did you mean “required”?");
        var root = imported.GetProperty("root");
        root.Items("activities").ShouldAllBe(step => step.GetProperty("version").GetInt32() == 1);
        root.Items("connections").ShouldAllBe(line => line.GetProperty("target").Text("port") == "In");
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public async Task A_file_with_a_byte_order_mark_is_accepted(string encoding)
    {
        var administrator = await host.AdministratorAsync();
        var textEncoding = Encoding.GetEncoding(encoding);
        using var file = new ByteArrayContent([
            .. textEncoding.GetPreamble(),
            .. textEncoding.GetBytes(Editing.SmallDefinition("marked-" + encoding.ToLowerInvariant()).ToJsonString()),
        ]);
        (await administrator.PostAsync("/elsa/api/workflow-definitions/import", file).JsonAsync())
            .Text("name")
            .ShouldBe("Xét đơn nghỉ");
    }

    [Fact]
    public async Task Generated_Elsa_ids_become_readable_ids_and_a_second_import_updates_the_same_procedure()
    {
        const string Foreign = "Ab3-xYzQ9kLmN0pRsTuVwA";
        var administrator = await host.AdministratorAsync();
        JsonObject File(string description) =>
            JsonNode
                .Parse(
                    $$"""
                    { "definitionId": "{{Foreign}}", "name": "Đơn từ Elsa", "description": "{{description}}", "root": { "id": "r", "type": "Elsa.Flowchart",
                      "activities": [ { "id": "Start1", "type": "Elsa.Start", "name": "Start1" }, { "id": "Zx_9", "type": "Elsa.Finish", "metadata": { "displayText": "Xong việc" } } ],
                      "connections": [ { "source": { "activity": "Start1", "port": "Done" }, "target": { "activity": "Zx_9", "port": "In" } } ] } }
                    """
                )!
                .AsObject();
        Task<HttpResponseMessage> ImportAsync(string description) =>
            administrator.PostAsync(
                "/elsa/api/workflow-definitions/import?overwrite=true",
                Body(File(description).ToJsonString())
            );

        var imported = await ImportAsync("một").JsonAsync();
        imported.Text("definitionId").ShouldBe("don-tu-elsa");
        imported.Items("importNotes")[0].GetProperty("text").Sentence().ShouldContain(Foreign);
        var root = imported.GetProperty("root");
        root.Items("activities").Select(step => step.Text("id")).ShouldBe(["start1", "xong-viec"]);
        root.Items("connections").Single().GetProperty("target").Text("activity").ShouldBe("xong-viec");

        var again = await ImportAsync("hai").JsonAsync();
        (again.Text("definitionId"), again.Text("description")).ShouldBe(("don-tu-elsa", "hai"));
    }

    [Fact]
    public async Task Invalid_files_are_refused_with_an_explanation()
    {
        var administrator = await host.AdministratorAsync();
        Task<HttpResponseMessage> ImportAsync(string content) =>
            administrator.PostAsync("/elsa/api/workflow-definitions/import", Body(content));
        await ImportAsync("không phải JSON").RefusedAsync("not-json");
        (await ImportAsync("{\n \"name\": \"a\",\n}").RefusedAsync("not-json")).ShouldContain("dòng 3");
        using var codePage = new ByteArrayContent([.. "{ \"name\": \""u8, 0xE1, .. "\" }"u8]);
        (
            await administrator.PostAsync("/elsa/api/workflow-definitions/import", codePage).RefusedAsync("not-json")
        ).ShouldContain("UTF-8");
        await ImportAsync("{ \"name\": \"a\", \"name\": \"b\" }").RefusedAsync("not-json");
        await ImportAsync(new string('[', 5000)).RefusedAsync("not-json");

        var large = Editing.SmallDefinition("large");
        large["description"] = new string('x', 20 * 1024 * 1024);
        (await ImportAsync(large.ToJsonString()).RefusedAsync("too-large")).ShouldContain("20 MB");

        var long5000 = Editing.SmallDefinition("long");
        for (var i = 0; i < 5000; i++)
            long5000["root"]!["activities"]!
                .AsArray()
                .Add(new JsonObject { ["id"] = $"s{i}", ["type"] = "Procedures.Task" });
        (await ImportAsync(long5000.ToJsonString()).RefusedAsync("too-many-steps")).ShouldContain("5005");

        var old = Editing.SmallDefinition("old");
        old["toolVersion"] = "2.14.1.0";
        await ImportAsync(old.ToJsonString()).RefusedAsync("unknown-format");
        (await ImportAsync("""{ "name": "a", "activities": [] }""").RefusedAsync("not-a-flowchart")).ShouldContain(
            "Elsa 2"
        );

        var script = Editing.SmallDefinition("scripted");
        script.Step("decide")["instructions"] = JsonNode.Parse(
            """{ "expression": { "type": "JavaScript", "value": "getVariable('x')" } }"""
        );
        (await ImportAsync(script.ToJsonString()).RefusedAsync("script-expressions")).ShouldContain("JavaScript");
        (await administrator.GetAsync("/elsa/api/workflow-definitions?SearchTerm=scripted").JsonAsync())
            .Items()
            .ShouldBeEmpty();
    }

    [Fact]
    public async Task Several_files_are_imported_together_or_not_at_all()
    {
        var administrator = await host.AdministratorAsync();
        using var withInvalidFile = new MultipartFormDataContent
        {
            { Body(Editing.SmallDefinition("file-one").ToJsonString()), "files", "mot.json" },
            { Body("{"), "files", "hai.json" },
        };
        await administrator
            .PostAsync("/elsa/api/workflow-definitions/import-files", withInvalidFile)
            .RefusedAsync("not-json");
        await administrator
            .GetAsync("/elsa/api/workflow-definitions/by-definition-id/file-one")
            .ProblemAsync(404, "not-found");
        using var both = new MultipartFormDataContent
        {
            { Body(Editing.SmallDefinition("file-one").ToJsonString()), "files", "mot.json" },
            { Body(Editing.SmallDefinition("file-two").ToJsonString()), "files", "hai.json" },
        };
        (await administrator.PostAsync("/elsa/api/workflow-definitions/import-files", both).JsonAsync())
            .GetProperty("count")
            .GetInt32()
            .ShouldBe(2);
        var zip = await administrator.PostAsJsonAsync(
            "/elsa/api/bulk-actions/export/workflow-definitions",
            new { definitionIds = new[] { "file-one", "file-two" } }
        );
        using var archive = new ZipArchive(await zip.Content.ReadAsStreamAsync());
        archive
            .Entries.Select(entry => entry.Name)
            .ShouldBe(["file-one-v1.json", "file-two-v1.json"], ignoreOrder: true);
    }

    [Fact]
    public async Task A_version_that_cases_use_is_not_deleted()
    {
        var administrator = await host.AdministratorAsync();
        await host.OpenAdmissionAsync();
        (
            await administrator
                .DeleteAsync($"/elsa/api/workflow-definition-versions/{Shipped.Id("cell-meeting")}")
                .RefusedAsync("in-use")
        ).ShouldContain("có hồ sơ đang dùng");
        await administrator.DeleteAsync("/elsa/api/workflow-definitions/cell-meeting").RefusedAsync("in-use");
        // this restricted procedure has no case, and the response must not reveal that
        await administrator.DeleteAsync("/elsa/api/workflow-definitions/denunciation").RefusedAsync("in-use");
        await administrator.DeleteAsync("/elsa/api/workflow-definitions/admission").RefusedAsync("in-use");
        await administrator
            .PostAsJsonAsync(
                "/elsa/api/bulk-actions/delete/workflow-definitions/by-definition-id",
                new { definitionIds = new[] { "admission" } }
            )
            .RefusedAsync("in-use");
        (await administrator.GetAsync("/api/procedures/admission").JsonAsync()).Text("id").ShouldBe("admission");
    }

    [Fact]
    public async Task A_procedure_without_cases_is_deleted_and_deleting_it_again_succeeds()
    {
        var administrator = await host.AdministratorAsync();
        await administrator
            .SaveAsync(await administrator.SaveAsync(Editing.SmallDefinition("deleted")).SavedAsync(), publish: true)
            .SavedAsync();
        (await administrator.DeleteAsync("/elsa/api/workflow-definitions/deleted")).IsSuccessStatusCode.ShouldBeTrue();
        (await administrator.DeleteAsync("/elsa/api/workflow-definitions/deleted")).IsSuccessStatusCode.ShouldBeTrue();
        await administrator
            .GetAsync("/elsa/api/workflow-definitions/by-definition-id/deleted")
            .ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task Bulk_actions_report_changed_unchanged_and_missing_procedures()
    {
        var administrator = await host.AdministratorAsync();
        await administrator.SaveAsync(Editing.SmallDefinition("bulk")).SavedAsync();
        async Task<JsonElement> PublishAsync() =>
            await administrator
                .PostAsJsonAsync(
                    "/elsa/api/bulk-actions/publish/workflow-definitions/by-definition-ids",
                    new { definitionIds = new[] { "bulk", "nowhere" } }
                )
                .JsonAsync();
        var first = await PublishAsync();
        first.Items("published").Single().GetString().ShouldBe("bulk");
        first.Items("notFound").Single().GetString().ShouldBe("nowhere");
        (await PublishAsync()).Items("alreadyPublished").Single().GetString().ShouldBe("bulk");
        (
            await administrator
                .PostAsJsonAsync(
                    "/elsa/api/bulk-actions/retract/workflow-definitions/by-definition-ids",
                    new { definitionIds = new[] { "bulk" } }
                )
                .JsonAsync()
        )
            .Items("retracted")
            .Length.ShouldBe(1);
    }

    [Theory]
    [InlineData("descriptors/expression-descriptors")]
    [InlineData("descriptors/workflow-activation-strategies")]
    [InlineData("descriptors/log-persistence-strategies")]
    [InlineData("descriptors/incident-strategies")]
    [InlineData("descriptors/commit-strategies/workflows")]
    [InlineData("descriptors/variables")]
    [InlineData("descriptors/storage-drivers")]
    [InlineData("features/installed")]
    public async Task The_lists_that_Studio_needs_are_served(string list) =>
        (await (await host.AdministratorAsync()).GetAsync("/elsa/api/" + list).JsonAsync()).Items().ShouldNotBeNull();

    [Fact]
    public async Task No_scripting_language_is_offered()
    {
        var types = (
            await (await host.AdministratorAsync()).GetAsync("/elsa/api/descriptors/expression-descriptors").JsonAsync()
        )
            .Items()
            .Select(descriptor => descriptor.Text("type"));
        types.ShouldBe(["Literal", "Object", "Condition"]);
    }
}
