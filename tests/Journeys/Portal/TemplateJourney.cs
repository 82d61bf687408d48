using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>An administrator edits a paper's template in place and inserts a field.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class TemplateJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task A_template_is_edited_previewed_and_saved_with_a_start_date()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), 1280);
        var page = (await official.SignInAsync(Accounts.Administrator)).Page;
        await page.GotoAsync("/rules?kind=template");
        await page.GetByRole(AriaRole.Link, new() { Name = "Công văn về việc không kết nạp" }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Nhập nội dung mới" }).ClickAsync();

        var paper = page.GetByRole(AriaRole.Textbox, new() { Name = "Nội dung mẫu" });
        await Assertions.Expect(paper).ToContainTextAsync("Kính gửi: Tổ chức của hồ sơ");
        await Assertions.Expect(paper).ToContainTextAsync("và Các cấp ủy giữa tổ chức này và nơi ban hành");
        // text typed after a click on a field goes after that field
        await paper.GetByText("Sau khi dừng hồ sơ").ClickAsync();
        await page.Keyboard.TypeAsync(" (nếu có)");
        await Assertions.Expect(paper).ToContainTextAsync("Sau khi dừng hồ sơ (nếu có). Hồ sơ được lưu");
        await page.Keyboard.PressAsync("End");
        await page.Keyboard.TypeAsync(" Theo nghị quyết số ");
        await page.GetByLabel("Tìm trường").FillAsync("so nghi quyet cua chi bo");
        await page.GetByRole(
                AriaRole.Button,
                new() { Name = "Chèn Số Nghị quyết của chi bộ đề nghị kết nạp đảng viên" }
            )
            .ClickAsync();
        await official.PressAsync("Xem văn bản");
        var example = page.GetByRole(AriaRole.Article, new() { Name = "Văn bản xem thử" });
        // no scenario supplies example values for this paper, so the fields show their names
        await Assertions
            .Expect(example)
            .ToContainTextAsync("Theo nghị quyết số [Số Nghị quyết của chi bộ đề nghị kết nạp đảng viên]");

        await page.GetByLabel("Từ ngày").FillAsync("01/01/2030");
        await page.GetByLabel("Lý do thay đổi").FillAsync("Ghi rõ số nghị quyết");
        await official.PressAsync("Xem trước hồ sơ, thời hạn bị ảnh hưởng");
        await official.PressAsync("Xác nhận, ghi nội dung mới");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã ghi.");
        await Assertions.Expect(page.Locator("main table").First).ToContainTextAsync("từ 01/01/2030");
    }
}
