using Microsoft.Playwright;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>
/// A cell secretary's February: send the invitation, transfer a member, record the meeting and inform the absentees.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class CellMonthJourney(Browser browser, ITestOutputHelper log)
{
    private const string BridgeProposal = "Làm cầu qua suối Ia Mơ",
        Reply = "Đã đưa vào kế hoạch quý II",
        Resolution = "Nghị quyết 57-NQ/TW",
        ResolutionSummary = "Mỗi hộ một điện thoại thông minh",
        LampsProposal = "Lắp đèn đường thôn Bình Minh";
    private const string PropagandaOfficer = "tuyengiao.trungtam",
        LeavingMember = "Hoàng Văn Quân";
    private const int MostMinutes = 10,
        MostTaps = 40;
    private static readonly string[] Absentees = ["Nguyễn Công Danh", "Hoàng Thị Thảo"];

    [Theory, MemberData(nameof(Widths.ForLongJourney), MemberType = typeof(Widths))]
    public async Task A_month_of_a_cell_secretary_takes_less_than_ten_minutes(int width)
    {
        await using var demo = await DemoApp.StartAsync();
        using var api = new DemoApi(demo.Url);
        var proposalId = await PrepareJanuaryAsync(api);
        var effort = new Effort();
        var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync("/work");
        var user = new CountingUser(official.Page, effort);

        await InviteAsync(user);
        var transfer = await StartTransferAsync(user);
        await api.MoveClockAsync("2026-02-04");
        await EnterMeetingAsync(user);
        await InformAbsenteesAsync(user);
        var seconds = effort.Seconds(forms: 4);
        var taps = effort.Clicks + effort.Entries;
        log.WriteLine(
            $"{width} px: {taps} taps, {effort.Entries} of them to say or type something: {seconds / 60}:{seconds % 60:00} minutes"
        );

        // January's proposal is finished, the new one is sent, and the transfer waits for its letter
        await api.MoveClockAsync("2026-02-05");
        (await api.CaseAsync(proposalId)).GetProperty("state").GetString().ShouldBe("finished");
        (await api.NextTaskAsync((await api.CaseIdsAsync("proposal")).Single(id => id != proposalId)))
            .ShouldNotBeNull()
            .Step.ShouldBe("handle");
        (await api.NextTaskAsync(transfer)).ShouldNotBeNull().Step.ShouldBe("letter");
        taps.ShouldBeLessThanOrEqualTo(MostTaps);
        seconds.ShouldBeLessThan(MostMinutes * 60);
    }

    /// <summary>
    /// Puts two tasks, the reply to a proposal and a resolution on February's agenda. Returns the proposal's id.
    /// </summary>
    private static async Task<string> PrepareJanuaryAsync(DemoApi api)
    {
        await api.HoldMeetingAsync(
            new
            {
                proposal = BridgeProposal,
                tasks = new[] { new { task = "Dọn đường thôn" }, new { task = "Rà soát hộ nghèo" } },
            }
        );
        await api.MoveClockAsync("2026-01-12");
        var proposalId = (await api.CaseIdsAsync("proposal")).ShouldHaveSingleItem();
        var replyTask = (await api.NextTaskAsync(proposalId)).ShouldNotBeNull("the level above has the proposal");
        await api.CompleteAsync(replyTask.Item, replyTask.User, new { reply = Reply });
        await api.StartCaseAsync(
            PropagandaOfficer,
            "dissemination",
            Accounts.MainCommittee,
            null,
            new { about = Resolution, secret = false },
            new { rural = ResolutionSummary }
        );
        await api.MoveClockAsync("2026-01-26");
        await api.WaitForAgendaItemAsync(Resolution);
        return proposalId;
    }

    /// <summary>The date, the place and the agenda are already filled in.</summary>
    private static async Task InviteAsync(CountingUser user)
    {
        await user.PressAsync("Sinh hoạt chi bộ: Chuẩn bị, triệu tập");
        await Assertions.Expect(user.Content()).ToContainTextAsync(Resolution);
        await user.CheckPageAsync();
        await user.SendAsync();
    }

    private static async Task<string> StartTransferAsync(CountingUser user)
    {
        var page = user.Page;
        await user.GoToAsync("Lập hồ sơ");
        await user.PressAsync("Chuyển đi nơi khác", user.Content());
        await user.CheckPageAsync();
        await user.AnswerAsync(LeavingMember);
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ", Exact = true }));
        var @case = await page.StartedCaseAsync();
        await user.AnswerAsync("^Công tác mới");
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Tìm tổ chức") }));
        await user.AnswerAsync("^Chi bộ thôn Tân Lập ");
        await user.PressAsync("Chọn");
        await user.FillAsync("Đã đóng đảng phí đến hết tháng", "1/2026");
        await user.CheckPageAsync();
        await user.SendAsync();
        return @case;
    }

    private static async Task EnterMeetingAsync(CountingUser user)
    {
        var page = user.Page;
        var main = user.Content();
        await user.GoToAsync("Việc của tôi");
        await user.PressAsync("Sinh hoạt chi bộ: Kết quả buổi họp");
        await user.AnswerAsync("^90 phút$");
        await user.PressAsync(page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Có mặt đủ") }));
        foreach (var name in Absentees)
        {
            await user.AnswerAsync(
                "^Vắng có lý do$",
                page.GetByRole(AriaRole.Radiogroup, new() { NameRegex = new($"^{name}$") })
            );
            await user.AnswerAsync(
                "^Ốm$",
                page.GetByRole(AriaRole.Radiogroup, new() { NameRegex = new($"^Lý do vắng của {name}$") })
            );
        }
        await user.CheckPageAsync();
        await user.PressAsync(page.GetByRole(AriaRole.Link, new() { Name = "Tiếp tục", Exact = true }));

        // the answer and the resolution are there to be read out
        await Assertions.Expect(main).ToContainTextAsync(Reply);
        await Assertions.Expect(main).ToContainTextAsync(ResolutionSummary);
        await user.PressAsync(page.GetByRole(AriaRole.Checkbox, new() { NameRegex = new("^Rà soát hộ nghèo") }));
        await user.PressAsync(
            page.GetByRole(AriaRole.Checkbox, new() { NameRegex = new($"^Tự kiểm điểm.*{LeavingMember}") })
        );
        // confirm the cell's candidates for a badge, if there are any
        foreach (
            var checkbox in await page.GetByRole(AriaRole.Checkbox, new() { NameRegex = new("^Chi bộ xác nhận") })
                .AllAsync()
        )
            await user.PressAsync(checkbox);
        await user.FillAsync("Kết luận (không bắt buộc)", "Vận động 12 hộ góp đất làm đường thôn.");
        await user.PressAsync(page.GetByRole(AriaRole.Checkbox, new() { Name = "Tất cả tán thành" }));
        await user.PressAsync(page.Locator("summary", new() { HasText = "Kiến nghị với cấp trên" }));
        await user.FillAsync("Kiến nghị với cấp trên (không bắt buộc)", LampsProposal);
        await user.CheckPageAsync();
        await user.SendAsync();
    }

    /// <summary>Records how each absentee was informed of the resolution.</summary>
    private static async Task InformAbsenteesAsync(CountingUser user)
    {
        var page = user.Page;
        await user.GoToAsync("Việc của tôi");
        await user.PressAsync("Phổ biến cho đồng chí vắng");
        foreach (
            var row in Absentees.Select(
                (_, index) =>
                    page.GetByRole(
                        AriaRole.Group,
                        new() { Name = $"Đồng chí chưa được nghe {index + 1}", Exact = true }
                    )
            )
        )
            await user.AnswerAsync("^Qua điện thoại$", row);
        await user.CheckPageAsync();
        await user.SendAsync();
    }
}
