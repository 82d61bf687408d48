using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Two members are equal in a ranking and in a poll. Each time the page asks who is chosen, and why.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class SelectionJourney(Browser browser, DemoApp app)
{
    private const string Json = """
        { "id": "selection-1", "definitionId": "selection", "name": "Chọn người", "version": 1,
          "customProperties": { "procedure": { "prefix": "CN", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] } } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "activities": [
              { "id": "start", "type": "Elsa.Start" },
              { "id": "list", "type": "Procedures.Task", "metadata": { "displayText": "Lập danh sách" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
                "fields": [ { "id": "rows", "type": "repeat", "vi": "Danh sách", "required": true, "minItems": 2, "fields": [
                  { "id": "member", "type": "member", "vi": "Đồng chí", "required": true, "optionsFrom": "cell-officials" },
                  { "id": "points", "type": "number", "vi": "Điểm", "required": true, "example": { "value": 72.5 } } ] } ] },
              { "id": "rank", "type": "Procedures.Ranking", "metadata": { "displayText": "Xếp hạng" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
                "names": "list.rows.member", "points": "list.rows.points", "places": { "value": 1 }, "minimum": "exam.minimum" },
              { "id": "poll", "type": "Procedures.Poll", "metadata": { "displayText": "Lấy phiếu" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
                "names": "list.rows.member", "places": { "value": 1 }, "quorum": "quorum.poll", "threshold": "poll.summoned.majority" },
              { "id": "end", "type": "Elsa.Finish", "metadata": { "displayText": "Xong" } } ],
            "connections": [
              { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "list" } },
              { "source": { "activity": "list", "port": "done" }, "target": { "activity": "rank" } },
              { "source": { "activity": "rank", "port": "passed" }, "target": { "activity": "poll" } },
              { "source": { "activity": "rank", "port": "nobody" }, "target": { "activity": "end" } },
              { "source": { "activity": "poll", "port": "passed" }, "target": { "activity": "end" } },
              { "source": { "activity": "poll", "port": "nobody" }, "target": { "activity": "end" } } ] } }
        """;

    [Fact]
    public async Task A_tie_is_settled_on_a_phone_without_script()
    {
        await app.PublishAsync(Json);
        var url = await app.UrlAsync();
        var official = await Official.CreateAsync(browser, url, 360, javaScript: false);
        var page = official.Page;
        await official.SwitchUserAsync(Accounts.CellSecretary);
        var id = await official.StartAsync("Chọn người", "Người Mẫu 1");
        await official.CompleteAsync(await official.TakeNextTaskAsync(id));

        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await Assertions.Expect(page.GetByText("Ngang điểm ở chỉ tiêu cuối: 2")).ToBeVisibleAsync();
        await ChooseSecondAsync(official, "Xét 2 người: 2 đủ điểm, 1 được chọn");

        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await page.Locator("button[value=example]").ClickAsync();
        await page.GetByLabel("Số phiếu giới thiệu").Last.FillAsync("10");
        await page.Locator("button[value=send]").Last.ClickAsync();
        await Assertions
            .Expect(page.Locator("main"))
            .ToContainTextAsync("(10) không được nhiều hơn số phiếu hợp lệ (9)");
        await page.GetByLabel("Số phiếu giới thiệu").Last.FillAsync("9");
        await page.Locator("button[value=send]").Last.ClickAsync();
        await ChooseSecondAsync(official, "Cần 5/9 phiếu. Nhân sự được giới thiệu");

        // the ranking repeats names and points, so only those who work on the case read it
        var provincialOfficer = await (await Official.CreateAsync(browser, url)).SignInAsync("chuyenvien.tinh");
        (await EventsAsync(official, id)).ShouldContain("\"reserve\"");
        var eventsForOfficer = await EventsAsync(provincialOfficer, id);
        eventsForOfficer.ShouldContain("\"rank\"");
        eventsForOfficer.ShouldNotContain("\"reserve\"");
    }

    private static async Task<string> EventsAsync(Official reader, string id) =>
        await (await reader.Page.APIRequest.GetAsync($"/api/cases/{id}/events")).TextAsync();

    private static async Task ChooseSecondAsync(Official official, string result)
    {
        var page = official.Page;
        await page.ShouldFitItsWidthAsync();
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "2. " }).CheckAsync();
        await page.GetByLabel("Lý do chọn").FillAsync("Có kinh nghiệm hơn");
        await page.Locator("button[value=send]").Last.ClickAsync();
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync(result);
        await page.LeaveBlanksAsync();
        await page.Locator("main button.main").Last.ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã ghi");
    }
}
