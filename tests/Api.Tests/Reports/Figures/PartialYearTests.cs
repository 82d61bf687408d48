using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Figures;

/// <summary>The register of a demo without a past begins in the middle of last year.</summary>
[Collection<WithShippedProcedures>]
public sealed class PartialYearTests(AHost host)
{
    [Fact]
    public async Task The_dashboard_says_that_last_year_s_admissions_may_be_incomplete()
    {
        var page = await Visitor.AtAsync(host, "bithu.xa01", "/");

        page.Texts(".target").Single().ShouldContain("(có thể thiếu: sổ đảng viên có từ 01/07/2025)");
    }

    [Fact]
    public async Task Board_and_form_agree_on_what_a_register_that_began_in_mid_year_cannot_know()
    {
        var board = await Visitor.AtAsync(host, "tochuc.xa01", "/figures?period=2025");
        var form = await Visitor.AtAsync(host, "tochuc.xa01", "/figures?tab=forms&period=2025");

        foreach (var page in new[] { board, form })
        {
            page.Text.ShouldContain("số liệu một phần: sổ đảng viên có từ 01/07/2025");
            page.Page.QuerySelectorAll("tbody tr")
                .First(row => row.TextContent.Contains("Xóa tên"))
                .QuerySelector("td")!
                .TextContent.Trim()
                .ShouldBe("chưa có");
        }
    }
}
