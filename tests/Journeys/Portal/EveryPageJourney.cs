using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Every page whose form stands there without more ado (the others: <see cref="ActsJourney"/>), at both widths: no accessibility violation, nothing to scroll sideways, no error in the console.</summary>
[Trait("needs", "browser")]
public sealed class EveryPageJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    /// <summary>All pages are made of the same frame, lists and fields, so a fault in these shows on one of each kind.</summary>
    [Fact]
    public async Task One_page_of_each_kind_is_accessible_and_fits()
    {
        var official = await Official.AtAsync(browser, await app.UrlAsync(), Widths.Phone);
        var complaints = ComplaintsOf(official.Page);
        await official.SignInAsync(Accounts.CellSecretary);
        var id = await official.StartAdmissionAsync("Người xin vào Đảng 119");
        var item = await official.ItemAsync(id);

        await VisitAsync(
            official.Page,
            Widths.Phone,
            ("/work", null),
            ("/cases", null),
            ("/cases/start/admission", null),
            ($"/cases/{id}", null),
            ($"/work-items/{item}", null),
            ("/figures", null),
            ("/nowhere", null)
        );

        complaints.ShouldBeEmpty();
    }

    [Theory, MemberData(nameof(Widths.WalkedLong), MemberType = typeof(Widths))]
    public async Task Every_page_is_accessible_and_fits(int width)
    {
        var official = await Official.AtAsync(browser, await app.UrlAsync(), width);
        var page = official.Page;
        var complaints = ComplaintsOf(page);

        await page.GotoAsync("/sign-in");
        await CheckAsync(page, null, width);
        await official.SignInAsync(Accounts.CellSecretary);
        var id = await official.StartAdmissionAsync($"Người xin vào Đảng 12{width % 7}");
        await VisitAsync(
            page,
            width,
            ("/my-cell", null),
            ("/members/choose?situation=death", null),
            ("/guide/transfers", null),
            ("/procedures/transfer", null),
            ("/cases/start", null),
            ("/cases/start/admission", null),
            ("/cases/start/recognition", null)
        );
        await official.OpenAsync(await official.ItemAsync(id));
        await CheckAsync(page, null, width);
        await official.ToLastPartAsync();
        await page.Locator("main button[value=send]").ClickAsync();
        await CheckAsync(page, "step", width);
        // by hand on the phone; at the desk the same steps are only needed
        await (
            width == 360 ? official.CarryAsync(id, until: "cell-vote") : official.BringAsync(id, until: "cell-vote")
        );
        var item = await official.ItemAsync(id);
        await VisitAsync(
            page,
            width,
            ("/work", null),
            ("/work?box=queue", null),
            ("/work?box=waiting", null),
            ("/work?box=returned", null),
            ("/work?box=done", null),
            ("/cases", null),
            ($"/cases/{id}", "case"),
            ($"/cases/{id}?tab=dossier", null),
            ($"/cases/{id}?tab=votes", null),
            ($"/cases/{id}?tab=papers", null),
            ($"/cases/{id}?tab=history", null),
            ($"/cases/{id}/suspend", null),
            ($"/cases/{id}/withdraw", null),
            ($"/cases/{id}/discard", null),
            ($"/cases/{id}/correct", null),
            ($"/cases/{id}/move", null),
            ($"/cases/{id}/comment", null),
            ($"/cases/{id}/talk", null),
            ($"/cases/{id}/reassign/{item}", null),
            ($"/cases/{id}/interrupt/stale", null),
            ($"/cases/{id}/dossier/1-KN%C4%90", null),
            ($"/cases/{id}/scans/1-KN%C4%90", null),
            ($"/work-items/{item}", null),
            ($"/work-items/{item}/pick?field=chair", null),
            ($"/work-items/{item}/delegate", null),
            ("/organisations", null),
            ("/organisations/4", null),
            ("/organisations?q=thon", null),
            ("/organisations/choose", null),
            ("/search", null),
            ("/cases?since=31/02/2026", null),
            ("/campaigns?all=true", null),
            ("/members", null),
            ("/lists/members/excel", null),
            ("/deadlines", null),
            ("/statistics", null),
            ("/statistics?procedure=recognition", null),
            ("/papers", null),
            ("/papers/note", null),
            ("/papers/hold", null),
            ("/papers/print", null),
            ("/papers/issue", null),
            ("/signing", null),
            ("/figures", null),
            ("/figures/list/admitted?period=2025", null),
            ("/units/4/urge", null),
            ("/digest", null),
            ("/notices", null),
            ("/account/contact", null),
            ("/account/sessions", null),
            ("/device", null),
            ("/account/second-factor", null),
            ("/guide", null),
            ("/clock", null),
            ("/no-right", null),
            ("/nowhere", null),
            ("/status/400", null),
            ("/status/500", null),
            ("/rules/vote.cell.admit", null)
        );
        await page.GotoAsync($"/cases/{id}");
        if (width != 360)
            await page.Locator(".drawn > summary").ClickAsync();
        await page.PictureAsync(width == 360 ? "case-360" : "case-drawing", width, at: width == 360 ? null : ".drawn");
        await page.GotoAsync("/members");
        await page.Locator("main table a").First.ClickAsync();
        await CheckAsync(page, null, width);

        await official.OpenAsync(item);
        await official.PressAsync("Điền mẫu");
        await page.Locator("main button[value=send]").ClickAsync();
        await CheckAsync(page, "check-answers", width);
        await official.SignInAsync(Accounts.Administrator);
        await VisitAsync(
            page,
            width,
            ("/figures", null),
            ("/units/1/records/regulation?figure=0", null),
            ("/rules/rule/new?as=record", null),
            ("/figures?period=2025&by=kind", null),
            ("/figures/list/village-committees?missing=true", null),
            ("/figures/forms?period=2025-H2", null),
            ("/figures/forms?period=2025-H2&form=3&typing=true", null),
            ("/figures/half-year?period=2025-H2", null),
            ("/closings", null),
            ("/administration/health", null),
            ("/administration/trouble", null),
            ("/administration/vacancies", null),
            ("/administration/outbox", null),
            ("/administration/gaps", null),
            ("/organisations/2/bodies", null),
            ("/organisations/2/bodies/add", null),
            ("/seats/suggestions", null),
            ("/administration/approvers", null),
            ("/administration/contacts?organisation=12", null),
            ("/administration/systems", null),
            ("/administration/systems/new", null),
            ("/administration/anchors", null),
            ("/administration/rollout?unit=2", null),
            ("/administration/rollout/units", null),
            ("/administration/rollout/groups/cadres", null),
            ("/administration/paper-books", null),
            ("/administration/paper-books?organisation=2", null),
            ("/administration/calendar?year=2026", null),
            ("/administration/calendar/year?year=2028", null),
            ("/administration/calendar/day?day=2026-01-02", null),
            ("/administration/calendar/remove?day=2026-01-10", null)
        );
        await VisitAsync(
            page,
            width,
            ("/rules", null),
            ("/rules?kind=rule&q=k%E1%BA%BFt+n%E1%BA%A1p&state=reported", null),
            ("/rules/rule/vote.cell.admit", null),
            ("/rules/rule/vote.cell.admit/change", null),
            ("/rules/rule/grades.member/change", null),
            ("/rules/rule/meeting.criteria/change", null),
            ("/rules/rule/ladder.meeting/change", null),
            ("/rules/rule/new?as=duration", null),
            ("/rules/template/admission-decision/change", null),
            ("/rules/mail/morning/change", null),
            ("/rules/file", null),
            ("/rules/changed", null),
            ("/rules/reviews", null),
            ("/administration/calendar/remove?day=2026-01-10", null)
        );
        await page.GetByLabel("Lý do thay đổi").FillAsync("Thử xem trước");
        await official.PressAsync("Xem trước thời hạn bị dời");
        await CheckAsync(page, "calendar", width);
        complaints.ShouldBeEmpty();
    }

    /// <summary>Collects the errors of the console from now on.</summary>
    private static List<string> ComplaintsOf(IPage page)
    {
        var complaints = new List<string>();
        page.Console += (_, message) =>
        {
            if (message.Type == "error" && !message.Text.Contains("404", StringComparison.Ordinal))
                complaints.Add($"{page.Url}: {message.Text}");
        };
        return complaints;
    }

    private static async Task VisitAsync(IPage page, int width, params (string Path, string? Picture)[] stops)
    {
        foreach (var (path, picture) in stops)
        {
            await page.GotoAsync(path);
            await CheckAsync(page, picture, width);
        }
    }

    private static async Task CheckAsync(IPage page, string? picture, int width)
    {
        await page.LoadedAsync();
        await page.ShouldSuitBothWidthsAsync();
        if (picture is not null && width == 1280)
            await page.PictureAsync(picture);
    }
}
