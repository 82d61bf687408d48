using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class SignInJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task A_wrong_password_shows_an_error_and_keeps_the_user_name()
    {
        var page = await browser.NewPageAsync(await app.UrlAsync());
        await page.GotoAsync("/work");
        page.Url.ShouldContain("/sign-in?to=%2Fwork");
        await page.GetByLabel("Tên đăng nhập").FillAsync("bithu.thon1");
        await page.GetByLabel("Mật khẩu").FillAsync("sai");
        await page.GetByRole(AriaRole.Button, new() { Name = "Đăng nhập", Exact = true }).ClickAsync();
        await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync("Tên đăng nhập hoặc mật khẩu không đúng.");
        await Assertions
            .Expect(page.GetByRole(AriaRole.Textbox, new() { Name = "Tên đăng nhập" }))
            .ToHaveValueAsync("bithu.thon1");
        await page.ShouldBeAccessibleAsync();
    }

    [Fact]
    public async Task A_demo_account_signs_in_with_one_click_and_without_script()
    {
        var page = await browser.NewPageAsync(await app.UrlAsync(), width: 360, javaScript: false);
        await page.GotoAsync("/sign-in");
        await Assertions
            .Expect(page.Locator(".kinds button strong"))
            .ToHaveTextAsync([
                "Bí thư chi bộ",
                "Cán bộ tổ chức",
                "Phó bí thư thường trực",
                "Văn thư",
                "Bí thư đảng ủy",
                "Quản trị",
            ]);
        await page.GetByRole(AriaRole.Button, new() { Name = "bithu.thon1" }).First.ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Cần làm trước" })).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Somebody_can_sign_in_and_find_the_search_with_the_keyboard_alone()
    {
        var page = await browser.NewPageAsync(await app.UrlAsync());
        await page.GotoAsync("/sign-in");
        await page.Keyboard.PressAsync("Tab");
        await Assertions.Expect(page.GetByRole(AriaRole.Link, new() { Name = "Đến nội dung" })).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("Enter");
        await page.GetByLabel("Tên đăng nhập").FocusAsync();
        await page.Keyboard.TypeAsync("bithu.thon1");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.TypeAsync("demo");
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(page).ToHaveURLAsync(new Regex(@"/organisations/\d+$"));
        // the address changes before the script that listens for the key has run
        await page.WaitUntilLoadedAsync();
        await page.Keyboard.PressAsync("/");
        await Assertions.Expect(page.GetByLabel("Tìm theo tên, số hoặc việc")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task The_language_is_switched_on_any_page_and_stays()
    {
        var official = await (await Official.CreateAsync(browser, await app.UrlAsync())).SignInOnPageAsync(
            Accounts.CellSecretary
        );
        var page = official.Page;
        await page.GotoAsync("/work?box=waiting");
        await page.Locator(".who > summary").ClickAsync();
        await official.PressAsync("English");
        page.Url.ShouldEndWith("/work?box=waiting");
        await Assertions.Expect(page.Locator("html")).ToHaveAttributeAsync("lang", "en");
        await page.GotoAsync("/members");
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Members" })).ToBeVisibleAsync();
        await page.Locator(".who > summary").ClickAsync();
        await official.PressAsync("Tiếng Việt");
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Đảng viên" })).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Unknown_pages_return_404_and_administration_pages_need_permission()
    {
        var official = await (await Official.CreateAsync(browser, await app.UrlAsync())).SignInOnPageAsync(
            Accounts.CellSecretary
        );
        foreach (
            var path in new[]
            {
                "/cases/00000000000000000000000000000001",
                "/work-items/00000000000000000000000000000001-2",
                "/members/999999999",
                "/nowhere",
            }
        )
        {
            var response = await official.Page.GotoAsync(path);
            response!.Status.ShouldBe(404, path);
            await Assertions
                .Expect(official.Page.GetByRole(AriaRole.Heading, new() { Name = "Không tìm thấy trang này" }))
                .ToBeVisibleAsync();
        }
        (await official.Page.GotoAsync("/administration/outbox"))!.Url.ShouldContain("/status/403");
        await Assertions
            .Expect(official.Page.GetByRole(AriaRole.Heading, new() { Name = "Đồng chí không có quyền" }))
            .ToBeVisibleAsync();
    }
}
