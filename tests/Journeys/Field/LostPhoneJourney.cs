using Procedures.Journeys.Portal;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Field;

/// <summary>Tests what a stranger could find on a lost phone.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class LostPhoneJourney(Browser browser, DemoApp app)
{
    private const string Ordinary = "ordinary-Kq7xWz";
    private const string Private = "private-Vb3nJy";
    private const string Restricted = "restricted-Hd9mPu";

    [Fact]
    public async Task Restricted_work_and_private_fields_are_never_stored_and_signing_out_clears_the_rest()
    {
        const string secretary = "bithu.o23";
        await app.PublishAsync(FieldProcedure.JsonOf(FieldProcedure.Restricted));
        await app.PublishAsync(FieldProcedure.JsonOf(FieldProcedure.WithPrivateField));
        using var server = new SecretaryApi(await app.UrlAsync(), secretary);
        var restricted = await server.StartAsync(FieldProcedure.Restricted, "Người xin vào Đảng 831");
        var withPrivate = await server.StartAsync(FieldProcedure.WithPrivateField, "Người xin vào Đảng 832");
        var sentEarlier = await server.StartAsync(FieldProcedure.WithPrivateField, "Người xin vào Đảng 833");
        await server.Api.CompleteAsync(sentEarlier, secretary, new { card = Private });
        await using var phone = new Phone(browser, await app.UrlAsync());
        await phone.SignInAsync(secretary);
        await phone.MarkAsOwnAsync();
        var page = phone.Page;

        await page.GotoAsync($"/cases/{restricted.Split('-')[0]}/comment");
        await page.Locator("main textarea").FillAsync(Restricted);
        await page.GotoAsync($"/work-items/{restricted}");
        phone.Signal.SetReception(Reception.Cut);
        await page.GetByLabel("Ghi chú").FillAsync(Restricted);
        await page.Locator("[name='upload.photo']").SetInputFilesAsync(Phone.Photo(Restricted));
        await phone.ScanAsync(Phone.Photo(Restricted));
        await phone.PressSendAsync();
        await Expect(phone.Note).ToContainTextAsync("Đừng đóng trang");
        var stored = await phone.StorageAsync();
        stored.ShouldContain("Người xin vào Đảng 833");
        new[] { Restricted, restricted, Private, "Đảng 831" }.Where(stored.Contains).ShouldBeEmpty();
        phone.Signal.SetReception(Reception.Good);
        await Expect(page.Locator("h1")).ToHaveTextAsync("Xem lại");

        await page.GotoAsync($"/work-items/{withPrivate}");
        await page.GetByLabel("Số thẻ").FillAsync(Private);
        await Expect(page.Locator("[data-said]")).ToContainTextAsync("Đã lưu nháp");
        await TypeWithoutSignalAsync(phone);
        stored = await phone.StorageAsync();
        stored.ShouldContain(Ordinary);
        new[] { Restricted, Private }.Where(stored.Contains).ShouldBeEmpty();

        await page.GotoAsync("/device");
        (await DeclineToSignOutAsync(phone)).ShouldContain("Người xin vào Đảng 832");
        phone.Signal.SetReception(Reception.Good);
        await Expect(phone.Unsent).ToContainTextAsync("Chưa xong");
        (await server.ValueAsync(withPrivate, "card")).GetString().ShouldBe(Private, "a draft without it keeps it");
        await phone.PressAsync("Đăng xuất");
        await page.GetByLabel("Mật khẩu").WaitForAsync();
        (await phone.StorageAsync()).ShouldBeEmpty();
        (await phone.FilesWithAsync(Restricted, Private)).ShouldBeEmpty();
    }

    [Fact]
    public async Task On_a_shared_computer_unsent_work_is_unreadable_after_the_session_and_is_sent_in_the_next()
    {
        const string secretary = "bithu.o25";
        await app.PublishAsync(FieldProcedure.JsonOf(FieldProcedure.Ordinary));
        using var server = new SecretaryApi(await app.UrlAsync(), secretary);
        var item = await server.StartAsync(FieldProcedure.Ordinary, "Người xin vào Đảng 825");
        await using var computer = new Phone(browser, await app.UrlAsync());
        await computer.SignInAsync(secretary);
        await computer.Page.GotoAsync($"/cases/{item.Split('-')[0]}/comment");
        await computer.Page.Locator("main textarea").FillAsync($"comment {Ordinary}");
        await Eventually.TrueAsync(async () => (await computer.StorageAsync()).Contains($"comment {Ordinary}"));
        await computer.Page.GotoAsync($"/work-items/{item}");
        await TypeWithoutSignalAsync(computer);
        await computer.Page.Locator("[name='upload.photo']").SetInputFilesAsync(Phone.Photo($"photo {Ordinary}"));
        await Eventually.TrueAsync(async () => (await computer.StorageAsync()).Contains($"photo {Ordinary}"));

        await computer.Page.Context.ClearCookiesAsync();
        computer.Signal.SetReception(Reception.Good);
        await computer.Page.GotoAsync("/sign-in");

        await Expect(computer.Unsent).ToContainTextAsync("còn việc chưa gửi");
        new[] { Ordinary, "Đảng 825" }.Where((await computer.StorageAsync()).Contains).ShouldBeEmpty();
        await computer.RestartAsync();
        await computer.SignInAsync(secretary);
        await computer.Page.GotoAsync("/work");
        await Expect(computer.Unsent).ToContainTextAsync("Chưa xong");
        (await server.ValueAsync(item, "note")).GetString().ShouldBe(Ordinary);
        (await server.ValueAsync(item, "photo")).GetRawText().ShouldNotBeOneOf("null", "[]");
    }

    [Fact, Trait("group", "browser")]
    public async Task Unsent_work_is_neither_shown_to_nor_sent_as_the_next_person()
    {
        using var server = new SecretaryApi(await app.UrlAsync(), "bithu.o24");
        await using var phone = new Phone(browser, await app.UrlAsync());
        var item = await LeaveUnsentWorkAsync(phone, server, "bithu.o24");

        await phone.SignInAsync("bithu.o25");
        var posts = new List<string>();
        phone.Page.Request += (_, request) => posts.AddRange(request.Method == "POST" ? [request.Url] : []);
        await phone.Page.GotoAsync("/device");
        await phone.Page.GetByText("Đây là máy riêng của tôi").WaitForAsync();
        await Expect(phone.Unsent).ToBeEmptyAsync();
        (await phone.StorageAsync()).ShouldNotContain("<main");
        posts.ShouldBeEmpty();

        await phone.SignInAsync("bithu.o24");
        await phone.Page.ReloadAsync();
        await Expect(phone.Unsent).ToContainTextAsync("Chưa xong");
        (await server.ValueAsync(item, "note")).GetString().ShouldBe(Ordinary);
    }

    [Fact, Trait("group", "browser")]
    public async Task The_phone_of_a_closed_account_is_cleared_at_its_next_contact()
    {
        using var server = new SecretaryApi(await app.UrlAsync(), "bithu.o27");
        await using var phone = new Phone(browser, await app.UrlAsync());
        await LeaveUnsentWorkAsync(phone, server, "bithu.o27");
        var person = (await server.Api.ReadAsync("/api/me")).GetProperty("person");
        await server.Api.RequestAsync(
            Accounts.Administrator,
            HttpMethod.Post,
            $"/api/users/{person}/disable",
            new { reason = "Mất máy" }
        );

        await phone.Page.GotoAsync("/sign-in");

        await Eventually.TrueAsync(async () => await phone.StorageAsync() is "");
    }

    [Fact, Trait("group", "browser")]
    public async Task With_offline_storage_switched_off_work_waits_only_in_its_open_page()
    {
        await using var demo = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Offline:Enabled"] = "false" }
        );
        using var server = new SecretaryApi(demo.Url, Accounts.CellSecretary);
        await using var phone = new Phone(browser, demo.Url);
        await phone.SignInAsync(Accounts.CellSecretary);
        await phone.Page.GotoAsync("/device");
        await Expect(phone.Page.Locator("main")).ToContainTextAsync("không cho lưu việc trên máy");
        await phone.Page.GotoAsync($"/work-items/{await server.MeetingAsync()}");

        phone.Signal.SetReception(Reception.Cut);
        await phone.Page.Locator("[data-all]").ClickAsync();

        await Expect(phone.Note).ToContainTextAsync("Đừng đóng trang");
        (await phone.StorageAsync()).ShouldBeEmpty();
        phone.Signal.SetReception(Reception.Good);
        await Expect(phone.Note).ToContainTextAsync("Máy chủ đã lưu nháp");
    }

    /// <summary>Afterwards the phone has a signal, and nobody is signed in.</summary>
    private async Task<string> LeaveUnsentWorkAsync(Phone phone, SecretaryApi server, string secretary)
    {
        await app.PublishAsync(FieldProcedure.JsonOf(FieldProcedure.Ordinary));
        var item = await server.StartAsync(FieldProcedure.Ordinary, $"Người xin vào Đảng 8{secretary[^2..]}");
        await phone.SignInAsync(secretary);
        await phone.MarkAsOwnAsync();
        await phone.Page.GotoAsync($"/work-items/{item}");
        await TypeWithoutSignalAsync(phone);
        (await phone.StorageAsync()).ShouldContain(Ordinary);
        await phone.RestartAsync();
        phone.Signal.SetReception(Reception.Good);
        return item;
    }

    private static async Task TypeWithoutSignalAsync(Phone phone)
    {
        phone.Signal.SetReception(Reception.Cut);
        await phone.Page.GetByLabel("Ghi chú").FillAsync(Ordinary);
        await Expect(phone.Note).ToContainTextAsync("Đã giữ trên máy này");
    }

    /// <summary>Returns the warning.</summary>
    private static async Task<string> DeclineToSignOutAsync(Phone phone)
    {
        var warning = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        phone.Page.Dialog += async (_, dialog) =>
        {
            await dialog.DismissAsync();
            warning.TrySetResult(dialog.Message);
        };
        await phone.Page.Locator(".who > summary").ClickAsync();
        await phone.PressAsync("Đăng xuất");
        return await warning.Task.WaitAsync(TimeSpan.FromMinutes(1));
    }
}
