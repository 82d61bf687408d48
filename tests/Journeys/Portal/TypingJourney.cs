using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Typed text survives expired sessions and lost connections, and is hidden from the next user.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed partial class TypingJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task Typed_text_survives_an_expired_session_and_is_hidden_from_the_next_user()
    {
        var (official, item) = await OpenFirstStepAsync("Người xin vào Đảng 171");
        var page = official.Page;
        await Residence(page).FillAsync("Thôn 1");
        await Assertions.Expect(page.Locator("[data-said]")).ToHaveTextAsync(DraftSavedMessage());
        await page.GotoAsync("/work");
        await Assertions
            .Expect(page.Locator("main li", new() { HasText = "Người xin vào Đảng 171" }))
            .ToContainTextAsync("Nháp");
        await official.OpenTaskAsync(item);
        await Assertions.Expect(Residence(page)).ToHaveValueAsync("Thôn 1");

        await page.Context.ClearCookiesAsync(new() { Name = "session" });
        await Residence(page).FillAsync("Thôn 2, gõ khi phiên đã hết");
        await page.GetByRole(AriaRole.Link, new() { Name = "Đăng nhập lại" }).ClickAsync();
        // another user signs in first
        await SignInAsync(page, "bithu.xa01");
        await Assertions.Expect(page.Locator("main")).ToBeVisibleAsync();
        (await page.ContentAsync()).ShouldNotContain("Thôn 2, gõ khi phiên đã hết");
        await page.Context.ClearCookiesAsync();
        await page.GotoAsync($"/sign-in?to=%2Fwork-items%2F{item}");
        await SignInAsync(page, Accounts.CellSecretary);
        await Assertions.Expect(page.GetByText("Đã lấy lại nội dung đồng chí gõ trước đó.")).ToBeVisibleAsync();
        await Assertions.Expect(Residence(page)).ToHaveValueAsync("Thôn 2, gõ khi phiên đã hết");
        await Assertions.Expect(page.Locator("[data-said]")).ToHaveTextAsync(DraftSavedMessage());
    }

    [Fact]
    public async Task A_form_submitted_after_another_user_signs_in_is_restored_for_its_author()
    {
        var (official, item) = await OpenFirstStepAsync("Người xin vào Đảng 172");
        var page = official.Page;
        var secondTab = await page.Context.NewPageAsync();
        await secondTab.GotoAsync("/sign-in");
        await SignInAsync(secondTab, "bithu.xa01");
        await Residence(page).FillAsync("Thôn 3");
        await page.Locator("main button[value=send]").ClickAsync();
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Đăng nhập", Exact = true }))
            .ToBeVisibleAsync();
        await SignInAsync(page, Accounts.CellSecretary);
        // the queued submission is sent now, and rejected as incomplete
        await Assertions.Expect(page.Locator(".errors")).ToBeVisibleAsync();
        await Assertions.Expect(Residence(page)).ToHaveValueAsync("Thôn 3");
        page.Url.ShouldContain(item);
    }

    [Fact]
    public async Task Text_typed_offline_is_still_shown_after_the_task_is_completed_elsewhere()
    {
        var (official, item) = await OpenFirstStepAsync("Người xin vào Đảng 176");
        var page = official.Page;
        await page.Context.SetOfflineAsync(true);
        await Residence(page).FillAsync("Thôn 5, gõ khi mất mạng");
        await Assertions.Expect(page.GetByText("Chưa kết nối được.")).ToBeVisibleAsync();
        using (var api = new DemoApi(await app.UrlAsync()))
            await api.CompleteAsync(item, Accounts.CellSecretary);
        await page.Context.SetOfflineAsync(false);
        await official.OpenTaskAsync(item);
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Nội dung đồng chí đã nhập" }))
            .ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Thôn 5, gõ khi mất mạng");
    }

    [Fact]
    public async Task Two_windows_of_a_step_do_not_overwrite_each_other_silently()
    {
        var (official, item) = await OpenFirstStepAsync("Người xin vào Đảng 173");
        var first = official.Page;
        var second = await first.Context.NewPageAsync();
        await second.GotoAsync($"/work-items/{item}");
        await Residence(second).FillAsync("cửa sổ hai");
        await Assertions.Expect(second.Locator("[data-said]")).ToHaveTextAsync(DraftSavedMessage());
        await Residence(first).FillAsync("cửa sổ một");
        await Assertions.Expect(first.GetByText("ở cửa sổ khác lúc")).ToBeVisibleAsync();
        await first.ShouldBeAccessibleAsync();
        await second.ReloadAsync();
        await Assertions.Expect(Residence(second)).ToHaveValueAsync("cửa sổ hai");
        await first.GetByRole(AriaRole.Button, new() { Name = "Lưu nội dung ở đây" }).ClickAsync();
        await Assertions.Expect(first.Locator("[data-said]")).ToBeVisibleAsync();
        await second.ReloadAsync();
        await Assertions.Expect(Residence(second)).ToHaveValueAsync("cửa sổ một");
    }

    [Fact]
    public async Task Back_and_Reload_after_an_error_lose_and_repeat_nothing()
    {
        var (official, _) = await OpenFirstStepAsync("Người xin vào Đảng 174");
        var page = official.Page;
        await Residence(page).FillAsync("Thôn 4");
        await page.Locator("main button[value=send]").ClickAsync();
        await Assertions.Expect(page.Locator(".errors")).ToBeFocusedAsync();
        await page.ReloadAsync();
        await Assertions.Expect(page.Locator(".errors")).ToBeVisibleAsync();
        await Assertions.Expect(Residence(page)).ToHaveValueAsync("Thôn 4");
        await page.GoBackAsync();
        await Assertions.Expect(page.Locator(".errors")).ToHaveCountAsync(0);
        await Assertions.Expect(Residence(page)).ToHaveValueAsync("Thôn 4");
    }

    [Fact]
    public async Task The_new_case_form_keeps_its_values_after_signing_in_again()
    {
        var official = await (await Official.CreateAsync(browser, await app.UrlAsync())).SignInOnPageAsync(
            Accounts.CellSecretary
        );
        var page = official.Page;
        await page.GotoAsync("/cases/start/admission");
        await page.GetByLabel("Họ và tên người xin vào Đảng").FillAsync("Người xin vào Đảng 175");
        await page.GetByLabel("Ngày sinh").FillAsync("10/03/1998");
        await page.Context.ClearCookiesAsync(new() { Name = "session" });
        await official.PressAsync("Lập hồ sơ");
        await SignInAsync(page, Accounts.CellSecretary);
        await Assertions
            .Expect(page.GetByLabel("Họ và tên người xin vào Đảng"))
            .ToHaveValueAsync("Người xin vào Đảng 175");
        await official.PressAsync("Lập hồ sơ");
        await page.StartedCaseAsync();
        await page.GotoAsync("/cases/start/admission");
        await Assertions.Expect(page.GetByLabel("Họ và tên người xin vào Đảng")).ToHaveValueAsync("");
    }

    [Fact]
    public async Task Any_form_that_is_sent_after_the_session_has_ended_stays_on_its_page()
    {
        var official = await (await Official.CreateAsync(browser, await app.UrlAsync())).SignInOnPageAsync(
            Accounts.CellSecretary
        );
        var page = official.Page;
        await page.GotoAsync("/account?open=absence");
        await page.GetByLabel("Vắng từ ngày").FillAsync("12/01/2026");
        await page.GetByLabel("Đến hết ngày").FillAsync("16/01/2026");
        await page.GetByLabel("Không có người làm thay").CheckAsync();
        await page.Context.ClearCookiesAsync(new() { Name = "session" });
        await page.Clock.SetSystemTimeAsync(TimeProvider.System.GetUtcNow().AddMinutes(1).UtcDateTime);
        var send = page.GetByRole(AriaRole.Button, new() { Name = "Tiếp tục" });
        var signIn = page.GetByRole(AriaRole.Link, new() { Name = "Đăng nhập lại" });
        await send.ClickAsync();
        var tab = await page.Context.RunAndWaitForPageAsync(() => signIn.ClickAsync());
        // the form is not submitted as another user
        await SignInAsync(tab, "bithu.xa01");
        await send.ClickAsync();
        await Assertions.Expect(signIn).ToBeVisibleAsync();
        await tab.GotoAsync("/sign-in");
        await SignInAsync(tab, Accounts.CellSecretary);
        await Assertions.Expect(page.GetByLabel("Đến hết ngày")).ToHaveValueAsync("16/01/2026");
        await Assertions.Expect(page.GetByLabel("Không có người làm thay")).ToBeCheckedAsync();
        await official.PressAsync("Tiếp tục");
        await Assertions.Expect(page.GetByRole(AriaRole.Main)).ToContainTextAsync("16/01/2026");
        // a token that is still valid is not renewed, or a form from a second tab would act again
        var token = await page.Locator("[name=__RequestVerificationToken]").First.InputValueAsync();
        var session = await page.APIRequest.GetAsync(
            "/api/device/session",
            new() { Headers = [new("RequestVerificationToken", token)] }
        );
        (await session.TextAsync()).ShouldContain(token);
        await page.GotoAsync("/account?open=absence");
        await Assertions.Expect(page.GetByLabel("Đến hết ngày")).ToHaveValueAsync("");
    }

    private async Task<(Official Official, string Item)> OpenFirstStepAsync(string applicant)
    {
        var official = await (await Official.CreateAsync(browser, await app.UrlAsync())).SignInOnPageAsync(
            Accounts.CellSecretary
        );
        var item = await official.TakeNextTaskAsync(await official.StartAdmissionAsync(applicant));
        await official.OpenTaskAsync(item);
        return (official, item);
    }

    private static ILocator Residence(IPage page) => page.GetByLabel("Nơi cư trú", new() { Exact = true });

    private static async Task SignInAsync(IPage page, string user)
    {
        await page.GetByLabel("Tên đăng nhập").FillAsync(user);
        await page.GetByLabel("Mật khẩu").FillAsync("demo");
        await page.GetByRole(AriaRole.Button, new() { Name = "Đăng nhập", Exact = true }).ClickAsync();
        await Assertions.Expect(page).Not.ToHaveURLAsync(SignInPage());
    }

    [GeneratedRegex("/sign-in")]
    private static partial Regex SignInPage();

    [GeneratedRegex("^Đã lưu nháp [0-9]{2}:[0-9]{2}$")]
    private static partial Regex DraftSavedMessage();
}
