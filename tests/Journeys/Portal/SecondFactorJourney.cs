using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Portal;

/// <summary>An administrator sets up an authenticator app. oathtool plays the phone.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class SecondFactorJourney(Browser browser)
{
    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_second_factor_is_set_up_used_and_recovered(int width)
    {
        await using var app = await DemoApp.StartAsync();
        var office = await Official.CreateAsync(browser, app.Url, width);
        await office.SignInAsync(Accounts.Administrator);
        await office.Page.GotoAsync("/account");
        await office.Page.GetByRole(AriaRole.Link, new() { Name = "Xác thực hai bước" }).ClickAsync();
        var (key, recoveryCodes) = await SetUpAsync(office);

        // At home, the password alone is not enough. The present code was used for setting up, so the next one is typed.
        var home = await Official.CreateAsync(browser, app.Url, width);
        await GivePasswordAsync(home);
        await GiveCodeAsync(home, "12345");
        await Expect(home.Page.Locator(".errors")).ToContainTextAsync("Mã không đúng");
        await home.Page.ShouldSuitAllWidthsAsync();
        await GiveCodeAsync(home, await Oathtool.CodeAsync(key, Now.AddSeconds(30)));
        await Expect(home.Page).ToHaveURLAsync(new Regex("/account$"));
        await Expect(home.Page.Locator("main")).ToContainTextAsync("Lần đăng nhập trước");
        await home.Page.ShouldSuitAllWidthsAsync();

        // The browser in the office is still signed in, and is signed out from here.
        await home.Page.Locator("#sessions > summary").ClickAsync();
        await Expect(home.Page.Locator("main")).ToContainTextAsync("đúng mật khẩu, sai mã xác thực");
        await home.Page.ShouldSuitAllWidthsAsync();
        await home.PressAsync("Đăng xuất nơi này");

        // The phone is lost. A recovery code leads to setting up a new one.
        await GivePasswordAsync(office);
        await GiveCodeAsync(office, recoveryCodes[0]);
        await Expect(office.Page.Locator("main")).ToContainTextAsync("còn 9 mã dự phòng");
        await office.Page.GetByText("Cài lại: đổi điện thoại").ClickAsync();
        var (newKey, _) = await SetUpAsync(office);

        await GivePasswordAsync(home);
        await GiveCodeAsync(home, recoveryCodes[1]);
        await Expect(home.Page.Locator(".errors")).ToContainTextAsync("Mã không đúng");
        await GiveCodeAsync(home, await Oathtool.CodeAsync(newKey, Now.AddSeconds(30)));
        await Expect(home.Page).ToHaveURLAsync(new Regex("/account$"));
    }

    private static async Task<(string Key, IReadOnlyList<string> RecoveryCodes)> SetUpAsync(Official official)
    {
        var page = official.Page;
        await Expect(page.Locator("#recovery-codes code")).ToHaveCountAsync(10);
        var recoveryCodes = await page.Locator("#recovery-codes code").AllInnerTextsAsync();
        var key = await page.Locator("#authenticator-key").InnerTextAsync();
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Mã 6 số").FillAsync(await Oathtool.CodeAsync(key, Now));
        await official.PressAsync("Bật xác thực hai bước");
        await Expect(page.Locator("main")).ToContainTextAsync("Đã cài ứng dụng");
        return (key, recoveryCodes);
    }

    /// <summary>In a browser that is signed out, the account's page leads to the sign-in.</summary>
    private static async Task GivePasswordAsync(Official official)
    {
        await official.Page.GotoAsync("/account");
        await official.Page.GetByLabel("Tên đăng nhập").FillAsync(Accounts.Administrator);
        await official.Page.GetByLabel("Mật khẩu").FillAsync("demo");
        await official.PressAsync("Đăng nhập");
    }

    private static async Task GiveCodeAsync(Official official, string code)
    {
        await official.Page.GetByRole(AriaRole.Textbox, new() { Name = "Mã xác thực" }).FillAsync(code);
        await official.PressAsync("Đăng nhập");
    }
}
