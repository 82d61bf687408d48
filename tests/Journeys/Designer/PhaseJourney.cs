using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>A large procedure is read and changed by phase.</summary>
[Trait("needs", "browser")]
public sealed class PhaseJourney(Browser browser, DemoApp shared) : IClassFixture<DemoApp>
{
    private const string Discipline = "member-discipline";

    [Fact]
    public async Task Phases_unfold_a_link_leads_to_a_far_step_and_each_post_has_its_steps()
    {
        var drawer = await Drawer.AtAsync(browser, await shared.UrlAsync(), 360);
        var page = drawer.Page;
        await drawer.OpenAsync(Discipline);
        await Assertions.Expect(page.Locator(".phase [aria-expanded=false]")).ToHaveCountAsync(5);
        await page.GetByText("I. Mở hồ sơ").ClickAsync();
        await page.GetByText("→ 9 · ").ClickAsync();
        await Assertions.Expect(page.Locator("[data-step=hearing]")).ToBeInViewportAsync();
        (await page.CutLabelsAsync()).ShouldBeEmpty();
        await page.ShouldSuitBothWidthsAsync();

        await page.GetByText("Ai làm gì").ClickAsync();
        var secretary = page.GetByRole(AriaRole.Region, new() { Name = "Bí thư chi bộ", Exact = true });
        await Assertions.Expect(secretary).ToContainTextAsync("Kiểm điểm trước chi bộ");
        await Assertions.Expect(secretary).Not.ToContainTextAsync("Trình hội nghị");
    }

    [Fact]
    public async Task The_layout_follows_a_new_step_and_one_undo_takes_both_back()
    {
        await using var app = await DemoApp.StartAsync();
        var drawer = await Drawer.AtAsync(browser, app.Url);
        await drawer.OpenAsync(Discipline);
        var before = await PositionAsync(drawer, "announce");
        await InsertAsync(drawer);
        await drawer.KeysAsync("Control+1");
        // the edit alone leaves long lines without bends, across the cards
        await Eventually.TrueAsync(async () =>
            await drawer.Lines.CountAsync() > 0 && (await drawer.Page.CrossingLinesAsync()).Length == 0
        );
        await drawer.KeysAsync("Control+z");
        await Assertions.Expect(drawer.Card("Thực hiện")).ToHaveCountAsync(0);
        await drawer.SavedAsync();
        (await PositionAsync(drawer, "announce")).ShouldBe(before);
    }

    [Fact]
    public async Task One_editor_folds_and_moves_a_phase_while_another_adds_a_step()
    {
        await using var app = await DemoApp.StartAsync();
        var (one, other) = (await Drawer.AtAsync(browser, app.Url), await Drawer.AtAsync(browser, app.Url));
        await one.OpenAsync(Discipline);
        await one.Inspector.GetByLabel("Tên quy trình", new() { Exact = true }).FillAsync("Kỷ luật");
        await one.SavedAsync();
        await other.OpenAsync(Discipline);

        await one.Page.GetByText("Mở tất cả").ClickAsync();
        await one.Page.GetByText("I. Mở hồ sơ").ClickAsync();
        await one.KeysAsync("Control+1");
        await one.Page.GetByText("I. Mở hồ sơ").ClickAsync();
        await one.Page.Locator(".canvas-focus").PressAsync("Alt+ArrowLeft");
        await one.SavedAsync();
        var moved = await PositionAsync(one, "screen");
        moved.X.ShouldBe(-24);

        await DraftJourney.TakeOverAsync(other);
        await InsertAsync(other);
        await other.SavedAsync();
        await Assertions.Expect(other.Page.Locator("dialog")).ToHaveCountAsync(0);
        (await PositionAsync(other, "screen")).ShouldBe(moved);
        (await other.LinesOfAsync(Discipline)).ShouldContain("cell-in-time:True>thuc-hien");
    }

    [Fact]
    public async Task An_official_sees_the_phases_as_the_progress_of_a_case_and_reads_the_procedure()
    {
        var official = await (await Official.AtAsync(browser, await shared.UrlAsync(), 360)).SignInAsync(
            Accounts.CellSecretary
        );
        var page = official.Page;
        await page.GotoAsync($"/cases/{await official.StartAdmissionAsync("Người xin vào Đảng 361")}");
        await Assertions
            .Expect(page.Locator("details[open]:has(.progress)"))
            .ToContainTextAsync("I. Nhận hồ sơ · đang ở đây");
        await Assertions.Expect(page.GetByText("VI. Kết nạp · chưa đến")).ToBeVisibleAsync();
        await page.GetByText("Đọc cả quy trình hiện hành").ClickAsync();
        await Assertions.Expect(page.Locator("#by-phase")).ToContainTextAsync("VI. Kết nạp");
    }

    private static async Task InsertAsync(Drawer drawer)
    {
        await drawer.Page.GetByText("III. Chi bộ xem xét").ClickAsync();
        await drawer.Page.GetByTitle("Chèn bước sau “Đúng” của bước 7a").ClickAsync();
        await drawer.Page.Locator("dialog").GetByText("Thực hiện", new() { Exact = true }).ClickAsync();
    }

    private static async Task<(int X, int Y)> PositionAsync(Drawer drawer, string id)
    {
        var steps = (await drawer.DraftAsync(Discipline))
            .GetProperty("root")
            .GetProperty("activities")
            .EnumerateArray();
        var position = steps
            .Single(step => step.GetProperty("id").GetString() == id)
            .GetProperty("metadata")
            .GetProperty("designer")
            .GetProperty("position");
        return (position.GetProperty("x").GetInt32(), position.GetProperty("y").GetInt32());
    }
}
