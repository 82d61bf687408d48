using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>
/// New users take a procedure from an empty canvas to its first finished case, using the labels on screen.
/// </summary>
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed partial class FirstProcedureJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    private const string Name = "Kiến nghị, đề xuất lên cấp trên",
        ProposalText = "Đề nghị sửa đường vào thôn 1 trước mùa mưa",
        AttachmentName = "duong-thon-1.pdf";
    private const int MostClicks = 30,
        MostEntries = 25;

    [Fact]
    public async Task A_proposal_to_the_level_above_is_drawn_sent_and_answered_in_30_clicks_and_25_entries()
    {
        var url = await app.UrlAsync();
        var effort = new Effort();
        var administrator = await SignInAsync(url, Accounts.Administrator, "/designer", effort);
        await DrawAsync(administrator);
        await PublishAsync(administrator);

        var secretary = await SignInAsync(url, Accounts.CellSecretary, "/cases", effort);
        var @case = await SendAsync(secretary);

        using var api = new DemoApi(url);
        var next = (await api.NextTaskAsync(@case)).ShouldNotBeNull("somebody above has it now");
        var officer = await SignInAsync(url, next.User, "/work", effort);
        await AnswerAsync(officer);

        // the secretary reads the reply on the case page
        await secretary.Page.GotoAsync($"/cases/{@case}");
        await Assertions.Expect(secretary.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("Đã trả lời");
        await secretary.Page.GotoAsync($"/cases/{@case}?tab=content");
        await Assertions
            .Expect(secretary.Page.GetByRole(AriaRole.Main))
            .ToContainTextAsync("Đã đưa vào kế hoạch quý II");
        effort.Clicks.ShouldBeLessThanOrEqualTo(MostClicks);
        effort.Entries.ShouldBeLessThanOrEqualTo(MostEntries);
    }

    private static async Task DrawAsync(CountingUser user)
    {
        var page = user.Page;
        var dialog = user.Page.Locator("dialog");
        var palette = user.Page.Locator(".palette");
        var inspector = user.Page.Locator(".inspector");
        await user.PressAsync("Quy trình mới");
        await user.FillAsync("Tên quy trình", Name, dialog);
        await user.ChooseAsync("Hồ sơ về", "Tổ chức đảng (đề nghị, báo cáo, góp ý …)", dialog);
        await user.PressAsync("Tạo và mở", dialog);
        await page.Locator(".designer").WaitForAsync();

        // the first step: the proposal
        await user.PressAsync("Tiếp nhận hồ sơ", palette);
        await user.FillAsync("Tên bước", "Ghi kiến nghị", inspector);
        await AssignToAsync("Bí thư chi bộ", null);
        await AddFieldAsync(0, "Nội dung kiến nghị", "Đoạn văn");
        await AddFieldAsync(1, "Lĩnh vực", "Chọn một");
        await user.FillAsync(
            "Các lựa chọn, mỗi dòng một lựa chọn",
            "Hạ tầng\nĐời sống\nCông tác đảng",
            Row("fields[1]")
        );
        await AddFieldAsync(2, "Tệp kèm theo", "Tệp đính kèm");

        // the second step: the reply and its deadline
        await user.PressAsync("Phê duyệt", palette);
        await user.FillAsync("Tên bước", "Xử lý kiến nghị", inspector);
        await AssignToAsync("Cán bộ tổ chức", "Cấp ủy cấp trên trực tiếp");
        await user.FillAsync("Phải xong trong", "15", inspector);

        await user.PressAsync("Kết thúc", palette);
        await user.FillAsync("Tên bước", "Đã trả lời", inspector);
        await user.PressAsync("Dẫn cả 2 lối về đây", inspector);
        await Assertions.Expect(page.Locator(".problems-bar [role=status]")).ToHaveTextAsync(NoErrorsStatus());

        ILocator Section(string title) =>
            inspector
                .Locator("summary")
                .Filter(new() { Has = page.Locator(".section-title").GetByText(title, new() { Exact = true }) });
        ILocator Row(string path) => inspector.Locator($"li[data-path='{path}']");

        async Task AssignToAsync(string post, string? place)
        {
            await user.PressAsync(Section("Ai xử lý"));
            await user.ChooseAsync("Chức danh", post, Row("who[0]"));
            if (place is not null)
                await user.ChooseAsync("Ở", place, Row("who[0]"));
        }

        async Task AddFieldAsync(int number, string label, string type)
        {
            await user.PressAsync("Thêm trường", inspector);
            await user.FillAsync("Tên trường", label, Row($"fields[{number}]"));
            await user.ChooseAsync("Kiểu", type, Row($"fields[{number}]"));
        }
    }

    private static async Task PublishAsync(CountingUser user)
    {
        var page = user.Page;
        await user.PressAsync("Công bố", page.Locator(".ways-on"));
        await user.FillAsync("Lý do", "Chi bộ cần gửi kiến nghị lên cấp trên.");
        await user.TickAsync("Tôi đã xem thay đổi");
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Công bố", Exact = true }));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");
    }

    /// <summary>Opens the case and sends the proposal with its file; returns the case's id.</summary>
    private static async Task<string> SendAsync(CountingUser user)
    {
        var page = user.Page;
        await user.PressAsync("Lập hồ sơ", page.GetByRole(AriaRole.Main));
        await user.PressAsync(Name, page.GetByRole(AriaRole.Main));
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ", Exact = true }));
        var @case = await page.StartedCaseAsync();
        await user.FillAsync("Nội dung kiến nghị", ProposalText);
        await user.TickAsync("Hạ tầng");
        await user.AttachAsync(
            "Tệp kèm theo",
            new()
            {
                Name = AttachmentName,
                MimeType = "application/pdf",
                Buffer = Encoding.ASCII.GetBytes("%PDF-1.4\n1 0 obj <<>> endobj\ntrailer <<>>\n%%EOF\n"),
            }
        );
        await page.RunAndWaitForLoadAsync(() => user.PressAsync(page.Locator("main button[value=send]")));
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        return @case;
    }

    /// <summary>Finds the proposal in the inbox, checks its text and attachment, and approves it.</summary>
    private static async Task AnswerAsync(CountingUser user)
    {
        var page = user.Page;
        await user.PressAsync(
            page.Locator("main .task").Filter(new() { HasText = ProposalText }).GetByRole(AriaRole.Link).First
        );
        await Assertions.Expect(page).ToHaveURLAsync(TaskUrl());
        var main = page.GetByRole(AriaRole.Main);
        await Assertions.Expect(main.Locator("dd").GetByText(ProposalText)).ToBeVisibleAsync();
        await Assertions
            .Expect(main.GetByRole(AriaRole.Link, new() { Name = AttachmentName }).First)
            .ToBeVisibleAsync();
        await user.PressAsync(main.Locator(".folded > summary", new() { HasText = "Thêm ý kiến" }));
        await user.FillAsync("Ý kiến (không bắt buộc)", "Đã đưa vào kế hoạch quý II");
        await page.RunAndWaitForLoadAsync(() =>
            user.PressAsync(main.GetByRole(AriaRole.Button, new() { NameRegex = ApproveLabel() }))
        );
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
    }

    private async Task<CountingUser> SignInAsync(string url, string userName, string path, Effort effort)
    {
        var official = await (await Official.CreateAsync(browser, url)).SignInAsync(userName);
        await official.Page.GotoAsync(path);
        return new(official.Page, effort);
    }

    [GeneratedRegex("^(Không có lỗi|[0-9]+ nên xem)$")]
    private static partial Regex NoErrorsStatus();

    [GeneratedRegex("^Đồng ý")]
    private static partial Regex ApproveLabel();

    [GeneratedRegex("/work-items/")]
    private static partial Regex TaskUrl();
}
