using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Changes a vote threshold from a date far enough ahead not to affect other journeys.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class RulesJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task A_rule_change_needs_a_reason_and_is_previewed_saved_and_audited()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), 1280);
        var page = (await official.SignInAsync(Accounts.Administrator)).Page;
        var menu = page.GetByRole(AriaRole.Navigation, new() { Name = "Chính" });
        await menu.GetByRole(AriaRole.Link, new() { Name = "Quản trị" }).ClickAsync();
        await page.Locator("main a.whole[href='/rules']").ClickAsync();
        await page.GetByLabel("Tìm theo nội dung, số văn bản").FillAsync("ket nap it nhat 2/3");
        await official.PressAsync("Lọc");
        await page.GetByRole(
                AriaRole.Link,
                new() { Name = "Kết nạp: ít nhất 2/3 đảng viên chính thức của chi bộ tán thành" }
            )
            .ClickAsync();
        await page.WaitUntilLoadedAsync();
        var rule = page.Url;
        await page.GetByRole(AriaRole.Link, new() { Name = "Nhập nội dung mới" }).ClickAsync();

        await page.GetByLabel("Số phần", new() { Exact = true }).FillAsync("3");
        await page.GetByLabel("Trên tổng số phần").FillAsync("4");
        await page.GetByLabel("Từ ngày").FillAsync("01/01/2030");
        await page.GetByLabel("Đã đọc văn bản").CheckAsync();
        await page.GetByLabel("Loại văn bản").FillAsync("Quy định");
        await page.GetByLabel("Cơ quan ban hành").FillAsync("Ban Chấp hành Trung ương");
        await page.GetByLabel("Số văn bản").FillAsync("300-QĐ/TW");
        await page.GetByLabel("Ngày văn bản").FillAsync("02/01/2026");
        await official.PressAsync("Xem trước hồ sơ, thời hạn bị ảnh hưởng");
        await Assertions.Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Đề nghị ghi rõ lý do.");

        await page.GetByLabel("Lý do thay đổi").FillAsync("Văn bản mới");
        await official.PressAsync("Xem trước hồ sơ, thời hạn bị ảnh hưởng");
        var preview = page.GetByRole(AriaRole.Region, new() { Name = "Nếu xác nhận" });
        await Assertions
            .Expect(preview)
            .ToContainTextAsync("Kết nạp: ít nhất 3/4 đảng viên chính thức của chi bộ tán thành");
        await Assertions.Expect(preview).ToContainTextAsync("hồ sơ đang chạy");
        await official.PressAsync("Xác nhận, ghi nội dung mới");

        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("chưa có hiệu lực");
        await official.ApproveAsAsync();
        await official.SignInAsync(Accounts.Administrator);
        await page.GotoAsync(rule);
        var first = page.Locator("main table").First.Locator("tbody tr").First;
        await Assertions.Expect(first).ToContainTextAsync("từ 01/01/2030");
        await Assertions.Expect(first).ToContainTextAsync("300-QĐ/TW");
        await page.GotoAsync("/administration/protocol");
        await Assertions
            .Expect(page.Locator("main table").First)
            .ToContainTextAsync("Giá trị quy định, nội dung mới từ 01/01/2030: Kết nạp: ít nhất 3/4");
    }
}
