using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Portal;

/// <summary>A cell secretary gets a slip, and works on their phone without a password.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class SlipJourney(Browser browser)
{
    [Fact]
    public async Task One_tap_leads_from_the_slips_link_to_the_secretarys_tasks()
    {
        await using var app = await DemoApp.StartAsync();
        var link = await PrintSlipAsync(app);
        var page = await browser.NewPageAsync(app.Url, Widths.Phone);
        List<string> referrers = [];
        page.Request += (_, request) => referrers.Add(request.Headers.GetValueOrDefault("referer", ""));

        await page.GotoAsync(link);
        await Expect(page.Locator("h1")).ToContainTextAsync("Tài khoản của đồng chí");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Đăng nhập trên máy này" }).ClickAsync();

        await Expect(page).ToHaveURLAsync(new Regex(@"/organisations/\d+$"));
        await Expect(page.Locator("main a[href^='/work-items/']").First).ToBeVisibleAsync();
        await page.ShouldSuitAllWidthsAsync();
        referrers.ShouldAllBe(referrer => !referrer.Contains("slip="));
        var cookie = (await page.Context.CookiesAsync()).Single(cookie => cookie.Name == "session");
        cookie.Expires.ShouldBeGreaterThan(TimeProvider.System.GetUtcNow().AddDays(70).ToUnixTimeSeconds());
    }

    /// <summary>Returns the link in the QR code of the slip that the approver sees.</summary>
    private async Task<string> PrintSlipAsync(AppHost app)
    {
        var official = await Official.CreateAsync(browser, app.Url, Widths.Phone);
        var page = official.Page;
        await official.SignInAsync(Accounts.CellSecretary);
        var person = await page.EvaluateAsync<int>("async () => (await (await fetch('/api/me')).json()).person");
        await official.SignInAsync(Accounts.Administrator);
        await page.GotoAsync($"/administration/users/{person}/password");
        while (!page.Url.Contains("asked=", StringComparison.Ordinal))
        {
            await page.Locator("main form button.main").ClickAsync();
            await page.WaitUntilLoadedAsync();
        }
        await official.ApproveAsAsync();
        await Expect(page.Locator(".slip img")).ToBeVisibleAsync();
        await page.ShouldSuitAllWidthsAsync();
        return $"/sign-in?slip={person}-{await page.Locator(".slip .secret").InnerTextAsync()}";
    }
}
