using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>
/// Checks pages at both widths for accessibility, sideways scrolling and console errors. <see cref="ActsJourney"/>
/// covers those that need more preparation.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class EveryPageJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    /// <summary>All pages are made of the same frame, lists and fields, so a fault in these shows on one of each kind.</summary>
    [Fact]
    public async Task One_page_of_each_kind_is_accessible_and_fits()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), Widths.Phone);
        var consoleErrors = CollectConsoleErrors(official.Page);
        await official.SignInAsync(Accounts.CellSecretary);
        var id = await official.StartAdmissionAsync("Người xin vào Đảng 119");
        var item = await official.TakeNextTaskAsync(id);

        await VisitAsync(
            official.Page,
            "/work",
            "/cases",
            "/cases/start/admission",
            $"/cases/{id}",
            $"/work-items/{item}",
            "/figures",
            "/demo/components",
            "/nowhere"
        );

        consoleErrors.ShouldBeEmpty();
    }

    [Theory, MemberData(nameof(Widths.ForLongJourney), MemberType = typeof(Widths))]
    public async Task The_listed_pages_are_accessible_and_fit(int width)
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), width);
        var page = official.Page;
        var consoleErrors = CollectConsoleErrors(page);

        await page.GotoAsync("/sign-in");
        await page.ShouldSuitAllWidthsAsync();
        await official.SignInAsync(Accounts.CellSecretary);
        var id = await official.StartAdmissionAsync($"Người xin vào Đảng 12{width % 7}");
        await VisitAsync(
            page,
            "/cases/start/register?situation=death",
            "/organisations/4",
            "/year",
            "/figures/report",
            "/guide/transfers",
            "/procedures/transfer",
            "/cases/start",
            "/cases/start/admission",
            "/cases/start/recognition"
        );
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await page.ShouldSuitAllWidthsAsync();
        await official.GoToLastScreenAsync();
        await page.Locator("main button[value=send]").ClickAsync();
        await page.ShouldSuitAllWidthsAsync();
        // the phone run completes the steps in the browser, and the desktop run uses the faster API
        await (
            width == 360
                ? official.ProcessCaseAsync(id, until: "cell-vote")
                : official.AdvanceToAsync(id, until: "cell-vote")
        );
        var item = await official.TakeNextTaskAsync(id);
        await VisitAsync(
            page,
            "/work",
            "/work?suggestions=all",
            "/work?box=waiting",
            "/work?only=returned",
            "/work?box=done",
            "/cases",
            $"/cases/{id}",
            $"/cases/{id}?tab=content",
            $"/cases/{id}?tab=diagram",
            $"/cases/{id}?tab=papers",
            $"/cases/{id}?tab=history",
            $"/cases/{id}/suspend",
            $"/cases/{id}/withdraw",
            $"/cases/{id}/discard",
            $"/cases/{id}/correct",
            $"/cases/{id}/move",
            $"/cases/{id}/comment",
            $"/cases/{id}/talk",
            $"/cases/{id}/reassign/{item}",
            $"/cases/{id}/interrupt/stale",
            $"/cases/{id}/dossier/1-KN%C4%90",
            $"/cases/{id}/scans/1-KN%C4%90",
            $"/work-items/{item}",
            $"/work-items/{item}/pick?field=chair",
            $"/work-items/{item}/delegate",
            "/organisations/2",
            "/organisations/4",
            "/organisations/2?q=thon",
            "/organisations/choose",
            "/year",
            "/search",
            "/cases?since=31/02/2026",
            "/campaigns?all=true",
            "/requests/new",
            "/members",
            "/lists/members/excel",
            "/cases?due=any",
            "/statistics",
            "/statistics?procedure=recognition",
            "/statistics?procedure=recognition&view=cases",
            "/statistics?procedure=recognition&column=opened",
            "/statistics?procedure=recognition&view=cases",
            "/papers",
            "/papers/note",
            "/papers?open=hold",
            "/papers/print",
            "/papers/issue",
            "/figures",
            "/figures/list/admitted?period=2025",
            "/units/4/urge",
            "/account?open=mail",
            "/account?open=contact",
            "/account?open=sessions",
            "/device",
            "/account/second-factor",
            "/guide",
            "/clock",
            "/status/403",
            "/nowhere",
            "/status/400",
            "/status/500",
            "/rules/rule/vote.cell.admit"
        );
        await page.GotoAsync($"/cases/{id}");
        await page.OpenActionsAsync();
        await page.ShouldFitItsWidthAsync();
        await page.GotoAsync("/members");
        await page.Locator("main table a").First.ClickAsync();
        await page.ShouldSuitAllWidthsAsync();

        await official.OpenTaskAsync(item);
        await official.PressAsync("Điền mẫu");
        await page.Locator("main button[value=send]").ClickAsync();
        await page.ShouldSuitAllWidthsAsync();
        await official.SignInAsync(Accounts.Administrator);
        await VisitAsync(
            page,
            "/figures",
            "/units/1/records/regulation?figure=0",
            "/rules/rule/new?as=record",
            "/figures?tab=comparison&period=2025&by=kind",
            "/figures/list/village-committees?missing=true",
            "/figures?tab=forms&period=2025-H2",
            "/figures?tab=forms&period=2025-H2&form=3&typing=true",
            "/figures?tab=meetings",
            "/figures/report?period=2025",
            "/year?line=cell-meeting.2026-01",
            "/closings",
            "/administration/begin",
            "/administration/updates",
            "/administration/updates/admission",
            "/administration/posts?state=enabled",
            "/administration/outbox",
            "/organisations/2/bodies",
            "/organisations/2/bodies?open=add",
            "/seats/suggestions",
            "/organisations/cells",
            "/administration/approvers",
            "/administration/office",
            "/administration/contacts?organisation=12",
            "/administration/systems",
            "/administration/anchors",
            "/administration/rollout?unit=2",
            "/administration/rollout/groups/cadres",
            "/administration/paper-books",
            "/administration/paper-books?organisation=2",
            "/administration/calendar?year=2026",
            "/administration/calendar/year?year=2028",
            "/administration/calendar?day=2026-01-02",
            "/administration/calendar?day=2026-01-10"
        );
        await VisitAsync(
            page,
            "/rules",
            "/rules?kind=rule&q=k%E1%BA%BFt+n%E1%BA%A1p&state=reported",
            "/rules/rule/vote.cell.admit",
            "/rules/rule/vote.cell.admit/change",
            "/rules/rule/grades.member/change",
            "/rules/rule/meeting.criteria/change",
            "/rules/rule/ladder.meeting/change",
            "/rules/rule/new?as=duration",
            "/rules/template/admission-decision/change",
            "/rules/mail/morning/change",
            "/rules/file",
            "/rules/affected-cases?rule=admission.decide",
            "/administration/calendar?day=2026-01-10"
        );
        await page.GetByLabel("Bỏ dòng này").CheckAsync();
        await page.GetByLabel("Lý do thay đổi").FillAsync("Thử xem trước");
        await official.PressAsync("Xem trước thời hạn bị dời");
        await page.ShouldSuitAllWidthsAsync();
        consoleErrors.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_known_figure_and_the_board_of_a_request_are_accessible_and_fit()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), Widths.Phone);
        var page = official.Page;
        await official.SignInAsync("tochuc.xa01");
        await page.GotoAsync("/requests/new");
        await page.GetByLabel("Tên yêu cầu").FillAsync("Số liệu đầu năm");
        await page.Locator("input[name='questions[0].text']").FillAsync("Số hộ nghèo");
        await page.Locator("input[name='questions[1].text']").FillAsync("Số đảng viên nữ");
        await page.GetByLabel("Hạn trả lời").FillAsync("30/06/2026");
        await official.PressAsync("Lấy số có sẵn");
        await page.Locator(".known-figure").WaitForAsync();
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Gửi yêu cầu");

        await VisitAsync(page, (await page.GetByText("Xem trả lời, tổng hợp").GetAttributeAsync("href"))!);
    }

    /// <summary>Collects the errors of the console from now on.</summary>
    private static List<string> CollectConsoleErrors(IPage page)
    {
        var consoleErrors = new List<string>();
        page.Console += (_, message) =>
        {
            if (message.Type == "error" && !message.Text.Contains("404", StringComparison.Ordinal))
                consoleErrors.Add($"{page.Url}: {message.Text}");
        };
        return consoleErrors;
    }

    private static async Task VisitAsync(IPage page, params string[] paths)
    {
        foreach (var path in paths)
        {
            await page.GotoAsync(path);
            await page.ShouldSuitAllWidthsAsync();
            await page.ShouldFitATabletAsync();
            await page.ShouldBeAccessibleInTheDarkAsync();
        }
    }
}
