using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>What an office enters for its first month, and what a campaign says of the cells that lack it.</summary>
[Trait("group", "slow")]
public sealed class FirstMonthTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>
{
    private readonly OfficeTasks tasks = new(office, new());

    [Fact]
    public async Task A_campaign_names_the_cells_without_a_term_until_their_officer_enters_it()
    {
        await office.BeginAsync();
        var campaign = await tasks.StartAsync("congress-campaign", "Đảng bộ tỉnh Mẫu");
        await tasks.ProcessUntilAsync(campaign, "congresses");
        var launch = (await tasks.Walker.WorkInAsync(campaign)).Single();
        var launcher = (await tasks.Walker.HolderOfAsync(launch))!.Value;
        (await LeftOutAsync()).ShouldContain(OfficeTasks.Cell);

        var page = await tasks.OpenAsync(OfficeTasks.Officer, "/organisations/cells");
        page.Type("cell0.meetingDay", "35");
        page.Type("cell0.from", "1/7/2025");
        page.Type("cell0.termName", "2025-2027");
        page.Type("cell0.termUntil", "30/6/2027");
        await page.PressAsync(page.Find("form button.main")!);
        page.Errors.ShouldNotBeNull().ShouldContain("không được lớn hơn 31");
        page.Type("cell0.meetingDay", "5");
        await page.PressAsync(page.Find("form button.main")!);

        page.ValueOf($"cell{(await office.FindAsync(OfficeTasks.Cell)).Organisation}.meetingDay").ShouldBe("5");
        var leftOut = await LeftOutAsync();
        leftOut.ShouldNotContain(OfficeTasks.Cell);
        leftOut.ShouldContain("Chi bộ công ty Mẫu");

        async Task<string> LeftOutAsync()
        {
            var preview = await tasks.Walker.OpenAsync(launcher, launch.Address);
            return preview.TextOf("details:has(a[href^='/organisations/cells'])").ShouldNotBeNull();
        }
    }
}
