using System.Text.RegularExpressions;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Papers and pages after a person's details were corrected in the register.</summary>
[Trait("group", "slow")]
public sealed class CorrectedPeopleTests(CorrectedPeopleTests.Host host) : IClassFixture<CorrectedPeopleTests.Host>
{
    private const int Cell = 18;

    public sealed class Host : AHost;

    [Fact]
    public async Task A_paper_keeps_a_namesakes_year_of_birth_and_says_that_it_was_corrected()
    {
        var members = await host.PlainMembersAsync(Cell);
        await CorrectAsync(members[0], "Lò Văn Đôi", "10/03/1957");
        await CorrectAsync(members[1], "Lò Văn Đôi", "10/03/1959");
        var (other, id) = (await RatingAsync(members[0]), await RatingAsync(members[1]));

        await CorrectAsync(members[1], "Lò Văn Đôi", "11/04/1958");

        var paper = await PaperAsync(id, "cell-proposal-1");
        paper.Html.ShouldContain("Lò Văn Đôi (sinh năm 1959)");
        NoticeOf(paper).ShouldContain("Năm sinh của Lò Văn Đôi: “1959” sửa thành “1958”");
        SheetsOf(await PaperAsync(id, "self-review-1")).ShouldHaveSingleItem().ShouldContain("1958");
        (await PaperAsync(other, "self-review-1")).Notices.ShouldBeEmpty("it is about the namesake");
    }

    [Fact]
    public async Task A_corrected_name_gives_a_paper_a_sheet_without_the_typed_reason()
    {
        var member = (await host.PlainMembersAsync(Cell))[0];
        await CorrectAsync(member, "Lò Thị Lan", "10/03/1957");
        var id = await RatingAsync(member);

        await CorrectAsync(member, "Lò Thị Lân", "10/03/1957");

        var paper = await PaperAsync(id, "self-review-1");
        paper.Html.ShouldContain("Lò Thị Lan");
        NoticeOf(paper).ShouldContain("Đọc cùng bản đính chính");
        var sheet = SheetsOf(paper).ShouldHaveSingleItem();
        sheet.ShouldContain("Họ và tên Lò Thị Lan Lò Thị Lân");
        sheet.ShouldNotContain("Theo lý lịch");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_correction_that_is_undone_keeps_its_sheet_and_gets_a_second_one()
    {
        var member = (await host.PlainMembersAsync(Cell))[0];
        await CorrectAsync(member, "Lò Thị Mai", "10/03/1957");
        var id = await RatingAsync(member);
        await CorrectAsync(member, "Lò Thị Mài", "10/03/1957");
        var first = SheetsOf(await PaperAsync(id, "self-review-1")).ShouldHaveSingleItem();

        await CorrectAsync(member, "Lò Thị Mai", "10/03/1957");

        var sheets = SheetsOf(await PaperAsync(id, "self-review-1"));
        sheets.Length.ShouldBe(2);
        sheets[0].ShouldBe(first);
        sheets[1].ShouldContain("Họ và tên Lò Thị Mài Lò Thị Mai");
    }

    [Fact]
    public async Task The_sheet_is_listed_with_the_papers_and_has_its_own_pages()
    {
        var member = (await host.PlainMembersAsync(Cell))[0];
        await CorrectAsync(member, "Lò Thị Na", "10/03/1957");
        var id = await RatingAsync(member);
        await CorrectAsync(member, "Lò Thị Nà", "10/03/1957");
        var sheet = (await PaperAsync(id, "self-review-1")).Corrections.ShouldHaveSingleItem().Paper;

        foreach (var address in new[] { "?tab=papers", $"/scans/{sheet.Id}" })
            Screen
                .Words((await host.ScreenAsync(SecretaryOf(Cell), $"/cases/{id}{address}")).Main)
                .ShouldContain(sheet.Name);
        (await PaperAsync(id, sheet.Id)).Html.ShouldContain("Lò Thị Nà");
    }

    [Fact]
    public async Task An_entry_from_paper_and_a_members_page_tell_namesakes_apart()
    {
        var admission = await host.OpenAdmissionAsync();
        var members = await host.PlainMembersAsync(host.Cell);
        await CorrectAsync(members[0], "Lò Văn Cặp", "10/03/1951");
        await CorrectAsync(members[1], "Lò Văn Cặp", "10/03/1953");

        var address = $"/api/cases/{admission.Text("id")}/from-paper/preview";
        var form = await host.DoAsync("tochuc.xa01", address, new { until = "cell-comment" });
        var page = await host.ScreenAsync(Province, $"/members/{members[1]}");

        var options = form.Items("steps")
            .SelectMany(step => step.Items("fields"))
            .Where(field => field.Text("type") == "member")
            .SelectMany(field => field.Items("options"));
        options.Select(option => option.Text("label")).ShouldContain("Lò Văn Cặp (sinh năm 1951)");
        page.TextOf("h1").ShouldBe("Lò Văn Cặp (sinh năm 1953)");
    }

    private static string[] SheetsOf(PrintedPaperView paper) =>
        [.. paper.Corrections.Select(sheet => Regex.Replace(CorrectedPeople.TextOf(sheet.Html), @"\s+", " "))];

    private static string NoticeOf(PrintedPaperView paper) =>
        paper.Notices.ShouldHaveSingleItem().GetText(Language.Vietnamese);

    private async Task CorrectAsync(int member, string name, string birthDate) =>
        await host.DoAsync(
            Province,
            $"/api/members/{member}/correct",
            new
            {
                name,
                birthDate,
                reason = "Theo lý lịch",
            }
        );

    /// <summary>Opens a rating, and does its steps up to the vote.</summary>
    private async Task<string> RatingAsync(int member)
    {
        var opening = new
        {
            procedure = "member-rating",
            organisation = Cell,
            subject = new { kind = "member", id = member },
            period = "2025",
            data = new { },
        };
        var id = (await host.DoAsync(SecretaryOf(Cell), "/api/cases", opening)).Text("id");
        while ((await host.CaseAsync(id)).Items("openWorkItems")[0].GetProperty("step").Text("id") != "cell-vote")
            await host.SendAsync(id).JsonAsync();
        return id;
    }

    private async Task<PrintedPaperView> PaperAsync(string id, string paper)
    {
        var reader = host.Get<ViewContexts>().ProvinceReader();
        return (await host.Get<PaperQueries>().FindAsync(reader, new(Guid.Parse(id)), paper, Language.Vietnamese))!;
    }
}
