using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>An office that has imported its list today, in January, rates the past year without its province.</summary>
[Trait("group", "slow")]
public sealed class OwnRatingTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>
{
    private const string Situation = "Đến kỳ xếp loại cuối năm";

    private readonly OfficeTasks tasks = new(office, new());

    [Fact]
    public async Task A_cell_and_then_its_commune_open_last_years_rating_in_five_clicks_each()
    {
        await office.BeginAsync();

        var ofCell = await LaunchAsync(OfficeTasks.Secretary);
        var ofCommune = await LaunchAsync(OfficeTasks.Officer);

        var cellCases = await office.BusySubCasesAsync(ofCell);
        var (cell, _) = await office.FindAsync(OfficeTasks.Cell);
        var members = File.ReadLines(RealOffice.PathOf("members.csv")).Count(line => line.Contains("99.001.001"));
        cellCases.Length.ShouldBe(members + 1);
        foreach (var id in cellCases)
        {
            var rating = (await office.ReadAsync(id)).State;
            (rating.Organisation, rating.Occasion!.Period!.Id).ShouldBe((cell, "2026"));
            rating.AdoptedBy!.Value.Single().Case.ShouldBe(ofCommune);
        }
        var board = await tasks.OpenAsync(OfficeTasks.Secretary, $"/campaigns/{ofCommune}");
        Screen.Words(board.Main).ShouldContain("Xếp loại năm 2026 – Đảng bộ xã Mẫu");
    }

    /// <summary>Follows two links from the home page, and then presses the main button three times.</summary>
    private async Task<CaseId> LaunchAsync(string official)
    {
        var page = await tasks.OpenAsync(official, "/");
        page.Html.ShouldContain("href=\"/cases/start\"");
        await page.OpenAsync("/cases/start");
        await page.OpenAsync(page.All("a").First(link => Screen.Words(link) == Situation).GetAttribute("href")!);
        foreach (var press in (string[])["create", "continue", "launch"])
        {
            await page.PressAsync(page.MainButton.ShouldNotBeNull(press));
            page.Errors.ShouldBeNull(press);
        }
        await office.WaitUntilAsync(office.Today);
        return new(Guid.Parse(page.Address.Split('?')[0].Split('/')[^1]));
    }
}
