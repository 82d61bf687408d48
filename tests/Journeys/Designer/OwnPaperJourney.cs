using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>An administrator writes a decision at its step, sees it in the simulator, and an official issues it.</summary>
[Trait("needs", "browser")]
[Trait("part", "designer")]
public sealed class OwnPaperJourney(Browser browser)
{
    private const string Name = "Hỗ trợ chi bộ";

    [Fact]
    public async Task A_procedure_of_ones_own_issues_a_complete_decision()
    {
        await using var app = await DemoApp.StartAsync();
        var drawer = await Drawer.AtAsync(browser, app.Url);
        var page = drawer.Page;
        var hand = new Newcomer(page, new());
        await page.GotoAsync("/designer");
        await hand.PressAsync("Quy trình mới");
        await hand.FillAsync("Tên quy trình", Name);
        await hand.ChooseAsync("Hồ sơ về", "Tổ chức đảng (đề nghị, báo cáo, góp ý …)");
        await hand.PressAsync("Tạo và mở");
        await AddAsync(hand, "Thực hiện", "Bí thư chi bộ");
        await hand.PressAsync("Thêm trường");
        await hand.FillAsync("Tên trường", "Việc cần hỗ trợ");
        await AddAsync(hand, "Ban hành văn bản", "Cán bộ tổ chức");
        await hand.ChooseAsync("Ở", "Đảng ủy (chi ủy) cơ sở");
        await WriteAsync(hand);
        await hand.PressAsync("Kết thúc", page.Locator(".palette"));
        await drawer.SavedAsync();

        await hand.PressAsync("Chạy thử");
        for (var told = 1; told <= 2; told++)
        {
            await Assertions.Expect(page.Locator(".told li")).ToHaveCountAsync(told);
            await hand.PressAsync(page.Locator(".work .button.main").First);
        }
        await hand.PressAsync("Văn bản 1");
        await Assertions.Expect(page.Locator(".paper")).ToContainTextAsync("Điều 2. Nội dung: Mẫu");
        await page.ShouldSuitBothWidthsAsync();

        await hand.PressAsync("Công bố");
        await hand.FillAsync("Lý do", "Quy trình mới");
        await hand.TickAsync("Tôi đã xem thay đổi");
        await hand.PressAsync(page.Locator("form button[type=submit]"));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");

        var paper = await IssueAsync(app.Url);
        foreach (
            var words in (string[])
                [
                    "ĐẢNG CỘNG SẢN VIỆT NAM",
                    "-QĐ/ĐU",
                    "về việc Hỗ trợ chi bộ",
                    "Điều 1. Hỗ trợ Chi bộ",
                    "Điều 2. Nội dung: sửa nhà văn hóa",
                    "T/M ĐẢNG ỦY",
                    "Nơi nhận",
                ]
        )
            paper.ShouldContain(words);
        paper.ShouldNotContain("……");
    }

    private static async Task WriteAsync(Newcomer hand)
    {
        var page = hand.Page;
        await OpenAsync(hand, "Văn bản");
        await hand.ChooseAsync("Soạn văn bản tại đây", "Công văn");
        await hand.ChooseAsync("Soạn văn bản tại đây", "Quyết định");
        await Assertions
            .Expect(page.GetByLabel("Trích yếu", new() { Exact = true }))
            .ToHaveValueAsync("về việc [Tên quy trình]");
        await hand.FillAsync(
            "Nội dung văn bản",
            "Căn cứ Điều lệ Đảng,\nĐiều 1. Hỗ trợ [Tổ chức của hồ sơ].\nĐiều 2. Nội dung: "
        );
        await hand.PressAsync("Chèn trường: Nội dung văn bản");
        await page.Keyboard.TypeAsync("cần hỗ trợ");
        await hand.PressAsync(page.Locator("dialog").GetByText("Việc cần hỗ trợ"));
        await page.Keyboard.TypeAsync(".");
        (await page.GetByLabel("Nội dung văn bản", new() { Exact = true }).InputValueAsync()).ShouldEndWith(
            "Nội dung: [Việc cần hỗ trợ]."
        );
    }

    /// <returns>the words of the issued paper</returns>
    private async Task<string> IssueAsync(string url)
    {
        var official = await (await Official.AtAsync(browser, url)).SignInAsync(Accounts.CellSecretary);
        var page = official.Page;
        var hand = new Newcomer(page, new());
        await page.GotoAsync("/cases/start");
        await hand.PressAsync(Name, page.GetByRole(AriaRole.Main));
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ", Exact = true }));
        var @case = await page.StartedCaseAsync();
        await page.GetByLabel("Việc cần hỗ trợ").FillAsync("sửa nhà văn hóa");
        await page.LeaveAsync(() => hand.PressAsync(page.Locator("main button[value=send]")));
        await official.CarryAsync(@case);
        await page.GotoAsync($"/cases/{@case}?tab=papers");
        await hand.PressAsync("Quyết định", page.GetByRole(AriaRole.Main));
        return await page.Locator(".paper").InnerTextAsync();
    }

    private static async Task AddAsync(Newcomer hand, string kind, string post)
    {
        await hand.PressAsync(kind, hand.Page.Locator(".palette"));
        await OpenAsync(hand, "Ai xử lý");
        await hand.ChooseAsync("Chức danh", post);
    }

    private static Task OpenAsync(Newcomer hand, string section) =>
        hand.PressAsync(hand.Page.Locator(".section-title").GetByText(section, new() { Exact = true }));
}
