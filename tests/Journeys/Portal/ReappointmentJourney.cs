using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>An office enters a running term. The clock opens its reappointment, which ends with a signed decision.</summary>
[Trait("needs", "chromium")]
public sealed class ReappointmentJourney(Browser browser)
{
    private const string Officer = "tochuc.xa01";
    private const int Commune = 2;

    private Official official = null!;

    private IPage Page => official.Page;

    private ILocator Main => Page.Locator("main");

    [Fact, Trait("group", "browser")]
    public async Task The_clock_opens_a_reappointment_that_ends_with_a_signed_decision()
    {
        using var tool = new SigningTool();
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Signing:Roots"] = tool.RootsFile }
        );
        using var api = new DemoApi(app.Url, Officer);
        string[] procedures = ["cadre-entry", "reappointment"];
        await api.RequestAsync(
            Accounts.Administrator,
            HttpMethod.Post,
            "/api/begin/switches",
            new
            {
                procedures,
                number = "12-QĐ/TU",
                date = "2026-01-05",
            }
        );
        await api.RequestAsync(
            Accounts.Administrator,
            HttpMethod.Post,
            "/api/rollout",
            new { cells = new[] { new { group = "cadres" } }, to = "on" }
        );
        official = await Official.CreateAsync(browser, app.Url, Widths.Desk);
        await SwitchSigningOnAsync();
        await official.SignInAsync(Officer);
        official.CaseReader = Officer;
        await EnterTermAsync(lastDay: "10/06/2026");

        await api.MoveClockAsync("2026-01-06");
        (await ReappointmentsAsync(api)).ShouldBeEmpty();
        await api.MoveClockAsync("2026-01-13");
        var id = (await ReappointmentsAsync(api)).ShouldHaveSingleItem();

        await official.SignInAsync(Officer);
        await Page.GotoAsync("/work");
        await Page.ShouldSuitAllWidthsAsync();
        while (await api.NextTaskAsync(id) is not null)
            await DoNextAsync(id);
        await ShouldSayAsync("Đã bổ nhiệm lại");
        await Page.ShouldSuitAllWidthsAsync();

        await Page.GotoAsync($"/cases/{id}?tab=papers");
        await Link("Quyết định bổ nhiệm lại").First.ClickAsync();
        await Assertions.Expect(Page.Locator("body")).ToContainTextAsync("từ ngày 11/06/2026 đến hết ngày 10/06/2031");
        await SignAsync(tool);
    }

    private async Task SwitchSigningOnAsync()
    {
        await official.SignInAsync("bithu.xa01");
        await Page.GotoAsync($"/organisations/{Commune}");
        await Page.Locator("#signing > summary").ClickAsync();
        await Page.Locator("#signing-on").CheckAsync();
        await official.PressAsync("Lưu");
        await Assertions.Expect(Page.Locator("#signing > summary")).ToContainTextAsync("Duyệt, cho số tại đây");
    }

    private async Task EnterTermAsync(string lastDay)
    {
        var id = await official.StartAsync("cadre-entry", Commune);
        var item = await official.TakeNextTaskAsync(id);
        await official.OpenTaskAsync(item);
        await official.GoToLastScreenAsync();
        await official.PressAsync("Điền mẫu");
        await official.OpenTaskAsync(item);
        await Page.GetByLabel("Đến hết ngày").First.FillAsync(lastDay);
        await Page.ShouldSuitAllWidthsAsync();
        await official.SubmitAsync();
        await DoNextAsync(id);
    }

    private async Task DoNextAsync(string id)
    {
        var item = await official.TakeNextTaskAsync(id);
        await official.OpenTaskAsync(item);
        await Page.ShouldSuitAllWidthsAsync();
        await official.CompleteAsync(item);
    }

    private async Task SignAsync(SigningTool tool)
    {
        var signer = await Page.Locator(".sign strong").Last.InnerTextAsync();
        await Link("Hiệu lực, ký số").ClickAsync();
        var download = await Page.RunAndWaitForDownloadAsync(() => Link("Tải tệp PDF để ký").ClickAsync());
        var signed = await tool.SignAsync(await File.ReadAllBytesAsync(await download.PathAsync()), signer);
        await Page.GetByLabel("Tệp PDF đã ký số")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "quyet-dinh.pdf",
                    MimeType = "application/pdf",
                    Buffer = signed,
                }
            );
        await Main.Locator("button.main").ClickAsync();
        await ShouldSayAsync("Trùng tên người ký ghi trên văn bản");
        await Page.ShouldSuitAllWidthsAsync();
    }

    private static async Task<string[]> ReappointmentsAsync(DemoApi api)
    {
        var cases = await api.ReadAsync("/api/cases?procedure=reappointment");
        return [.. cases.GetProperty("items").EnumerateArray().Select(row => row.GetProperty("id").GetString()!)];
    }

    private ILocator Link(string name) => Main.GetByRole(AriaRole.Link, new() { Name = name });

    private Task ShouldSayAsync(string words) => Assertions.Expect(Main).ToContainTextAsync(words);
}
