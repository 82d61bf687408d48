using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>An administrator writes a decision at its step, sees it in the simulator, and an official issues it.</summary>
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed class OwnPaperJourney(Browser browser)
{
    private const string Name = "Hỗ trợ chi bộ";

    [Fact]
    public async Task A_custom_procedure_issues_a_decision_without_blanks()
    {
        await using var app = await DemoApp.StartAsync();
        var designer = await DesignerDriver.CreateAsync(browser, app.Url);
        var page = designer.Page;
        var user = new CountingUser(page, new());
        await page.GotoAsync("/designer");
        await user.PressAsync("Quy trình mới");
        await user.FillAsync("Tên quy trình", Name);
        await user.ChooseAsync("Hồ sơ về", "Tổ chức đảng (đề nghị, báo cáo, góp ý …)");
        await user.PressAsync("Tạo và mở");
        await AddStepAsync(user, "Thực hiện", "Bí thư chi bộ");
        await user.PressAsync("Thêm trường");
        await user.FillAsync("Tên trường", "Việc cần hỗ trợ");
        await AddStepAsync(user, "Ban hành văn bản", "Cán bộ tổ chức");
        await user.ChooseAsync("Ở", "Đảng ủy (chi ủy) cơ sở");
        await WriteDecisionAsync(user);
        await user.PressAsync("Kết thúc", page.Locator(".palette"));
        await designer.WaitUntilSavedAsync();

        await user.PressAsync("Chạy thử");
        for (var entryCount = 1; entryCount <= 2; entryCount++)
        {
            await Assertions.Expect(page.Locator(".told li")).ToHaveCountAsync(entryCount);
            await user.PressAsync(page.Locator(".work .button.main").First);
        }
        await user.PressAsync("Văn bản 1");
        await Assertions.Expect(page.Locator(".paper")).ToContainTextAsync("Điều 2. Nội dung: Mẫu");
        await page.ShouldSuitAllWidthsAsync();

        await user.PressAsync("Công bố");
        await user.FillAsync("Lý do", "Quy trình mới");
        await user.TickAsync("Tôi đã xem thay đổi");
        await user.PressAsync(page.Locator("form button[type=submit]"));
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

    private static async Task WriteDecisionAsync(CountingUser user)
    {
        var page = user.Page;
        await OpenSectionAsync(user, "Văn bản");
        await user.ChooseAsync("Soạn văn bản tại đây", "Công văn");
        await user.ChooseAsync("Soạn văn bản tại đây", "Quyết định");
        await Assertions
            .Expect(page.GetByLabel("Trích yếu", new() { Exact = true }))
            .ToHaveValueAsync("về việc [Tên quy trình]: [Tên hồ sơ]");
        await user.FillAsync(
            "Nội dung văn bản",
            "Căn cứ Điều lệ Đảng,\nĐiều 1. Hỗ trợ [Tổ chức của hồ sơ].\nĐiều 2. Nội dung: "
        );
        await user.PressAsync("Chèn trường: Nội dung văn bản");
        await page.Keyboard.TypeAsync("cần hỗ trợ");
        await user.PressAsync(page.Locator("dialog").GetByText("Việc cần hỗ trợ"));
        await page.Keyboard.TypeAsync(".");
        (await page.GetByLabel("Nội dung văn bản", new() { Exact = true }).InputValueAsync()).ShouldEndWith(
            "Nội dung: [Việc cần hỗ trợ]."
        );
    }

    /// <returns>the words of the issued paper</returns>
    private async Task<string> IssueAsync(string url)
    {
        var official = await (await Official.CreateAsync(browser, url)).SignInAsync(Accounts.CellSecretary);
        var page = official.Page;
        var user = new CountingUser(page, new());
        await page.GotoAsync("/cases/start");
        await user.PressAsync(Name, page.GetByRole(AriaRole.Main));
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ", Exact = true }));
        var @case = await page.StartedCaseAsync();
        await page.GetByLabel("Việc cần hỗ trợ").FillAsync("sửa nhà văn hóa");
        await page.RunAndWaitForLoadAsync(() => user.PressAsync(page.Locator("main button[value=send]")));
        await official.ProcessCaseAsync(@case);
        await page.GotoAsync($"/cases/{@case}?tab=papers");
        await user.PressAsync("Quyết định", page.GetByRole(AriaRole.Main));
        return await page.Locator(".paper").InnerTextAsync();
    }

    private static async Task AddStepAsync(CountingUser user, string kind, string post)
    {
        await user.PressAsync(kind, user.Page.Locator(".palette"));
        await OpenSectionAsync(user, "Ai xử lý");
        await user.ChooseAsync("Chức danh", post);
    }

    private static Task OpenSectionAsync(CountingUser user, string section) =>
        user.PressAsync(user.Page.Locator(".section-title").GetByText(section, new() { Exact = true }));
}
