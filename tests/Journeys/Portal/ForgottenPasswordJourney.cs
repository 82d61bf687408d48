using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Portal;

/// <summary>A cell secretary resets their password on a phone, without an administrator.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class ForgottenPasswordJourney(Browser browser, ITestOutputHelper output)
{
    private const int MostTaps = 8;
    private const string NewPassword = "một câu dài mà tôi nhớ";

    [Fact]
    public async Task A_secretary_resets_a_forgotten_password_in_eight_taps()
    {
        await using var smtp = await SmtpPeer.StartAsync();
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?>(smtp.Settings()) { ["Demo:Enabled"] = "true" }
        );
        await RegisterEmailAsync(app, smtp);
        var page = await browser.NewPageAsync(app.Url, 360);
        await page.GotoAsync("/sign-in");
        var taps = 0;

        await TapAsync(page.GetByRole(AriaRole.Link, new() { Name = "Quên mật khẩu" }));
        await TypeAsync("Tên đăng nhập", Accounts.CellSecretary);
        await TapAsync(page.GetByRole(AriaRole.Button, new() { Name = "Gửi mã cho tôi" }));
        await TypeAsync("Mã 8 số", await CodeAsync(smtp, count: 2));
        await page.ShouldSuitAllWidthsAsync();
        await TypeAsync("Mật khẩu mới", NewPassword);
        await TypeAsync("Nhập lại mật khẩu mới", NewPassword);
        await TapAsync(page.GetByRole(AriaRole.Button, new() { Name = "Đặt mật khẩu" }));

        await Expect(page).ToHaveURLAsync(new Regex(@"/organisations/\d+$"));
        output.WriteLine($"{taps} taps");
        taps.ShouldBeLessThanOrEqualTo(MostTaps);
        await page.GotoAsync("/work");
        await page.GetByRole(AriaRole.Link, new() { Name = "Cách mở" }).ClickAsync();
        await Expect(page.Locator("#confirmation-code")).ToHaveTextAsync(new Regex(@"^\d{6}$"));
        await page.ShouldSuitAllWidthsAsync();

        async Task TapAsync(ILocator target)
        {
            taps++;
            await target.ClickAsync();
        }

        async Task TypeAsync(string label, string text)
        {
            await TapAsync(page.GetByLabel(label, new() { Exact = true }));
            await page.Keyboard.InsertTextAsync(text);
        }
    }

    private static async Task<string> CodeAsync(SmtpPeer smtp, int count) =>
        Regex.Match((await smtp.MailsAsync(count))[^1].Text, @"\d{8}").Value;

    private async Task RegisterEmailAsync(AppHost app, SmtpPeer smtp)
    {
        var secretary = await Official.CreateAsync(browser, app.Url, 360);
        await secretary.SignInAsync(Accounts.CellSecretary);
        var page = secretary.Page;
        await page.GotoAsync("/work");
        await page.GetByRole(AriaRole.Link, new() { Name = "Ghi nơi nhận mã" }).ClickAsync();
        await page.GetByLabel("Địa chỉ thư điện tử").FillAsync("bithu@example.org");
        await page.GetByLabel("Mật khẩu hiện tại").FillAsync("demo");
        await page.ShouldSuitAllWidthsAsync();
        await secretary.PressAsync("Gửi mã để xác nhận");
        await page.GetByLabel("Mã 8 số").FillAsync(await CodeAsync(smtp, count: 1));
        await secretary.PressAsync("Xác nhận");
        await Expect(page.Locator(".note.done")).ToContainTextAsync("Đã ghi nơi nhận mã");
    }
}
