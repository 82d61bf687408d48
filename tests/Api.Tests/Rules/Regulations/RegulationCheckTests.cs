using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;
using static Procedures.Api.Tests.Rules.Regulations.SampleRegulation;

namespace Procedures.Api.Tests.Rules.Regulations;

/// <summary>One story, because it changes the rules of its lived-in office.</summary>
[Trait("group", "slow")]
public sealed class RegulationCheckTests(LivedInHost host) : IClassFixture<LivedInHost>
{
    private const string Administrator = "quantri";
    private const string Decide = "admission.decide";

    [Fact]
    public async Task An_office_checks_its_rules_against_a_text_and_then_against_its_successor()
    {
        var client = await host.AdministratorAsync();
        var address = UploadAddress("901-QĐ/TW", "2025-09-01");
        await ShouldRefuseAsync(client, address, Pdf(["1"]), "bản quét");
        await ShouldRefuseAsync(client, address, "%PDF-1.7 x"u8.ToArray(), "bị hỏng");
        await ShouldRefuseAsync(client, address, MadeFiles.Word(""), "không đọc ra tiếng Việt");
        var earlierPaper = await IssueADecisionAsync("Lê Văn Trước");
        var file = Pdf(Lines(daysToDecide: 5, age: 20));
        var id = await UploadAsync(client, address, file);
        (await client.GetByteArrayAsync($"/api/regulations/{id}/file")).ShouldBe(file);
        var byOfficial = await (await host.AsAsync("bithu.thon1")).GetAsync($"/api/regulations/{id}/file");
        byOfficial.StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        await ShouldRefuseAsync(client, address, Word(Lines()), "đã được tải lên");

        var laterPaper = await IssueADecisionAsync("Lê Văn Sau");
        (await CitedOnAsync(earlierPaper)).ShouldBe(["294-QĐ/TW"]);

        await DecideOnThePageAsync(id);
        await ShouldListAffectedCasesAsync(id);
        await ShouldCompareTheSuccessorAsync(client);
        await ShouldCorrectTheDatesAsync(id);

        (await client.DeleteAsync($"/api/regulations/{id}")).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        (await client.GetAsync($"/api/regulations/{id}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await host.GetAsync(Administrator, $"/api/rules/rule/{Decide}")).GetRawText().ShouldContain("901-QĐ/TW");
        (await CitedOnAsync(laterPaper)).ShouldBe(["901-QĐ/TW"]);
    }

    /// <returns>its address. Nobody has read the paper, so it is not stored yet</returns>
    private async Task<string> IssueADecisionAsync(string name)
    {
        var robot = new Robot(host);
        var id = (
            await robot.OpenAsync(
                "admission",
                new
                {
                    kind = "applicant",
                    name,
                    birthDate = "1998-05-17",
                }
            )
        ).Text("id");
        var papers = (await robot.DriveAsync(id, until: "ceremony")).Items("papers");
        await robot.MoveClockAsync(new { advance = "PT1M" });
        return $"/cases/{id}/papers/{papers.Last(paper => paper.Text("step") == "decision").Text("id")}";
    }

    private async Task<string[]> CitedOnAsync(string paper)
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", paper);
        var grounds = page.Texts("p").Where(line => line.Contains("Căn cứ Quy định số", StringComparison.Ordinal));
        string[] editions = ["294-QĐ/TW", "901-QĐ/TW", "902-QĐ/TW"];
        return [.. editions.Where(number => grounds.Any(line => line.Contains(number, StringComparison.Ordinal)))];
    }

    private async Task DecideOnThePageAsync(string id)
    {
        var values = await ValuesAsync(id);
        (values[Decide].Text("result"), values[Decide].Text("inText")).ShouldBe(("different", "5 ngày làm việc"));
        values["readmit.after"].Text("result").ShouldBe("same", "three years are 36 months");
        values["recognition.decide"].Text("result").ShouldBe("same");
        values["complaint.settle"].Text("result").ShouldBe("not-found");
        var unchanged = new { decisions = new[] { new { item = Decide, decision = "confirm" } } };
        (
            await (await host.AdministratorAsync()).PostAsJsonAsync($"/api/regulations/{id}/decisions", unchanged)
        ).IsSuccessStatusCode.ShouldBeFalse();

        var page = await Visitor.AtAsync(host, Administrator, $"/regulations/{id}?tab=unused");
        page.Texts(".limits mark").ShouldBe(["12 ngày"]);
        await page.OpenAsync($"/regulations/{id}?tab=different&value={Decide}");
        page.Texts(".clause.main mark").ShouldBe(["5 ngày làm việc"]);
        page.Text.ShouldContain("việc đã làm sẽ bị đánh giá khác");
        page.Values($"[name='clause-{Decide}']").ShouldBe(["điểm 2.2"]);
        await page.PostAsync(
            "decide",
            ("item", Decide),
            ("decision", "take"),
            ($"clause-{Decide}", "điểm 2.2, đoạn đầu")
        );
        await page.PostAsync("decide", ("item", "age.min"), ("decision", "take"));
        await page.PostAsync("decide", ("item", "complaint.settle"), ("decision", "keep"));
        await page.PostAsync(
            "decide",
            ("together", "readmit.after"),
            ("together", "recognition.decide"),
            ("clause-readmit.after", "điểm 2.3a")
        );
        await page.PostAsync("decide", ("together", "readmit.after"));

        values = await ValuesAsync(id);
        values[Decide].Text("basis").ShouldBe("điểm 2.2, đoạn đầu, 901-QĐ/TW, 1-9-2025");
        values["readmit.after"].Text("basis").ShouldBe("điểm 2.3a, 901-QĐ/TW, 1-9-2025", "no other clause was sent");
        values["recognition.decide"].Text("basis").ShouldBe("901-QĐ/TW, 1-9-2025", "a guess is not stored");
        string[] decided = [Decide, "age.min", "complaint.settle", "readmit.after", "recognition.decide"];
        decided
            .Select(rule => values[rule].Text("decision"))
            .ShouldBe(["changed", "changed", "kept", "confirmed", "confirmed"]);
        values["age.min"].Text("words").ShouldStartWith("Đủ 20 tuổi: ít nhất 240 tháng");
        var official = await Visitor.AtAsync(host, "bithu.thon1", "/rules/rule/readmit.after");
        await official.FollowAsync("Xem đoạn văn bản");
        official.Texts(".clause.main").ShouldBe(["a) Chỉ xét kết nạp lại người đã ra khỏi Đảng ít nhất ba năm."]);
    }

    private async Task ShouldListAffectedCasesAsync(string id)
    {
        var address = $"/api/rules/affected-cases?regulation={id}";
        var all = (await host.GetAsync("bithu.tinh", address)).Items("findings");
        var own = (await host.GetAsync("bithu.thon1", address)).Items("findings");

        all.ShouldContain(finding => finding.Text("kind") == "late" && finding.GetProperty("isFinished").GetBoolean());
        all.ShouldContain(finding => finding.Text("kind") == "overdue");
        own.Length.ShouldBeInRange(1, all.Length - 1);
        var page = await Visitor.AtAsync(host, "bithu.tinh", $"/rules/affected-cases?rule={Decide}");
        page.Texts(".findings li").Length.ShouldBe(all.Length);
        var export = await (await host.AsAsync("bithu.tinh")).PostAsJsonAsync(
            "/api/lists/reassessed/excel",
            new { filter = new { rule = Decide } }
        );
        export.StatusCode.ShouldBe(HttpStatusCode.OK);
        (await host.GetAsync("bithu.tinh", "/api/rules/affected-cases?rule=vote.standing"))
            .Items("findings")
            .ShouldBeEmpty();

        await PassAVoteWithOneAgainstAsync();
        var unanimous = new
        {
            from = "2025-09-01",
            state = "assumed",
            reason = "Thử",
            typed = new
            {
                comparator = "at-least",
                part = 1,
                whole = 1,
                @base = "vote.base.cell",
                sentence = "Mọi đảng viên tán thành",
            },
        };
        await host.TryAsync(Administrator, "/api/rules/rule/vote.cell.admit", unanimous).DoneAsync(host);
        var votes = (await host.GetAsync("bithu.tinh", "/api/rules/affected-cases?rule=vote.cell.admit")).Items(
            "findings"
        );
        votes.Select(finding => finding.Text("kind")).Distinct().ShouldBe(["not-passed"]);
    }

    /// <summary>All votes of the demo's past are unanimous.</summary>
    private async Task PassAVoteWithOneAgainstAsync()
    {
        var robot = new Robot(host);
        var id = (await robot.OpenWithExamplesAsync("admission")).Text("id");
        var vote = (await robot.DriveAsync(id, until: "cell-vote")).Items("openWorkItems").Single();
        var address = $"/api/work-items/{vote.Text("id")}";
        var item = await host.GetAsync(host.Secretary, address);
        var data = ACase.Examples(item);
        (data["for"], data["against"]) = (data["for"]!.GetValue<int>() - 1, 1);
        var dossier = ACase.Dossier(item, "2026-01-05");
        await host.DoAsync(
            host.Secretary,
            $"{address}/complete",
            new
            {
                data,
                dossier,
                version = item.Id("version"),
            }
        );
        await robot.DriveAsync(id, until: "grassroots-vote");
    }

    private async Task ShouldCompareTheSuccessorAsync(HttpClient client)
    {
        var address = UploadAddress("902-QĐ/TW", "2025-12-01", replaces: "901-QĐ/TW, 1-9-2025");
        var id = await UploadAsync(client, address, Word(Lines(daysToDecide: 40, age: 20, section: 7)));

        var moved = (await ValuesAsync(id))["readmit.after"];
        (moved.Text("clause"), moved.GetProperty("hasPassageChanged").GetBoolean()).ShouldBe(("điểm 7.3a", false));
        var page = await Visitor.AtAsync(host, Administrator, $"/regulations/{id}?value={Decide}");
        page.Texts(".clause del, .clause ins").ShouldBe(["5", "40"]);
        await page.OpenAsync($"/regulations/{id}?tab=same");
        page.Values("[name=together]").ShouldContain("readmit.after");
        page.Values("[name=together]").ShouldNotContain("recognition.decide", "its passage was reworded");
    }

    private async Task ShouldCorrectTheDatesAsync(string id)
    {
        await StaleFormTests.ShouldShowAChangeInBetweenAsync(
            await host.ScreenAsync(Administrator, $"/regulations/{id}")
        );
        var page = await Visitor.AtAsync(host, Administrator, $"/regulations/{id}");
        (string, string)[] kept = [("number", "901-QĐ/TW"), ("date", "01/09/2025"), ("replaces", Replaced)];

        await page.PostAsync("correct", [.. kept, ("firstDay", "01/08/2025")]);
        page.Text.ShouldContain("không được trước ngày văn bản");
        await page.PostAsync("correct", [.. kept, ("firstDay", "01/10/2025")]);

        page.Text.ShouldContain("Có hiệu lực từ 01/10/2025");
        var early = (await ValuesAsync(id)).Where(value => value.Value.GetProperty("beginsEarly").GetBoolean());
        early.Select(value => value.Key).ShouldBe([Decide, "age.min"], ignoreOrder: true);
    }

    private static async Task ShouldRefuseAsync(HttpClient client, string address, byte[] file, string words) =>
        (await (await PostAsync(client, address, file)).Content.ReadFromJsonAsync<JsonElement>())
            .ToString()
            .ShouldContain(words);

    private async Task<Dictionary<string, JsonElement>> ValuesAsync(string id) =>
        (await host.GetAsync(Administrator, $"/api/regulations/{id}"))
            .Items("values")
            .ToDictionary(value => value.Text("item"));
}
