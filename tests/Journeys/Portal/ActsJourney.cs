using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Api.Host.Demo;

namespace Procedures.Journeys.Portal;

/// <summary>Tests case actions other than completing a step, and checks their pages at both widths.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class ActsJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    private async Task<Official> SecretaryAsync(int width) =>
        await (await Official.CreateAsync(browser, await app.UrlAsync(), width)).SignInAsync(Accounts.CellSecretary);

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_scan_is_uploaded_and_an_administrator_repairs_a_failed_step(int width)
    {
        await using var demo = await ScanProcedure.StartAsync();
        var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(Accounts.CellSecretary);
        var page = official.Page;
        await page.GotoAsync("/cases/start/scan");
        await page.GetByLabel("Họ và tên người xin vào Đảng").FillAsync("Người xin vào Đảng 301");
        await page.GetByLabel("Ngày sinh").FillAsync("10/03/1998");
        await official.PressAsync("Lập hồ sơ");
        var id = await page.StartedCaseAsync();
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));

        // a wrong file type shows an error at the field and keeps the other values
        await official.UnfoldAsync();
        await page.GetByLabel("Ghi chú").FillAsync("Bản quét tờ đơn");
        await page.Locator("#f-scan")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "don.pdf",
                    MimeType = "application/pdf",
                    Buffer = Encoding.UTF8.GetBytes("#!/bin/sh\necho xin chào"),
                }
            );
        await page.Locator("main button[value=send]").ClickAsync();
        await Assertions.Expect(page.Locator(".attachment .error")).ToContainTextAsync("Chỉ nhận tệp PDF");
        await Assertions.Expect(page.Locator(".typing")).ToContainTextAsync("Có tệp không gửi được");
        await page.CancelNavigationWaitAsync();
        await Assertions.Expect(page.GetByLabel("Ghi chú")).ToHaveValueAsync("Bản quét tờ đơn");
        await page.ShouldSuitAllWidthsAsync();

        var scan = Encoding.ASCII.GetBytes("%PDF-1.4\n1 0 obj <<>> endobj\ntrailer <<>>\n%%EOF\n");
        // the session ends meanwhile: the text and the file both come back
        await page.Context.ClearCookiesAsync(new() { Name = "session" });
        await page.GetByLabel("Ghi chú").FillAsync("Bản quét tờ đơn, có chữ ký");
        await page.Locator("#f-scan")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "đơn xin.pdf",
                    MimeType = "application/pdf",
                    Buffer = scan,
                }
            );
        await Assertions.Expect(page.Locator(".attachment")).ToContainTextAsync("Chưa gửi");
        await page.GetByRole(AriaRole.Link, new() { Name = "Đăng nhập lại" }).ClickAsync();
        await page.GetByLabel("Tên đăng nhập").FillAsync(Accounts.CellSecretary);
        await page.GetByLabel("Mật khẩu").FillAsync("demo");
        await page.GetByRole(AriaRole.Button, new() { Name = "Đăng nhập", Exact = true }).ClickAsync();
        await Assertions.Expect(page.Locator(".attachment")).ToContainTextAsync("đơn xin.pdf");
        await Assertions.Expect(page.GetByLabel("Ghi chú")).ToHaveValueAsync("Bản quét tờ đơn, có chữ ký");

        await official.PressInMenuAsync("Lưu nháp");
        var attachmentLink = page.GetByRole(AriaRole.Link, new() { Name = "Tệp đã gửi 1" });
        await page.ShouldSuitAllWidthsAsync();
        var download = await page.APIRequest.GetAsync((await attachmentLink.GetAttributeAsync("href"))!);
        (await download.BodyAsync()).ShouldBe(scan);
        download.Headers["content-disposition"].ShouldStartWith("attachment");
        await official.SubmitAsync();
        await Assertions.Expect(page.Locator(".note.late")).ToContainTextAsync("Hồ sơ có lỗi");

        await official.SwitchUserAsync(Accounts.Administrator);
        await page.GotoAsync("/administration/begin");
        await page.ShouldSuitAllWidthsAsync();
        await page.Locator("main table a").First.ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Xử lý", Exact = true }).ClickAsync();
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Xử lý");
        await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync("chọn cách xử lý");
        // moving without a target step shows an error and keeps the reason
        await page.GetByLabel("Chuyển đến bước khác").CheckAsync();
        await page.GetByLabel("Lý do").FillAsync("Danh sách đã đúng, không cần ghi");
        await official.PressAsync("Xử lý");
        await Assertions.Expect(page.Locator(".errors a[href$='#f-to']")).ToHaveCountAsync(1);
        await Assertions.Expect(page.GetByLabel("Lý do")).ToHaveValueAsync("Danh sách đã đúng, không cần ghi");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Bỏ qua bước").CheckAsync();
        await official.PressAsync("Xử lý");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã xử lý lỗi");
        await page.GotoAsync($"/cases/{id}?tab=history");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("bỏ qua bước gặp trục trặc");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Danh sách đã đúng, không cần ghi");

        await official.ProcessCaseAsync(id);
        await page.GotoAsync($"/cases/{id}");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Đã nhận");
        await official.SwitchUserAsync(Accounts.Administrator);
        await page.GotoAsync("/administration/begin");
        await Assertions.Expect(page.Locator("main")).Not.ToContainTextAsync("Hồ sơ có lỗi");
    }

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task Undoing_a_submitted_step_reopens_its_form_with_the_same_values(int width)
    {
        var official = await SecretaryAsync(width);
        var page = official.Page;
        var id = await official.StartAdmissionAsync($"Người xin vào Đảng 302-{width}");
        await official.CompleteAsync(await official.TakeNextTaskAsync(id));
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await official.PressAsync("Điền mẫu");
        await page.GetByLabel("Ngày").First.FillAsync("04/01/2026");
        await official.SubmitAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Sửa bước vừa gửi" }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "làm lại bước này" }).ClickAsync();
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Mở lại để sửa");
        await Assertions.Expect(page.GetByText("Bước này đã mở lại")).ToBeVisibleAsync();
        await Assertions
            .Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Nhận đơn xin vào Đảng" }))
            .ToBeVisibleAsync();
        await Assertions.Expect(page.GetByLabel("Ngày").First).ToHaveValueAsync("04/01/2026");
        await page.GotoAsync($"/cases/{id}");
        await Assertions
            .Expect(page.GetByRole(AriaRole.Link, new() { Name = "Sửa Nhận đơn xin vào Đảng" }))
            .ToHaveCountAsync(0);
    }

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_suspended_case_is_resumed_after_an_invalid_date_is_corrected(int width)
    {
        var official = await SecretaryAsync(width);
        var page = official.Page;
        var id = await official.StartAdmissionAsync($"Người xin vào Đảng 303-{width}");
        await page.OpenActionsAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Tạm dừng", Exact = true }).ClickAsync();
        await official.PressAsync("Tạm dừng hồ sơ");
        await Assertions.Expect(page.Locator(".errors a[href$='#f-reason']")).ToHaveCountAsync(1);
        await page.GetByLabel("Lý do").FillAsync("Có đơn thư cần xác minh");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Tạm dừng hồ sơ");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã tạm dừng");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Có đơn thư cần xác minh");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Giải quyết tiếp" }).ClickAsync();
        await page.GetByLabel("Ngày xảy ra").FillAsync("31/02/2026");
        await page.GetByLabel("Lý do").FillAsync("Đã xác minh xong");
        await official.PressAsync("Giải quyết tiếp");
        await Assertions.Expect(page.Locator(".errors a[href$='#f-on']")).ToHaveCountAsync(1);
        await Assertions.Expect(page.GetByLabel("Lý do")).ToHaveValueAsync("Đã xác minh xong");
        await Assertions.Expect(page.GetByLabel("Ngày xảy ra")).ToHaveValueAsync("31/02/2026");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Ngày xảy ra").FillAsync("05/01/2026");
        await official.PressAsync("Giải quyết tiếp");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("được giải quyết tiếp");
        await official.CompleteAsync(await official.TakeNextTaskAsync(id));
    }

    [Fact]
    public async Task On_a_desktop_the_paper_preview_updates_with_the_form()
    {
        var official = await SecretaryAsync(1280);
        var id = await official.StartAdmissionAsync("Người xin vào Đảng 314");
        await official.AdvanceToAsync(id, until: "cell-resolution");
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        var paper = official.Page.Locator(".paper-beside .paper");
        await Assertions.Expect(paper).ToContainTextAsync("Người xin vào Đảng 314");
        await Assertions.Expect(paper).Not.ToContainTextAsync(new Regex(@"Số \d+-NQ/CB"));

        // the form is complete only with the five conclusions of 06-HD/TW, 3.6b
        await official.PressAsync("Điền mẫu");

        await Assertions.Expect(paper).ToContainTextAsync(new Regex(@"Số \d+-NQ/CB"));
        await official.Page.ShouldSuitAllWidthsAsync();
    }

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_paper_is_previewed_before_it_is_issued_and_a_running_deadline_extended_once(int width)
    {
        var official = await SecretaryAsync(width);
        var page = official.Page;
        var id = await official.StartAdmissionAsync($"Người xin vào Đảng 304-{width}");
        await official.AdvanceToAsync(id, until: "cell-resolution");
        var item = await official.TakeNextTaskAsync(id);
        await official.OpenTaskAsync(item);
        await official.PressAsync("Xem trước văn bản");
        // a conclusion of 06-HD/TW, 3.6b is missing
        await Assertions.Expect(page.Locator(".errors a[href$='#f-onAwareness']")).ToHaveCountAsync(1);
        await official.OpenTaskAsync(item);
        await official.PressAsync("Điền mẫu");
        await official.PressAsync("Xem trước văn bản");
        // read the recorded count, because another case may already have set the attendance for that date
        using var api = new DemoApi(await app.UrlAsync());
        var vote = (await api.CaseAsync(id))
            .GetProperty("votes")
            .EnumerateArray()
            .Single(row => row.GetProperty("step").GetString() == "cell-vote");
        await Assertions
            .Expect(page.Locator("article.paper"))
            .ToContainTextAsync($"Tán thành: {vote.GetProperty("for")}/20");
        await Assertions.Expect(page.Locator("article.paper")).ToContainTextAsync("Căn cứ Điều lệ Đảng");
        await page.ShouldSuitAllWidthsAsync();
        await page.Locator("main .acts .main").ClickAsync();
        await official.CompleteAsync(item);

        await page.GotoAsync($"/cases/{id}?tab=papers");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Biên bản họp, kiểm phiếu của chi bộ" }).ClickAsync();
        await Assertions.Expect(page.Locator("article.paper")).ToContainTextAsync("Phải đạt");
        await page.ShouldSuitAllWidthsAsync();

        // the secretary of the body that will decide extends the statutory span
        await official.SwitchUserAsync("bithu.xa01");
        await page.GotoAsync($"/cases/{id}");
        await page.OpenActionsAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Gia hạn:" }).ClickAsync();
        await page.GetByLabel("Gia hạn thêm (ngày làm việc)").FillAsync("31");
        await page.GetByLabel("Lý do").FillAsync("Chờ kết luận của tỉnh");
        await official.PressAsync("Tiếp tục");
        await Assertions.Expect(page.Locator(".errors a[href$='#f-workingDays']")).ToHaveCountAsync(1);
        await Assertions.Expect(page.GetByLabel("Lý do")).ToHaveValueAsync("Chờ kết luận của tỉnh");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Gia hạn thêm (ngày làm việc)").FillAsync("10");
        await official.PressAsync("Tiếp tục");
        await Assertions.Expect(page.Locator("main .summary")).ToContainTextAsync("Chờ kết luận của tỉnh");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Gia hạn");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã gia hạn");
        await page.OpenActionsAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Link, new() { Name = "Gia hạn:" })).ToHaveCountAsync(0);
    }

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_withdrawal_can_be_reviewed_and_edited_before_it_is_confirmed(int width)
    {
        var official = await SecretaryAsync(width);
        var page = official.Page;
        var id = await official.StartAdmissionAsync($"Người xin vào Đảng 305-{width}");
        await official.CompleteAsync(await official.TakeNextTaskAsync(id));
        await page.GotoAsync($"/cases/{id}/withdraw");
        await page.GetByLabel("Đưa ra khỏi danh sách").CheckAsync();
        await official.PressAsync("Tiếp tục");
        await Assertions.Expect(page.Locator(".errors a[href$='#f-reason']")).ToHaveCountAsync(1);
        await Assertions.Expect(page.GetByLabel("Đưa ra khỏi danh sách")).ToBeCheckedAsync();
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Lý do").FillAsync("Theo đơn <b>đề nghị</b>");
        await official.PressAsync("Tiếp tục");
        await Assertions.Expect(page.Locator("main .summary")).ToContainTextAsync("Đưa ra khỏi danh sách");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Quay lại sửa");
        await Assertions.Expect(page.GetByLabel("Lý do")).ToHaveValueAsync("Theo đơn <b>đề nghị</b>");
        await page.GetByLabel("Giữ trong danh sách cảm tình Đảng").CheckAsync();
        await official.PressAsync("Tiếp tục");
        await official.PressAsync("Rút hồ sơ");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã rút hồ sơ");
        await page.GotoAsync($"/cases/{id}?tab=history");
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Theo đơn <b>đề nghị</b>");
    }

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_recognition_moves_with_its_member_and_asks_the_receiving_cell_for_a_helper(int width)
    {
        // the test moves a member, so it needs its own demo
        await using var demo = await DemoApp.StartAsync();
        var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync("tochuc.xa01");
        var page = official.Page;
        await page.GotoAsync("/cases?procedure=recognition");
        await page.Locator("main table a").First.ClickAsync();
        var id = new Uri(page.Url).Segments[2].TrimEnd('/');
        var names = DemoProvince.Small().Members().Select(member => member.Record.Name).ToArray();
        var name = (await page.Locator("main .head").InnerTextAsync())
            .Split('\n')
            .First(line => names.Any(line.Contains))
            .Trim();
        await official.SwitchUserAsync(Accounts.Administrator);
        await page.GotoAsync($"/cases/{id}/move");
        await page.GetByLabel("Tên tổ chức và tên xã").FillAsync("thôn Tân Lập");
        await page.RunAndWaitForLoadAsync(() => page.Keyboard.PressAsync("Enter"));
        await page.GetByRole(AriaRole.Radio, new() { Name = "Chi bộ thôn Tân Lập" }).CheckAsync();
        await page.GetByLabel("Lý do").FillAsync("Chuyển sinh hoạt đảng");
        await official.PressAsync("Tiếp tục");
        // the new field first appears without an error
        await Assertions.Expect(page.Locator(".errors")).ToHaveCountAsync(0);
        await official.PressAsync("Tiếp tục");
        await Assertions.Expect(page.Locator(".errors a[href$='#f-newHelper']")).ToHaveCountAsync(1);
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Người giúp đỡ ở chi bộ mới").SelectOptionAsync(new SelectOptionValue { Index = 2 });
        await official.PressAsync("Tiếp tục");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Chuyển hồ sơ");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã chuyển hồ sơ");
        await page.GotoAsync("/members");
        await page.GetByLabel("Tìm theo họ tên").FillAsync(name);
        await official.PressAsync("Lọc");
        await page.Locator("main table a").First.ClickAsync();
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Chi bộ thôn Tân Lập");
    }
}
