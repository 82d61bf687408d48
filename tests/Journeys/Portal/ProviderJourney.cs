using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Signing in with the office's account, at a real identity provider.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class ProviderJourney(Browser browser)
{
    [Fact]
    public async Task A_linked_office_account_survives_key_rotation_and_signs_out_at_the_provider_too()
    {
        var port = Repository.FreePort();
        await using var provider = await OidcPeer.StartAsync($"http://127.0.0.1:{port}/sign-in/callback");
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?>(provider.Settings) { ["Demo:Enabled"] = "true" },
            port
        );
        var page = await browser.NewPageAsync(app.Url);

        // the first sign-in asks which local account to link
        await page.GotoAsync("/cases");
        await page.GetByRole(AriaRole.Link, new() { Name = "Đăng nhập bằng tài khoản cơ quan" }).ClickAsync();
        await SignInAtProviderAsync();
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Lần đầu đăng nhập bằng tài khoản cơ quan" }))
            .ToBeVisibleAsync();
        await page.ShouldBeAccessibleAsync();
        await page.ShouldFitItsWidthAsync();
        await page.GetByLabel("Tên đăng nhập").FillAsync(Accounts.CellSecretary);
        await page.GetByLabel("Mật khẩu").FillAsync("demo");
        await page.GetByRole(AriaRole.Button, new() { Name = "Gắn tài khoản và vào làm việc" }).ClickAsync();
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/cases$"));

        await SignOutAsync();
        await page.ShouldBeAccessibleAsync();

        // the provider has new keys, and has forgotten who was signed in
        await provider.ChangeKeysAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Đăng nhập lại" }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Đăng nhập bằng tài khoản cơ quan" }).ClickAsync();
        await SignInAtProviderAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Cần làm trước" })).ToBeVisibleAsync();

        // an administrator sees the link and undoes it; the session ends with it
        var administrator = await (await Official.CreateAsync(browser, app.Url)).SignInAsync(Accounts.Administrator);
        await administrator.Page.GotoAsync(
            $"/administration/users/{await page.Locator("main").GetAttributeAsync("data-person")}"
        );
        await Assertions.Expect(administrator.Page.GetByRole(AriaRole.Main)).ToContainTextAsync(OidcPeer.First);
        await administrator.Page.GetByRole(AriaRole.Link, new() { Name = "Bỏ gắn hệ thống đăng nhập" }).ClickAsync();
        await administrator.Page.GetByRole(AriaRole.Button, new() { Name = "Tiếp tục" }).ClickAsync();
        await administrator.Page.GetByRole(AriaRole.Button, new() { Name = "Bỏ gắn" }).ClickAsync();
        await Assertions.Expect(administrator.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã bỏ gắn.");
        await page.GotoAsync("/cases");
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/sign-in"));

        async Task SignInAtProviderAsync()
        {
            await page.Locator("input[name=login]").FillAsync(OidcPeer.First);
            await page.Locator("input[name=password]").FillAsync("x");
            await page.Locator("button[type=submit]").ClickAsync();
        }

        async Task SignOutAsync()
        {
            await page.Locator(".who summary").ClickAsync();
            await page.GetByRole(AriaRole.Button, new() { Name = "Đăng xuất", Exact = true }).First.ClickAsync();
            // the provider asks on a page of its own
            await page.Locator("button[value=yes]").ClickAsync();
            await Assertions
                .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Đồng chí đã đăng xuất" }))
                .ToBeVisibleAsync();
        }
    }
}
