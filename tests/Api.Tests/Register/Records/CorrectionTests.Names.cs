using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>What follows the correction of a person's details.</summary>
public abstract partial class CorrectionTests
{
    [Fact]
    public async Task Open_cases_follow_a_corrected_name_and_lists_tell_the_new_namesakes_apart()
    {
        const int Cell = 19;
        var members = (await host.PlainMembersAsync(Cell))[..2];
        string[] cases =
        [
            await host.OpenAboutAsync("transfer", Cell, members[0]),
            await host.OpenAboutAsync("transfer", Cell, members[1]),
        ];

        foreach (var (member, year) in members.Zip([1951, 1953]))
        {
            var details = new
            {
                name = "Lò Văn Trùng",
                birthDate = $"10/03/{year}",
                reason = "Theo lý lịch",
            };
            await host.DoAsync(Commune, $"/api/members/{member}/correct", details);
        }

        string[] expected = ["Lò Văn Trùng (sinh năm 1951)", "Lò Văn Trùng (sinh năm 1953)"];
        var list = await host.GetAsync(SecretaryOf(Cell), $"/api/cases?procedure=transfer&organisation={Cell}");
        NamesIn(list.Items()).ShouldBe(expected, ignoreOrder: true);
        var assignee = (await host.CaseAsync(cases[0])).Items("openWorkItems")[0].Items("assignees")[0];
        var inbox = await host.GetAsync(assignee.Text("userName"), "/api/work-items?box=mine");
        var queue = await host.GetAsync(assignee.Text("userName"), "/api/work-items?box=queue");
        var tasks = inbox.Items().Concat(queue.Items());
        NamesIn(tasks.Select(row => row.GetProperty("case"))).ShouldBe(expected, ignoreOrder: true);

        IEnumerable<string> NamesIn(IEnumerable<JsonElement> rows) =>
            rows.Where(row => cases.Contains(row.Text("id"))).Select(row => row.GetProperty("subject").Text("name"));
    }

    [Fact]
    public async Task The_age_of_an_applicant_is_read_from_the_register()
    {
        var id = await AdmissionAsync("Hà Văn Trẻ", until: "cell-committee-check");
        var person = (await host.CaseAsync(id)).GetProperty("subject").Id("id");
        var details = new { birthDate = "17/05/2009", reason = "Theo giấy khai sinh" };

        await host.DoAsync(Commune, $"/api/members/{person}/correct", details);

        $"{await host.SendAsync(id, new { }).ProblemAsync(422, "invalid")}".ShouldContain("tháng tuổi");
    }

    [Fact]
    public async Task A_corrected_step_is_still_credited_to_its_author()
    {
        var id = await AdmissionAsync("Hà Văn Công", until: "cell-comment");
        await host.DoAsync(
            Province,
            $"/api/cases/{id}/correct/application",
            Correction(new { applicationDate = "2026-01-02" })
        );

        var page = await host.ScreenAsync(Province, $"/cases/{id}?tab=content");

        page.All("p.soft > .lines").ShouldAllBe(sent => !sent.TextContent.Contains("Đính chính"));
        Screen.Words(page.Main).ShouldContain("Đính chính");
    }

    [Fact]
    public async Task A_members_page_shows_an_exemption()
    {
        var member = (await host.PlainMembersAsync(19))[^1];
        await host.DoAsync(
            Commune,
            $"/api/members/{member}/correct",
            new { exempt = true, reason = "Theo nghị quyết" }
        );

        var page = await host.ScreenAsync(Commune, $"/members/{member}");

        page.TextOf(".member-facts").ShouldNotBeNull().ShouldContain("Đang được miễn");
    }
}
