using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Portal;

/// <summary>Chromium's virtual authenticator plays the phone's screen lock.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class PasskeyJourney(Browser browser)
{
    [Fact]
    public async Task A_passkey_is_added_signs_its_owner_in_once_for_each_challenge_and_can_be_removed()
    {
        await using var app = await DemoApp.StartAsync();
        // a passkey belongs to a domain name
        var official = await Official.CreateAsync(browser, app.Url.Replace("127.0.0.1", "localhost"), Widths.Phone);
        var page = official.Page;
        await AddAuthenticatorAsync(page);
        await official.SignInAsync(Accounts.CellSecretary);

        await page.GotoAsync("/account/second-factor");
        await page.GetByText("Tạo khóa truy cập trên máy này").ClickAsync();
        await Expect(page.Locator("main")).ToContainTextAsync("Đã thêm khóa truy cập");
        await page.ShouldSuitAllWidthsAsync();

        var signIn = await page.RunAndWaitForRequestAsync(
            () => UsePasskeyAsync(page),
            request => request.Method == "POST"
        );
        await Expect(page).ToHaveURLAsync(new Regex(@"/account\?open=sessions$"));
        await Expect(page.Locator("main")).ToContainTextAsync("Máy riêng, nhớ đến");
        var replayed = await page.APIRequest.FetchAsync(signIn, new() { MaxRedirects = 0 });
        replayed.Status.ShouldNotBe(302);

        await page.GotoAsync("/account/second-factor");
        await official.PressAsync("Bỏ khóa này");
        await UsePasskeyAsync(page);
        await Expect(page.Locator(".errors")).ToContainTextAsync("Khóa truy cập này không dùng được");
    }

    private static async Task UsePasskeyAsync(IPage page)
    {
        await page.Context.ClearCookiesAsync();
        await page.GotoAsync("/account?open=sessions");
        await page.GetByLabel("Máy của riêng tôi").CheckAsync();
        await page.GetByText("Dùng vân tay, khuôn mặt").ClickAsync();
    }

    internal static async Task AddAuthenticatorAsync(IPage page)
    {
        var chromium = await page.Context.NewCDPSessionAsync(page);
        var options = new
        {
            protocol = "ctap2",
            transport = "internal",
            hasResidentKey = true,
            hasUserVerification = true,
            isUserVerified = true,
        };
        await chromium.SendAsync("WebAuthn.enable");
        await chromium.SendAsync("WebAuthn.addVirtualAuthenticator", new() { ["options"] = options });
    }
}
