using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>An administrator draws a request for money with parallel checks, and a case ends with the amount on its decision.</summary>
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed class MoneyJourney(Browser browser)
{
    private const string Name = "Chi thăm hỏi";

    [Fact]
    public async Task A_request_for_money_is_checked_in_parallel_and_its_decision_has_the_amount_in_words()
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

        await user.PressAsync("Vẽ bước đầu tiên: đề nghị");
        await Assertions.Expect(designer.Card("Đề nghị").Locator("[data-problem]")).ToHaveCountAsync(0);
        await user.PressAsync(designer.Inspector.GetByRole(AriaRole.Button, new() { Name = "Số tiền" }));
        await user.FillAsync("Tên trường", "Mức chi");
        await DrawParallelChecksAsync(designer, user);
        await user.PressAsync(designer.Card("Chờ đủ các nhánh"));
        await AddAsync(user, "Ban hành văn bản");
        await OpenSectionAsync(user, "Văn bản");
        await user.FillAsync("Nội dung văn bản", "Điều 1. Chi [Mức chi] đồng ([Mức chi, bằng chữ]).");
        await AddAsync(user, "Kết thúc");
        await designer.WaitUntilSavedAsync();

        await user.PressAsync("Công bố");
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "nên xem trước khi công bố" }))
            .ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("Hồ sơ không bị tắc")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("Chưa chạy thử tới")).ToHaveCountAsync(0);
        await user.FillAsync("Lý do", "Quy trình mới");
        await user.TickAsync("Tôi đã xem thay đổi");
        await user.PressAsync(page.Locator("form button[type=submit]"));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");

        (await IssueAsync(app.Url)).ShouldContain("Chi 2.105.000 đồng (Hai triệu một trăm linh năm nghìn đồng).");
    }

    private static async Task DrawParallelChecksAsync(DesignerDriver designer, CountingUser user)
    {
        var page = designer.Page;
        await AddAsync(user, "Làm song song");
        foreach (var name in (string[])["Kiểm tra một", "Kiểm tra hai"])
        {
            await user.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "+ Việc song song" }).First);
            await designer.PickAsync("Thực hiện");
            await user.FillAsync("Tên bước", name);
        }

        await OpenSectionAsync(user, "Ai xử lý");
        await user.PressAsync("Chức danh mới…");
        await user.FillAsync("Tên chức danh mới", "Kế toán");
        await user.PressAsync("Tạo chức danh");
        await Assertions.Expect(designer.Inspector.Locator("option:checked").First).ToHaveTextAsync("Kế toán");

        await OpenSectionAsync(user, "Chỉ làm khi");
        var condition = designer.Inspector.Locator("details[data-path=onlyWhen]");
        await user.PressAsync(condition.GetByText("Đặt điều kiện"));
        await user.PressAsync(condition.GetByText("Chọn trường…"));
        await designer.PickAsync("Mức chi");
        await condition.GetByLabel("So sánh").SelectOptionAsync("at-least");
        await user.FillAsync("Giá trị", "2000.000", condition);
        await page.Keyboard.PressAsync("Tab");
        await Assertions.Expect(condition).ToContainTextAsync("Chưa rõ là số nào");
        await user.FillAsync("Giá trị", "2.000.000", condition);
        await Assertions
            .Expect(designer.Card("Kiểm tra hai").Locator(".card-condition"))
            .ToContainTextAsync("2.000.000");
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
        await page.GetByLabel("Mức chi").FillAsync("2.105.000 đ");
        await page.RunAndWaitForLoadAsync(() => user.PressAsync(page.Locator("main button[value=send]")));
        await official.ProcessCaseAsync(@case);

        await page.GotoAsync($"/cases/{@case}?tab=papers");
        await user.PressAsync("Quyết định", page.GetByRole(AriaRole.Main));
        return await page.Locator(".paper").InnerTextAsync();
    }

    private static Task AddAsync(CountingUser user, string kind) =>
        user.PressAsync(kind, user.Page.Locator(".palette"));

    private static Task OpenSectionAsync(CountingUser user, string section) =>
        user.PressAsync(user.Page.Locator(".section-title").GetByText(section, new() { Exact = true }));
}
