using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Works through a long inbox, on a desktop with JavaScript and on a phone without it.</summary>
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed class InboxJourney(Browser browser)
{
    [Fact]
    public async Task A_secretary_with_45_cases_searches_the_inbox_and_completes_and_hands_over_tasks_in_bulk()
    {
        await using var demo = await DemoApp.StartAsync();
        await SeedAsync(demo.Url);
        await WorkAsync(await Official.CreateAsync(browser, demo.Url), "0001", "0002", hasJavaScript: true);
        await WorkAsync(await Official.CreateAsync(browser, demo.Url, 360, javaScript: false), "0003", "0004");
    }

    private static async Task WorkAsync(
        Official official,
        string withPaper,
        string withoutPaper,
        bool hasJavaScript = false
    )
    {
        var page = official.Page;
        await official.SignInAsync(Accounts.CellSecretary);
        await page.GotoAsync("/work");
        await page.ShouldFitItsWidthAsync();
        if (page.ViewportSize!.Width == 360)
        {
            var first = (await page.Locator(".task").First.BoundingBoxAsync())!;
            (first.Y + first.Height).ShouldBeLessThan(580, "work stands above the bar of a screen of 640 px");
        }
        await page.GetByText("Tìm, lọc, sắp xếp").ClickAsync();
        await page.GetByRole(AriaRole.Searchbox, new() { Name = "Tìm trong danh sách này" })
            .FillAsync($"ngo van mau {withPaper}");
        await page.Locator("main form.filters button").ClickAsync();
        await Assertions.Expect(page.Locator(".task")).ToHaveCountAsync(1);
        page.Url.ShouldNotContain(withPaper, Case.Sensitive, "no name in an address");
        await page.GetByRole(AriaRole.Link, new() { Name = "Bỏ lọc" }).First.ClickAsync();

        // the same step of two cases: one has its paper, the other has not
        await page.GetByRole(AriaRole.Link, new() { Name = "Chọn nhiều việc" }).ClickAsync();
        foreach (var applicant in (string[])[withPaper, withoutPaper])
            await page.GetByRole(AriaRole.Checkbox, new() { Name = $"{applicant}, Nhận đơn xin vào Đảng" })
                .CheckAsync();
        await official.PressAsync("Làm cùng lúc");
        await CheckPageAsync(page, hasJavaScript);
        await page.GetByLabel("Ngày ghi trên đơn").FillAsync("05/01/2026");
        // nobody must say whether it is handwritten: 06-HD/TW, 3.2
        await page.GetByRole(AriaRole.Checkbox, new() { Name = withPaper }).CheckAsync();
        await official.PressAsync("Ghi 2 hồ sơ");
        await Assertions.Expect(page.GetByText("Đã ghi 1 hồ sơ.")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync($"{withoutPaper}: 1-KNĐ");
        await page.ReloadAsync();
        (await page.GetByLabel("Ngày ghi trên đơn").InputValueAsync()).ShouldBe(
            "05/01/2026",
            "what was typed for the bad row is kept"
        );
        await page.GetByRole(AriaRole.Checkbox, new() { Name = withoutPaper }).CheckAsync();
        await official.PressAsync("Ghi 1 hồ sơ còn lại");
        await Assertions.Expect(page.GetByText("Đã ghi 2 hồ sơ.")).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Về Việc của tôi" }).ClickAsync();

        // a whole group goes to the deputy and comes back
        await page.GetByRole(AriaRole.Link, new() { NameRegex = new("Chọn cả .*Lập hồ sơ") }).ClickAsync();
        await official.PressAsync("Giao cho người khác");
        await page.GetByRole(AriaRole.Link, new() { NameRegex = new("phó bí thư chi bộ") }).ClickAsync();
        await CheckPageAsync(page, hasJavaScript);
        await page.GetByLabel("Lý do").FillAsync("Tôi đi công tác");
        await page.Locator("main form button.main").ClickAsync();
        await Assertions.Expect(page.Locator(".note.done")).ToContainTextAsync("Đã giao");
        await page.GetByRole(AriaRole.Button, new() { NameRegex = new("Lấy lại") }).ClickAsync();
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { NameRegex = new("Lập hồ sơ đề nghị") }))
            .ToBeVisibleAsync();
    }

    /// <param name="hasJavaScript">the accessibility check needs JavaScript</param>
    private static async Task CheckPageAsync(IPage page, bool hasJavaScript)
    {
        await page.ShouldFitItsWidthAsync();
        if (hasJavaScript)
            await page.ShouldBeAccessibleAsync();
    }

    /// <summary>45 admissions of the cell; the first ten wait for their application.</summary>
    private static async Task SeedAsync(string url)
    {
        using var http = new HttpClient { BaseAddress = new Uri(url) };
        async Task<JsonElement> SendAsync(string path, object body)
        {
            var response = await http.PostAsJsonAsync(path, body);
            response.IsSuccessStatusCode.ShouldBeTrue(await response.Content.ReadAsStringAsync());
            return await response.Content.ReadFromJsonAsync<JsonElement>();
        }
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            (await SendAsync("/api/sign-in", new { userName = Accounts.CellSecretary, password = "demo" }))
                .GetProperty("accessToken")
                .GetString()
        );
        var cell = (await http.GetFromJsonAsync<JsonElement>("/api/me"))
            .GetProperty("posts")[0]
            .GetProperty("organisation")
            .GetProperty("id")
            .GetInt32();
        for (var i = 1; i <= 45; i++)
        {
            var opened = await SendAsync(
                "/api/cases",
                new
                {
                    procedure = "admission",
                    organisation = cell,
                    subject = new
                    {
                        kind = "applicant",
                        name = $"Ngô Văn Mẫu {i:0000}",
                        birthDate = "1996-03-10",
                    },
                    data = new { },
                }
            );
            if (i > 10)
                continue;
            var item = await http.GetFromJsonAsync<JsonElement>(
                $"/api/work-items/{opened.GetProperty("openWorkItems")[0].GetProperty("id").GetString()}"
            );
            var data = new JsonObject();
            foreach (var field in item.GetProperty("form").GetProperty("fields").EnumerateArray())
                if (
                    field.TryGetProperty("example", out var example)
                    && example.ValueKind != JsonValueKind.Null
                    && !field.GetProperty("readOnly").GetBoolean()
                )
                    data[field.GetProperty("id").GetString()!] = JsonNode.Parse(example.GetRawText());
            await SendAsync(
                $"/api/work-items/{item.GetProperty("id").GetString()}/complete",
                new
                {
                    version = item.GetProperty("version").GetInt32(),
                    outcome = "accept",
                    data,
                    dossier = item.GetProperty("dossier")
                        .EnumerateArray()
                        .ToDictionary(line => line.GetProperty("code").GetString()!, _ => new { state = "checked" }),
                }
            );
        }
    }
}
