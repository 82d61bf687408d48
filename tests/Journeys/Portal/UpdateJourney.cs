using System.IO.Compression;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>The morning after an upgrade, in an office that has its own step in the admission.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class UpdateJourney(Browser browser)
{
    [Fact]
    public async Task The_administrator_merges_the_update_and_moves_the_running_cases()
    {
        using var folder = new TemporaryFolder();
        await using var app = await StartUpgradedAsync(folder.File("office.db"));
        var official = await (await Official.CreateAsync(browser, app.Url)).SignInAsync(Accounts.Administrator);
        var page = official.Page;

        await page.GotoAsync("/");
        await page.Locator("li", new() { HasText = "Bản cập nhật của hệ thống đang chờ" })
            .GetByRole(AriaRole.Link)
            .ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Kết nạp đảng viên", Exact = true }).WaitForAsync();
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Kết nạp đảng viên", Exact = true }).ClickAsync();

        // the conflict is left open on purpose
        await official.PressAsync("Tiếp tục công bố");
        await Assertions.Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Công văn không kết nạp");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Thẩm định lần hai");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Của đơn vị: 7 ngày làm việc").CheckAsync();
        await official.PressAsync("Tiếp tục công bố");

        await page.GetByLabel("Lý do", new() { Exact = true }).FillAsync("Ghép bản cập nhật");
        await page.GetByLabel("Tôi đã xem thay đổi").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Công bố", Exact = true }).ClickAsync();
        await page.GetByRole(AriaRole.Heading, new() { Name = "Đang chờ người thứ hai duyệt" }).WaitForAsync();
        await official.ApproveAsAsync();
        await official.SignInAsync(Accounts.Administrator);

        await page.GotoAsync("/administration/updates");
        await page.Locator("#p-recognition").CheckAsync();
        await page.GetByLabel("Lý do", new() { Exact = true }).FillAsync("Theo bản đã sửa");
        await official.PressAsync("Chuyển sang bản đã sửa");
        await Assertions
            .Expect(page.Locator(".note", new() { HasText = "Công nhận đảng viên" }))
            .ToContainTextAsync("đã chuyển 7 hồ sơ");
        await page.ShouldSuitAllWidthsAsync();

        await page.GetByRole(AriaRole.Button, new() { Name = "Hoàn tác: Công nhận đảng viên" }).ClickAsync();
        await Assertions
            .Expect(page.Locator(".note", new() { HasText = "Công nhận đảng viên" }))
            .ToContainTextAsync("7 hồ sơ đã trở lại bản cũ");
    }

    private static async Task<AppHost> StartUpgradedAsync(string database)
    {
        var fixture = Path.Combine(Repository.Root, "tests", "Fixtures", "own-admission", "sqlite.db.gz");
        await using (var packed = new GZipStream(File.OpenRead(fixture), CompressionMode.Decompress))
        await using (var file = File.Create(database))
            await packed.CopyToAsync(file);
        return await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Database:Sqlite"] = database }
        );
    }
}
