using Procedures.Api.Application.Reports.Upwards;
using Procedures.Api.Application.Reports.Years;
using Procedures.Api.Tests.Cases.Requests;
using static Procedures.Api.Tests.Cases.Requests.ARequest;

namespace Procedures.Api.Tests.Reports.Requests;

/// <summary>A request on the page of the year, and in the report to the level above.</summary>
public sealed class RequestInReportTests(RequestTests.Office office) : IClassFixture<RequestTests.Office>
{
    [Fact]
    public async Task The_report_has_the_totals_and_names_who_is_missing()
    {
        var host = office.Host;
        var request = await SentAsync(host, Usual with { Name = "Hộ <nghèo>" });
        await request.AnswerAsync(Cell, new { q1 = 12, q2 = new[] { new { c1 = "Hộ A" } } });
        var officer = host.ViewerOf(CommuneOfficer);

        var report = await host.Get<UpwardReports>().DraftAsync(officer, unit: null, UpwardPeriod.Parse("2027-01"));
        var ofCell = await host.Get<UpwardReports>()
            .DraftAsync(officer, OtherCell.Value, UpwardPeriod.Parse("2027-01"));

        report.ShouldNotBeNull().Html.ShouldContain("&lt;");
        var text = UpwardReportTests.TextOf(report.Html);
        text.ShouldContain($"1/2 đơn vị đã trả lời. Còn thiếu: {ofCell!.Unit.Name}");
        text.ShouldContain("Số hộ nghèo|12|Hộ cần giúp|1 dòng");
        ofCell.Html.ShouldNotContain("Số hộ nghèo");
    }

    [Fact]
    public async Task The_year_shows_a_request_to_who_asks_and_to_who_must_answer()
    {
        var host = office.Host;
        var request = await SentAsync(host, Usual with { Name = "Số liệu Tết" });
        var answer = await request.CaseOfAsync(Cell);

        (await RowAsync(unit: null)).Address.ShouldBe($"/requests/{request.Id}");
        var own = await RowAsync(Cell.Value);
        (own.Address, own.Day).ShouldBe(($"/cases/{answer.Id}", new DateOnly(2027, 1, 8)));

        async Task<YearRow> RowAsync(int? unit)
        {
            var year = await host.Get<YearQueries>()
                .FindAsync(host.ViewerOf(CommuneOfficer), unit, null, Language.Vietnamese);
            return year!.Months[0].Rows.Single(row => row.Notes.Contains("Số liệu Tết"));
        }
    }
}
