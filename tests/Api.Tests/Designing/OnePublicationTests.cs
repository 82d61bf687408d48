using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Cases.Disturbances;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Storms;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing;

/// <summary>A workflow is previewed, published and taken back together with its papers.</summary>
public sealed class OnePublicationTests(SharedOffice shared) : IClassFixture<SharedOffice>
{
    private PersonId Administrator => shared.Turn.Staff.Administrator;

    [Fact]
    public async Task No_shipped_workflow_has_a_warning_and_vacant_posts_are_listed_on_their_own_page()
    {
        foreach (var file in Directory.GetFiles(Repository.Workflows, "workflow.json", SearchOption.AllDirectories))
            (await ProblemsAsync(JsonNode.Parse(await File.ReadAllTextAsync(file))!)).ShouldBeEmpty(file);

        (await shared.PageAsync(Administrator, "/administration/posts")).ShouldMatch(
            @"Người kiểm phiếu\s*\d+/\d+ tổ chức"
        );
    }

    [Fact]
    public async Task A_preview_starts_from_the_template_in_force_and_has_the_fields_of_the_draft()
    {
        var definition = WithPaper("preview", html: "<p>Lễ tại {{step.venue}}, vì {{step.reason}}</p>");
        AddVenue(definition);

        var paper = await PostAsync("/api/designer/paper-preview", new { definition, index = 0 });

        paper.Text("template").ShouldBe(shared.Office.Reference.Shipped.Templates["paper"]);
        paper.Text("html").ShouldStartWith("<p>Lễ tại [Nơi làm lễ], vì Mẫu");
        paper.Items("fields").ShouldContain(field => field.Text("name") == "Nơi làm lễ");
    }

    [Fact]
    public async Task A_reminder_saved_through_Elsa_is_previewed_as_the_email_to_its_post_with_the_filled_sentence()
    {
        var model = await EditedAsync("admission", workflow =>
        {
            var appraisal = workflow["root"]!["activities"]!
                .AsArray()
                .Single(step => (string?)step!["id"] == "dossier-appraisal")!;
            appraisal["deadline"] = JsonNode.Parse(
                """
                {"rule":"sla.admission.dossier-appraisal",
                 "schedule":[{"offset":2,"to":["committee-secretary@commune"],"note":{"vi":"Đôn đốc <b> {subject.name}"}}]}
                """
            );
        });
        await PostAsync("/elsa/api/workflow-definitions", new { model, publish = false });
        var definition = await EditedAsync("admission", _ => { });

        var preview = await PostAsync("/api/designer/reminder-preview", new { definition, of = "dossier-appraisal" });

        var email = preview.Items("emails").ShouldHaveSingleItem();
        email.Text("to").ShouldContain("Bí thư đảng ủy");
        email.Text("html").ShouldNotContain("<b>");
        WebUtility.HtmlDecode(email.Text("html")).ShouldContain("Đôn đốc <b> Người xin vào Đảng");
    }

    [Theory]
    [InlineData("<p>Đến [Ngày trở về]</p>", "[Ngày trở về]")]
    [InlineData("<p>{{request.venue}}</p>", "“Nhận đơn › venue”")]
    [InlineData("<p>{{#if request.reason}}</p>", "chưa đóng")]
    [InlineData("<script>a</script>", "<script>")]
    [InlineData("{{> paper}}", "chính nó")]
    public async Task A_reworded_paper_with_a_mistake_is_an_error(string html, string cause)
    {
        var definition = WithPaper("mistake", html);

        (await ProblemsAsync(definition)).ShouldContain(problem =>
            problem.StartsWith("error") && problem.Contains(cause)
        );
        var paper = await PostAsync("/api/designer/paper-preview", new { definition, index = 0 });
        paper.GetProperty("html").ToString().ShouldNotContain("<script");
    }

    [Fact]
    public async Task A_rewording_is_described_and_prints_only_papers_that_are_made_under_its_version()
    {
        await PublishAsync(WithPaper("reworded", "<p>Lời cũ</p>"));
        var earlier = await RequestAsync("reworded");
        await PostAsync("/elsa/api/workflow-definitions", new { model = await EditedAsync("reworded", Reword) });

        var preview = await PostAsync("/api/designer/procedures/reworded/publication-preview", new { });
        (await AdministrationActs.PublishAsync(shared.Turn, "reworded")).ShouldBeDone();

        var sentences = preview.Items("changes").Select(change => change.GetProperty("text").Sentence()).ToArray();
        sentences.ShouldContain("Văn bản “Giấy nghỉ” bỏ đoạn: “Lời cũ”");
        sentences.ShouldContain("Văn bản “Giấy nghỉ” thêm đoạn: “Lời mới: [Lý do].”");
        (await PaperAsync(earlier)).ShouldContain("Lời cũ");
        (await PaperAsync(await RequestAsync("reworded"))).ShouldContain("Lời mới: Việc nhà.");

        static void Reword(JsonObject workflow) => PaperOf(workflow)["html"] = "<p>Lời mới: {{step.reason}}.</p>";
    }

    [Fact]
    public async Task A_publication_is_not_undone_while_a_template_of_the_office_prints_its_new_field()
    {
        await EnterTemplateAsync("<p>Lễ</p>");
        var workflow = WithPaper("undone", html: null);
        PaperOf(workflow)["template"] = "le";
        await PublishAsync(workflow);
        (
            await AdministrationActs.PublishAsync(shared.Turn, "undone", next => AddVenue(next.AsObject()))
        ).ShouldBeDone();
        await EnterTemplateAsync("<p>Lễ tại {{request.venue}}</p>");

        var refused = await AdministrationActs.UndoPublicationAsync(shared.Turn, "undone");

        refused.Words.ShouldNotBeNull().ShouldContain("ở trang Quy định");
        await EnterTemplateAsync("<p>Lễ tại hội trường</p>");
        (await AdministrationActs.UndoPublicationAsync(shared.Turn, "undone")).ShouldBeDone();
    }

    [Fact]
    public async Task The_preview_names_a_new_step_only_for_the_cases_that_have_passed_it()
    {
        await PublishAsync(Editing.SmallDefinition("passed"));
        await RequestAsync("passed");
        await OpenAsync("passed");
        var model = await EditedAsync("passed", workflow =>
        {
            var added = workflow.Step("request").DeepClone();
            added["id"] = "review";
            added["metadata"]!["displayText"] = "Thẩm định";
            workflow["root"]!["activities"]!.AsArray().Add(added);
            var lines = workflow["root"]!["connections"]!.AsArray();
            lines.Add(lines[1]!.DeepClone());
            lines[1]!["target"]!["activity"] = "review";
            lines[^1]!["source"]!["activity"] = "review";
        });
        await PostAsync("/elsa/api/workflow-definitions", new { model });

        var preview = await PostAsync("/api/designer/procedures/passed/publication-preview", new { });

        var passed =
            from cases in preview.Items("cases")
            from step in cases.GetProperty("passed").EnumerateObject()
            select $"{cases.GetProperty("step").Text("id")}: {step.Name} {step.Value}";
        passed.ShouldBe(["decide: Thẩm định 1"]);
    }

    private static JsonObject WithPaper(string id, string? html)
    {
        var workflow = Editing.SmallDefinition(id, name: id);
        workflow["customProperties"]!["procedure"]!["papers"] = JsonNode.Parse(
            """[{ "code": "GN", "vi": "Giấy nghỉ", "en": "Leave", "of": ["request"], "template": "paper" }]"""
        );
        PaperOf(workflow)["html"] = html;
        return workflow;
    }

    private static JsonNode PaperOf(JsonObject workflow) => workflow["customProperties"]!["procedure"]!["papers"]![0]!;

    private static void AddVenue(JsonObject workflow) =>
        workflow.Step("request")["fields"]!
            .AsArray()
            .Add(JsonNode.Parse("""{ "id": "venue", "type": "text", "vi": "Nơi làm lễ" }"""));

    private async Task<JsonElement> PostAsync(string path, object body)
    {
        var reply = await shared.Turn.PostAsync(Administrator, path, body);
        reply.ShouldBeDone();
        return reply.Json;
    }

    private Task<JsonElement> PublishAsync(JsonObject model) =>
        PostAsync("/elsa/api/workflow-definitions", new { model, publish = true });

    private Task<JsonElement> EnterTemplateAsync(string text) =>
        PostAsync(
            "/api/rules/import",
            new
            {
                name = "le.html",
                text,
                reason = Turn.Reason,
            }
        );

    private async Task<JsonObject> EditedAsync(string id, Action<JsonObject> edit)
    {
        var stored = await shared.Turn.GetAsync(Administrator, $"/elsa/api/workflow-definitions/by-definition-id/{id}");
        var workflow = JsonNode.Parse(stored.Body)!.AsObject();
        edit(workflow);
        return workflow;
    }

    private async Task<string[]> ProblemsAsync(JsonNode definition)
    {
        var problems = (await PostAsync("/api/designer/checks", new { definition })).Items("problems");
        return [.. problems.Select(problem => $"{problem.Text("severity")} {problem.GetProperty("text").Sentence()}")];
    }

    private Task<Turn> OpenAsync(string procedure) =>
        shared.OpenAsync(
            "bithu.thon6",
            procedure,
            organisation: 17,
            new { name = $"Người Mẫu {shared.Turn.Desk.Sent.Count}", birthDate = "1996-03-10" }
        );

    private async Task<Turn> RequestAsync(string procedure)
    {
        var request = await OpenAsync(procedure);
        await shared.SendAsync(request, new { reason = "Việc nhà" });
        return request;
    }

    private async Task<string> PaperAsync(Turn turn)
    {
        var paper = (await turn.GetAsync(turn.Handler, turn.CasePath)).Rows("papers").Single().Text("id");
        return await shared.PageAsync(turn.Handler, $"/cases/{turn.Case.Id}/papers/{paper}");
    }
}
