using Procedures.Api.Application.Rules;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Operation;

public sealed class AdministrationPageTests(AHost host) : IClassFixture<AHost>
{
    private const string Home = "/administration/begin";

    private string Administrator => host.UserWith("administrator");

    [Fact]
    public async Task Every_page_of_the_administration_is_listed_and_leads_back()
    {
        string[] openedFromAnother =
        [
            Home,
            "/administration/posts/unit",
            "/administration/calendar/year",
            "/administration/province",
        ];
        var pages = ServedRoute
            .Of(host.Factory.Services)
            .Where(route => route.IsPage && !route.Pattern.Contains('{'))
            .Select(route => route.Pattern)
            .Where(address => address.StartsWith("/administration/", StringComparison.Ordinal));
        var page = await Visitor.AtAsync(host, Administrator, Home);

        var listed = page.Values(".sections a", "href");

        listed.ShouldBe([.. pages.Except(openedFromAnother), "/rules", "/designer"], ignoreOrder: true);
        foreach (var address in listed)
        {
            await page.OpenAsync(address);
            page.Values(".trail a", "href").ShouldBe([Home], address);
        }
    }

    [Fact]
    public async Task One_search_finds_people_with_and_without_an_account()
    {
        var page = await Visitor.AtAsync(host, Administrator, "/administration/posts");

        await page.PostAsync("filter", ("q", "nguyen"));

        page.Texts("tbody .tag").ShouldContain("Đang dùng");
        page.Texts("tbody .tag").ShouldContain("Chưa có tài khoản");
    }

    [Fact]
    public async Task One_form_removes_a_day_from_the_calendar_and_restores_it_each_after_its_preview()
    {
        const string Address = "/administration/calendar?day=2026-04-30";
        var day = new DateOnly(2026, 4, 30);
        var page = await host.ScreenAsync(Administrator, Address);
        page.Type("state", "assumed");
        page.Type("reason", "Thông báo mới");
        await page.ActAsync("preview");

        page.Type("kind", "default");
        await page.ActAsync("confirm");
        host.Get<CalendarCommands>().RowOf(null, day).ShouldNotBeNull("the preview was of another change");

        await page.ActAsync("confirm");
        page.TextOf(".note.done").ShouldNotBeNull(page.Errors).ShouldStartWith("Đã ghi vào lịch");
        host.Get<CalendarCommands>().RowOf(null, day).ShouldBeNull();

        await page.OpenAsync(Address);
        await PreviewAndConfirmAsync(page);
        host.Get<CalendarCommands>().RowOf(null, day).ShouldNotBeNull();
    }

    [Fact]
    public async Task The_rules_open_with_the_overrides_and_the_form_of_a_change_restores_the_default()
    {
        const string Rule = "/rules/rule/vote.cell.admit";
        var page = await host.ScreenAsync(Administrator, "/rules");
        page.All("tbody tr").ShouldBeEmpty();
        await page.OpenAsync($"{Rule}/change");
        page.Find("[name=restore]").ShouldBeNull();
        page.Type(page.Find(".new-content input[value='2']")!.GetAttribute("name")!, "1");
        page.Type("from", "01/01/2026");
        page.Type("state", "assumed");
        await PreviewAndConfirmAsync(page);
        await host.ApproveAsync(await host.NewestRequestAsync());
        await page.OpenAsync("/rules");
        page.All("tbody th a").ShouldHaveSingleItem().GetAttribute("href").ShouldBe(Rule);

        await page.OpenAsync($"{Rule}/change?restore=true");
        page.Type("from", "06/01/2026");
        await PreviewAndConfirmAsync(page);

        await page.OpenAsync(Rule);
        var periods = page.All("tbody tr").Select(Screen.Words);
        periods.Single(period => period.Contains("06/01/2026")).ShouldEndWith("Kèm hệ thống");
    }

    [Fact]
    public async Task A_refused_upload_shows_its_error_in_the_open_fold()
    {
        var page = await host.ScreenAsync(Administrator, "/rules");

        await page.PressAsync(page.Find("#regulations button.main")!);

        page.TextOf("#regulations[open] #f-file-error").ShouldBe("Đề nghị chọn tệp.");
    }

    private static async Task PreviewAndConfirmAsync(Screen page)
    {
        page.Type("reason", "Theo văn bản mới");
        await page.ActAsync("preview");
        page.Errors.ShouldBeNull();
        await page.ActAsync("confirm");
        page.Errors.ShouldBeNull();
    }
}
