using Microsoft.Playwright;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Organisations;

namespace Procedures.Journeys.Portal;

[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class SittingJourney(Browser browser, ITestOutputHelper output)
{
    private const string Clerk = "vanthu.xa01",
        Deputy = "thuongtruc.xa01",
        Secretary = "bithu.xa01";

    private int taps;

    [Theory, MemberData(nameof(Widths.ForLongJourney), MemberType = typeof(Widths))]
    public async Task Twelve_cases_of_three_procedures_are_decided_in_25_taps(int width)
    {
        await using var demo = await StartAsync();
        var preparation = new Preparation(demo.Services);
        var votes = await PrepareTwelveVotesAsync(preparation);

        var clerk = await InboxAsync(demo, Clerk, width);
        await TapAsync(clerk.Locator("main").GetByRole(AriaRole.Link, new() { Name = "Lập hồ sơ", Exact = true }));
        await TapAsync(Link(clerk, "Sắp họp ban thường vụ"));
        await TapAsync(Button(clerk, "Lập hồ sơ"));
        await TypeAsync(clerk.GetByLabel("Ngày họp"), "5/1/2026");
        await TapAsync(SubmitButton(clerk));

        var deputy = await InboxAsync(demo, Deputy, width);
        await TapAsync(TaskLink(deputy, "HN 2026/0001"));
        await TapAsync(SubmitButton(deputy));
        await TapAsync(deputy.Locator("[data-fill]"));
        await ChooseSecretaryAsync(deputy, preparation);
        await TapAsync(deputy.GetByLabel("tất cả tán thành"));
        await TapAsync(SubmitButton(deputy));
        await TapAsync(deputy.GetByLabel("Để trống chỗ chưa điền"));
        await TapAsync(Button(deputy, "Gửi kết quả"));

        var confirmer = await InboxAsync(demo, Secretary, width);
        await TapAsync(TaskLink(confirmer, "HN 2026/0001"));
        await Assertions.Expect(confirmer.Locator(".fate.adopted")).ToHaveCountAsync(12);
        await TapAsync(SubmitButton(confirmer));

        await Assertions.Expect(confirmer.Locator(".said")).ToContainTextAsync("thông qua 12/12 hồ sơ");
        foreach (var vote in votes)
            (await preparation.ReadAsync(vote.Case))
                .State.Visits.Values.Single(visit => visit.Sitting is not null)
                .Outcome.ShouldBe("reached");
        output.WriteLine($"{taps} taps");
        taps.ShouldBeLessThanOrEqualTo(25);
    }

    [Fact]
    public async Task On_a_phone_an_item_is_added_a_wrong_count_is_corrected_and_an_item_is_postponed()
    {
        await using var demo = await StartAsync();
        var preparation = new Preparation(demo.Services);
        var votes = await preparation.AdmissionsAsync(3, DemoProvince.MainCell);
        var sitting = await preparation.SittingAsync(DemoProvince.Commune, votes[..2]);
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
        await Assertions.Expect(page.Locator(".sitting-roll input:checked")).ToHaveCountAsync(0);
        await TapAsync(page.Locator("[data-fill]"));
        await page.Locator(".sitting-roll input[type=checkbox]").Last.UncheckAsync();
        await ChooseSecretaryAsync(page, preparation);
        await TapAsync(Button(page, "Xét riêng Quần chúng Mẫu 02"));
        await page.GetByLabel("Tán thành", new() { Exact = true }).FillAsync("6");
        await TapAsync(Button(page, "Xét riêng Quần chúng Mẫu 03"));
        await TapAsync(Button(page, "Hoãn Quần chúng Mẫu 03"));
        await page.GetByLabel("Lý do hoãn").FillAsync("Chờ ý kiến nơi cư trú");
        await page.GetByLabel("Hoãn đến ngày").FillAsync("19/1/2026");
        await page.GetByLabel("tất cả tán thành").CheckAsync();
        await TapAsync(SubmitButton(page));
        await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync("Mục 2: Tán thành 6");
        await page.GetByLabel("Không tán thành").FillAsync("2");
        await TapAsync(SubmitButton(page));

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
    public async Task A_member_answers_a_written_consultation_from_the_inbox()
    {
        await using var demo = await StartAsync();
        var preparation = new Preparation(demo.Services);
        var officer = preparation.Holder(Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var cards = await preparation.OpenAsync("card", officer, DemoProvince.MainCommittee);
        var vote = await preparation.AdvanceToAsync(cards.Case, "decision-vote");
        var deputy = await InboxAsync(demo, Deputy, 1280);
        await deputy.GotoAsync($"/work-items/{vote}");
        await TapAsync(Link(deputy, "Xin ý kiến bằng văn bản"));
        await ChooseSecretaryAsync(deputy, preparation);
        await TapAsync(Button(deputy, "Gửi xin ý kiến"));
        await ChooseSecretaryAsync(deputy, preparation, "Chủ trì");
        await ChooseSecretaryAsync(deputy, preparation, "Thư ký ghi biên bản");
        await TapAsync(Button(deputy, "Gửi xin ý kiến"));

        var member = await InboxAsync(demo, Secretary, 360);
        await TapAsync(TaskLink(member, "TD 2026/"));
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
    private static async Task<WorkItemKey[]> PrepareTwelveVotesAsync(Preparation preparation)
    {
        var officer = preparation.Holder(Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var cards = await preparation.OpenAsync("card", officer, DemoProvince.MainCommittee);
        var programme = await preparation.OpenAsync(
            "work-programme",
            preparation.Holder(Roles.Clerk, DemoProvince.Commune),
            DemoProvince.Commune
        );
        return
        [
            .. await preparation.AdmissionsAsync(10, DemoProvince.MainCell),
            await preparation.AdvanceToAsync(cards.Case, "decision-vote"),
            await preparation.AdvanceToAsync(programme.Case, "approve"),
        ];
    }

    private async Task<IPage> InboxAsync(AppHost demo, string user, int width)
    {
        var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(user);
        await official.Page.GotoAsync("/work");
        return official.Page;
    }

    private static ILocator Link(IPage page, string name) =>
        page.Locator("main").GetByRole(AriaRole.Link, new() { Name = name }).First;

    private static ILocator TaskLink(IPage inbox, string number) =>
        inbox.Locator("main :is(.task, tr)", new() { HasText = number }).Locator("a[href^='/work-items/']").First;

    private static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static ILocator SubmitButton(IPage page) => page.Locator("main button[value=send]");

    private async Task TapAsync(ILocator target)
    {
        taps++;
        await target.ClickAsync();
        await target.Page.WaitUntilLoadedAsync();
        await target.Page.ShouldSuitAllWidthsAsync();
    }

    private async Task TypeAsync(ILocator input, string text)
    {
        taps++;
        await input.FillAsync(text);
    }

    /// <summary>One tap opens the list, and one chooses.</summary>
    private async Task ChooseSecretaryAsync(IPage page, Preparation preparation, string duty = "Người xác nhận thứ hai")
    {
        taps += 2;
        await page.GetByLabel(duty, new() { Exact = true })
            .SelectOptionAsync($"{preparation.Holder(Roles.CommitteeSecretary, DemoProvince.Commune)}");
    }
}
