using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>
/// A first procedure of one's own, from an empty canvas to its first finished case, by people who read only what stands on the screen. Each is signed in already at a browser of his own.
/// </summary>
[Trait("needs", "browser")]
[Trait("part", "designer")]
public sealed partial class FirstProcedureJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    private const string Name = "Kiến nghị, đề xuất lên cấp trên",
        Asked = "Đề nghị sửa đường vào thôn 1 trước mùa mưa",
        Attached = "duong-thon-1.pdf";
    private const int MostClicks = 30,
        MostEntries = 25;

    [Fact]
    public async Task A_proposal_to_the_level_above_is_drawn_sent_and_answered_in_30_clicks_and_25_entries()
    {
        var url = await app.UrlAsync();
        var effort = new Effort();
        var administrator = await AtAsync(url, Accounts.Administrator, "/designer", effort);
        await DrawAsync(administrator);
        await PublishAsync(administrator);

        var secretary = await AtAsync(url, Accounts.CellSecretary, "/cases", effort);
        var @case = await SendAsync(secretary);

        using var onlooker = new Onlooker(url);
        var next = (await onlooker.NextAsync(@case)).ShouldNotBeNull("somebody above has it now");
        var officer = await AtAsync(url, next.User, "/work", effort);
        await AnswerAsync(officer);

        // who asked reads the answer where he left the case
        await secretary.Page.GotoAsync($"/cases/{@case}");
        await Assertions.Expect(secretary.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("Đã trả lời");
        await secretary.Page.GotoAsync($"/cases/{@case}?tab=content");
        await Assertions
            .Expect(secretary.Page.GetByRole(AriaRole.Main))
            .ToContainTextAsync("Đã đưa vào kế hoạch quý II");
        effort.Clicks.ShouldBeLessThanOrEqualTo(MostClicks);
        effort.Entries.ShouldBeLessThanOrEqualTo(MostEntries);
    }

    private static async Task DrawAsync(Newcomer hand)
    {
        var page = hand.Page;
        var dialog = hand.Page.Locator("dialog");
        var palette = hand.Page.Locator(".palette");
        var inspector = hand.Page.Locator(".inspector");
        await hand.PressAsync("Quy trình mới");
        await hand.FillAsync("Tên quy trình", Name, dialog);
        await hand.ChooseAsync("Hồ sơ về", "Tổ chức đảng (đề nghị, báo cáo, góp ý …)", dialog);
        await hand.PressAsync("Tạo và mở", dialog);
        await page.Locator(".designer").WaitForAsync();

        // who asks, and what he says
        await hand.PressAsync("Tiếp nhận hồ sơ", palette);
        await hand.FillAsync("Tên bước", "Ghi kiến nghị", inspector);
        await WhoAsync("Bí thư chi bộ", null);
        await FieldAsync(0, "Nội dung kiến nghị", "Đoạn văn");
        await FieldAsync(1, "Lĩnh vực", "Chọn một");
        await hand.FillAsync(
            "Các lựa chọn, mỗi dòng một lựa chọn",
            "Hạ tầng\nĐời sống\nCông tác đảng",
            Row("fields[1]")
        );
        await FieldAsync(2, "Tệp kèm theo", "Tệp đính kèm");

        // who answers, and by when
        await hand.PressAsync("Phê duyệt", palette);
        await hand.FillAsync("Tên bước", "Xử lý kiến nghị", inspector);
        await WhoAsync("Cán bộ tổ chức", "Cấp ủy cấp trên trực tiếp");
        await hand.FillAsync("Phải xong trong", "15", inspector);

        await hand.PressAsync("Kết thúc", palette);
        await hand.FillAsync("Tên bước", "Đã trả lời", inspector);
        await hand.PressAsync("Dẫn cả 2 lối về đây", inspector);
        await Assertions.Expect(page.Locator(".problems-bar [role=status]")).ToHaveTextAsync(Checked());

        ILocator Section(string title) =>
            inspector
                .Locator("summary")
                .Filter(new() { Has = page.Locator(".section-title").GetByText(title, new() { Exact = true }) });
        ILocator Row(string path) => inspector.Locator($"li[data-path='{path}']");

        async Task WhoAsync(string post, string? place)
        {
            await hand.PressAsync(Section("Ai xử lý"));
            await hand.ChooseAsync("Chức danh", post, Row("who[0]"));
            if (place is not null)
                await hand.ChooseAsync("Ở", place, Row("who[0]"));
        }

        async Task FieldAsync(int number, string label, string type)
        {
            await hand.PressAsync("Thêm trường", inspector);
            await hand.FillAsync("Tên trường", label, Row($"fields[{number}]"));
            await hand.ChooseAsync("Kiểu", type, Row($"fields[{number}]"));
        }
    }

    private static async Task PublishAsync(Newcomer hand)
    {
        var page = hand.Page;
        await hand.PressAsync("Công bố", page.Locator(".ways-on"));
        await hand.FillAsync("Lý do", "Chi bộ cần gửi kiến nghị lên cấp trên.");
        await hand.TickAsync("Tôi đã xem thay đổi");
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Công bố", Exact = true }));
        await Assertions.Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");
    }

    /// <summary>Opens the case and sends the proposal with its file; gives the case's id.</summary>
    private static async Task<string> SendAsync(Newcomer hand)
    {
        var page = hand.Page;
        await hand.PressAsync("Lập hồ sơ", page.GetByRole(AriaRole.Main));
        await hand.PressAsync(Name, page.GetByRole(AriaRole.Main));
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ", Exact = true }));
        var @case = await page.StartedCaseAsync();
        await hand.FillAsync("Nội dung kiến nghị", Asked);
        await hand.TickAsync("Hạ tầng");
        await hand.AttachAsync(
            "Tệp kèm theo",
            new()
            {
                Name = Attached,
                MimeType = "application/pdf",
                Buffer = Encoding.ASCII.GetBytes("%PDF-1.4\n1 0 obj <<>> endobj\ntrailer <<>>\n%%EOF\n"),
            }
        );
        await page.LeaveAsync(() => hand.PressAsync(page.Locator("main button[value=send]")));
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        return @case;
    }

    /// <summary>The proposal is in the inbox under its own words; the page of the decision shows it whole, with its file.</summary>
    private static async Task AnswerAsync(Newcomer hand)
    {
        var page = hand.Page;
        await hand.PressAsync(
            page.Locator("main .task").Filter(new() { HasText = Asked }).GetByRole(AriaRole.Link).First
        );
        await Assertions.Expect(page).ToHaveURLAsync(AtWork());
        var main = page.GetByRole(AriaRole.Main);
        await Assertions.Expect(main.Locator("dd").GetByText(Asked)).ToBeVisibleAsync();
        await Assertions.Expect(main.GetByRole(AriaRole.Link, new() { Name = Attached }).First).ToBeVisibleAsync();
        await hand.PressAsync(main.Locator(".folded > summary", new() { HasText = "Thêm ý kiến" }));
        await hand.FillAsync("Ý kiến (không bắt buộc)", "Đã đưa vào kế hoạch quý II");
        await page.LeaveAsync(() => hand.PressAsync(main.GetByRole(AriaRole.Button, new() { NameRegex = Agreed() })));
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
    }

    private async Task<Newcomer> AtAsync(string url, string user, string at, Effort effort)
    {
        var official = await (await Official.AtAsync(browser, url)).SignInAsync(user);
        await official.Page.GotoAsync(at);
        return new(official.Page, effort);
    }

    [GeneratedRegex("^(Không có lỗi|[0-9]+ nên xem)$")]
    private static partial Regex Checked();

    [GeneratedRegex("^Đồng ý")]
    private static partial Regex Agreed();

    [GeneratedRegex("/work-items/")]
    private static partial Regex AtWork();
}
