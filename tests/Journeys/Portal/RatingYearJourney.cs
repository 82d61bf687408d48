using Microsoft.Playwright;
using Procedures.Api.Host.Demo;

namespace Procedures.Journeys.Portal;

/// <summary>Rates the main cell's 20 full and 2 probationary members, from the points to a complaint.</summary>
[Trait("needs", "chromium")]
public sealed class RatingYearJourney(Browser browser)
{
    private const int Members = 22,
        Complainant = 10;
    private const string ProvincialOfficer = "chuyenvien.tinh",
        CommuneConfirmerId = "65",
        MeetingDate = "22/11/2026";

    /// <summary>Points by member number. The quota has three places, and the last two members tie.</summary>
    private static readonly Dictionary<int, int> ExcellentPoints = new()
    {
        [13] = 95,
        [19] = 94,
        [17] = 92,
        [6] = 92,
    };

    private const string StandIn = "giupdo.thon1";
    private const string StandInId = "4";

    private Official official = null!;
    private int taps,
        entries;

    private IPage Page => official.Page;

    [Fact, Trait("group", "browser")]
    public async Task A_cell_of_22_is_rated_in_one_sitting_decided_within_the_quota_and_a_complaint_changes_a_grade()
    {
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Clock:Start"] = "2026-11-02T08:00" }
        );
        using var api = new DemoApi(app.Url, ProvincialOfficer);
        official = await Official.CreateAsync(browser, app.Url, Widths.Phone);
        official.CaseReader = ProvincialOfficer;
        await LaunchAsync(api);

        await official.SignInAsync(Accounts.CellSecretary);
        await EnterPointsAsync();
        await EnterVotesAsync();
        TestContext.Current.TestOutputHelper!.WriteLine($"The cell: {entries} entries, {taps} taps");
        await DecideAsync();
        await ProcessComplaintAsync(api);

        await official.SignInAsync(Accounts.CellSecretary);
        await MemberPageShouldShowAsync(17, "xếp loại Hoàn thành xuất sắc nhiệm vụ, 92 điểm.");
        await MemberPageShouldShowAsync(6, "xếp loại Hoàn thành tốt nhiệm vụ, 92 điểm, vì mức trên đã đủ chỉ tiêu.");
        await MemberPageShouldShowAsync(
            Complainant,
            "Tự nhận: Hoàn thành tốt nhiệm vụ.",
            "Cần 11/20 phiếu; mức Tốt được 17 phiếu",
            "xếp loại Hoàn thành tốt nhiệm vụ, 80 điểm.",
            "xếp loại lại Hoàn thành xuất sắc nhiệm vụ, 95 điểm."
        );
    }

    internal static async Task LaunchAsync(DemoApi api)
    {
        var id = await api.StartCaseAsync(
            ProvincialOfficer,
            "rating-campaign",
            Accounts.Province,
            null,
            new { countingDay = "2026-12-01" }
        );
        foreach (var step in (string[])["approve", "guidance", "launch"])
        {
            var next = (await api.NextTaskAsync(id)).ShouldNotBeNull(step);
            await api.CompleteAsync(next.Item, next.User);
        }
        await Eventually.TrueAsync(async () => (await api.CaseIdsAsync("member-rating")).Length >= Members);
        await api.MoveClockAsync("2026-11-22");
    }

    private async Task EnterPointsAsync()
    {
        await OpenAsync("cell-papers");
        await Assertions.Expect(Page.Locator(".head")).ToContainTextAsync($"{Members + 1} hồ sơ chờ");
        await Assertions
            .Expect(Page.Locator("thead .help").First)
            .ToHaveTextAsync("Chỉ cần ghi khi điểm đạt mức xuất sắc.");
        await TapAsync(Button("Tất cả hoàn thành đúng hạn, không có hạn chế cũ"));
        for (var member = 1; member <= Members; member++)
            await TypeAsync(
                Input(member, "points"),
                ExcellentPoints.GetValueOrDefault(member, member > 20 ? 65 : 70 + (member % 16))
            );
        foreach (var member in ExcellentPoints.Keys)
        {
            await official.OpenRowAsync(Row(member));
            await TypeAsync(Input(member, "assigned"), 10);
            await TypeAsync(Input(member, "above"), 4);
            await Assertions.Expect(Input(member, "selfGrade")).ToHaveValueAsync("excellent");
        }
        await SendAsync($"Đã ghi {Members + 1} hồ sơ.");

        // the cell's committee proposes each member's self-assessed grade, and leaves the cell's own rating for later
        await Page.GetByLabel("Ghi dòng này: Chi bộ").UncheckAsync();
        await SendAsync($"Đã ghi {Members} hồ sơ.");
        await TapAsync(Page.Locator("a[href^='/work/sheets/cell-sitting.']").First);
    }

    private async Task EnterVotesAsync()
    {
        await FillHeaderAsync(Accounts.CellDeputyId, ("present", 17), ("issued", 17), ("collected", 17));
        await Page.Locator("[name='f.standIn']").SelectOptionAsync(StandInId);
        for (var member = 1; member <= Members; member++)
        {
            var (grade, lower) =
                ExcellentPoints.ContainsKey(member) ? ("excellent", "good")
                : member > 20 ? ("completed", null)
                : ("good", member % 3 == 0 ? "completed" : null);
            await official.OpenRowAsync(Row(member));
            await TypeAsync(Input(member, $"votes.{grade}"), lower is null ? 17 : 12);
            if (lower is not null)
                await TypeAsync(Input(member, $"votes.{lower}"), 5);
        }
        await Assertions.Expect(Row(13).Locator("[data-result]")).ToHaveTextAsync("Xuất sắc");
        await Assertions
            .Expect(Page.Locator("[data-quota]"))
            .ToContainTextAsync("4/3 chỉ tiêu xuất sắc (15 đồng chí từ Tốt trở lên)");
        await SendAsync($"{Members - 2} hồ sơ chờ đồng chí Đặng Đình Chiến xác nhận.");

        // the stand-in enters the vote on the secretary, and confirms the vote on the deputy
        await official.SignInAsync(StandIn);
        await OpenAsync("cell-sitting");
        await SendAsync("1 hồ sơ chờ đồng chí Đặng Đình Chiến xác nhận.");

        await official.SignInAsync(Accounts.CellDeputy);
        await OpenAsync("cell-sitting");
        await SendAsync($"Đã ghi {Members - 1} hồ sơ.");
        await official.SignInAsync(Accounts.CellSecretary);
        await OpenAsync("cell-report");
        await SendAsync($"Đã ghi {Members} hồ sơ.");
    }

    private async Task DecideAsync()
    {
        await official.SignInAsync("tochuc.xa01");
        await OpenAsync("appraisal");
        await SendAsync($"Đã ghi {Members} hồ sơ.");

        await official.SignInAsync("thuongtruc.xa01");
        await OpenAsync("decision");
        await FillHeaderAsync(CommuneConfirmerId, ("present", 9), ("listFor", 9));
        // three hold leading posts and wait for their rating there
        foreach (var leader in (int[])[5, 7, 11])
            await Row(leader).Locator(".pick").UncheckAsync();
        await TapAsync(Button("Ghi kết quả"));
        await Assertions.Expect(Page.Locator(".errors")).ToContainTextAsync("2 đồng chí bằng nhau");
        await Page.ShouldSuitAllWidthsAsync();
        await TypeAsync(Input(17, "tieFor"), 6);
        await TypeAsync(Input(6, "tieFor"), 3);
        await TapAsync(Button("Ghi kết quả"));
        await TapAsync(Button("Đưa 1 đồng chí xuống mức dưới"));
        await Assertions.Expect(Input(6, "down")).ToBeCheckedAsync();
        await SendAsync("19 hồ sơ chờ đồng chí Nguyễn Thị Trang xác nhận.");

        await official.SignInAsync("truongban.xa01");
        await OpenAsync("decision");
        await SendAsync("Đã ghi 19 hồ sơ.");
        await official.SignInAsync("vanthu.xa01");
        await OpenAsync("decision-paper");
        await SendAsync("Đã ghi 19 hồ sơ.");
    }

    private async Task ProcessComplaintAsync(DemoApi api)
    {
        await official.SignInAsync(ProvincialOfficer);
        await Page.GotoAsync("/cases/start/rating-complaint");
        await Page.GetByLabel("Tìm theo họ tên").FillAsync(NameOf(Complainant));
        await TapAsync(Page.Locator("main").GetByRole(AriaRole.Button, new() { Name = "Tìm", Exact = true }));
        await Page.Locator($".chooser input[value='{Complainant}']").CheckAsync();
        await Page.ShouldSuitAllWidthsAsync();
        await TapAsync(Button("Lập hồ sơ"));
        var id = await Page.StartedCaseAsync();
        await official.ProcessCaseAsync(id, "verify");
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await official.PressAsync("Điền mẫu");
        await Page.Locator("[name='f.points']").FillAsync("95");
        await official.SubmitAsync();
        await official.ProcessCaseAsync(id);
        (await api.CaseAsync(id)).GetProperty("outcome").GetString().ShouldBe("changed");
    }

    private async Task MemberPageShouldShowAsync(int member, params string[] expectedTexts)
    {
        await Page.GotoAsync($"/members/{member}");
        await Page.ShouldSuitAllWidthsAsync();
        foreach (var text in expectedTexts)
            await Assertions.Expect(Page.Locator("main")).ToContainTextAsync(text);
    }

    /// <summary>
    /// Fills in the meeting's details. The chair, minute taker and tellers are chosen by list position.
    /// </summary>
    private async Task FillHeaderAsync(string confirmerId, params (string Field, int Count)[] counts)
    {
        await official.UnfoldAsync();
        await TypeAsync(Page.Locator("[name='f.meetingDate']"), MeetingDate);
        await TypeAsync(Page.Locator("[name='f.place']"), "Nhà văn hóa");
        foreach (
            var (index, part) in (
                (string[])["chair", "minutesTaker", "standIn", "tellers[0].member", "tellers[1].member"]
            ).Index()
        )
            await ChooseAsync(part, new() { Index = (2 * index) + 1 });
        await ChooseAsync("secondPerson", new() { Value = confirmerId });
        foreach (var (field, count) in counts)
            await TypeAsync(Page.Locator($"[name='f.{field}']"), count);

        Task ChooseAsync(string field, SelectOptionValue option)
        {
            taps += 2;
            return Page.Locator($"[name='f.{field}']").SelectOptionAsync(option);
        }
    }

    private async Task OpenAsync(string sheet)
    {
        await Page.GotoAsync("/work");
        // the inbox has one line for a campaign, and its later parts are tabs
        await TapAsync(Page.Locator("a[href^='/work/sheets/']").First);
        if (!Page.Url.Contains($"/{sheet}.", StringComparison.Ordinal))
            await TapAsync(Page.Locator($"a[href^='/work/sheets/{sheet}.']").First);
    }

    private async Task SendAsync(string expectedText)
    {
        await Page.ShouldSuitAllWidthsAsync();
        await TapAsync(Page.Locator("button[value=send]"));
        (await Page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        await Assertions.Expect(Page.Locator("main")).ToContainTextAsync(expectedText);
    }

    private Task TapAsync(ILocator target)
    {
        taps++;
        return Page.RunAndWaitForLoadAsync(() => target.ClickAsync());
    }

    private Task TypeAsync(ILocator box, object value)
    {
        entries++;
        return box.FillAsync($"{value}");
    }

    private static string NameOf(int member) => DemoPeople.NameOf(member);

    private ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private ILocator Row(int member) => Page.Locator("tr:not(.below)", new() { HasText = NameOf(member) });

    private ILocator Input(int member, string field) => Row(member).Locator($"[name$='.{field}']");
}
