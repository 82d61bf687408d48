using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Records a hearing, on a desktop with JavaScript and on a phone without it.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class HearingJourney(Browser browser, DemoApp app)
{
    private const string Json = """
        { "id": "heard-1", "definitionId": "heard", "name": "Nghe trình bày", "version": 1, "isLatest": true, "isPublished": true, "variables": [], "inputs": [], "outputs": [], "outcomes": [], "options": {},
          "customProperties": { "procedure": { "en": { "name": "Hearing" }, "prefix": "NT", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ], "daily": null },
            "terms": {}, "dossier": [], "spans": [], "interrupts": [] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" }, "en": { "displayText": "Start" } },
            { "id": "hearing", "type": "Procedures.Hearing", "version": 1, "metadata": { "displayText": "Kiểm điểm trước chi bộ" }, "en": { "displayText": "Hearing" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "of": "cell", "invitations": "hearing.invitations", "notice": "hearing.notice",
              "fields": [ { "id": "until", "type": "date", "vi": "Xem lại ngày", "en": "Look again on", "future": true, "shownWhen": { "field": "outcome", "op": "is", "value": "defer" } } ],
              "outcomes": [ { "id": "heard", "vi": "Đã nghe trình bày", "en": "Heard" }, { "id": "written", "vi": "Trình bày bằng văn bản", "en": "Wrote" }, { "id": "declined", "vi": "Từ chối trình bày", "en": "Declined" },
                { "id": "absent", "vi": "Vắng mặt, đã mời đủ lần", "en": "Absent" }, { "id": "defer", "vi": "Chưa xem xét", "en": "Deferred", "suspendsUntil": "until" } ] },
            { "id": "end", "type": "Elsa.Finish", "version": 1, "metadata": { "displayText": "Xong" }, "en": { "displayText": "Done" }, "result": "done" } ],
          "connections": [
            { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "hearing", "port": "In" } },
            { "source": { "activity": "hearing", "port": "heard" }, "target": { "activity": "end", "port": "In" } }, { "source": { "activity": "hearing", "port": "written" }, "target": { "activity": "end", "port": "In" } },
            { "source": { "activity": "hearing", "port": "declined" }, "target": { "activity": "end", "port": "In" } }, { "source": { "activity": "hearing", "port": "absent" }, "target": { "activity": "end", "port": "In" } } ] } }
        """;

    [Fact]
    public async Task A_hearing_cannot_record_an_absence_before_three_invitations()
    {
        await app.PublishAsync(Json);
        var url = await app.UrlAsync();
        await HearAsync(await Official.CreateAsync(browser, url), "Đỗ Thị Lan");
        await HearAsync(await Official.CreateAsync(browser, url, 360, javaScript: false), "Đỗ Văn Minh");
    }

    private static async Task HearAsync(Official official, string name)
    {
        var page = official.Page;
        await official.SwitchUserAsync(Accounts.CellSecretary);
        await official.OpenTaskAsync(
            await official.TakeNextTaskAsync(await official.StartAsync("Nghe trình bày", name))
        );
        await page.ShouldFitItsWidthAsync();
        await Assertions.Expect(page.GetByText("Đã mời 0/3 lần")).ToBeVisibleAsync();
        await official.OpenOutcomeAsync("defer");
        await Assertions.Expect(page.GetByLabel("Xem lại ngày")).ToBeVisibleAsync();

        await official.UnfoldAsync();
        await page.GetByLabel("Ngày nghe").FillAsync("05/01/2026");
        await page.GetByLabel("Người nghe").SelectOptionAsync(new SelectOptionValue { Index = 1 });
        await page.GetByLabel("Nơi lưu biên bản").FillAsync("Tủ hồ sơ chi bộ");
        await official.SubmitOutcomeAsync("absent");
        await Assertions
            .Expect(page.Locator(".errors"))
            .ToContainTextAsync("Mới có 0/3 lần mời có giấy tờ chứng minh; mời đủ rồi mới ghi vắng mặt.");
        await Assertions.Expect(page.GetByLabel("Nơi lưu biên bản")).ToHaveValueAsync("Tủ hồ sơ chi bộ");

        await official.PressAsync("Điền mẫu");
        await Assertions.Expect(page.GetByText("Đã mời 3/3 lần")).ToBeVisibleAsync();
        await page.ShouldFitItsWidthAsync();
        await official.SubmitAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã ghi nhận");
    }
}
