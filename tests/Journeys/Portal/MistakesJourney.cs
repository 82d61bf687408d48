using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Procedures.Journeys.Portal;

/// <summary>The mistakes of an office's first month, each put right on the screen. Every page suits both widths.</summary>
[Trait("needs", "chromium")]
public sealed class MistakesJourney(Browser browser)
{
    private const string Officer = "tochuc.xa01",
        ProvincialOfficer = "chuyenvien.tinh",
        Secretary = "bithu.o21";
    private const int Cell = 21;

    private Official official = null!;

    private IPage Page => official.Page;

    [Fact, Trait("group", "browser")]
    public async Task A_wrong_absence_merger_death_record_and_duplicate_member_can_each_be_corrected()
    {
        await using var demo = await DemoApp.StartAsync();
        using var api = new DemoApi(demo.Url, ProvincialOfficer);
        official = await Official.CreateAsync(browser, demo.Url, Widths.Phone);
        var members = (await api.ReadAsync($"/api/members?organisation={Cell}"))
            .GetProperty("items")
            .EnumerateArray()
            .Where(member =>
                member.GetProperty("state").GetString() == "official"
                && member.GetProperty("posts").GetArrayLength() == 0
            )
            .Select(member => new Member(member.GetProperty("id").GetInt32(), member.GetProperty("name").GetString()!))
            .ToArray();

        await CorrectAttendanceAsync(api, members[^1]);
        await DiscardMergerAsync(api);
        await UndoDeathRecordAsync(members[^2]);
        await MergeDuplicateAsync(members[^3], original: members[^4]);
    }

    private async Task CorrectAttendanceAsync(DemoApi api, Member member)
    {
        var meeting = await api.HoldWithAbsenteeAsync(Secretary, Cell, member.Id);
        await api.MoveClockAsync("2026-01-12");
        await official.SignInAsync(Secretary);
        var suggestion = Page.Locator(".suggestions strong").GetByText($"{member.Name}: nên xem xét");
        await Page.GotoAsync("/work");
        await Expect(suggestion).ToBeVisibleAsync();

        await Page.GotoAsync($"/cases/{meeting}");
        await FollowAsync("Sửa Sinh hoạt");
        await Page.GetByLabel("Điểm danh").CheckAsync();
        await PressAsync("Tiếp tục");
        var state = Page.GetByRole(AriaRole.Radiogroup, new() { Name = member.Name, Exact = true });
        await state.GetByLabel("Có mặt").CheckAsync();
        await PressAsync("Tiếp tục");
        // an empty reason is rejected, and the edited attendance is kept
        await Page.GetByLabel("Vì sao phải sửa").FillAsync("");
        await PressAsync("Gửi đề nghị");
        await Expect(Page.Locator(".errors")).ToContainTextAsync("lý do");
        await Page.GetByLabel("Vì sao phải sửa").FillAsync("Bấm nhầm hai tên gần giống nhau.");
        await Expect(Page.Locator(".changes li"))
            .ToHaveTextAsync(new Regex($"{member.Name}\\s+Vắng không lý do.*Có mặt", RegexOptions.Singleline));
        await Expect(Page.Locator("main")).ToContainTextAsync("Rút lại gợi ý");
        await PressAsync("Gửi đề nghị");

        await official.SignInAsync(Officer);
        await Page.GotoAsync("/work");
        await Page.Locator("main a[href$='/answer']").ClickAsync();
        await Page.ShouldSuitAllWidthsAsync();
        await PressAsync("Đồng ý");
        await Expect(Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã sửa");

        await official.SignInAsync(Secretary);
        await Page.GotoAsync("/work");
        await Expect(suggestion).ToHaveCountAsync(0);
        await Page.GotoAsync($"/cases/{meeting}?tab=papers");
        await FollowAsync("Đính chính: ");
        await Expect(Page.Locator(".paper")).ToContainTextAsync(member.Name);
    }

    private async Task DiscardMergerAsync(DemoApi api)
    {
        var merger = await api.StartCaseAsync(Officer, "cell-merge", 2, null);
        await official.SignInAsync(Officer);
        await Page.GotoAsync($"/cases/{merger}/correct");
        await FollowAsync("Cả hồ sơ này lập nhầm");
        await PressAsync("Hủy hồ sơ");
        (await api.CaseAsync(merger)).GetProperty("outcome").GetString().ShouldBe("discarded");
    }

    private async Task UndoDeathRecordAsync(Member member)
    {
        await official.SignInAsync(Secretary);
        await Page.GotoAsync($"/members/{member.Id}");
        await FollowAsync("Từ trần");
        await Page.GetByLabel("Ngày từ trần").FillAsync("10/01/2026");
        await PressAsync("Tiếp tục");
        await PressAsync("Gửi đề nghị");

        await official.SignInAsync(Officer);
        await Page.GotoAsync($"/members/{member.Id}");
        await Page.Locator("main form button[name=accept]").ClickAsync();
        await Page.GotoAsync($"/members/{member.Id}");
        await Page.OpenActionsAsync();
        await FollowAsync("Hủy việc từ trần");
        await Page.GetByLabel("Lý do").FillAsync("Báo nhầm người.");
        await PressAsync("Tiếp tục");
        await PressAsync("Ghi vào sổ");
        await ApproveAsync();
        await Page.GotoAsync($"/members/{member.Id}");
        await Page.OpenActionsAsync();
        await Expect(Page.GetByRole(AriaRole.Link, new() { Name = "Ghi từ trần hoặc ra khỏi Đảng" }))
            .ToBeVisibleAsync();
    }

    private async Task MergeDuplicateAsync(Member duplicate, Member original)
    {
        await Page.GotoAsync($"/members/{duplicate.Id}");
        await Page.OpenActionsAsync();
        await FollowAsync("Gộp với mục khác");
        await Page.GetByLabel("Tìm theo họ tên").Last.FillAsync(original.Name);
        await Page.Locator("main button[name=find]").ClickAsync();
        await Page.Locator($".chooser input[value='{original.Id}']").CheckAsync();
        await Page.GetByLabel("Lý do").FillAsync("Ghi hai lần.");
        await PressAsync("Tiếp tục");
        await PressAsync("Ghi vào sổ");
        await ApproveAsync();
        await Page.GotoAsync($"/members?organisation={Cell}");
        await Expect(Page.Locator($"main a[href='/members/{original.Id}']")).ToBeVisibleAsync();
        await Expect(Page.Locator($"main a[href='/members/{duplicate.Id}']")).ToHaveCountAsync(0);
    }

    /// <summary>A change to who could vote on a past day waits for a second person.</summary>
    private async Task ApproveAsync()
    {
        await official.ApproveAsAsync("bithu.xa01");
        await official.SignInAsync(Officer);
    }

    private async Task FollowAsync(string link)
    {
        await Page.RunAndWaitForLoadAsync(() =>
            Page.Locator("main").GetByRole(AriaRole.Link, new() { Name = link }).ClickAsync()
        );
        await Page.ShouldSuitAllWidthsAsync();
    }

    private async Task PressAsync(string button)
    {
        await Page.RunAndWaitForLoadAsync(() =>
            Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync()
        );
        await Page.ShouldSuitAllWidthsAsync();
    }

    private sealed record Member(int Id, string Name);
}
