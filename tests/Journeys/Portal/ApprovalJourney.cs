using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class ApprovalJourney(Browser browser)
{
    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task The_post_of_an_inspection_head_is_given_by_two_people(int width)
    {
        await using var demo = await DemoApp.StartAsync();
        var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(Accounts.Administrator);
        var page = official.Page;
        var main = page.Locator("main");
        const string inspector = "/administration/users/44";

        await page.GotoAsync($"{inspector}/post");
        await page.GetByLabel("Tên tổ chức và tên xã").FillAsync("khu Trung tâm xã An Lạc");
        await main.GetByRole(AriaRole.Button, new() { Name = "Tìm", Exact = true }).ClickAsync();
        await page.Locator("input[name=organisation]").First.CheckAsync();
        await page.GetByLabel("Chức danh", new() { Exact = true }).SelectOptionAsync("inspection-head");
        await official.PressAsync("Tiếp tục");
        await Assertions.Expect(main).ToContainTextAsync("chỉ có hiệu lực sau khi");
        await official.PressAsync("Giao chức danh");
        await Assertions.Expect(main).ToContainTextAsync("Đã gửi đề nghị.");
        await page.ShouldSuitAllWidthsAsync();
        await page.GotoAsync(inspector);
        await Assertions.Expect(main).Not.ToContainTextAsync("Chủ nhiệm ủy ban kiểm tra");

        await official.SignInAsync("bithu.trungtam");
        await main.GetByRole(AriaRole.Link, new() { Name = "Giao chức danh cho đồng chí" }).ClickAsync();
        await official.PressAsync("Không đồng ý");
        await Assertions.Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("lý do");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Đồng ý");
        await Assertions.Expect(main).ToContainTextAsync("Đã duyệt");
        await page.GotoAsync("/account");
        await main.GetByRole(AriaRole.Link, new() { Name = "Nhật ký giám sát" }).ClickAsync();
        await Assertions.Expect(main).ToContainTextAsync("chức danh chủ nhiệm ủy ban kiểm tra");
        await page.ShouldSuitAllWidthsAsync();
        await page.GotoAsync("/approvals/confirm-account");
        await page.ShouldSuitAllWidthsAsync();

        await official.SignInAsync(Accounts.Administrator);
        await page.GotoAsync(inspector);
        await Assertions.Expect(main).ToContainTextAsync("Chủ nhiệm ủy ban kiểm tra");
    }
}
