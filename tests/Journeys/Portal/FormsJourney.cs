using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Completes the statistical forms of a past half-year.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithShortInboxes>]
public sealed class FormsJourney(Browser browser, DemoApp app)
{
    [Theory]
    [InlineData(1280, "Đảng bộ khu Trung tâm xã An Lạc", Traits = ["group", "browser"])]
    [InlineData(360, "Đảng bộ Công ty Chè An Lạc")]
    public async Task An_officer_enters_missing_figures_with_their_source_and_locks_them(int width, string unit)
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), width);
        var page = official.Page;
        await official.SwitchUserAsync("tochuc.xa01");
        await page.GotoAsync("/figures?tab=forms&period=2025-H2&form=3");
        await page.GetByRole(AriaRole.Link, new() { Name = unit, Exact = true }).ClickAsync();

        await page.GetByRole(AriaRole.Link, new() { Name = "Ghi số còn thiếu" }).ClickAsync();
        await page.GetByLabel("Nông dân, Cùng kỳ năm trước").FillAsync("12");
        await official.PressAsync("Ghi các số này");
        await Assertions
            .Expect(page.GetByRole(AriaRole.Alert))
            .ToContainTextAsync("Đề nghị ghi các số này lấy từ đâu.");
        await page.GetByLabel("Các số này lấy từ đâu").FillAsync("Sổ của văn phòng");
        await official.PressAsync("Ghi các số này");
        await Assertions.Expect(page.GetByRole(AriaRole.Row, new() { Name = "Nông dân" })).ToContainTextAsync("12");

        await official.PressAsync("Chốt số liệu");
        await Assertions.Expect(page.GetByText("Đã chốt lúc").First).ToBeVisibleAsync();
        await page.ShouldSuitAllWidthsAsync();
    }
}
