using Microsoft.Playwright;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.WorkItems;
using Procedures.Organisations;

namespace Procedures.Journeys.Portal;

[Trait("needs", "browser")]
public sealed class SittingJourney(Browser browser, ITestOutputHelper output)
{
    private const string Clerk = "vanthu.xa01",
        Deputy = "thuongtruc.xa01",
        Secretary = "bithu.xa01";

    private int taps;

    [Theory, MemberData(nameof(Widths.WalkedLong), MemberType = typeof(Widths))]
    public async Task Twelve_cases_of_three_procedures_are_decided_in_25_taps(int width)
    {
        await using var demo = await StartAsync();
        var prepare = new Preparation(demo.Services);
        var votes = await TwelveAsync(prepare);

        var clerk = await InboxAsync(demo, Clerk, width);
        await TapAsync(clerk.GetByRole(AriaRole.Link, new() { Name = "Lập hồ sơ", Exact = true }));
        await TapAsync(Link(clerk, "Sắp họp ban thường vụ"));
        await TapAsync(Button(clerk, "Lập hồ sơ"));
        await TypeAsync(clerk.GetByLabel("Ngày họp"), "5/1/2026");
        await TapAsync(Send(clerk));

        var deputy = await InboxAsync(demo, Deputy, width);
        await TapAsync(WorkOf(deputy, "HN 2026/0001"));
        await TapAsync(Send(deputy));
        await ChooseSecretaryAsync(deputy, prepare);
        await TapAsync(deputy.GetByLabel("tất cả tán thành"));
        await TapAsync(Send(deputy));
        await TapAsync(deputy.GetByLabel("Để trống chỗ chưa điền"));
        await TapAsync(Button(deputy, "Gửi kết quả"));

        var second = await InboxAsync(demo, Secretary, width);
        await TapAsync(WorkOf(second, "HN 2026/0001"));
        await Assertions.Expect(second.Locator(".fate.adopted")).ToHaveCountAsync(12);
        await TapAsync(Send(second));
        await TapAsync(second.Locator("main form button.main"));

        await Assertions.Expect(second.Locator(".said")).ToContainTextAsync("thông qua 12/12 hồ sơ");
        foreach (var vote in votes)
            (await prepare.ReadAsync(vote.Case))
                .State.Visits.Values.Single(visit => visit.Sitting is not null)
                .Outcome.ShouldBe("reached");
        output.WriteLine($"{taps} taps");
        taps.ShouldBeLessThanOrEqualTo(25);
    }

    [Fact]
    public async Task On_a_phone_an_item_is_added_a_wrong_count_is_put_right_and_an_item_is_put_off()
    {
        await using var demo = await StartAsync();
        var prepare = new Preparation(demo.Services);
        var votes = await prepare.AdmissionsAsync(3, DemoProvince.MainCell);
        var sitting = await prepare.SittingAsync(DemoProvince.Commune, votes[..2]);
        var page = await InboxAsync(demo, Deputy, 360);
        await page.GotoAsync($"/cases/{sitting.Case}");
        await TapAsync(Link(page, "Thêm hồ sơ"));
        await page.GetByLabel("Mẫu 03").CheckAsync();
        await TapAsync(Button(page, "Thêm vào chương trình"));
        await page.GetByLabel("Lý do thêm").FillAsync("Sắp hết hạn");
        await TapAsync(Button(page, "Thêm vào chương trình"));
        await TapAsync(Link(page, "Tài liệu họp"));
        await Assertions.Expect(page.Locator(".paper")).ToContainTextAsync("3. Kết nạp đảng viên: Quần chúng Mẫu 03");

        await page.GotoAsync($"/work-items/{sitting}");
        await page.Locator(".sitting-roll input[type=checkbox]").Last.UncheckAsync();
        await ChooseSecretaryAsync(page, prepare);
        await TapAsync(Button(page, "Xét riêng Quần chúng Mẫu 02"));
        await page.GetByLabel("Tán thành", new() { Exact = true }).FillAsync("6");
        await TapAsync(Button(page, "Xét riêng Quần chúng Mẫu 03"));
        await TapAsync(Button(page, "Hoãn Quần chúng Mẫu 03"));
        await page.GetByLabel("Lý do hoãn").FillAsync("Chờ ý kiến nơi cư trú");
        await page.GetByLabel("Hoãn đến ngày").FillAsync("19/1/2026");
        await page.GetByLabel("tất cả tán thành").CheckAsync();
        await TapAsync(Send(page));
        await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync("Mục 2: Tán thành 6");
        await page.GetByLabel("Không tán thành").FillAsync("2");
        await TapAsync(Send(page));

        await Assertions
            .Expect(page.Locator(".fate"))
            .ToHaveTextAsync([
                "Thông qua, 8/9 tán thành",
                "Thông qua, 6/9 tán thành",
                "Hoãn đến ngày 19/01/2026: Chờ ý kiến nơi cư trú",
            ]);
        await page.GetByLabel("bắt đầu lúc").FillAsync("8 giờ");
        await TapAsync(Button(page, "Gửi kết quả"));
        await Assertions.Expect(page.Locator(".sitting-agenda")).ToContainTextAsync("Tán thành: 6; Không tán thành: 2");
    }

    [Fact]
    public async Task A_member_who_is_asked_in_writing_answers_from_his_inbox()
    {
        await using var demo = await StartAsync();
        var prepare = new Preparation(demo.Services);
        var vote = (await prepare.AdmissionsAsync(1, DemoProvince.MainCell))[0];
        var deputy = await InboxAsync(demo, Deputy, 1280);
        await deputy.GotoAsync($"/work-items/{vote}");
        await TapAsync(Link(deputy, "Xin ý kiến bằng văn bản"));
        await ChooseSecretaryAsync(deputy, prepare);
        await TapAsync(Button(deputy, "Gửi xin ý kiến"));
        await ChooseSecretaryAsync(deputy, prepare, "Chủ trì");
        await ChooseSecretaryAsync(deputy, prepare, "Thư ký ghi biên bản");
        await TapAsync(Button(deputy, "Gửi xin ý kiến"));

        var member = await InboxAsync(demo, Secretary, 360);
        await TapAsync(WorkOf(member, "KN 2026/0001"));
        await member.GetByLabel("Tán thành", new() { Exact = true }).CheckAsync();
        await TapAsync(Button(member, "Gửi ý kiến"));

        await deputy.ReloadAsync();
        await Assertions.Expect(deputy.Locator("form h2")).ToContainTextAsync("1/9");
    }

    private static Task<AppHost> StartAsync() =>
        AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Clock:Start"] = "2026-01-05T08:00" }
        );

    /// <summary>Ten admissions, a list of member cards and the programme of the year.</summary>
    private static async Task<WorkItemKey[]> TwelveAsync(Preparation prepare)
    {
        var officer = prepare.Holder(Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var cards = await prepare.OpenAsync("card", officer, DemoProvince.MainCommittee);
        var programme = await prepare.OpenAsync(
            "work-programme",
            prepare.Holder(Roles.Clerk, DemoProvince.Commune),
            DemoProvince.Commune
        );
        return
        [
            .. await prepare.AdmissionsAsync(10, DemoProvince.MainCell),
            await prepare.AdvanceToAsync(cards.Case, "decision-vote"),
            await prepare.AdvanceToAsync(programme.Case, "approve"),
        ];
    }

    private async Task<IPage> InboxAsync(AppHost demo, string user, int width)
    {
        var official = await (await Official.AtAsync(browser, demo.Url, width)).SignInAsync(user);
        await official.Page.GotoAsync("/work");
        return official.Page;
    }

    private static ILocator Link(IPage page, string name) =>
        page.Locator("main").GetByRole(AriaRole.Link, new() { Name = name }).First;

    private static ILocator WorkOf(IPage inbox, string number) =>
        inbox.Locator("main :is(.task, tr)", new() { HasText = number }).Locator("a[href^='/work-items/']").First;

    private static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static ILocator Send(IPage page) => page.Locator("main button[value=send]");

    private async Task TapAsync(ILocator target)
    {
        taps++;
        await target.ClickAsync();
        await target.Page.LoadedAsync();
        await target.Page.ShouldSuitBothWidthsAsync();
    }

    private async Task TypeAsync(ILocator input, string text)
    {
        taps++;
        await input.FillAsync(text);
    }

    /// <summary>One tap opens the list, and one chooses.</summary>
    private async Task ChooseSecretaryAsync(IPage page, Preparation prepare, string duty = "Người xác nhận thứ hai")
    {
        taps += 2;
        await page.GetByLabel(duty, new() { Exact = true })
            .SelectOptionAsync($"{prepare.Holder(Roles.CommitteeSecretary, DemoProvince.Commune)}");
    }
}
