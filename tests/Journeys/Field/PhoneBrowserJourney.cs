using Microsoft.Playwright;
using Procedures.Journeys.Portal;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Field;

/// <summary>What differs on a phone: a slow link, storage that may be cleared, and the app on an iPhone's home screen.</summary>
[Trait("needs", "chromium"), Trait("group", "browser")]
[Collection<WithShortInboxes>]
public sealed class PhoneBrowserJourney(Browser browser, DemoApp app)
{
    private const string Secretary = "bithu.o24";
    private const string MayDelete = "Trình duyệt có thể tự xóa việc chưa gửi";

    // Chromium on Linux has no share sheet. This one refuses its first call, as iOS does after a slow download.
    private const string IosApp = """
        navigator.standalone = true;
        window.shared = [];
        let isTapFresh = false;
        navigator.canShare = () => true;
        navigator.share = async ({ files: [file] }) => {
          if (!isTapFresh) {
            isTapFresh = true;
            throw new DOMException('', 'NotAllowedError');
          }
          shared.push(`${file.name} ${await file.slice(0, 2).text()}`);
        };
        """;

    [Fact]
    public async Task On_a_slow_link_a_secretary_signs_in_and_leaves_the_list_of_copies()
    {
        await using var phone = await OwnPhoneAsync();
        await phone.RestartAsync();
        phone.Signal.SetReception(Reception.Slow);

        await phone.Page.GotoAsync("/sign-in?to=/work");
        await phone.Page.GetByLabel("Tên đăng nhập").FillAsync(Secretary);
        await phone.Page.GetByLabel("Mật khẩu").FillAsync("demo");
        await phone.Page.GetByLabel("Mật khẩu").PressAsync("Enter");
        await Expect(phone.Page).ToHaveURLAsync($"{phone.Signal.Url}/work");

        await phone.Page.GotoAsync("/work");
        phone.Page.Url.ShouldEndWith("/device");
        await phone.Page.Locator("a[href='/work']:visible").First.ClickAsync();
        await Expect(phone.Page).ToHaveURLAsync($"{phone.Signal.Url}/work");
    }

    [Theory]
    [InlineData("/sign-in/callback", false)]
    [InlineData("/signed-out", false)]
    [InlineData("/cases", true)]
    public async Task The_service_worker_leaves_the_identity_providers_redirects_to_the_browser(
        string path,
        bool isAnswered
    )
    {
        await using var phone = await OwnPhoneAsync();

        var response = await phone.Page.GotoAsync(path);

        response!.FromServiceWorker.ShouldBe(isAnswered);
    }

    [Fact]
    public async Task The_phone_warns_until_its_browser_has_promised_to_keep_the_data()
    {
        using var server = new SecretaryApi(await app.UrlAsync(), Secretary);
        var meeting = await server.MeetingAsync();
        await using var phone = await OwnPhoneAsync();
        await Expect(phone.Page.Locator("[data-device]")).ToContainTextAsync(MayDelete);
        await phone.Page.ShouldFitItsWidthAsync();
        phone.Signal.SetReception(Reception.Cut);
        await phone.Page.GotoAsync($"/work-items/{meeting}");
        await phone.Page.GetByRole(AriaRole.Radio, new() { Name = "90 phút" }).CheckAsync();
        await Expect(phone.Note).ToContainTextAsync("Đã giữ trên máy này");
        await phone.Page.GotoAsync("/device");
        await Expect(phone.Unsent).ToContainTextAsync(MayDelete);

        var devTools = await phone.Page.Context.NewCDPSessionAsync(phone.Page);
        await devTools.SendAsync(
            "Browser.grantPermissions",
            new() { ["origin"] = phone.Signal.Url, ["permissions"] = new[] { "durableStorage" } }
        );
        await phone.PressAsync("Tải lại");

        await Expect(phone.Page.Locator("main")).Not.ToContainTextAsync(MayDelete);
        await phone.Page.ReloadAsync();
        await Expect(phone.Unsent).ToContainTextAsync("Chưa gửi");
        await Expect(phone.Page.Locator("main")).Not.ToContainTextAsync(MayDelete);
    }

    [Fact]
    public async Task Safari_on_an_iPhone_says_that_the_icon_has_its_own_storage()
    {
        await using var phone = new Phone(browser, await app.UrlAsync());
        await phone.SignInAsync(Secretary);
        await phone.Page.AddInitScriptAsync("navigator.standalone = false");

        await phone.Page.GotoAsync("/device");

        await Expect(phone.Page.Locator("[data-device]")).ToContainTextAsync("lưu dữ liệu riêng");
    }

    [Fact]
    public async Task The_app_on_an_iPhone_hands_files_to_the_share_sheet_and_stays_on_its_page()
    {
        using var server = new SecretaryApi(await app.UrlAsync(), Secretary);
        var meeting = await server.MeetingAsync();
        await using var phone = new Phone(browser, await app.UrlAsync());
        await phone.SignInAsync(Secretary);
        await phone.Page.AddInitScriptAsync(IosApp);
        var downloads = 0;
        phone.Page.Download += (_, _) => downloads++;

        await phone.Page.GotoAsync($"/work-items/{meeting}/pack");
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = "Tải về PDF" }).ClickAsync();
        await phone.PressAsync("Lưu hoặc gửi tệp");
        (await SharedAsync(phone, count: 1)).ShouldEndWith(".pdf %P");
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = "Tải về Word" }).ClickAsync();
        (await SharedAsync(phone, count: 2)).ShouldEndWith(".docx PK");

        await phone.Page.GotoAsync("/cases");
        await phone.Page.OpenActionsAsync();
        await phone.PressAsync("Tải về Excel");
        await phone.PressAsync("Lưu hoặc gửi tệp");
        (await SharedAsync(phone, count: 1)).ShouldEndWith(".xlsx PK");

        await phone.Page.GotoAsync($"/work-items/{meeting}/pack");
        phone.Signal.SetReception(Reception.Cut);
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = "Tải về PDF" }).ClickAsync();
        await Expect(phone.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Chưa tải được tệp");
        downloads.ShouldBe(0);
        phone.ScriptErrors.ShouldBeEmpty();
    }

    /// <returns>the name and the first two bytes of the last file</returns>
    private static async Task<string> SharedAsync(Phone phone, int count)
    {
        await Eventually.TrueAsync(async () => await phone.Page.EvaluateAsync<int>("shared.length") == count);
        return await phone.Page.EvaluateAsync<string>("shared[shared.length - 1]");
    }

    private async Task<Phone> OwnPhoneAsync()
    {
        var phone = new Phone(browser, await app.UrlAsync());
        await phone.SignInAsync(Secretary);
        await phone.MarkAsOwnAsync();
        return phone;
    }
}
