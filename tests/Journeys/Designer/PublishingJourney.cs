using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>
/// Publishes a version and moves running cases to it. The demo starts on Monday 5 January 2026, and Saturday 10 January
/// is a working day.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class PublishingJourney(Browser browser)
{
    private const string Statements = "sponsor-statements";

    [Fact, Trait("group", "browser")]
    public async Task Publishing_a_shorter_deadline_updates_the_due_dates_emails_and_history_of_moved_cases()
    {
        await using var app = await DemoApp.StartAsync();
        var official = await Official.CreateAsync(browser, app.Url);
        var page = official.Page;
        var early = await AdvanceToStatementsAsync(official, app.Url, "Người xin vào Đảng 201");
        await MoveClockAsync(official, "13/01/2026");
        var late = await AdvanceToStatementsAsync(official, app.Url, "Người xin vào Đảng 202");
        await official.SignInAsync(Accounts.CellSecretary);
        var unmovedCase = await official.StartAdmissionAsync("Người xin vào Đảng 203");
        (await DueAsync(app.Url, early)).ShouldBe("2026-01-16");
        (await DueAsync(app.Url, late)).ShouldBe("2026-01-27");
        var otherDeadlines = await OtherDeadlinesAsync(app.Url, early);

        // ten working days become five: another rule is chosen, and its real dates are shown
        var designer = await DesignerDriver.CreateAsync(browser, app.Url);
        await designer.OpenAsync("admission");
        await designer.Page.Keyboard.PressAsync("Control+2");
        await designer.Page.Locator($"[data-row={Statements}]").DblClickAsync();
        await designer.Inspector.Locator("[data-path=deadline] > summary").ClickAsync();
        await Assertions
            .Expect(designer.Inspector.Locator("[data-path=deadline] .section-summary"))
            .ToHaveTextAsync("10 ngày làm việc");
        await designer
            .Inspector.GetByRole(AriaRole.Button, new() { NameRegex = new Regex("^Thời gian:") })
            .ClickAsync();
        await designer
            .Page.GetByRole(AriaRole.Combobox, new() { Name = "Chọn quy định" })
            .FillAsync("chứng nhận lý lịch");
        await designer.Page.Keyboard.PressAsync("Enter");
        await Assertions
            .Expect(designer.Inspector.Locator("[data-path=deadline] .section-summary"))
            .ToHaveTextAsync("5 ngày làm việc");
        await Assertions.Expect(designer.Inspector.Locator(".real-dates")).ToContainTextAsync("20/01/2026");
        await designer.WaitUntilSavedAsync();

        // the preview shows the changes, the cases to move and the effect on them
        await OpenPublishPageAsync(designer, "admission");
        await Assertions
            .Expect(designer.Page.Locator(".changes li"))
            .ToHaveTextAsync(new Regex("“Giấy giới thiệu của đảng viên”: hạn 5 thay vì 10 ngày làm việc"));
        var group = designer
            .Page.GetByRole(AriaRole.Row)
            .Filter(
                new()
                {
                    Has = designer.Page.GetByRole(
                        AriaRole.Checkbox,
                        new() { NameRegex = new Regex("^Chuyển 2 hồ sơ ở bước") }
                    ),
                }
            );
        await Assertions.Expect(group).ToContainTextAsync("1 hồ sơ thành quá hạn");
        await Assertions
            .Expect(
                designer.Page.GetByRole(AriaRole.Checkbox, new() { NameRegex = new Regex("^Chuyển 1 hồ sơ ở bước") })
            )
            .ToHaveCountAsync(1);
        await designer.Page.ShouldSuitAllWidthsAsync();
        await group.GetByRole(AriaRole.Checkbox).CheckAsync();
        await Assertions
            .Expect(designer.Page.GetByText("2 hồ sơ đang chạy chuyển sang, trong đó 1 hồ sơ thành quá hạn"))
            .ToBeVisibleAsync();
        await PublishAsync(designer, "Thử rút ngắn");
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Status))
            .ToContainTextAsync("2 hồ sơ đã chuyển sang bản mới");
        (await DueAsync(app.Url, early)).ShouldBe("2026-01-10");

        // unpublishing before anybody acts restores the cases and the draft
        await designer.Page.GetByRole(AriaRole.Button, new() { Name = "Thu hồi công bố" }).ClickAsync();
        await Assertions
            .Expect(designer.Page.Locator(".changes li"))
            .ToHaveTextAsync(new Regex("hạn 5 thay vì 10 ngày làm việc"));
        (await DueAsync(app.Url, early)).ShouldBe("2026-01-16");
        await group.GetByRole(AriaRole.Checkbox).CheckAsync();
        await PublishAsync(designer, "Rút ngắn để kịp đợt kết nạp 3/2");
        await Assertions.Expect(designer.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản");

        // the case and the deadline list show the new date; other deadlines are unchanged
        await official.SignInAsync(Accounts.CellSecretary);
        await page.GotoAsync($"/cases/{early}");
        var deadline = page.Locator(".now-card").Filter(new() { HasText = "Giấy giới thiệu của đảng viên" });
        await Assertions.Expect(deadline).ToContainTextAsync("Thời hạn nội bộ: 10/01/2026");
        await Assertions.Expect(deadline).ToContainTextAsync("Quá hạn");
        (await OtherDeadlinesAsync(app.Url, early)).ShouldBe(otherDeadlines);
        await page.GotoAsync($"/cases/{late}");
        await Assertions
            .Expect(page.Locator(".now-card").Filter(new() { HasText = "Giấy giới thiệu của đảng viên" }))
            .ToContainTextAsync("Hạn 20/01/2026");
        await page.GotoAsync("/cases?due=any");
        await Assertions
            .Expect(
                page.Locator(".late-work > li")
                    .Filter(new() { HasText = "Người xin vào Đảng 201" })
                    .Filter(new() { HasText = "Giấy giới thiệu của đảng viên" })
            )
            .ToContainTextAsync("10/01/2026");

        // only a moved case has the change in its history
        await page.GotoAsync($"/cases/{early}?tab=history");
        var history = page.Locator(".history");
        await Assertions
            .Expect(history)
            .ToContainTextAsync(
                new Regex("Chuyển hồ sơ sang phiên bản \\d+ của quy trình\\. “Rút ngắn để kịp đợt kết nạp 3/2”")
            );
        await Assertions
            .Expect(history)
            .ToContainTextAsync(
                "Hạn của “Giấy giới thiệu của đảng viên” nay là 10/01/2026 (5 ngày làm việc kể từ 05/01/2026"
            );
        await page.GotoAsync($"/cases/{unmovedCase}?tab=history");
        await Assertions.Expect(history).Not.ToContainTextAsync("Chuyển hồ sơ sang phiên bản");

        // the assignee is notified at once, and reminders use the new date
        await official.SignInAsync(Accounts.Administrator);
        await ReadMailAsync(page, "Thông báo", early);
        await Assertions.Expect(page.Locator(".mailbody")).ToContainTextAsync("nay là 10/01/2026 thay vì 16/01/2026");
        await MoveClockAsync(official, "17/01/2026");
        await ReadMailAsync(page, "Nhắc việc", late);
        await Assertions.Expect(page.Locator(".mailbody")).ToContainTextAsync("20/01/2026");
        await Assertions.Expect(page.Locator(".mailbody")).Not.ToContainTextAsync("27/01/2026");

        // no history was rewritten by all this
        await page.GotoAsync("/administration/anchors");
        await official.PressAsync("Kiểm tra mọi dấu niêm");
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Nguyên vẹn");

        // once somebody has acted under the new version, it cannot be unpublished
        await official.SignInAsync(Accounts.CellSecretary);
        await official.CompleteAsync(await ItemAsync(app.Url, early));
        await designer.Page.ReloadAsync();
        await Assertions
            .Expect(
                designer.Page.GetByRole(AriaRole.Heading, new() { NameRegex = new Regex("^ ?Đã công bố phiên bản") })
            )
            .ToBeVisibleAsync();
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Button, new() { Name = "Thu hồi công bố" }))
            .ToHaveCountAsync(0);
        await designer.Page.GetByRole(AriaRole.Link, new() { Name = "Xem các phiên bản" }).ClickAsync();
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Row).Filter(new() { HasText = "Rút ngắn để kịp đợt kết nạp 3/2" }))
            .ToContainTextAsync("Đang dùng");
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Row).Filter(new() { HasText = "Thử rút ngắn" }))
            .ToContainTextAsync("Đã thu hồi");
        await designer.Page.ShouldSuitAllWidthsAsync();

        // the step durations appear on the diagram and in a table
        await designer
            .Page.GetByRole(AriaRole.Row)
            .Filter(new() { HasText = "Đang dùng" })
            .GetByRole(AriaRole.Link, new() { NameRegex = new Regex("^Thời gian xử lý theo phiên bản") })
            .ClickAsync();
        await Assertions.Expect(designer.Page.Locator("main")).ToContainTextAsync("trong số 2 hồ sơ");
        var row = designer.Page.GetByRole(AriaRole.Row).Filter(new() { HasText = "Giấy giới thiệu của đảng viên" });
        // one task still waits, and the other one was completed late
        await Assertions.Expect(row.Locator("a.counted")).ToHaveTextAsync(["1", "1"]);
        await designer.Page.Locator("summary", new() { HasText = "Trên sơ đồ" }).ClickAsync();
        await Assertions.Expect(designer.Page.Locator(".chart .often").First).ToContainTextAsync("2 đang chờ");
        await Assertions.Expect(designer.Page.Locator(".chart .often .name").First).ToBeVisibleAsync();
        await designer.Page.ShouldSuitAllWidthsAsync();
    }

    [Fact]
    public async Task A_case_whose_step_vanished_moves_to_the_step_that_is_chosen_for_it()
    {
        await using var app = await DemoApp.StartAsync();
        var designer = await DesignerDriver.CreateAsync(browser, app.Url);
        await designer.Page.GotoAsync("/designer");
        await designer.Page.Locator(".procedures").WaitForAsync();
        await designer
            .Page.Locator("[data-import]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "don.json",
                    MimeType = "application/json",
                    Buffer = Encoding.UTF8.GetBytes(Request),
                }
            );
        await designer.Page.GetByRole(AriaRole.Button, new() { Name = "Nhập thành bản nháp" }).ClickAsync();
        await designer.Page.GetByRole(AriaRole.Status).WaitForAsync();
        await OpenPublishPageAsync(designer, "request");
        await Assertions.Expect(designer.Page.Locator("main")).ToContainTextAsync("chưa có phiên bản nào được công bố");
        await PublishAsync(designer, "Bản đầu tiên");
        await Assertions.Expect(designer.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");

        var official = await (await Official.CreateAsync(browser, app.Url)).SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync("/cases/start/request");
        await official.Page.GetByLabel("Họ và tên người xin vào Đảng").FillAsync("Người làm đơn 211");
        await official.Page.GetByLabel("Ngày sinh").FillAsync("10/03/1998");
        await official.PressAsync("Lập hồ sơ");
        var id = await official.Page.StartedCaseAsync();

        // a new id makes it a different step for the case that waits there
        await designer.OpenAsync("request");
        await designer.Page.Keyboard.PressAsync("Control+2");
        await designer.Page.Locator("[data-row=take]").DblClickAsync();
        await designer.RenameStepAsync("Tiếp nhận đơn và vào sổ");
        await designer.Inspector.GetByText("Thiết lập khác").ClickAsync();
        await designer
            .Inspector.Locator(".section > summary")
            .Filter(new() { HasTextRegex = new(@"^\s*Chung") })
            .ClickAsync();
        await designer.Inspector.GetByLabel("Mã bước").FillAsync("enter");
        await designer.Page.Keyboard.PressAsync("Tab");
        await designer.Page.Locator("[data-row=enter]").WaitForAsync();
        await designer.WaitUntilSavedAsync();
        await OpenPublishPageAsync(designer, "request");
        await Assertions.Expect(designer.Page.Locator(".changes")).ToContainTextAsync("Bỏ bước “Nhận đơn”");
        await designer
            .Page.GetByRole(AriaRole.Checkbox, new() { Name = "Chuyển 1 hồ sơ ở bước Nhận đơn" })
            .CheckAsync();
        await Assertions.Expect(designer.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Đề nghị chọn bước mới");
        await designer.Page.GetByLabel("Lý do").FillAsync("Vào sổ ngay khi nhận");
        await designer.Page.GetByLabel("Tôi đã xem thay đổi").CheckAsync();
        var button = designer.Page.Locator("form button[type=submit]");
        await Assertions.Expect(button).ToBeDisabledAsync();
        await designer.Page.ShouldSuitAllWidthsAsync();
        await designer
            .Page.GetByLabel("Bước này không còn; chuyển đến")
            .SelectOptionAsync(new SelectOptionValue { Value = "enter" });
        await button.ClickAsync();
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Status))
            .ToContainTextAsync("1 hồ sơ đã chuyển sang bản mới");

        await official.ProcessCaseAsync(id);
        await official.Page.GotoAsync($"/cases/{id}");
        await Assertions.Expect(official.Page.Locator(".now-card")).ToContainTextAsync("Đã vào sổ");
        await official.Page.GotoAsync($"/cases/{id}?tab=history");
        await Assertions.Expect(official.Page.Locator(".history")).ToContainTextAsync("Tiếp nhận đơn và vào sổ");
    }

    private static async Task OpenPublishPageAsync(DesignerDriver designer, string id)
    {
        await designer.Page.GotoAsync($"/designer/{id}/publish");
        await designer
            .Page.GetByRole(AriaRole.Heading, new() { Name = "Thay đổi so với bản đang dùng" })
            .WaitForAsync();
    }

    private static async Task PublishAsync(DesignerDriver designer, string reason)
    {
        await designer.Page.GetByLabel("Lý do").FillAsync(reason);
        await designer.Page.GetByLabel("Tôi đã xem thay đổi").CheckAsync();
        await designer.Page.Locator("form button[type=submit]").ClickAsync();
    }

    /// <summary>Starts an admission and advances it until the sponsors' statements are due.</summary>
    private static async Task<string> AdvanceToStatementsAsync(Official official, string url, string applicant)
    {
        await official.SignInAsync(Accounts.CellSecretary);
        var id = await official.StartAdmissionAsync(applicant);
        using var api = new DemoApi(url);
        while (FindOpenTask(await api.CaseAsync(id), Statements) is null)
        {
            var next = (await api.NextTaskAsync(id)).ShouldNotBeNull();
            await official.SignInAsync(next.User);
            await official.CompleteAsync(next.Item);
        }
        return id;
    }

    private static async Task MoveClockAsync(Official official, string to)
    {
        await official.Page.GotoAsync("/clock");
        await official.Page.GetByLabel("Đến ngày").FillAsync(to);
        await official.PressAsync("Chuyển đến ngày này");
        await Assertions.Expect(official.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã chạy");
    }

    /// <summary>Opens the latest mail of a kind about a case.</summary>
    private static async Task ReadMailAsync(IPage page, string kind, string @case)
    {
        await page.GotoAsync("/administration/outbox");
        var row = page.GetByRole(AriaRole.Row)
            .Filter(new() { Has = page.Locator($"a[href='/cases/{@case}']") })
            .Filter(new() { HasText = kind })
            .First;
        while (await row.CountAsync() == 0)
            await page.Locator("a[rel=next]").ClickAsync();
        await row.Locator("a[href^='/administration/outbox/']").ClickAsync();
        await page.Locator(".mailbody").WaitForAsync();
    }

    private static JsonElement? FindOpenTask(JsonElement @case, string step) =>
        @case
            .GetProperty("openWorkItems")
            .EnumerateArray()
            .Where(item => item.GetProperty("step").GetProperty("id").GetString() == step)
            .Select(item => (JsonElement?)item)
            .FirstOrDefault();

    private static async Task<string?> DueAsync(string url, string id)
    {
        using var api = new DemoApi(url);
        return FindOpenTask(await api.CaseAsync(id), Statements)
            .ShouldNotBeNull()
            .GetProperty("deadline")
            .GetProperty("due")
            .GetString();
    }

    private static async Task<string> ItemAsync(string url, string id)
    {
        using var api = new DemoApi(url);
        return FindOpenTask(await api.CaseAsync(id), Statements).ShouldNotBeNull().GetProperty("id").GetString()!;
    }

    /// <summary>The case's deadlines, except the one that the test changes.</summary>
    private static async Task<string[]> OtherDeadlinesAsync(string url, string id)
    {
        using var api = new DemoApi(url);
        return
        [
            .. (await api.CaseAsync(id))
                .GetProperty("deadlines")
                .EnumerateArray()
                .Where(deadline => deadline.GetProperty("of").GetString() != Statements)
                .Select(deadline => $"{deadline.GetProperty("name")} {deadline.GetProperty("due")}")
                .Order(StringComparer.Ordinal),
        ];
    }

    private const string Request = """
        { "id": "request-1", "definitionId": "request", "name": "Nhận đơn", "version": 1, "toolVersion": "3.8.0.0", "variables": [], "inputs": [], "outputs": [], "outcomes": [], "options": {},
          "customProperties": { "procedure": { "en": { "name": "Take a request" }, "prefix": "ND", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ] }, "terms": {}, "dossier": [], "spans": [], "interrupts": [] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" }, "en": { "displayText": "Start" } },
            { "id": "take", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Nhận đơn" }, "en": { "displayText": "Take the request" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "deadline": { "rule": "sla.admission.cell-comment", "from": null, "statutory": false, "ladder": "ladder.internal" }, "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ] },
            { "id": "taken", "type": "Elsa.Finish", "version": 1, "metadata": { "displayText": "Đã vào sổ" }, "en": { "displayText": "Entered" }, "result": "taken" } ],
          "connections": [
            { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "take", "port": "In" } },
            { "source": { "activity": "take", "port": "done" }, "target": { "activity": "taken", "port": "In" } } ] } }
        """;
}
