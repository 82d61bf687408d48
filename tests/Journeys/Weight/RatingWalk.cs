using Microsoft.Playwright;
using Procedures.Api.Host.Demo;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Weight;

/// <summary>The secretary rates the demo's main cell. All have the same points and all votes, except two members.</summary>
/// <param name="pictures">the folder for a picture of each sheet</param>
internal sealed class RatingWalk(Official official, string pictures)
{
    private const int Members = 22;
    private const int ExcellentMember = 13;
    private const int WeakMember = 10;

    private readonly List<WeighedStep> sheets = [];

    /// <summary>Filled by the walk: each sheet after one mistake.</summary>
    public List<ErrorWeight> Errors { get; } = [];

    private const string StandIn = "giupdo.thon1";

    private IPage Page => official.Page;

    public async Task<List<WeighedStep>> WalkAsync()
    {
        await OpenAsync(Accounts.CellSecretary, "cell-papers");
        await DoSheetAsync("self-review", EnterPointsAsync);
        await DoSheetAsync("proposal");
        await DoSheetAsync("votes", EnterVotesAsync);

        // the stand-in enters the vote on the secretary, and confirms the vote on the deputy
        await OpenAsync(StandIn, "cell-sitting");
        await official.SubmitAsync();
        await OpenAsync(Accounts.CellDeputy, "cell-sitting");
        await official.SubmitAsync();

        await OpenAsync(Accounts.CellSecretary, "cell-report");
        await DoSheetAsync("report");
        return sheets;
    }

    private async Task EnterPointsAsync(PhoneUser phone)
    {
        await phone.FillAsync(Input(WeakMember, "points"), "65");
        await phone.FillAsync(Input(ExcellentMember, "points"), "95");
        await OpenRowAsync(phone, ExcellentMember);
        await phone.FillAsync(Input(ExcellentMember, "assigned"), "10");
        await phone.FillAsync(Input(ExcellentMember, "above"), "4");
        await phone.FillAsync(Page.Locator("[name='all.points']"), "80");
        await phone.TryTapAsync("button[value^='same:']");

        await Input(WeakMember, "points").FillAsync("");
        await SubmitWithMistakeAsync("self-review-without-points", refused: 1);
        await Input(WeakMember, "points").FillAsync("65");
    }

    /// <summary>The cell has not met before, so the chair and the tellers are not prefilled.</summary>
    private async Task EnterVotesAsync(PhoneUser phone)
    {
        (string Field, string Value)[] meeting =
        [
            ("meetingDate", "22/11/2026"),
            ("chair", "1"),
            ("minutesTaker", "3"),
            ("standIn", "4"),
            ("tellers[0].member", "5"),
            ("tellers[1].member", "6"),
            ("secondPerson", Accounts.CellDeputyId),
            ("present", "17"),
        ];
        foreach (var (field, value) in meeting)
            await phone.FillAsync(Page.Locator($"[name='f.{field}']"), value);
        var rows = await Page.Locator("#rows tr[id^=f-row-]").CountAsync();
        rows.ShouldBeGreaterThan(Members);
        await SubmitWithMistakeAsync("votes-empty", refused: rows);
        await phone.TryTapAsync("[data-usual-votes]");
        await SubmitWithoutTellersAsync(rows);
        await OpenRowAsync(phone, ExcellentMember);
        await phone.FillAsync(Input(ExcellentMember, "votes.good"), "5");
        await OpenRowAsync(phone, WeakMember);
        await phone.FillAsync(Row(WeakMember).Locator("[data-grade]").Last, "3");

        await Assertions.Expect(Input(ExcellentMember, "votes.excellent")).ToHaveValueAsync("12");
        await Assertions.Expect(Input(WeakMember, "votes.completed")).ToHaveValueAsync("14");
        await Assertions.Expect(Page.Locator(".totals")).ToContainTextAsync($"Đã nhập {rows}/{rows}");
    }

    private async Task SubmitWithoutTellersAsync(int rows)
    {
        ILocator Teller(int row) => Page.Locator($"[name='f.tellers[{row}].member']");
        string[] tellers = [await Teller(0).InputValueAsync(), await Teller(1).InputValueAsync()];
        foreach (var (row, _) in tellers.Index())
            await Teller(row).SelectOptionAsync("");
        await SubmitWithMistakeAsync("votes-without-tellers", refused: rows);
        foreach (var (row, teller) in tellers.Index())
            await Teller(row).SelectOptionAsync(teller);
    }

    /// <summary>Sends a sheet with one mistake, and measures it. These taps do not count.</summary>
    private async Task SubmitWithMistakeAsync(string name, int refused)
    {
        var before = await ErrorWeight.HeightOfAsync(Page);
        await Page.RunAndWaitForLoadAsync(() => Page.Locator("button[value=send]").ClickAsync());
        await Assertions.Expect(Page.Locator(".errors")).ToContainTextAsync($"{refused} hồ sơ chưa ghi được");
        await Page.ScreenshotAsync(new() { Path = Path.Combine(pictures, $"rating-{name}.png"), FullPage = true });
        Errors.Add(new(name, before, await ErrorWeight.HeightOfAsync(Page)));
    }

    private async Task OpenAsync(string user, string sheet)
    {
        await official.SignInAsync(user);
        await Page.GotoAsync("/work");
        await Page.RunAndWaitForLoadAsync(() => Page.Locator($"a[href^='/work/sheets/{sheet}.']").ClickAsync());
    }

    private async Task DoSheetAsync(string name, Func<PhoneUser, Task>? fill = null)
    {
        var phone = new PhoneUser(Page);
        if (!Page.Url.Contains("done=", StringComparison.Ordinal))
            phone.Taps.Add("open the sheet");
        var weight = await PageWeight.OfAsync(Page);
        if (fill is not null)
            await fill(phone);
        await Page.ScreenshotAsync(new() { Path = Path.Combine(pictures, $"rating-{name}.png"), FullPage = true });
        await phone.TryTapAsync("button[value=send]");
        if (await Page.Locator(".errors a[href='#f-blanks']").CountAsync() > 0)
        {
            foreach (var blank in await Page.Locator(".blanks :is([type=text], textarea)").AllAsync())
                await phone.FillAsync(blank, "Lời điền thêm");
            await phone.TryTapAsync("button[value=send]");
        }
        (await Page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
        sheets.Add(new(name, weight, [.. phone.Taps]));
    }

    private Task OpenRowAsync(PhoneUser phone, int member) =>
        phone.TapAsync(Row(member).Locator("summary").First, "open a row", at: new() { X = 20, Y = 20 });

    private ILocator Row(int member) => Page.Locator("#rows tbody", new() { HasText = DemoPeople.NameOf(member) });

    private ILocator Input(int member, string field) => Row(member).Locator($"[name$='.{field}']");
}
