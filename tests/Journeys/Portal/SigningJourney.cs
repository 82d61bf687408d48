using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Twelve decisions of three procedures are submitted, approved, numbered, printed and signed.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class SigningJourney(Browser browser)
{
    private const string Clerk = "vanthu.xa01";
    private const string Signer = "bithu.xa01";
    private const string Officer = "tochuc.xa01";
    private const int Commune = 2;

    private Official clerk = null!;
    private Official signer = null!;
    private int taps;

    [Theory]
    [MemberData(nameof(Widths.ForLongJourney), MemberType = typeof(Widths))]
    public async Task Twelve_papers_of_three_procedures_are_approved_in_at_most_five_taps(int width)
    {
        using var tool = new SigningTool();
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Signing:Roots"] = tool.RootsFile }
        );
        clerk = await (await Official.CreateAsync(browser, app.Url, width)).SignInAsync(Clerk);
        signer = await (await Official.CreateAsync(browser, app.Url, width)).SignInAsync(Signer);
        await DecideTwelveAsync(app.Url);
        await SwitchOnAsync();
        await SubmitAllAsync();
        await ReturnOneAndSubmitItAgainAsync();

        await signer.Page.GotoAsync("/");
        await CheckPageAsync(signer);
        taps = 0;
        await TapAsync(Link(signer, "12 văn bản chờ đồng chí duyệt"));
        await Assertions.Expect(signer.Page.Locator(".pick:checked")).ToHaveCountAsync(0);
        await TapAsync(Link(signer, "Chọn cả 11"));
        await CheckPageAsync(signer);
        await TapAsync(MainButton(signer));
        await ShouldSayAsync(signer, "Đã duyệt 11 văn bản");
        await TapAsync(signer.Page.Locator(".signing a.whole"));
        await CheckPageAsync(signer);
        await TapAsync(MainButton(signer));
        await ShouldSayAsync(signer, "Đã duyệt 1 văn bản");
        await Assertions.Expect(signer.Page.Locator("a[href^='/signing/drafts/']")).ToHaveCountAsync(0);
        taps.ShouldBeLessThanOrEqualTo(5);

        await IssueAllAsync();
        await SignFirstAsync(tool);
    }

    private async Task DecideTwelveAsync(string url)
    {
        using var api = new DemoApi(url, Officer);
        clerk.CaseReader = Officer;
        foreach (var number in Enumerable.Range(1, 2))
            await api.StartApplicantCaseAsync("admission", $"Người xin vào Đảng {number}");
        var cases = (await api.CaseIdsAsync("admission")).ToList();
        while (cases.Count < 11)
            cases.Add(await api.StartCaseAsync("tochuc.trungtam", "card", Accounts.MainCommittee, member: null));
        foreach (var id in cases)
            await clerk.AdvanceToAsync(id, until: "decision");
        var programmes = (await api.ReadAsync("/api/cases?procedure=work-programme"))
            .GetProperty("items")
            .EnumerateArray();
        var communeProgramme = programmes.Single(row =>
            row.GetProperty("organisation").GetProperty("id").GetInt32() == Commune
        );
        await clerk.AdvanceToAsync(communeProgramme.GetProperty("id").GetString()!, until: "issue");
    }

    private async Task SwitchOnAsync()
    {
        await signer.Page.GotoAsync($"/organisations/{Commune}");
        await signer.Page.Locator("#signing > summary").ClickAsync();
        await signer.Page.Locator("#signing-on").CheckAsync();
        await TapAsync(signer.Page.Locator("#signing button.main"));
        await Assertions.Expect(signer.Page.Locator("#signing > summary")).ToContainTextAsync("Duyệt, cho số tại đây");
        await CheckPageAsync(signer);
    }

    private async Task SubmitAllAsync()
    {
        await clerk.Page.GotoAsync("/papers");
        await TapAsync(Link(clerk, "Ban hành"));
        await TapAsync(Link(clerk, "Chọn cả 12"));
        await TapAsync(MainButton(clerk));
        await ShouldSayAsync(clerk, "Đã trình 12 văn bản");
    }

    private async Task ReturnOneAndSubmitItAgainAsync()
    {
        await signer.Page.GotoAsync("/work");
        await TapAsync(Link(signer, "Đọc").First);
        await TapAsync(signer.Page.GetByText("Trả lại văn bản này?"));
        await signer.Page.GetByLabel("Cần sửa gì?").FillAsync("Đối chiếu lại ngày sinh");
        await signer.PressAsync("Trả lại");
        await ShouldSayAsync(signer, "Đã trả lại 1 văn bản");

        await clerk.Page.GotoAsync("/work");
        await TapAsync(Link(clerk, "1 văn bản bị trả lại"));
        await CheckPageAsync(clerk);
        await TapAsync(Link(clerk, "Mở").First);
        await ShouldSayAsync(clerk, "Đối chiếu lại ngày sinh");
        await clerk.Page.GetByLabel("Ngày ký").FillAsync("05/01/2026");
        await clerk.SubmitAsync();
        await ShouldSayAsync(clerk, "Đã trình 1 văn bản");
    }

    private async Task IssueAllAsync()
    {
        await clerk.Page.GotoAsync("/work");
        await TapAsync(Link(clerk, "12 văn bản đã duyệt"));
        await TapAsync(Link(clerk, "Chọn cả 12"));
        await clerk.Page.GetByLabel("Ngày ký").FillAsync("32/01/2026");
        await TapAsync(MainButton(clerk));
        await ShouldSayAsync(clerk, "Có mục chưa đúng");
        await CheckPageAsync(clerk);
        await clerk.Page.GetByLabel("Ngày ký").FillAsync("05/01/2026");
        await TapAsync(MainButton(clerk));
        await ShouldSayAsync(clerk, "Đã ban hành 12 văn bản");
        // the programme has a book of its own
        await Assertions
            .Expect(clerk.Page.Locator("main a.whole"))
            .ToContainTextAsync(Enumerable.Range(1, 11).Select(number => $"{number:00}-QĐ/ĐU"));
        await CheckPageAsync(clerk);
        var file = await clerk.Page.RunAndWaitForDownloadAsync(() => Link(clerk, "Tải một tệp PDF").ClickAsync());
        file.SuggestedFilename.ShouldBe("van-ban-da-ban-hanh.pdf");
    }

    private async Task SignFirstAsync(SigningTool tool)
    {
        await signer.Page.GotoAsync((await clerk.Page.Locator("main a.whole").First.GetAttributeAsync("href"))!);
        var name = await signer.Page.Locator(".sign strong").Last.InnerTextAsync();
        await TapAsync(Link(signer, "Hiệu lực, ký số"));
        var download = await signer.Page.RunAndWaitForDownloadAsync(() =>
            Link(signer, "Tải tệp PDF để ký").ClickAsync()
        );
        var original = await File.ReadAllBytesAsync(await download.PathAsync());

        await UploadAsync(original);
        await ShouldSayAsync(signer, "không phải PDF có chữ ký số");
        await UploadAsync(await tool.SignAsync(original, name));
        await ShouldSayAsync(signer, "Trùng tên người ký ghi trên văn bản");
        await CheckPageAsync(signer);
    }

    private async Task UploadAsync(byte[] pdf)
    {
        var file = new FilePayload
        {
            Name = "quyet-dinh.pdf",
            MimeType = "application/pdf",
            Buffer = pdf,
        };
        await signer.Page.GetByLabel("Tệp PDF đã ký số").SetInputFilesAsync(file);
        await TapAsync(MainButton(signer));
    }

    private async Task TapAsync(ILocator target)
    {
        taps++;
        await target.ClickAsync();
        await target.Page.WaitUntilLoadedAsync();
    }

    private static Task CheckPageAsync(Official official) => official.Page.ShouldSuitAllWidthsAsync();

    private static ILocator Link(Official official, string name) =>
        official.Page.Locator("main").GetByRole(AriaRole.Link, new() { Name = name });

    private static ILocator MainButton(Official official) => official.Page.Locator("main button.main");

    private static Task ShouldSayAsync(Official official, string words) =>
        Assertions.Expect(official.Page.Locator("main")).ToContainTextAsync(words);
}
