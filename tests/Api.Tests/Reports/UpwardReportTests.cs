using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Procedures.Api.Application.Reports.Upwards;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Papers;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Reports;

/// <summary>The report and the year of the demo's first month. Only one test enters a meeting, and only one issues papers.</summary>
public sealed partial class UpwardReportTests(AHost host) : IClassFixture<AHost>
{
    private const string January = "/figures/report?period=2026-01";

    /// <summary>The text of a paper or a page, with "|" between its parts.</summary>
    internal static string TextOf(string html) => Tags().Replace(WebUtility.HtmlDecode(html), "|");

    [Fact]
    public async Task The_report_and_the_year_count_the_meeting_that_was_entered()
    {
        var members = (await host.GetAsync(TheRecords.Province, $"/api/members?organisation={host.Cell}"))
            .Items()
            .Length;
        var absent = (await host.PlainMembersAsync(host.Cell))[..2];
        var meeting = await host.MeetingAsync(host.Cell);
        (await ReadAsync(host.Secretary, January)).ShouldContain("Kỳ sinh hoạt chi bộ đã họp|0/1|");

        await host.SendAsync(meeting, TheRecords.MeetingForm(absent)).JsonAsync();

        var report = await ReadAsync(host.Secretary, January);
        report.ShouldContain($"Tổng số đảng viên|{members}|");
        report.ShouldContain("Kỳ sinh hoạt chi bộ đã họp|1/1|chưa có số liệu|");
        var attendance = Attendance().Match(report).Groups;
        (
            int.Parse(attendance[2].Value, CultureInfo.InvariantCulture)
            - int.Parse(attendance[1].Value, CultureInfo.InvariantCulture)
        ).ShouldBe(absent.Length);
        (await ReadAsync(host.Secretary, "/year")).ShouldContain("03/01|Sinh hoạt chi bộ thường kỳ|Đã xong");
        (await ReadAsync(TheRecords.Commune, "/year")).ShouldMatch(
            @"Sinh hoạt chi bộ thường kỳ\|\d+ chi bộ: 1 đã xong"
        );
    }

    [Fact]
    public async Task The_report_lists_the_periods_papers_but_no_restricted_one()
    {
        await new ARegister(host, "QĐ/CB").NoteAsync("1", "outside").JsonAsync();
        await new ARegister(host, "TB/KT", "C").IssueAsync("Người được xem xét");

        var report = await ReadAsync(host.Secretary, January);

        report.ShouldContain("01-QĐ/CB|05/01/2026|Quyết định phân công nhiệm vụ");
        report.ShouldNotContain("TB/KT");
        (await ReadAsync(host.Secretary, "/figures/report?period=2025-12")).ShouldNotContain("01-QĐ/CB");
        (await ReadAsync(TheRecords.Province, $"{January}&unit={host.Cell}")).ShouldNotContain("01-QĐ/CB");
    }

    [Fact]
    public async Task The_Word_file_is_addressed_upwards_and_has_two_places_to_type()
    {
        var officer = await host.AsAsync(TheRecords.Commune);

        using var file = new MemoryStream(await officer.GetByteArrayAsync("/api/figures/forms/word?period=2025-Q4"));

        using var word = WordprocessingDocument.Open(file, isEditable: false);
        var body = word.MainDocumentPart!.Document!.Body!;
        body.InnerText.ShouldContain("Kính gửi: Tỉnh ủy");
        body.InnerText.ShouldContain("Quý IV/2025Quý III/2025");
        body.Descendants<SdtRun>()
            .Select(place => place.InnerText)
            .ShouldBe(["[Ghi ưu điểm, hạn chế và nguyên nhân]", "[Ghi nhiệm vụ quý I/2026 và kiến nghị, nếu có]"]);
    }

    [Theory]
    [InlineData("/year?unit=2", HttpStatusCode.NotFound)]
    [InlineData("/year?unit=2&line=cell-meeting.2026-01", HttpStatusCode.NotFound)]
    [InlineData("/figures/report?unit=2", HttpStatusCode.NotFound)]
    [InlineData("/figures/report/file?unit=2&period=2026-01", HttpStatusCode.NotFound)]
    [InlineData("/figures/report/file?period=2026-02", HttpStatusCode.NotFound)]
    public async Task A_secretary_gets_nothing_of_the_committee_or_of_the_future(string address, HttpStatusCode status)
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        (await browser.Client.GetAsync(address)).StatusCode.ShouldBe(status);
    }

    [Theory]
    [InlineData("2027-03", "2027-02-01", "2027-02-28")]
    [InlineData("2027-Q1", "2026-10-01", "2026-12-31")]
    [InlineData("2027-H1", "2026-01-01", "2026-06-30")]
    public void A_period_stands_beside_the_last_of_its_kind(string id, string first, string last)
    {
        var before = UpwardPeriod.Parse(id).ShouldNotBeNull().Before().Days;
        (before.First.ToIso(), before.Last.ToIso()).ShouldBe((first, last));
    }

    private async Task<string> ReadAsync(string user, string address) =>
        TextOf(await (await PortalSession.SignInAsync(host, user)).GetAsync(address));

    [GeneratedRegex(@"(\s*<[^>]*>\s*)+")]
    private static partial Regex Tags();

    [GeneratedRegex(@"Lượt đảng viên dự sinh hoạt\|(\d+)/(\d+)")]
    private static partial Regex Attendance();
}
