using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>A large procedure is read and changed on its diagram.</summary>
[Trait("needs", "browser")]
[Collection<WithOwnDrawings>]
public sealed class DiagramJourney(Browser browser, DemoApp shared)
{
    private const string Discipline = "member-discipline";

    [Fact]
    public async Task A_side_path_unfolds_and_a_chip_leads_to_a_far_step()
    {
        var drawer = await Drawer.AtAsync(browser, await shared.UrlAsync(), 360);
        var page = drawer.Page;
        await drawer.OpenAsync(Discipline);
        await Assertions.Expect(drawer.Step("cell-vote")).ToBeVisibleAsync();
        await Assertions.Expect(drawer.Step("cell-decision")).ToHaveCountAsync(0);
        await drawer.Step("cell-vote").Locator("[aria-expanded]").ClickAsync();
        await drawer.Step("cell-decision").GetByText("(14)").ClickAsync();
        await Assertions.Expect(drawer.Step("announce").Locator("[data-highlighted=true]")).ToBeInViewportAsync();
        (await page.CutLabelsAsync()).ShouldBeEmpty();
        (await page.Locator(".canvas").EvaluateAsync<int>("box => box.scrollWidth - box.clientWidth")).ShouldBe(0);
        await page.ShouldSuitBothWidthsAsync();

        await page.GetByLabel("Hiện trên thẻ").SelectOptionAsync("details");
        await Assertions.Expect(drawer.Step("cell-hearing")).ToContainTextAsync("Bí thư chi bộ");
    }

    [Fact]
    public async Task The_positions_in_the_file_follow_a_new_step_and_one_undo_takes_both_back()
    {
        await using var app = await DemoApp.StartAsync();
        var drawer = await Drawer.AtAsync(browser, app.Url);
        await drawer.OpenAsync(Discipline);
        var before = await PositionAsync(drawer, "announce");
        var above = await PositionAsync(drawer, "verify");
        await InsertAsync(drawer);
        await drawer.KeysAsync("Control+1");
        // the edit alone leaves the steps above it in place, but the layout uses smaller boxes than the shipped file
        await Eventually.TrueAsync(async () => await PositionAsync(drawer, "verify") != above);
        await drawer.KeysAsync("Control+z");
        await Assertions.Expect(drawer.Card("Thực hiện")).ToHaveCountAsync(0);
        await drawer.SavedAsync();
        (await PositionAsync(drawer, "announce")).ShouldBe(before);
    }

    [Fact]
    public async Task One_editor_unfolds_and_renames_while_another_adds_a_step()
    {
        await using var app = await DemoApp.StartAsync();
        var one = await Drawer.AtAsync(browser, app.Url);
        var other = await Drawer.AtAsync(browser, app.Url);
        await one.OpenAsync(Discipline);
        await one.KeysAsync("Control+i");
        await one.Inspector.GetByLabel("Tên quy trình", new() { Exact = true }).FillAsync("Kỷ luật");
        await one.SavedAsync();
        await other.OpenAsync(Discipline);

        await one.UnfoldAllAsync();
        await one.Step("screen").ClickAsync();
        await one.NameAsync("Xem trước");
        await one.SavedAsync();

        await DraftJourney.TakeOverAsync(other);
        await InsertAsync(other);
        await other.SavedAsync();
        await Assertions.Expect(other.Page.Locator("dialog")).ToHaveCountAsync(0);
        await Assertions.Expect(other.Step("screen")).ToContainTextAsync("Xem trước");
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
        await drawer.UnfoldAllAsync();
        await drawer.Step("cell-in-time").GetByTitle("Chèn bước sau “Đúng”").ClickAsync();
        await drawer.PickAsync("Thực hiện");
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
