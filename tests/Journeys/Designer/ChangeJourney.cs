using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>An administrator changes a shipped procedure.</summary>
[Trait("needs", "browser")]
[Collection<WithOwnDrafts>]
public sealed class ChangeJourney(Browser browser, DemoApp shared)
{
    [Theory, InlineData(true), InlineData(false, Traits = ["part", "designer"])]
    public async Task An_approval_is_inserted_and_published_in_20_clicks(bool updatesScenarios)
    {
        await using var app = await DemoApp.StartAsync();
        var drawer = await Drawer.AtAsync(browser, app.Url);
        var page = drawer.Page;
        var effort = new Effort();
        var hand = new Newcomer(page, effort);
        await drawer.OpenAsync("member-discipline");
        await hand.PressAsync(drawer.Step("cell-vote").Locator("[aria-expanded]"));
        await hand.PressAsync(drawer.Step("cell-in-time").GetByTitle("Chèn bước sau “Đúng”"));
        await hand.PressAsync(page.Locator("dialog").GetByText("Phê duyệt", new() { Exact = true }));
        await hand.FillAsync("Tên bước", "Đảng ủy duyệt");
        await hand.PressAsync(drawer.Inspector.Locator("summary").GetByText("Ai xử lý"));
        await hand.ChooseAsync("Ở", "Chi bộ của hồ sơ");
        await Assertions.Expect(drawer.Inspector).ToContainTextAsync("việc sẽ đến “Bí thư chi bộ”");
        await hand.ChooseAsync("Ở", "Đảng ủy (chi ủy) cơ sở");
        await hand.PressAsync(page.Locator("main").GetByText("+ Không đồng ý"));
        await hand.PressAsync(page.Locator("dialog").GetByText("Thông báo kết luận, không kỷ luật"));
        await hand.PressAsync("Công bố", page.Locator(".ways-on"));

        var scenarios = page.GetByRole(AriaRole.Region, new() { Name = "Kịch bản chạy thử" });
        await Assertions.Expect(scenarios).ToContainTextAsync("Làm thêm bước “Đảng ủy duyệt”.");
        await hand.FillAsync("Lý do", "Đảng ủy duyệt trước khi chi bộ ra quyết định");
        await hand.TickAsync("Tôi đã xem thay đổi");
        var publish = page.Locator("form button[type=submit]");
        await Assertions.Expect(publish).ToBeDisabledAsync();
        await page.ShouldSuitBothWidthsAsync();
        if (updatesScenarios)
        {
            await hand.PressAsync(scenarios.GetByRole(AriaRole.Button));
            await Assertions.Expect(scenarios).ToContainTextAsync("kịch bản đều đúng");
        }
        else
            await hand.FillAsync("Vì sao vẫn công bố khi 5 kịch bản không đúng?", "Sẽ viết lại sau");
        await hand.PressAsync(publish);
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đang chờ người thứ hai duyệt");

        var secretary = await (await Official.AtAsync(browser, app.Url)).SignInAsync("bithu.tinh");
        var second = new Newcomer(secretary.Page, effort);
        await second.PressAsync(secretary.Page.GetByRole(AriaRole.Link, new() { Name = "Công bố" }));
        await second.PressAsync("Đồng ý");
        await Assertions.Expect(secretary.Page.Locator("main")).ToContainTextAsync("Đã duyệt");
        (await drawer.DraftAsync("member-discipline", "Published")).GetRawText().ShouldContain("\"phe-duyet\"");
        effort.Clicks.ShouldBeLessThanOrEqualTo(20);

        await page.GotoAsync("/designer/member-discipline/versions");
        await hand.PressAsync("So sánh");
        await Assertions
            .Expect(page.GetByText("(5 kịch bản không đúng: Sẽ viết lại sau)"))
            .ToHaveCountAsync(updatesScenarios ? 0 : 1);
        await Assertions.Expect(page.Locator(".changes")).ToContainTextAsync("“Đảng ủy duyệt”");
        await page.ShouldSuitBothWidthsAsync();
    }

    [Fact]
    public async Task Removing_a_step_says_first_what_depends_on_it()
    {
        await using var app = await DemoApp.StartAsync();
        var drawer = await Drawer.AtAsync(browser, app.Url);
        await drawer.OpenAsync("member-discipline");
        await drawer.KeysAsync("Control+2");
        var step = drawer.Page.Locator("[data-row=cell-decision]");
        await step.ClickAsync();
        await drawer.KeysAsync("Delete");
        await Assertions.Expect(drawer.Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("Ngày ký quyết định");
        await drawer.Page.GetByRole(AriaRole.Button, new() { Name = "Giữ lại" }).ClickAsync();
        await Assertions.Expect(step).ToBeVisibleAsync();

        await drawer.KeysAsync("Delete");
        await drawer.Page.GetByRole(AriaRole.Button, new() { Name = "Vẫn xóa" }).ClickAsync();
        await Assertions.Expect(step).ToHaveCountAsync(0);
        await drawer.KeysAsync("Control+z");
        await Assertions.Expect(step).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_step_is_copied_after_typing_and_pasted_into_another_procedure()
    {
        var drawer = await Drawer.AtAsync(browser, await shared.UrlAsync());
        await drawer.Page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await drawer.BeginAsync("Chép đi");
        await drawer.DragKindAsync("Thực hiện");
        await drawer.NameAsync("Soạn thư");
        await drawer.Card("Soạn thư").Locator(".card-name").ClickAsync();
        await drawer.KeysAsync("Control+c");
        await drawer.Page.GetByText("Đã chép 1 bước").WaitForAsync();
        await drawer.SavedAsync();
        await drawer.BeginAsync("Dán vào");
        await drawer.Card("Bắt đầu").Locator(".card-name").ClickAsync();
        await drawer.KeysAsync("Control+v");
        await Assertions.Expect(drawer.Card("Soạn thư")).ToBeVisibleAsync();
    }
}
