using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>The block of docs/reference/server/installation.md in a real nginx, with HTTPS on a port that is not the usual one.</summary>
[Trait("needs", "chromium")]
[Trait("group", "server")]
public sealed class NginxJourney(Browser browser)
{
    [Fact]
    public async Task Somebody_with_a_long_id_token_signs_in_and_out_and_the_port_is_kept()
    {
        var port = Repository.FreePort();
        var publicUrl = $"https://127.0.0.1:{port}";
        using var certificates = new TestCertificates("localhost");
        await using var provider = await OidcPeer.StartAsync($"{publicUrl}/sign-in/callback");
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?>(provider.Settings) { ["Demo:Enabled"] = "true" }
        );
        await using var nginx = await ProxyPeer.NginxAsync(port, DocumentedBlock(app.Url), certificates);
        var page = await browser.NewPageAsync(publicUrl);

        await page.GotoAsync("/cases");
        await page.GetByRole(AriaRole.Link, new() { Name = "Đăng nhập bằng tài khoản cơ quan" }).ClickAsync();
        await page.Locator("input[name=login]").FillAsync(OidcPeer.InManyGroups);
        await page.Locator("input[name=password]").FillAsync("x");
        await page.Locator("button[type=submit]").ClickAsync();
        await page.GetByLabel("Tên đăng nhập").FillAsync(Accounts.CellSecretary);
        await page.GetByLabel("Mật khẩu").FillAsync("demo");
        await page.GetByRole(AriaRole.Button, new() { Name = "Gắn tài khoản và vào làm việc" }).ClickAsync();
        await Assertions.Expect(page).ToHaveURLAsync($"{publicUrl}/cases");

        await page.Locator(".who summary").ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Đăng xuất", Exact = true }).First.ClickAsync();
        await page.Locator("button[value=yes]").WaitForAsync();
        page.Url.ShouldMatch("id_token_hint=[^&]{3000}");
        await page.Locator("button[value=yes]").ClickAsync();
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Đồng chí đã đăng xuất" }))
            .ToBeVisibleAsync();
        page.Url.ShouldStartWith(publicUrl);
    }

    private static string DocumentedBlock(string host)
    {
        const string documentedHost = "http://localhost:5080";
        var manual = File.ReadAllText(Path.Combine(Repository.Root, "docs", "reference", "server", "installation.md"));
        var block = manual.Split("```nginx")[1].Split("```")[0];
        block.ShouldContain(documentedHost);
        return block.Replace(documentedHost, host);
    }
}
