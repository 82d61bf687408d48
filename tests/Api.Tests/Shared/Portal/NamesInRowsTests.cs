using System.Net;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Shared.Portal;

/// <summary>On 5-1-2026 an officer of the commune draws up a new cell.</summary>
[Collection<WithShippedProcedures>]
public sealed class NamesInRowsTests(AHost host)
{
    [Fact]
    public async Task A_row_shows_the_name_of_a_chosen_member_only_within_the_users_own_area()
    {
        const int Cell = 5,
            Near = 19,
            Far = 140_000;
        var officer = await host.AsAsync("tochuc.xa01");
        var opened = await officer
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = "cell-establish",
                    organisation = 2,
                    data = new { },
                }
            )
            .JsonAsync();
        var item = ACase.FirstItem(opened);
        await officer
            .PutAsJsonAsync(
                $"/api/work-items/{item}/draft",
                new
                {
                    data = new
                    {
                        cells = new[] { new { organisation = Cell } },
                        committee = new[] { new { member = Near }, new { member = Far } },
                    },
                }
            )
            .JsonAsync();

        var page = WebUtility.HtmlDecode(
            await (await PortalSession.SignInAsync(host, "tochuc.xa01")).GetAsync($"/work-items/{item}")
        );
        page.ShouldContain("<strong>Chi bộ thôn Đồng Tâm</strong>");
        page.ShouldContain("<strong>Đinh Xuân Dôl</strong>");
        page.ShouldContain($"<strong>#{Far}</strong>");
    }
}
