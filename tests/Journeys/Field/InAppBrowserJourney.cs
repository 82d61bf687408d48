using Microsoft.Playwright;
using Procedures.Journeys.Portal;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Field;

/// <summary>A link from a chat opens in the chat app's own browser.</summary>
[Trait("needs", "chromium"), Trait("group", "browser")]
public sealed class InAppBrowserJourney(Browser browser)
{
    private const string RealBrowser = "Chrome hoặc Safari";

    private const string WithoutFeatures = """
        for (const name of ['serviceWorker', 'credentials', 'share', 'canShare', 'clipboard'])
          delete Navigator.prototype[name];
        delete window.PublicKeyCredential;
        document.addEventListener('copy', () => (window.copied = getSelection().toString()));
        """;

    [Fact]
    public async Task A_secretarys_month_needs_no_service_worker_passkey_download_or_share_sheet()
    {
        await using var demo = await DemoApp.StartAsync();
        using var api = new DemoApi(demo.Url);
        await api.HoldMeetingAsync(new { });
        await api.MoveClockAsync("2026-01-26");
        var official = await Official.CreateAsync(browser, demo.Url, Widths.Phone);
        var page = official.Page;
        var scriptErrors = new List<string>();
        page.PageError += (_, error) => scriptErrors.Add(error);
        await page.AddInitScriptAsync(WithoutFeatures);
        await page.RouteAsync("**/{word,pdf}", route => route.FulfillAsync(new() { Status = 204 }));
        await official.SignInOnPageAsync(Accounts.CellSecretary);

        await ConveneAsync(official);
        await CopyInvitationAsync(page);
        await OpenTaskAsync(page, "Sinh hoạt chi bộ: Kết quả buổi họp");
        await Expect(page.Locator("[data-share-text]")).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Họp ở nơi không có mạng?" }).ClickAsync();
        await Expect(page.Locator("[data-device]")).ToContainTextAsync(RealBrowser);
        await api.MoveClockAsync("2026-02-04");
        await RecordAsync(official);
        await ReadMinutesAsync(page);

        scriptErrors.ShouldBeEmpty();
    }

    [Fact]
    public async Task One_tap_hands_the_invitation_to_the_share_sheet_and_without_script_selects_it()
    {
        await using var demo = await DemoApp.StartAsync();
        using var api = new DemoApi(demo.Url);
        await api.MoveClockAsync("2026-01-26");
        var official = await Official.CreateAsync(browser, demo.Url, Widths.Phone);
        var page = official.Page;
        await page.AddInitScriptAsync("navigator.share = async ({ text }) => (window.shared = text)");
        await ConveneAsync(await official.SignInAsync(Accounts.CellSecretary));

        await page.GetByRole(AriaRole.Button, new() { Name = "Chia sẻ" }).ClickAsync();

        var shared = await page.EvaluateAsync<string>("shared");
        shared.ShouldBe(await page.Locator("[data-share-text]").TextContentAsync());

        var plain = await Official.CreateAsync(browser, demo.Url, Widths.Phone, javaScript: false);
        await plain.SignInAsync(Accounts.CellSecretary);
        await plain.Page.GotoAsync(page.Url);
        await plain.Page.Locator("[data-share-text]").ClickAsync();
        (await plain.Page.EvaluateAsync<string>("getSelection().toString()")).Trim().ShouldBe(shared);
        await Expect(plain.Page.Locator("[data-share] button:visible")).ToHaveCountAsync(0);
    }

    private static async Task ConveneAsync(Official official)
    {
        await OpenTaskAsync(official.Page, "Sinh hoạt chi bộ: Chuẩn bị, triệu tập");
        await official.SubmitAsync();
    }

    private static async Task CopyInvitationAsync(IPage page)
    {
        var copy = page.GetByRole(AriaRole.Button, new() { Name = "Sao chép" });
        await Expect(copy).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Chia sẻ" })).ToBeHiddenAsync();
        await Expect(page.Locator("main")).Not.ToContainTextAsync(RealBrowser);
        await page.ShouldFitItsWidthAsync();

        await copy.ClickAsync();

        await Expect(page.Locator("[data-share-status]")).ToContainTextAsync("Đã sao chép");
        (await page.EvaluateAsync<string>("copied")).ShouldContain("thứ Ba 03/02/2026");
    }

    private static async Task RecordAsync(Official official)
    {
        var page = official.Page;
        await OpenTaskAsync(page, "Sinh hoạt chi bộ: Kết quả buổi họp");
        await page.GetByRole(AriaRole.Radio, new() { Name = "90 phút" }).CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Có mặt đủ" }).ClickAsync();
        await official.GoToLastScreenAsync();
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "Tất cả tán thành" }).CheckAsync();
        await official.SubmitAsync();
    }

    private static async Task ReadMinutesAsync(IPage page)
    {
        await page.GetByRole(AriaRole.Link, new() { Name = "In: Biên bản" }).ClickAsync();
        await Expect(page.Locator("article.paper")).ToContainTextAsync("03/02/2026");
        await Expect(page.Locator("main")).Not.ToContainTextAsync(RealBrowser);

        await page.GetByRole(AriaRole.Link, new() { Name = "Tải về PDF" }).ClickAsync();

        await Expect(page.GetByText(RealBrowser)).ToBeInViewportAsync();
    }

    private static async Task OpenTaskAsync(IPage page, string name)
    {
        await page.GotoAsync("/work");
        await page.RunAndWaitForLoadAsync(() => page.GetByRole(AriaRole.Link, new() { Name = name }).ClickAsync());
    }
}
