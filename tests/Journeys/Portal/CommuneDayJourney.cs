using Microsoft.Playwright;
using Procedures.Journeys.Designer;

namespace Procedures.Journeys.Portal;

/// <summary>
/// A commune's organisation officer answers proposals, confirms a transfer, exports a campaign's overdue cells and
/// opens one. Since July 2026 the commune is the cells' grassroots committee.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class CommuneDayJourney(Browser browser, ITestOutputHelper log)
{
    private const string Officer = "tochuc.xa01",
        ProvincialOfficer = "chuyenvien.tinh",
        Reply = "Đã chuyển Ủy ban nhân dân xã, trả lời trong tháng";
    private const int Commune = 2,
        Cells = 60,
        MostTaps = 30,
        MostMinutes = 15,
        TransferredMember = 18;

    private static readonly (string Secretary, int Cell, string Words)[] Proposals =
    [
        (Accounts.CellSecretary, Accounts.MainCell, "Làm cầu qua suối Ia Mơ"),
        ("bithu.phanxuong1", 15, "Mở lớp mầm non trong khu công nhân"),
        ("bithu.thon6", 17, "Lắp đèn đường thôn Cây Gạo"),
    ];

    [Theory, MemberData(nameof(Widths.ForLongJourney), MemberType = typeof(Widths))]
    public async Task An_officer_with_sixty_cells_finishes_the_daily_tasks_in_fifteen_minutes(int width)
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
        var official = await (await Official.CreateAsync(browser, app.Url, width)).SignInAsync(Officer);
        var page = official.Page;
        var user = new CountingUser(official.Page, effort);

        foreach (var (_, _, text) in Proposals)
        {
            await OpenTaskAsync(user, text);
            await user.FillAsync("Trả lời", Reply, page.Locator("main form"));
            await user.CheckPageAsync();
            await user.SendAsync();
        }

        await OpenTaskAsync(user, "Hoàng Văn Quân");
        await page.GetByRole(AriaRole.Textbox, new() { NameRegex = new("^Số phiếu báo của nơi đến") })
            .FillAsync("12-PB/ĐU");
        effort.Entries++;
        await user.CheckPageAsync();
        await user.SendAsync();

        await user.GoToAsync("Hồ sơ");
        await user.PressAsync(user.Content().Locator("a[href='/campaigns']"));
        await user.PressAsync(user.Content().Locator("tbody").GetByRole(AriaRole.Link).First);
        await Assertions.Expect(page.Locator(".headline")).ToContainTextAsync($"0/{Cells}");
        await user.CheckPageAsync();
        var workbook = await page.RunAndWaitForDownloadAsync(() => user.PressAsync("Tải về Excel"));
        workbook.SuggestedFilename.ShouldEndWith(".xlsx");
        // the first cell is overdue, and its case shows the open task and its assignee
        await Assertions.Expect(user.Content().Locator("tbody")).ToContainTextAsync("Ấn định ngày");
        await user.PressAsync(user.Content().Locator("tbody").GetByRole(AriaRole.Link).First);
        await Assertions.Expect(user.Content()).ToContainTextAsync("Đang chờ bí thư chi bộ");

        var seconds = effort.Seconds(forms: 5);
        var taps = effort.Clicks + effort.Entries;
        log.WriteLine(
            $"{width} px: {taps} taps, {effort.Entries} of them to say or type something: {seconds / 60}:{seconds % 60:00} minutes"
        );
        taps.ShouldBeLessThanOrEqualTo(MostTaps);
        seconds.ShouldBeLessThan(MostMinutes * 60);
    }

    /// <summary>Opens a task from the inbox by its subject.</summary>
    private static async Task OpenTaskAsync(CountingUser user, string subject)
    {
        await user.GoToAsync("Việc của tôi");
        await user.PressAsync(
            user.Content()
                .GetByRole(AriaRole.Listitem)
                .Filter(new() { HasText = subject })
                .GetByRole(AriaRole.Link)
                .First
        );
    }

    /// <summary>
    /// Prepares a campaign with sixty overdue cells, three proposals and a transfer to another province.
    /// </summary>
    private static async Task PrepareAsync(string url)
    {
        using var api = new DemoApi(url);
        // 18 of the demo's cells already take part
        for (var hamlet = 15; hamlet < 15 + Cells - 18; hamlet++)
            await CreateCellAsync(api, hamlet);
        await api.StartCaseAsync(
            ProvincialOfficer,
            CampaignProcedures.Campaign,
            Accounts.MainCell,
            null,
            new { name = "Đại hội chi bộ" },
            new { }
        );
        await api.MoveClockAsync("2026-10-19");
        foreach (var (secretary, cell, text) in Proposals)
            await api.StartCaseAsync(secretary, "proposal", cell, null, new { text });
        await api.StartCaseAsync(
            Accounts.CellSecretary,
            "transfer",
            Accounts.MainCell,
            TransferredMember,
            new
            {
                toCell = (int?)null,
                toPlace = "Đảng bộ phường Hải Châu, Đà Nẵng",
                feesPaidTo = "10/2026",
                portalNo = "G22-2026-0018",
                letterDate = "2026-10-19",
            }
        );
    }

    /// <summary>A cell of three members, the first of whom leads it.</summary>
    private static async Task CreateCellAsync(DemoApi api, int hamlet)
    {
        var newCell = await api.RequestAsync(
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
        var cell = newCell.GetProperty("organisation").GetInt32();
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
                (await api.RequestAsync(Officer, HttpMethod.Post, "/api/members", person))
                    .GetProperty("person")
                    .GetInt32()
            );
        }
        // without an account, the secretary's tasks would go to the officer too
        var account = new { person = people[0], userName = $"bithu.moi{hamlet}" };
        await api.RequestAndApproveAsync("/api/users", account);
        await api.RequestAndApproveAsync(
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
