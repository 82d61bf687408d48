using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>A large procedure is read and changed on its diagram.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnWorkflows>]
public sealed class DiagramJourney(Browser browser, DemoApp sharedDemo)
{
    private const string Discipline = "member-discipline";

    [Fact]
    public async Task A_side_path_unfolds_and_a_chip_leads_to_a_far_step()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await sharedDemo.UrlAsync(), 360);
        var page = designer.Page;
        await designer.OpenAsync(Discipline);
        await Assertions.Expect(designer.Step("cell-vote")).ToBeVisibleAsync();
        await Assertions.Expect(designer.Step("cell-decision")).ToHaveCountAsync(0);
        await designer.Step("cell-vote").Locator("[aria-expanded]").ClickAsync();
        await designer.Step("cell-decision").GetByText("(14)").ClickAsync();
        await Assertions.Expect(designer.Step("announce").Locator("[data-highlighted=true]")).ToBeInViewportAsync();
        (await page.OverflowingLabelsAsync()).ShouldBeEmpty();
        (await page.Locator(".canvas").EvaluateAsync<int>("box => box.scrollWidth - box.clientWidth")).ShouldBe(0);
        await page.ShouldSuitAllWidthsAsync();

        await page.GetByLabel("Hiện trên thẻ").SelectOptionAsync("details");
        await Assertions.Expect(designer.Step("cell-hearing")).ToContainTextAsync("Bí thư chi bộ");
    }

    [Fact]
    public async Task Inserting_a_step_updates_the_saved_positions_and_one_undo_reverts_both()
    {
        await using var app = await DemoApp.StartAsync();
        var designer = await DesignerDriver.CreateAsync(browser, app.Url);
        await designer.OpenAsync(Discipline);
        var before = await PositionAsync(designer, "announce");
        var checksum = await ChecksumOfPositionsAsync(designer);
        await InsertAsync(designer);
        await designer.PressKeysAsync("Control+1");
        // only the layout writes the checksum; the edit alone does not
        await Eventually.TrueAsync(async () => await ChecksumOfPositionsAsync(designer) != checksum);
        (await PositionAsync(designer, "announce")).ShouldNotBe(before);
        await designer.PressKeysAsync("Control+z");
        await Assertions.Expect(designer.Card("Thực hiện")).ToHaveCountAsync(0);
        await designer.WaitUntilSavedAsync();
        (await PositionAsync(designer, "announce")).ShouldBe(before);
    }

    [Fact]
    public async Task A_rename_by_one_editor_is_merged_with_a_step_added_by_another()
    {
        await using var app = await DemoApp.StartAsync();
        var first = await DesignerDriver.CreateAsync(browser, app.Url);
        var second = await DesignerDriver.CreateAsync(browser, app.Url);
        await first.OpenAsync(Discipline);
        await first.PressKeysAsync("Control+i");
        await first.Inspector.GetByLabel("Tên quy trình", new() { Exact = true }).FillAsync("Kỷ luật");
        await first.WaitUntilSavedAsync();
        await second.OpenAsync(Discipline);

        await first.UnfoldAllAsync();
        await first.Step("screen").ClickAsync();
        await first.RenameStepAsync("Xem trước");
        await first.WaitUntilSavedAsync();

        await DraftJourney.TakeOverAsync(second);
        await InsertAsync(second);
        await second.WaitUntilSavedAsync();
        await Assertions.Expect(second.Page.Locator("dialog")).ToHaveCountAsync(0);
        await Assertions.Expect(second.Step("screen")).ToContainTextAsync("Xem trước");
        (await second.LinesOfAsync(Discipline)).ShouldContain("cell-in-time:True>thuc-hien");
    }

    [Fact]
    public async Task An_official_sees_the_phases_as_the_progress_of_a_case_and_reads_the_procedure()
    {
        var official = await (await Official.CreateAsync(browser, await sharedDemo.UrlAsync(), 360)).SignInAsync(
            Accounts.CellSecretary
        );
        var page = official.Page;
        await page.GotoAsync($"/cases/{await official.StartAdmissionAsync("Người xin vào Đảng 361")}");
        await Assertions.Expect(page.Locator(".phases [aria-current]")).ToHaveTextAsync("I. Nhận hồ sơ");
        await Assertions.Expect(page.Locator(".phases li").Last).ToHaveTextAsync("VI. Kết nạp");
        await page.GetByRole(AriaRole.Link, new() { Name = "Sơ đồ" }).ClickAsync();
        await page.GetByText("Đọc cả quy trình hiện hành").ClickAsync();
        await Assertions.Expect(page.Locator("#by-phase")).ToContainTextAsync("VI. Kết nạp");
    }

    private static async Task InsertAsync(DesignerDriver designer)
    {
        await designer.UnfoldAllAsync();
        await designer.Step("cell-in-time").GetByTitle("Chèn bước sau “Đúng”").ClickAsync();
        await designer.PickAsync("Thực hiện");
    }

    private static async Task<int> ChecksumOfPositionsAsync(DesignerDriver designer)
    {
        var draft = await designer.DraftAsync(Discipline);
        return draft.GetProperty("root").GetProperty("metadata").GetProperty("arranged").GetInt32();
    }

    private static async Task<(int X, int Y)> PositionAsync(DesignerDriver designer, string id)
    {
        var steps = (await designer.DraftAsync(Discipline))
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
