using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>
/// The threshold rises from two thirds to three quarters on 12 January 2026. From then on, 14 votes of 20 are too few.
/// </summary>
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed class ThresholdChangeJourney(Browser browser)
{
    [Fact]
    public async Task A_new_vote_threshold_applies_only_to_meetings_from_its_start_date()
    {
        await using var app = await DemoApp.StartAsync();
        var official = await (await Official.CreateAsync(browser, app.Url)).SignInAsync(Accounts.CellSecretary);
        var early = await AdvanceToVoteAsync(official, "Người xin vào Đảng 131");
        var late = await AdvanceToVoteAsync(official, "Người xin vào Đảng 132");

        // find the rule, and enter the new value with its start date and legal basis
        await official.SignInAsync(Accounts.Administrator);
        var page = official.Page;
        await page.GotoAsync("/rules");
        await page.GetByLabel("Tìm theo nội dung, số văn bản").FillAsync("kết nạp ít nhất 2/3 chi bộ");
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
        await page.GetByLabel("Trên tổng số phần", new() { Exact = true }).FillAsync("4");
        await page.GetByLabel("Từ ngày").FillAsync("12/01/2026");
        await page.GetByLabel("Đã đọc văn bản").CheckAsync();
        await page.GetByLabel("Loại văn bản").FillAsync("Quy định");
        await page.GetByLabel("Cơ quan ban hành").FillAsync("Ban Chấp hành Trung ương");
        await page.GetByLabel("Số văn bản", new() { Exact = true }).FillAsync("300-QĐ/TW");
        await page.GetByLabel("Ngày văn bản").FillAsync("02/01/2026");
        await page.GetByLabel("Lý do thay đổi").FillAsync("Thực hiện quy định mới");
        await page.ShouldBeAccessibleAsync();
        await official.PressAsync("Xem trước hồ sơ, thời hạn bị ảnh hưởng");

        // the preview lists both cases
        var preview = page.Locator("#preview-section");
        await Assertions.Expect(preview).ToContainTextAsync("ít nhất 3/4");
        foreach (var applicant in new[] { "Người xin vào Đảng 131", "Người xin vào Đảng 132" })
            await Assertions.Expect(preview).ToContainTextAsync(applicant);
        await page.ShouldBeAccessibleAsync();
        await official.PressAsync("Xác nhận, ghi nội dung mới");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("chưa có hiệu lực");
        await official.ApproveAsAsync();
        await official.SignInAsync(Accounts.Administrator);
        await page.GotoAsync(rule);
        await Assertions.Expect(page.Locator("main table").First).ToContainTextAsync("300-QĐ/TW");

        // a week later, both meetings are recorded
        await page.GotoAsync("/clock");
        await page.GetByLabel("Đến ngày").FillAsync("13/01/2026");
        await official.PressAsync("Chuyển đến ngày này");
        await VoteAsync(official, early, "09/01/2026", "Đạt: 14/20");
        await VoteAsync(official, late, "12/01/2026", "Không đạt: 14/20 tán thành, cần 15, thiếu 1.");

        // the minutes of each meeting cite the regulation in force on its date
        await MinutesShouldCiteAsync(official, early, "Điều lệ Đảng");
        await MinutesShouldCiteAsync(official, late, "300-QĐ/TW");
    }

    private static async Task<string> AdvanceToVoteAsync(Official official, string applicant)
    {
        var id = await official.StartAdmissionAsync(applicant);
        await official.AdvanceToAsync(id, until: "cell-vote");
        return id;
    }

    /// <summary>Types the sheet of a meeting at which fourteen were in favour.</summary>
    private static async Task VoteAsync(Official official, string id, string date, string expectedResult)
    {
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await official.PressAsync("Điền mẫu");
        var page = official.Page;
        await official.UnfoldAsync();
        await page.GetByLabel("Ngày họp chi bộ").FillAsync(date);
        foreach (
            var (name, count) in new[]
            {
                ("present", 20),
                ("issued", 20),
                ("collected", 20),
                ("valid", 20),
                ("for", 14),
                ("against", 6),
            }
        )
            await page.Locator($"[name='f.{name}']").FillAsync($"{count}");
        await Assertions.Expect(page.Locator("[data-result]")).ToContainTextAsync(expectedResult);
        await official.SubmitAsync();
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await official.SubmitAsync();
    }

    private static async Task MinutesShouldCiteAsync(Official official, string id, string legalBasis)
    {
        await official.SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync($"/cases/{id}?tab=papers");
        await official
            .Page.GetByRole(AriaRole.Row)
            .Filter(new() { HasText = "Biên bản họp, kiểm phiếu của chi bộ" })
            .GetByRole(AriaRole.Link)
            .ClickAsync();
        await Assertions.Expect(official.Page.Locator(".paper")).ToContainTextAsync(legalBasis);
    }
}
