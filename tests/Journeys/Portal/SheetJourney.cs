using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>
/// Completes several cases on one shared sheet, on a desktop with JavaScript and on a phone without it.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class SheetJourney(Browser browser, DemoApp app)
{
    private const string Json = """
        { "id": "cards-1", "definitionId": "cards", "name": "Phát thẻ", "version": 1, "isLatest": true, "isPublished": true, "variables": [], "inputs": [], "outputs": [], "outcomes": [], "options": {},
          "customProperties": { "procedure": { "en": { "name": "Cards" }, "prefix": "PT", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ], "daily": null },
            "terms": {}, "dossier": [], "spans": [], "interrupts": [] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" }, "en": { "displayText": "Start" } },
            { "id": "hand-out", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Phát thẻ đảng viên" }, "en": { "displayText": "Hand out the card" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "fields": [ { "id": "heldOn", "type": "date", "vi": "Ngày phát", "en": "Day", "required": true }, { "id": "number", "type": "text", "vi": "Số thẻ", "en": "Number", "required": true } ],
              "eventDate": "heldOn", "together": { "sheet": "cards", "header": [ "heldOn" ], "columns": [ "number" ], "order": "subject.name" }, "outcomes": [ { "id": "done", "vi": "Đã phát", "en": "Handed out" } ] },
            { "id": "end", "type": "Elsa.Finish", "version": 1, "metadata": { "displayText": "Đã phát" }, "en": { "displayText": "Handed out" }, "result": "done" } ],
          "connections": [
            { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "hand-out", "port": "In" } },
            { "source": { "activity": "hand-out", "port": "done" }, "target": { "activity": "end", "port": "In" } } ] } }
        """;

    [Fact]
    public async Task A_secretary_hands_out_the_cards_of_a_meeting_on_one_sheet()
    {
        await app.PublishAsync(Json);
        var url = await app.UrlAsync();
        await HandOutAsync(await Official.CreateAsync(browser, url), "Ngô Thị An", "Ngô Thị Bình", "Ngô Thị Chi");
        await HandOutAsync(
            await Official.CreateAsync(browser, url, 360, javaScript: false),
            "Ngô Văn Dũng",
            "Ngô Văn Giang",
            "Ngô Văn Hòa"
        );
    }

    private static async Task HandOutAsync(Official official, string first, string second, string absentee)
    {
        var page = official.Page;
        await official.SignInAsync(Accounts.CellSecretary);
        foreach (var name in (string[])[first, second, absentee])
            await official.StartAsync("Phát thẻ", name);
        await page.GotoAsync("/work");
        await page.Locator("a[href^='/work/sheets/cards.']").ClickAsync();
        await page.ShouldFitItsWidthAsync();

        await page.GetByLabel("Ngày phát").FillAsync("05/01/2026");
        await NumberOf(first).FillAsync($"T-{first}");
        // one number is missing, and one member is away
        await page.Locator("summary", new() { HasText = absentee }).ClickAsync();
        await DetailsRow(absentee).GetByLabel("Ngày họp mới").FillAsync("12/01/2026");
        await DetailsRow(absentee).GetByLabel("Lý do hoãn").FillAsync("Đi công tác");
        await official.PressAsync("Ghi kết quả");
        await Assertions.Expect(page.GetByText("Đã ghi 1 hồ sơ.")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync(second);
        await Assertions.Expect(page.GetByText("Hoãn đến 12/01/2026")).ToBeVisibleAsync();
        await page.ShouldFitItsWidthAsync();

        await NumberOf(second).FillAsync($"T-{second}");
        await official.PressAsync("Ghi kết quả");
        await Assertions.Expect(page.GetByText("Đã ghi 2 hồ sơ.")).ToBeVisibleAsync();

        ILocator Row(string name) => page.Locator("tr:not(.below)", new() { HasText = name });
        ILocator NumberOf(string name) => Row(name).Locator("input[type=text], input:not([type])").First;
        ILocator DetailsRow(string name) => page.Locator("tr.below", new() { HasText = name });
    }
}
