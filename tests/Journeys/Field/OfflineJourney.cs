using System.IO.Compression;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Field;

/// <summary>A secretary works where there is no signal.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class OfflineJourney(Browser browser, DemoApp app, ITestOutputHelper log)
{
    private const int MostBytesOfStepPage = 80_000;
    private const int MostBytesOfFonts = 60_000;

    [Fact]
    public async Task A_meeting_with_a_photo_is_recorded_without_a_signal_and_arrives_after_a_restart()
    {
        const string secretary = "bithu.o23";
        const string conclusion = "Sửa cầu treo trước mùa mưa";
        using var server = new SecretaryApi(await app.UrlAsync(), secretary);
        var meeting = await server.MeetingAsync();
        await using var phone = new Phone(browser, await app.UrlAsync());
        await phone.SignInAsync(secretary);
        await phone.MarkAsOwnAsync();
        await phone.Page.ShouldFitItsWidthAsync();

        phone.Signal.SetReception(Reception.Stalled);
        await phone.Page.GotoAsync("/work");
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = "Sinh hoạt chi bộ" }).ClickAsync();
        await Expect(phone.Page.Locator(".copy-note")).ToBeVisibleAsync();
        phone.Signal.SetReception(Reception.Cut);
        await FillMeetingAsync(phone, conclusion);
        await phone.PressSendAsync();
        await Expect(phone.Note).ToContainTextAsync("đang chờ gửi");

        await phone.RestartAsync();
        await phone.Page.GotoAsync($"/work-items/{meeting}");
        await Expect(phone.Page.Locator("[name='f.conclusion']")).ToHaveValueAsync(conclusion);
        await phone.Page.GotoAsync("/cases");
        await Expect(phone.Unsent).ToContainTextAsync("Chưa gửi: Sinh hoạt chi bộ");
        phone.Signal.SetReception(Reception.Good);
        await Expect(phone.Unsent).ToContainTextAsync("Đăng nhập lại");
        await phone.SignInAsync(secretary);
        await ConfirmAsync(phone);

        (await server.IsDoneAsync(meeting)).ShouldBeTrue();
        (await server.ValueAsync(meeting, "conclusion")).GetString().ShouldBe(conclusion);
        (await server.ValueAsync(meeting, "meetingPhotos")).GetArrayLength().ShouldBe(1);
        phone.ScriptErrors.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_first_visit_to_a_step_loads_at_most_80_kB_compressed_and_60_kB_of_fonts()
    {
        using var server = new SecretaryApi(await app.UrlAsync(), "bithu.o24");
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), Widths.Phone);
        await official.SwitchUserAsync("bithu.o24");
        var responses = new List<IResponse>();
        official.Page.Response += (_, response) => responses.Add(response);

        await official.Page.GotoAsync(
            $"/work-items/{await server.MeetingAsync()}",
            new() { WaitUntil = WaitUntilState.NetworkIdle }
        );

        var bytes = 0L;
        var byIsFont = responses.ToLookup(response => response.Request.ResourceType == "font");
        foreach (var response in byIsFont[false])
        {
            using var compressed = new MemoryStream();
            await using (var gzip = new GZipStream(compressed, CompressionLevel.Optimal, leaveOpen: true))
                await gzip.WriteAsync(await response.BodyAsync());
            log.WriteLine($"{compressed.Length} bytes: {response.Url}");
            bytes += compressed.Length;
        }
        responses.ShouldContain(response => response.Request.ResourceType == "script");
        bytes.ShouldBeLessThanOrEqualTo(MostBytesOfStepPage);
        var fonts = await Task.WhenAll(byIsFont[true].Select(font => font.BodyAsync()));
        fonts.Sum(font => font.Length).ShouldBeInRange(1, MostBytesOfFonts);
    }

    [Fact, Trait("group", "browser")]
    public async Task An_offline_meeting_keeps_the_date_on_which_it_was_typed()
    {
        await using var demo = await DemoApp.StartAsync();
        using var server = new SecretaryApi(demo.Url, Accounts.CellSecretary);
        await server.Api.HoldMeetingAsync(new { });
        await server.Api.MoveClockAsync("2026-02-02T09:00");
        var meeting = await server.MeetingAsync();
        await using var phone = new Phone(browser, demo.Url);
        await phone.SignInAsync(Accounts.CellSecretary);
        await phone.MarkAsOwnAsync();

        phone.Signal.SetReception(Reception.Cut);
        await phone.Page.Clock.SetSystemTimeAsync(TimeProvider.System.GetUtcNow().AddDays(1).UtcDateTime);
        await phone.Page.GotoAsync($"/work-items/{meeting}");
        await Expect(phone.Page.Locator("[name='f.meetingDate']")).ToHaveValueAsync("03/02/2026");
        await FillMeetingAsync(phone, "Họp tối mồng 3");
        await phone.PressSendAsync();
        await Expect(phone.Note).ToContainTextAsync("đang chờ gửi");
        await phone.Page.GotoAsync("/device");
        await server.Api.MoveClockAsync("2026-02-05");
        phone.Signal.SetReception(Reception.Good);
        await ConfirmAsync(phone);

        (await server.ValueAsync(meeting, "meetingDate")).GetString().ShouldBe("2026-02-03");
    }

    [Fact, Trait("group", "browser")]
    public async Task A_conflicting_draft_is_shown_for_comparison_and_does_not_block_other_steps()
    {
        const string secretary = "bithu.o25";
        await app.PublishAsync(FieldProcedure.JsonOf(FieldProcedure.Ordinary));
        using var server = new SecretaryApi(await app.UrlAsync(), secretary);
        var disputed = await server.StartAsync(FieldProcedure.Ordinary, "Người xin vào Đảng 821");
        var undisputed = await server.StartAsync(FieldProcedure.Ordinary, "Người xin vào Đảng 822");
        await using var phone = new Phone(browser, await app.UrlAsync());
        await phone.SignInAsync(secretary);
        await phone.MarkAsOwnAsync();
        phone.Signal.SetReception(Reception.Cut);
        foreach (var item in new[] { disputed, undisputed })
        {
            await phone.Page.GotoAsync($"/work-items/{item}");
            await phone.Page.GetByLabel("Ghi chú").FillAsync("Gõ ở thôn");
            await phone.PressSendAsync();
            await Expect(phone.Note).ToContainTextAsync("đang chờ gửi");
            // an input event that changes nothing does not cancel the queued submission
            await phone.Page.GetByLabel("Ghi chú").DispatchEventAsync("input");
        }
        await phone.Page.GotoAsync("/device");
        var atDesk = new { data = new { note = "Gõ ở xã" } };
        await server.Api.RequestAsync(secretary, HttpMethod.Put, $"/api/work-items/{disputed}/draft", atDesk);

        phone.Signal.SetReception(Reception.Good);

        await Expect(phone.Unsent.Locator("[data-state=arrived]")).ToContainTextAsync("822");
        await phone.Unsent.Locator("[data-state=failed] a").ClickAsync();
        await Expect(phone.Page.Locator(".conflicts td")).ToHaveTextAsync(["Gõ ở thôn", "Gõ ở xã"]);
        await phone.Page.ShouldFitItsWidthAsync();
        await phone.Page.ShouldBeAccessibleAsync();
        await phone.PressAsync("Dùng nội dung trên máy");
        await Expect(phone.Page.GetByLabel("Ghi chú")).ToHaveValueAsync("Gõ ở thôn");
        (await server.IsDoneAsync(disputed)).ShouldBeFalse();
    }

    [Fact, Trait("group", "browser")]
    public async Task A_sheet_is_filled_in_without_a_signal_and_a_row_that_was_done_meanwhile_is_shown()
    {
        await using var demo = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Workflows"] = SmallRating.Folder }
        );
        using var server = new SecretaryApi(demo.Url, Accounts.CellSecretary);
        var openTask = await server.StartAsync(SmallRating.Id, "Người xin vào Đảng 824");
        var completedTask = await server.StartAsync(SmallRating.Id, "Người xin vào Đảng 825");
        await using var phone = new Phone(browser, demo.Url);
        await phone.SignInAsync(Accounts.CellSecretary);
        await phone.MarkAsOwnAsync();
        phone.Signal.SetReception(Reception.Cut);
        await phone.Page.Locator("a[href^='/work/sheets/small-papers']").ClickAsync();
        await Expect(phone.Page.Locator(".copy-note")).ToBeVisibleAsync();
        await phone.PressAsync("Tất cả xong đúng hạn");
        await phone.Page.Locator($"[name='f.{openTask}.points']").FillAsync("81");
        await phone.Page.Locator($"[name='f.{completedTask}.points']").FillAsync("83");
        await phone.PressSendAsync();
        await Expect(phone.Note).ToContainTextAsync("đang chờ gửi");
        await phone.Page.GotoAsync("/device");
        await server.Api.CompleteAsync(completedTask, Accounts.CellSecretary);

        phone.Signal.SetReception(Reception.Good);

        await Expect(phone.Unsent).ToContainTextAsync("người khác đã ghi trước");
        (await server.IsDoneAsync(openTask)).ShouldBeTrue();
        await phone.Unsent.GetByRole(AriaRole.Link).ClickAsync();
        await Expect(phone.Page.Locator(".conflicts tr", new() { HasText = "825: Tổng điểm" }))
            .ToContainTextAsync("83");
        await Expect(phone.Page.Locator(".conflicts a")).ToHaveAttributeAsync("href", $"/work-items/{completedTask}");
    }

    [Fact, Trait("group", "browser")]
    public async Task A_draft_that_an_earlier_release_left_in_the_browser_is_sent()
    {
        await app.PublishAsync(FieldProcedure.JsonOf(FieldProcedure.Ordinary));
        using var server = new SecretaryApi(await app.UrlAsync(), "bithu.o28");
        var item = await server.StartAsync(FieldProcedure.Ordinary, "Người xin vào Đảng 823");
        var page = (await (await Official.CreateAsync(browser, await app.UrlAsync())).SignInAsync("bithu.o28")).Page;
        await page.EvaluateAsync(
            """
            path => localStorage.setItem(
              `typed:${document.querySelector('main').dataset.person}:${path}`,
              JSON.stringify({ path, entries: [['draft', '0'], ['f.note', 'Bản cũ']], draft: '0', address: `/api${path}/draft`, at: 0 }))
            """,
            $"/work-items/{item}"
        );

        await page.ReloadAsync();

        await Expect(page.Locator(".unsent")).ToContainTextAsync("Chưa xong");
        (await server.ValueAsync(item, "note")).GetString().ShouldBe("Bản cũ");
        (await page.EvaluateAsync<int>("localStorage.length")).ShouldBe(0);
    }

    [Fact, Trait("group", "browser")]
    public async Task The_printed_form_has_the_order_of_the_page_and_its_code_leads_to_the_step()
    {
        using var server = new SecretaryApi(await app.UrlAsync(), "bithu.o24");
        var meeting = await server.MeetingAsync();
        var official = await Official.CreateAsync(browser, await app.UrlAsync());
        await official.SwitchUserAsync("bithu.o24");
        using var folder = new TemporaryFolder();

        var pdf = await official.Page.APIRequest.GetAsync($"/work-items/{meeting}/pack/pdf");

        await File.WriteAllBytesAsync(folder.File("pack.pdf"), await pdf.BodyAsync());
        var text = await Bash.RunAsync("pdftotext -raw pack.pdf -", folder.Path);
        text.ShouldMatch(
            "(?s)Họp bao lâu.*điểm danh.*Chương trình họp.*Kết luận.*Việc cho tháng sau.*Ngày họp.*Các nội dung biểu quyết"
        );
        var code = await Bash.RunAsync(
            "pdftoppm -r 400 -singlefile pack.pdf page; zbarimg -q --raw page.ppm",
            folder.Path
        );
        code.Trim().ShouldEndWith($"/work-items/{meeting}");
    }

    private static async Task FillMeetingAsync(Phone phone, string conclusion)
    {
        var page = phone.Page;
        await page.GetByRole(AriaRole.Radio, new() { Name = "90 phút" }).CheckAsync();
        await page.Locator("[data-all]").ClickAsync();
        await page.Locator("a[href='#agenda']").ClickAsync();
        if (await page.Locator("[name='f.meetingDate']").InputValueAsync() == "")
            await page.GetByRole(AriaRole.Button, new() { Name = "Hôm nay" }).ClickAsync();
        await page.GetByLabel("Tất cả tán thành").CheckAsync();
        await page.Locator("[name='f.conclusion']").FillAsync(conclusion);
        await page.Locator("[name='upload.meetingPhotos']").SetInputFilesAsync(Phone.Photo(conclusion));
    }

    private static async Task ConfirmAsync(Phone phone)
    {
        await phone.Unsent.GetByRole(AriaRole.Link, new() { Name = "Kiểm tra và gửi" }).ClickAsync();
        await phone.Page.GetByLabel("Để trống chỗ chưa điền").CheckAsync();
        await phone.Page.Locator("main form button.main").ClickAsync();
        await Expect(phone.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã ghi nhận");
        await Expect(phone.Unsent).ToBeEmptyAsync();
    }
}
