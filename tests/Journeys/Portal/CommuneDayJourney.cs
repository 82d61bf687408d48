using Microsoft.Playwright;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>
/// A day of the organisation officer of a commune with sixty cells, since July 2026 their grassroots committee: he answers what cells have proposed, enters where a member has arrived, takes the
/// list of cells that are late in a campaign away as Excel, and looks at one of them.
/// </summary>
[Trait("needs", "browser")]
public sealed class CommuneDayJourney(Browser browser, ITestOutputHelper log)
{
    private const string Officer = "tochuc.xa01",
        Province = "chuyenvien.tinh",
        Reply = "Đã chuyển Ủy ban nhân dân xã, trả lời trong tháng";
    private const int Commune = 2,
        Cells = 60,
        MostTaps = 30,
        MostMinutes = 15,
        Moving = 18;

    private static readonly (string Secretary, int Cell, string Words)[] Proposals =
    [
        (Accounts.CellSecretary, Accounts.MainCell, "Làm cầu qua suối Ia Mơ"),
        ("bithu.phanxuong1", 15, "Mở lớp mầm non trong khu công nhân"),
        ("bithu.thon6", 17, "Lắp đèn đường thôn 6"),
    ];

    [Theory, MemberData(nameof(Widths.WalkedLong), MemberType = typeof(Widths))]
    public async Task An_officer_of_sixty_cells_settles_his_day_in_a_quarter_of_an_hour(int width)
    {
        var (demo, files) = await DemoApp.StartOnAsync(
            "2026-09-07",
            (CampaignProcedures.Campaign, CampaignProcedures.CampaignJson()),
            (CampaignProcedures.Congress, CampaignProcedures.CongressJson())
        );
        using var folder = files;
        await using var app = demo;
        await PrepareAsync(app.Url);
        var effort = new Effort();
        var official = await (await Official.AtAsync(browser, app.Url, width)).SignInAsync(Officer);
        var page = official.Page;
        var hand = new Newcomer(official.Page, effort);

        foreach (var (_, _, words) in Proposals)
        {
            await OpenAsync(hand, words);
            await hand.FillAsync("Trả lời", Reply, page.Locator("main form"));
            await hand.CheckAsync();
            await hand.SendAsync();
        }

        await OpenAsync(hand, "Mẫu 0018");
        await page.GetByRole(AriaRole.Textbox, new() { NameRegex = new("^Số phiếu báo của nơi đến") })
            .FillAsync("12-PB/ĐU");
        effort.Entries++;
        await hand.CheckAsync();
        await hand.SendAsync();

        await hand.GoToAsync("Đợt công tác");
        await hand.PressAsync(hand.Content().Locator("tbody").GetByRole(AriaRole.Link).First);
        await Assertions.Expect(page.Locator(".headline")).ToContainTextAsync($"0/{Cells}");
        await hand.CheckAsync();
        var workbook = await page.RunAndWaitForDownloadAsync(() => hand.PressAsync("Tải về Excel"));
        workbook.SuggestedFilename.ShouldEndWith(".xlsx");
        // the first cell of the list is late: its case says what it has not done, and who has that
        await Assertions.Expect(hand.Content().Locator("tbody")).ToContainTextAsync("Ấn định ngày");
        await hand.PressAsync(hand.Content().Locator("tbody").GetByRole(AriaRole.Link).First);
        await Assertions.Expect(hand.Content()).ToContainTextAsync("Đang chờ bí thư chi bộ");

        var seconds = effort.Seconds(forms: 5);
        var taps = effort.Clicks + effort.Entries;
        log.WriteLine(
            $"{width} px: {taps} taps, {effort.Entries} of them to say or type something: {seconds / 60}:{seconds % 60:00} minutes"
        );
        taps.ShouldBeLessThanOrEqualTo(MostTaps);
        seconds.ShouldBeLessThan(MostMinutes * 60);
    }

    /// <summary>His work by what it is about.</summary>
    private static async Task OpenAsync(Newcomer hand, string about)
    {
        await hand.GoToAsync("Việc của tôi");
        await hand.PressAsync(
            hand.Content().GetByRole(AriaRole.Listitem).Filter(new() { HasText = about }).GetByRole(AriaRole.Link).First
        );
    }

    /// <summary>The commune has sixty cells that take part in a campaign, and its day for having a schedule has passed; three cells propose something, and a member has left for another province.</summary>
    private static async Task PrepareAsync(string url)
    {
        using var others = new Onlooker(url);
        // those of the demo but the tiny one, which takes part in nothing
        for (var hamlet = 15; hamlet < 15 + Cells - 18; hamlet++)
            await FoundAsync(others, hamlet);
        await others.BeginAsync(
            Province,
            CampaignProcedures.Campaign,
            Accounts.MainCell,
            null,
            new { name = "Đại hội chi bộ" },
            new { }
        );
        await others.MoveToAsync("2026-10-19");
        foreach (var (secretary, cell, words) in Proposals)
            await others.BeginAsync(secretary, "proposal", cell, null, new { text = words });
        await others.BeginAsync(
            Accounts.CellSecretary,
            "transfer",
            Accounts.MainCell,
            Moving,
            new
            {
                toCell = (int?)null,
                toPlace = "Đảng bộ phường Hải Châu, Đà Nẵng",
                feesPaidTo = "10/2026",
                portalNo = "G22-2026-0018",
            }
        );
    }

    /// <summary>A cell of three members, the first of whom leads it.</summary>
    private static async Task FoundAsync(Onlooker others, int hamlet)
    {
        var founded = await others.AskAsync(
            Officer,
            HttpMethod.Post,
            "/api/organisations",
            new
            {
                name = $"Chi bộ thôn {hamlet}",
                type = "cell",
                parent = Commune,
                from = "07/09/2026",
            }
        );
        var cell = founded.GetProperty("organisation").GetInt32();
        var people = new List<int>();
        foreach (var number in Enumerable.Range(1, 3))
        {
            var person = new
            {
                name = $"Bùi Văn Mẫu {hamlet}0{number}",
                birthDate = "25/09/1971",
                sex = "male",
                ethnicity = "kinh",
                cell,
                state = "official",
                joinDate = "4/1998",
                officialDate = "15/04/1999",
            };
            people.Add(
                (await others.AskAsync(Officer, HttpMethod.Post, "/api/members", person))
                    .GetProperty("person")
                    .GetInt32()
            );
        }
        await others.DoWithTwoPeopleAsync(
            $"/api/users/{people[0]}/posts",
            new
            {
                role = "cell-secretary",
                organisation = cell,
                from = "2026-09-07",
            }
        );
    }
}
