using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>An administrator changes a shipped procedure.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnDrafts>]
public sealed class ChangeJourney(Browser browser, DemoApp sharedDemo)
{
    [Theory, InlineData(true), InlineData(false, Traits = ["group", "browser"])]
    public async Task An_approval_is_inserted_and_published_in_20_clicks(bool updatesScenarios)
    {
        await using var app = await DemoApp.StartAsync();
        var designer = await DesignerDriver.CreateAsync(browser, app.Url);
        var page = designer.Page;
        var effort = new Effort();
        var user = new CountingUser(page, effort);
        await designer.OpenAsync("member-discipline");
        await user.PressAsync(designer.Step("cell-vote").Locator("[aria-expanded]"));
        await user.PressAsync(designer.Step("cell-in-time").GetByTitle("Chèn bước sau “Đúng”"));
        await user.PressAsync(page.Locator("dialog").GetByText("Phê duyệt", new() { Exact = true }));
        await user.FillAsync("Tên bước", "Đảng ủy duyệt");
        await user.PressAsync(designer.Inspector.Locator("summary").GetByText("Ai xử lý"));
        await user.ChooseAsync("Ở", "Chi bộ của hồ sơ");
        await Assertions.Expect(designer.Inspector).ToContainTextAsync("việc sẽ đến “Bí thư chi bộ”");
        await user.ChooseAsync("Ở", "Đảng ủy (chi ủy) cơ sở");
        await user.PressAsync(page.Locator("main").GetByText("+ Không đồng ý"));
        await user.PressAsync(page.Locator("dialog").GetByText("Thông báo kết luận, không kỷ luật"));
        await user.PressAsync("Công bố", page.Locator(".ways-on"));

        var scenarios = page.GetByRole(AriaRole.Region, new() { Name = "Kịch bản chạy thử" });
        await Assertions.Expect(scenarios).ToContainTextAsync("Làm thêm bước “Đảng ủy duyệt”.");
        await user.FillAsync("Lý do", "Đảng ủy duyệt trước khi chi bộ ra quyết định");
        await user.TickAsync("Tôi đã xem thay đổi");
        var publish = page.Locator("form button[type=submit]");
        await Assertions.Expect(publish).ToBeDisabledAsync();
        await page.ShouldSuitAllWidthsAsync();
        if (updatesScenarios)
        {
            await user.PressAsync(scenarios.GetByRole(AriaRole.Button));
            await Assertions.Expect(scenarios).ToContainTextAsync("kịch bản đều đúng");
        }
        else
            await user.FillAsync(await page.GetByText("Vì sao vẫn công bố khi").InnerTextAsync(), "Sẽ viết lại sau");
        await user.PressAsync(publish);
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đang chờ người thứ hai duyệt");

        var secretary = await (await Official.CreateAsync(browser, app.Url)).SignInAsync("bithu.tinh");
        var approver = new CountingUser(secretary.Page, effort);
        await approver.PressAsync(secretary.Page.GetByRole(AriaRole.Link, new() { Name = "Công bố" }));
        await approver.PressAsync("Đồng ý");
        await Assertions.Expect(secretary.Page.Locator("main")).ToContainTextAsync("Đã duyệt");
        (await designer.DraftAsync("member-discipline", "Published")).GetRawText().ShouldContain("\"phe-duyet\"");
        effort.Clicks.ShouldBeLessThanOrEqualTo(20);

        await page.GotoAsync("/designer/member-discipline/versions");
        await user.PressAsync("So sánh");
        await Assertions
            .Expect(page.GetByText("kịch bản không đúng: Sẽ viết lại sau)"))
            .ToHaveCountAsync(updatesScenarios ? 0 : 1);
        await Assertions.Expect(page.Locator(".changes")).ToContainTextAsync("“Đảng ủy duyệt”");
        await page.ShouldSuitAllWidthsAsync();
    }

    [Fact]
    public async Task Deleting_a_step_first_warns_about_what_depends_on_it()
    {
        await using var app = await DemoApp.StartAsync();
        var designer = await DesignerDriver.CreateAsync(browser, app.Url);
        await designer.OpenAsync("member-discipline");
        await designer.PressKeysAsync("Control+2");
        var step = designer.Page.Locator("[data-row=cell-decision]");
        await step.ClickAsync();
        await designer.PressKeysAsync("Delete");
        await Assertions.Expect(designer.Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("Ngày ký quyết định");
        await designer.Page.GetByRole(AriaRole.Button, new() { Name = "Giữ lại" }).ClickAsync();
        await Assertions.Expect(step).ToBeVisibleAsync();

        await designer.PressKeysAsync("Delete");
        await designer.Page.GetByRole(AriaRole.Button, new() { Name = "Vẫn xóa" }).ClickAsync();
        await Assertions.Expect(step).ToHaveCountAsync(0);
        await designer.PressKeysAsync("Control+z");
        await Assertions.Expect(step).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_step_is_copied_after_typing_and_pasted_into_another_procedure()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await sharedDemo.UrlAsync());
        await designer.Page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await designer.CreateProcedureAsync("Chép đi");
        await designer.DragKindAsync("Thực hiện");
        await designer.RenameStepAsync("Soạn thư");
        await designer.Card("Soạn thư").Locator(".card-name").ClickAsync();
        await designer.PressKeysAsync("Control+c");
        await designer.Page.GetByText("Đã chép 1 bước").WaitForAsync();
        await designer.WaitUntilSavedAsync();
        await designer.CreateProcedureAsync("Dán vào");
        await designer.Card("Bắt đầu").Locator(".card-name").ClickAsync();
        await designer.PressKeysAsync("Control+v");
        await Assertions.Expect(designer.Card("Soạn thư")).ToBeVisibleAsync();
    }
}
