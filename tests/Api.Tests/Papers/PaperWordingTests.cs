using System.Text.Json;
using System.Text.Json.Nodes;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Papers;

/// <summary>A paper that is written at its step, as the checks and the simulator see the draft.</summary>
[Collection<WithOwnProcedures>]
public sealed class PaperWordingTests(AHost host)
{
    private static JsonNode DefinitionWith(string text, string pattern = "decision") =>
        JsonNode.Parse(
            $$"""
            { "id": "worded-1", "definitionId": "worded", "name": "Soạn tại bước", "version": 1,
              "customProperties": { "procedure": { "prefix": "ST", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
              "root": { "type": "Elsa.Flowchart", "activities": [
                  { "id": "ask", "type": "Procedures.Task", "who": [ { "role": "cell-secretary", "of": "cell" } ], "fields": [
                    { "id": "rows", "type": "repeat", "vi": "Người", "required": true, "minItems": 2, "fields": [ { "id": "name", "type": "text", "vi": "Tên", "required": true } ] } ] },
                  { "id": "vet", "type": "Procedures.Task", "class": "C", "who": [ { "role": "cell-secretary", "of": "cell" } ], "fields": [ { "id": "finding", "type": "text", "vi": "Kết luận" } ] },
                  { "id": "issue", "type": "Procedures.Document", "who": [ { "role": "cell-secretary", "of": "cell" } ], "document": { "vi": "Văn bản", "series": "QĐ/CB", "issuer": "handler",
                    "wording": { "pattern": "{{pattern}}", "about": "về {subject.name}", "text": {{JsonSerializer.Serialize(
                text
            )}}, "to": "- Như trên;\nLưu." } } },
                  { "id": "end", "type": "Elsa.Finish" } ],
                "connections": [
                  { "source": { "activity": "ask", "port": "done" }, "target": { "activity": "vet" } },
                  { "source": { "activity": "vet", "port": "done" }, "target": { "activity": "issue" } },
                  { "source": { "activity": "issue", "port": "issued" }, "target": { "activity": "end" } } ] } }
            """
        )!;

    private async Task<JsonElement> PostAsync(string address, object request) =>
        await (await host.AdministratorAsync()).PostAsJsonAsync(address, request).JsonAsync();

    private async Task<IElement> PrintAsync(JsonNode definition)
    {
        var scenario = JsonNode.Parse(
            """{ "given": { "clock": "2026-01-05" }, "steps": [ { "do": "open" }, { "do": "go", "to": "issue" }, { "do": "complete", "step": "issue" } ] }"""
        );
        var simulation = await PostAsync("/api/procedures/worded/simulate", new { definition, scenario });
        return new HtmlParser()
            .ParseDocument(simulation.GetProperty("papers")[0].GetProperty("html").GetString()!)
            .Body!;
    }

    [Fact]
    public async Task A_decision_has_its_grounds_before_its_articles_and_a_line_for_each_row()
    {
        var paper = await PrintAsync(
            DefinitionWith("Căn cứ Điều lệ Đảng;\r\n\r\n- Xét đề nghị,\nĐiều 1. Gồm: {ask.rows}\nXét lại sau một năm.")
        );
        paper
            .QuerySelectorAll(".basis")
            .Select(line => line.TextContent)
            .ShouldBe(["- Căn cứ Điều lệ Đảng;", "- Xét đề nghị."]);
        paper.QuerySelector(".act + p")!.InnerHtml.ShouldBe("<strong>Điều 1.</strong> Gồm: <br>- Mẫu<br>- Mẫu 2");
        paper.QuerySelector(".heads")!.TextContent.ShouldContain("Số 01-QĐ/CB");
        paper.QuerySelector(".to")!.TextContent.ShouldBe("Nơi nhận:- Như trên;- Lưu.");
    }

    [Theory, InlineData("letter", "Công văn", "T/M CHI BỘ"), InlineData("minutes", "Biên bản", "NGƯỜI GHI BIÊN BẢN")]
    public async Task Each_pattern_has_its_title_and_signature(string pattern, string title, string signature)
    {
        var paper = await PrintAsync(DefinitionWith("Nội dung.", pattern));
        paper.QuerySelector("h1")!.TextContent.ShouldBe(title);
        paper.QuerySelector(".sign")!.TextContent.ShouldStartWith(signature);
    }

    [Fact]
    public async Task Whatever_is_typed_stays_text()
    {
        string[] pieces =
        [
            "{",
            "}",
            "{{",
            "}}",
            "\\",
            "<",
            "<script>",
            "&amp;",
            "#each x",
            "> _head",
            "else",
            "\"",
            "$0",
            "😀",
            "{vet.finding}",
            "{case.procedure}",
        ];
        var random = new Random(36);
        var lines = Enumerable.Range(0, 200).Select(_ => string.Concat(random.GetItems(pieces, 6))).ToArray();
        var paper = await PrintAsync(DefinitionWith(string.Join('\n', lines), "letter"));
        paper
            .QuerySelectorAll("body > p")
            .Select(line => line.TextContent)
            .ShouldBe(lines.Select(line => line.Replace("{case.procedure}", "Soạn tại bước")));
    }

    [Theory]
    [InlineData("{ask.gone}", 1, "không in được trường “ask › gone”")]
    [InlineData("{vet.finding}", 1, "không in được trường “vet › Kết luận”")]
    [InlineData(" ", 1, "không có nội dung")]
    [InlineData("dài ", 3000, "dài quá 10.000 ký tự")]
    public async Task The_checks_say_what_cannot_be_printed(string text, int times, string expectedProblem)
    {
        var answer = await PostAsync(
            "/api/designer/checks",
            new { definition = DefinitionWith(string.Concat(Enumerable.Repeat(text, times))) }
        );
        answer
            .GetProperty("problems")
            .EnumerateArray()
            .Select(problem => problem.GetProperty("text").Sentence())
            .ShouldContain(sentence => sentence.Contains(expectedProblem));
    }
}
