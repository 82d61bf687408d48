using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>An administrator views and simulates the admission, and edits a form and its paper in one draft.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class OneDraftJourney(Browser browser, DemoApp demo) : IClassFixture<DemoApp>
{
    [Fact]
    public async Task A_field_is_added_to_a_form_and_its_paper_then_published_and_unpublished_in_20_clicks()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await demo.UrlAsync());
        var page = designer.Page;
        var effort = new Effort();
        var user = new CountingUser(page, effort);
        await page.GotoAsync("/designer/admission");

        await user.PressAsync(designer.Step("decision"));
        await user.PressAsync(page.Locator(".section-title").GetByText("Biểu mẫu", new() { Exact = true }));
        await user.PressAsync("Thêm trường");
        await user.FillAsync("Tên trường", "Nơi làm lễ");
        await user.PressAsync(page.GetByLabel("Bắt buộc", new() { Exact = true }));
        await Assertions.Expect(page.Locator(".official-page")).ToContainTextAsync("Nơi làm lễ (không bắt buộc)");
        await user.PressAsync(page.Locator(".paper-button").First);
        await user.PressAsync(page.Locator(".passages textarea", new() { HasText = "Điều 2." }));
        await page.Keyboard.PressAsync("Control+End");
        await page.Keyboard.TypeAsync(" Lễ tại [Nơi]");
        await Assertions.Expect(page.Locator(".paper-side")).ToContainTextAsync("không có trường [Nơi]");
        await designer.PressKeysAsync([.. Enumerable.Repeat("Backspace", "[Nơi]".Length)]);
        await user.PressAsync("Chèn trường", page.Locator(".passage-tools"));
        await page.Keyboard.TypeAsync("nơi làm lễ");
        await user.PressAsync(page.Locator("dialog dialog").GetByText("Nơi làm lễ"));
        await Assertions.Expect(page.Locator(".paper")).ToContainTextAsync("Điều lệ Đảng. Lễ tại [Nơi làm lễ]");
        await page.ShouldSuitAllWidthsAsync();
        await user.PressAsync("Xong", page.Locator("dialog"));
        await designer.WaitUntilSavedAsync();

        await user.PressAsync("Công bố");
        await Assertions.Expect(page.Locator(".changes").First).ToContainTextAsync("Lễ tại [Nơi làm lễ]");
        await user.FillAsync("Lý do", "Ghi nơi làm lễ");
        await user.TickAsync("Tôi đã xem thay đổi");
        await user.PressAsync(page.Locator("form button[type=submit]"));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố");
        (await PublishedJsonAsync()).ShouldContain("\"html\"");
        await user.PressAsync("Thu hồi công bố");
        await Assertions.Expect(page.Locator(".changes").First).ToContainTextAsync("Lễ tại [Nơi làm lễ]");

        (await PublishedJsonAsync()).ShouldNotContain("\"html\"");
        (effort.Clicks + effort.Entries).ShouldBeLessThanOrEqualTo(20);

        async Task<string> PublishedJsonAsync()
        {
            const string Published =
                "/elsa/api/workflow-definitions/by-definition-id/admission?versionOptions=Published";
            return await (await page.Context.APIRequest.GetAsync(Published)).TextAsync();
        }
    }

    [Fact]
    public async Task The_longest_main_path_fits_one_screen_and_the_simulator_runs_to_a_chosen_step()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await demo.UrlAsync());
        var page = designer.Page;
        var user = new CountingUser(page, new());
        // an office has 800 px, and not the demo's bar above them
        const int demoBar = 45;
        await page.SetViewportSizeAsync(1280, 800 + demoBar);
        // the journeys' own font is far wider than that of Windows, Android or a Mac
        await page.AddInitScriptAsync(
            """document.onreadystatechange = () => document.documentElement.style.setProperty('--text', '"Noto Sans"')"""
        );
        foreach (var language in new[] { "en", "vi" })
        {
            await designer.OpenAsync($"admission?lang={language}");
            await Assertions.Expect(page.Locator("html")).ToHaveAttributeAsync("lang", language);
            // the diagram opens enlarged for reading, and one press shows it at its true size
            await page.GetByRole(AriaRole.Button, new() { Name = language == "en" ? "Zoom out" : "Thu nhỏ" })
                .ClickAsync();
            await Assertions.Expect(page.Locator(".canvas-bands")).ToHaveCSSAsync("zoom", "1");
            await Assertions
                .Expect(designer.Step("admitted").Locator(".card-name"))
                .ToHaveCSSAsync("font-size", "12px");
            // the last phase is outside the main path: it has the steps for an applicant who moves (06-HD/TW, 3.9b and c)
            var phases = await page.Locator(".phase-band").AllAsync();
            phases.Count.ShouldBe(7);
            foreach (var phase in phases.SkipLast(1))
                await Assertions.Expect(phase).ToBeInViewportAsync(new() { Ratio = 1 });
            (await designer.Arrows.CountAsync()).ShouldBeGreaterThanOrEqualTo(await designer.Cards.CountAsync() - 1);
        }

        await user.PressAsync("Chạy thử");
        await page.GetByLabel("Bước cần đến").SelectOptionAsync("ceremony");
        await user.PressAsync("Chạy đến bước này");
        await Assertions
            .Expect(page.Locator(".work").First)
            .ToContainTextAsync("lễ kết nạp", new() { IgnoreCase = true });
    }
}
