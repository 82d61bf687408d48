using Procedures.Api.Tests.Meetings.Sittings;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Simulation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register;

public sealed class DeceasedSearchTests(WalkedOffice office) : AtACommittee(office)
{
    private const int Officer = D;
    private const int OfficerOfProvince = 2108;

    [Fact]
    public async Task A_member_who_has_died_can_be_found_and_listed_for_a_posthumous_badge()
    {
        await BeginAsync(records: [Recount(5), Recount(6)]);
        var death = new { state = MemberStates.Deceased, from = Office.Today };
        (await PostAsync(OfficerOfProvince, "/api/members/6/end", death)).EnsureSuccessStatusCode();
        var list = await Prepare.OpenAsync("badge", new(Officer), SceneTree.Commune);

        var page = new Screen(await Office.BrowserOfAsync(new(Officer)), _ => { });
        await page.OpenAsync($"/work-items/{list}/pick?field=rows[0].member&q=0006");

        page.Find(".chooser input[value='6']").ShouldNotBeNull();
        var row = new
        {
            member = 6,
            milestone = 30,
            early = "posthumous",
            admittedOn = "1997-05-10",
        };
        await Prepare.CompleteNextAsync(list.Case, new { rows = new[] { row } });
    }

    private static ScenarioRecord Recount(int official) =>
        new(
            RecordKinds.Recount,
            new(2020, 1, 6),
            Preparation.Merged(new { firstDecision = "1996-05-10", monthsOut = 12 }),
            $"@official-{official}"
        );
}
