using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>
/// Tests the inspector's post holders, example dates and comments. The demo starts on Monday 5 January 2026, and
/// Saturday 10 January is a working day.
/// </summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnDrafts>]
public sealed class LookupsJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task A_post_shows_its_current_holder_in_each_unit_and_warns_of_vacancies()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await OpenStepAsync(designer, "sponsor-statements", "who");
        var holders = designer.Inspector.Locator(".holders");
        await Assertions.Expect(holders).ToContainTextAsync("Hôm nay, ");
        await Assertions.Expect(holders.Locator("strong")).Not.ToBeEmptyAsync();
        await Assertions.Expect(holders).ToContainTextAsync("đơn vị");
        var before = await holders.Locator("strong").InnerTextAsync();

        await holders.GetByRole(AriaRole.Button, new() { Name = "Xem ở đơn vị khác" }).ClickAsync();
        await designer.Inspector.GetByLabel("Tên đơn vị").FillAsync("chi bo thon tan lap");
        // the old list stays until the search results arrive
        await designer
            .Inspector.Locator(".unit-finder li button")
            .Filter(new() { HasText = "thôn Tân Lập" })
            .First.ClickAsync();
        await Assertions.Expect(holders).ToContainTextAsync("thôn Tân Lập");
        await Assertions.Expect(holders.Locator("strong")).Not.ToHaveTextAsync(before);

        // choosing a vacant post shows a warning
        await designer.CreateProcedureAsync("Chức danh chưa có người");
        await designer.Page.Keyboard.PressAsync("Control+1");
        await designer.DragKindAsync("Thực hiện");
        await designer.Inspector.Locator("[data-path=who] > summary").ClickAsync();

        await designer
            .Inspector.Locator("[data-path='who[0]']")
            .GetByLabel("Chức danh", new() { Exact = true })
            .SelectOptionAsync(new SelectOptionValue { Value = "cell-deputy" });
        await designer
            .Inspector.Locator("[data-path='who[0]']")
            .GetByLabel("Ở", new() { Exact = true })
            .SelectOptionAsync(new SelectOptionValue { Value = "province" });
        await Assertions.Expect(holders).ToContainTextAsync("chưa có ai");
        await Assertions.Expect(holders.Locator(".soon")).ToContainTextAsync("đơn vị chưa có ai giữ chức danh này");
    }

    [Fact]
    public async Task A_deadline_and_its_reminders_are_shown_as_real_dates_over_Tet()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await OpenStepAsync(designer, "opinions", "deadline");
        var dates = designer.Inspector.Locator(".real-dates");
        await Assertions.Expect(dates).ToContainTextAsync("Đến hạn 23/01/2026");
        await dates.GetByLabel("Nếu “").FillAsync("2026-02-09");
        await Assertions.Expect(dates).ToContainTextAsync("15 ngày làm việc kể từ 09/02/2026");
        var due = await dates.Locator("p strong").InnerTextAsync();
        DateOnly
            .ParseExact(due, "dd/MM/yyyy", System.Globalization.CultureInfo.InvariantCulture)
            .ShouldBeGreaterThan(new DateOnly(2026, 3, 2));
        var reminders = dates.Locator("li");
        await Assertions.Expect(reminders).ToHaveCountAsync(3);
        await Assertions.Expect(reminders.Nth(1)).ToContainTextAsync($"{due} nhắc người xử lý");
        await Assertions.Expect(reminders.Nth(2)).ToContainTextAsync("người đứng đầu");
    }

    [Fact]
    public async Task A_comment_pinned_to_a_step_is_saved_with_its_author_and_its_removal_can_be_undone()
    {
        const string Comment = "Chờ hướng dẫn mới của Ban Tổ chức";
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await designer.CreateProcedureAsync("Ghim ghi chú");
        await designer.DragKindAsync("Thực hiện");
        await designer.RenameStepAsync("Soát hồ sơ");
        await designer.Inspector.Locator("[data-path='metadata.comments'] > summary").ClickAsync();
        await designer.Inspector.GetByLabel("Ghi chú cho người cùng thiết kế").FillAsync(Comment);
        await designer.Inspector.GetByRole(AriaRole.Button, new() { Name = "Ghim vào bước" }).ClickAsync();
        await Assertions.Expect(designer.Inspector.Locator(".notes li")).ToContainTextAsync(Comment);
        await Assertions.Expect(designer.Card("Soát hồ sơ").GetByTitle("1 ghi chú")).ToBeVisibleAsync();
        await designer.WaitUntilSavedAsync();
        await designer.Page.ShouldBeAccessibleAsync();

        // it is in the file, with its author
        var note = (await designer.DraftAsync(id))
            .GetProperty("root")
            .GetProperty("activities")
            .EnumerateArray()
            .SelectMany(step =>
                step.GetProperty("metadata").TryGetProperty("comments", out var comments)
                    ? comments.EnumerateArray()
                    : []
            )
            .ShouldHaveSingleItem();
        (note.GetProperty("text").GetString(), string.IsNullOrEmpty(note.GetProperty("author").GetString())).ShouldBe(
            (Comment, false)
        );

        // and comes back after the page is opened anew; removing it can be undone
        await designer.OpenAsync(id);
        await designer.Page.Keyboard.PressAsync("Control+1");
        await designer.Card("Soát hồ sơ").ClickAsync();
        await designer.Inspector.Locator("[data-path='metadata.comments'] > summary").ClickAsync();
        await designer.Inspector.GetByRole(AriaRole.Button, new() { Name = "Xóa ghi chú" }).ClickAsync();
        await Assertions.Expect(designer.Inspector.Locator(".notes li")).ToHaveCountAsync(0);
        await designer.Page.GetByRole(AriaRole.Button, new() { Name = "Hoàn tác", Exact = true }).ClickAsync();
        await Assertions.Expect(designer.Inspector.Locator(".notes li")).ToContainTextAsync(Comment);
    }

    private static async Task OpenStepAsync(DesignerDriver designer, string step, string section)
    {
        await designer.OpenAsync("admission");
        await designer.Page.Keyboard.PressAsync("Control+2");
        await designer.Page.Locator($"[data-row={step}]").DblClickAsync();
        await designer.Inspector.Locator($"[data-path={section}] > summary").ClickAsync();
    }
}
