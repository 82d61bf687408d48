using Microsoft.Playwright;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>
/// February of a cell secretary: he invites to the meeting, lets a member go to a neighbouring cell, enters what the meeting came to, and tells those who were absent. In January the cell
/// asked for a bridge; the answer, and a resolution for every member, have found their way to his agenda. All that he does has to fit into ten minutes.
/// </summary>
[Trait("needs", "browser")]
public sealed class CellMonthJourney(Browser browser, ITestOutputHelper log)
{
    private const string Bridge = "Làm cầu qua suối Ia Mơ",
        Planned = "Đã đưa vào kế hoạch quý II",
        Resolution = "Nghị quyết 57-NQ/TW",
        ToRead = "Mỗi hộ một điện thoại thông minh",
        Lamps = "Lắp đèn đường thôn 1";
    private const string Propaganda = "tuyengiao.trungtam",
        Leaving = "Mẫu 0018";
    private const int MostMinutes = 10,
        MostTaps = 40;
    private static readonly string[] Absent = ["Mẫu 0013", "Mẫu 0014"];

    [Theory, MemberData(nameof(Widths.WalkedLong), MemberType = typeof(Widths))]
    public async Task A_month_of_a_cell_secretary_takes_less_than_ten_minutes(int width)
    {
        await using var demo = await DemoApp.StartAsync();
        using var others = new Onlooker(demo.Url);
        var asked = await JanuaryAsync(others);
        var effort = new Effort();
        var official = await (await Official.AtAsync(browser, demo.Url, width)).SignInAsync(Accounts.CellSecretary);
        await official.Page.GotoAsync("/work");
        var hand = new Newcomer(official.Page, effort);

        await InviteAsync(hand);
        var transfer = await LetGoAsync(hand);
        await others.MoveToAsync("2026-02-04");
        await EnterMeetingAsync(hand);
        await TellTheAbsentAsync(hand);
        var seconds = effort.Seconds(forms: 4);
        var taps = effort.Clicks + effort.Entries;
        log.WriteLine(
            $"{width} px: {taps} taps, {effort.Entries} of them to say or type something: {seconds / 60}:{seconds % 60:00} minutes"
        );

        // what the meeting heard is settled, what it asked for is on its way, and the clerk has the letter to write
        await others.MoveToAsync("2026-02-05");
        (await others.CaseAsync(asked)).GetProperty("state").GetString().ShouldBe("finished");
        (await others.NextAsync((await others.CasesAsync("proposal")).Single(one => one != asked)))
            .ShouldNotBeNull()
            .Step.ShouldBe("handle");
        (await others.NextAsync(transfer)).ShouldNotBeNull().Step.ShouldBe("letter");
        taps.ShouldBeLessThanOrEqualTo(MostTaps);
        seconds.ShouldBeLessThan(MostMinutes * 60);
    }

    /// <summary>January's meeting asked for a bridge and set a task; the level above has answered, and sends a resolution that every member is to hear.</summary>
    private static async Task<string> JanuaryAsync(Onlooker others)
    {
        await others.HoldMeetingAsync(
            new
            {
                proposal = Bridge,
                tasks = new[] { new { task = "Dọn đường thôn" }, new { task = "Rà soát hộ nghèo" } },
            }
        );
        await others.MoveToAsync("2026-01-12");
        var asked = (await others.CasesAsync("proposal")).ShouldHaveSingleItem();
        var above = (await others.NextAsync(asked)).ShouldNotBeNull("the level above has the proposal");
        await others.DoAsync(above.Item, above.User, new { reply = Planned });
        await others.BeginAsync(
            Propaganda,
            "dissemination",
            Accounts.MainCommittee,
            null,
            new { about = Resolution, secret = false },
            new { rural = ToRead }
        );
        await others.MoveToAsync("2026-01-26");
        await others.AwaitOnAgendaAsync(Resolution);
        return asked;
    }

    /// <summary>Day and place stand there already, and what the meeting will deal with.</summary>
    private static async Task InviteAsync(Newcomer hand)
    {
        await hand.PressAsync("Sinh hoạt chi bộ: Chuẩn bị, triệu tập");
        await Assertions.Expect(hand.Content()).ToContainTextAsync(Resolution);
        await hand.CheckAsync();
        await hand.SendAsync();
    }

    private static async Task<string> LetGoAsync(Newcomer hand)
    {
        var page = hand.Page;
        await hand.GoToAsync("Báo việc");
        await hand.PressAsync("Chuyển đi nơi khác", hand.Content());
        await hand.CheckAsync();
        await hand.AnswerAsync(Leaving);
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ", Exact = true }));
        var @case = await page.StartedCaseAsync();
        await hand.AnswerAsync("^Công tác mới");
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Tìm tổ chức") }));
        await hand.AnswerAsync("^Chi bộ thôn 3 ");
        await hand.PressAsync("Chọn");
        await hand.FillAsync("Đã đóng đảng phí đến hết tháng", "1/2026");
        await hand.CheckAsync();
        await hand.SendAsync();
        return @case;
    }

    private static async Task EnterMeetingAsync(Newcomer hand)
    {
        var page = hand.Page;
        var main = hand.Content();
        await hand.GoToAsync("Việc của tôi");
        await hand.PressAsync("Sinh hoạt chi bộ: Kết quả buổi họp");
        await hand.AnswerAsync("^90 phút$");
        await hand.PressAsync(page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Có mặt đủ") }));
        foreach (var name in Absent)
        {
            await hand.AnswerAsync(
                "^Vắng có lý do$",
                page.GetByRole(AriaRole.Radiogroup, new() { NameRegex = new($"^(?!Lý do).* {name}$") })
            );
            await hand.AnswerAsync(
                "^Ốm$",
                page.GetByRole(AriaRole.Radiogroup, new() { NameRegex = new($"^Lý do vắng của .* {name}$") })
            );
        }
        await hand.CheckAsync();
        await hand.PressAsync(page.GetByRole(AriaRole.Link, new() { Name = "Tiếp tục", Exact = true }));

        // the answer and the resolution are there to be read out
        await Assertions.Expect(main).ToContainTextAsync(Planned);
        await Assertions.Expect(main).ToContainTextAsync(ToRead);
        await hand.PressAsync(page.GetByRole(AriaRole.Checkbox, new() { NameRegex = new("^Rà soát hộ nghèo") }));
        await hand.PressAsync(
            page.GetByRole(AriaRole.Checkbox, new() { NameRegex = new($"^Tự kiểm điểm.*{Leaving}") })
        );
        // whom the list for a badge has of this cell, if anybody
        foreach (
            var due in await page.GetByRole(AriaRole.Checkbox, new() { NameRegex = new("^Chi bộ xác nhận") }).AllAsync()
        )
            await hand.PressAsync(due);
        await hand.FillAsync("Kết luận (không bắt buộc)", "Vận động 12 hộ góp đất làm đường thôn.");
        await hand.PressAsync(page.Locator("summary", new() { HasText = "Kiến nghị với cấp trên" }));
        await hand.FillAsync("Kiến nghị với cấp trên (không bắt buộc)", Lamps);
        await hand.CheckAsync();
        await hand.SendAsync();
    }

    /// <summary>Who came has heard the resolution; of the two others one tap each says how they were reached.</summary>
    private static async Task TellTheAbsentAsync(Newcomer hand)
    {
        var page = hand.Page;
        await hand.GoToAsync("Việc của tôi");
        await hand.PressAsync("Phổ biến cho đồng chí vắng");
        foreach (
            var row in Absent.Select(
                (_, at) =>
                    page.GetByRole(AriaRole.Group, new() { Name = $"Đồng chí chưa được nghe {at + 1}", Exact = true })
            )
        )
            await hand.AnswerAsync("^Qua điện thoại$", row);
        await hand.CheckAsync();
        await hand.SendAsync();
    }
}
