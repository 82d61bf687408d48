using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>An administrator sees the admission as a whole, tries it, and changes it together with its decision.</summary>
[Trait("needs", "browser")]
public sealed class OneDraftJourney(Browser browser, DemoApp demo) : IClassFixture<DemoApp>
{
    [Fact]
    public async Task A_field_is_added_printed_published_and_taken_back_in_twenty_clicks()
    {
        var drawer = await Drawer.AtAsync(browser, await demo.UrlAsync());
        var page = drawer.Page;
        var effort = new Effort();
        var hand = new Newcomer(page, effort);
        await page.GotoAsync("/designer/admission");

        await hand.PressAsync(drawer.Step("decision"));
        await hand.PressAsync(page.Locator(".section-title").GetByText("Biểu mẫu", new() { Exact = true }));
        await hand.PressAsync("Thêm trường");
        await hand.FillAsync("Tên trường", "Nơi làm lễ");
        await hand.PressAsync(page.GetByLabel("Bắt buộc", new() { Exact = true }));
        await Assertions.Expect(page.Locator(".official-page")).ToContainTextAsync("Nơi làm lễ (không bắt buộc)");
        await hand.PressAsync(page.Locator(".paper-button").First);
        await hand.PressAsync(page.Locator(".passages textarea", new() { HasText = "Điều 2." }));
        await page.Keyboard.PressAsync("Control+End");
        await page.Keyboard.TypeAsync(" Lễ tại [Nơi]");
        await Assertions.Expect(page.Locator(".paper-side")).ToContainTextAsync("không có trường [Nơi]");
        await drawer.KeysAsync([.. Enumerable.Repeat("Backspace", "[Nơi]".Length)]);
        await hand.PressAsync("Chèn trường", page.Locator(".passage-tools"));
        await page.Keyboard.TypeAsync("nơi làm lễ");
        await hand.PressAsync(page.Locator("dialog dialog").GetByText("Nơi làm lễ"));
        await Assertions.Expect(page.Locator(".paper")).ToContainTextAsync("Điều lệ Đảng. Lễ tại [Nơi làm lễ]");
        await page.ShouldSuitBothWidthsAsync();
        await hand.PressAsync("Xong", page.Locator("dialog"));
        await drawer.SavedAsync();

        await hand.PressAsync("Công bố");
        await Assertions.Expect(page.Locator(".changes").First).ToContainTextAsync("Lễ tại [Nơi làm lễ]");
        await hand.FillAsync("Lý do", "Ghi nơi làm lễ");
        await hand.TickAsync("Tôi đã xem thay đổi");
        await hand.PressAsync(page.Locator("form button[type=submit]"));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố");
        (await InForceAsync()).ShouldContain("\"html\"");
        await hand.PressAsync("Thu hồi công bố");
        await Assertions.Expect(page.Locator(".changes").First).ToContainTextAsync("Lễ tại [Nơi làm lễ]");

        (await InForceAsync()).ShouldNotContain("\"html\"");
        (effort.Clicks + effort.Entries).ShouldBeLessThanOrEqualTo(20);

        async Task<string> InForceAsync()
        {
            const string Published =
                "/elsa/api/workflow-definitions/by-definition-id/admission?versionOptions=Published";
            return await (await page.Context.APIRequest.GetAsync(Published)).TextAsync();
        }
    }

    [Fact]
    public async Task The_largest_drawing_fits_one_screen_and_a_trial_runs_to_a_chosen_step()
    {
        var drawer = await Drawer.AtAsync(browser, await demo.UrlAsync());
        var page = drawer.Page;
        var hand = new Newcomer(page, new());
        await page.SetViewportSizeAsync(1280, 800);
        // the journeys' own font is far wider than that of Windows, Android or a Mac
        await page.AddInitScriptAsync(
            """document.onreadystatechange = () => document.documentElement.style.setProperty('--text', '"Noto Sans"')"""
        );
        foreach (var language in new[] { "en", "vi" })
        {
            await drawer.OpenAsync($"admission?lang={language}");
            await Assertions.Expect(page.Locator("html")).ToHaveAttributeAsync("lang", language);
            await Assertions.Expect(drawer.Step("admitted").Locator(".card-name")).ToHaveCSSAsync("font-size", "12px");
            await Assertions.Expect(page.Locator(".canvas-sheet")).ToBeInViewportAsync(new() { Ratio = 1 });
            (await drawer.Arrows.CountAsync()).ShouldBeGreaterThanOrEqualTo(await drawer.Cards.CountAsync() - 1);
        }

        await hand.PressAsync("Chạy thử");
        await page.GetByLabel("Bước cần đến").SelectOptionAsync("ceremony");
        await hand.PressAsync("Chạy đến bước này");
        await Assertions
            .Expect(page.Locator(".work").First)
            .ToContainTextAsync("lễ kết nạp", new() { IgnoreCase = true });
    }
}
