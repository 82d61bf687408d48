using System.Text;
using Procedures.Api.Application.Register.Records.Earlier;
using Procedures.Api.Application.Reports.Upwards;
using Procedures.Api.Application.Reports.Years;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Reports;

/// <summary>An office that has imported three members of one cell on 17-12-2026, and has opened no case.</summary>
public sealed class YearTests(Installations installations) : IClassFixture<Installations>
{
    [Fact]
    public async Task A_badge_and_the_end_of_a_probation_show_before_any_case_is_opened()
    {
        await using var office = await OfficeAsync();

        var rows = RowsOf(await YearAsync(office, CellOf(office)));

        var badge = rows.Where(row => row.Title.StartsWith("Tặng Huy hiệu", StringComparison.Ordinal))
            .ShouldHaveSingleItem();
        (badge.Day, badge.Notes[^1]).ShouldBe((new DateOnly(2027, 2, 3), "Trần Văn Lâu, huy hiệu 45"));
        var probation = rows.Single(row => row.Title == "Hết thời gian dự bị");
        (probation.Day?.Month, probation.Notes[0]).ShouldBe((1, "Lê Thị Mới"));
    }

    [Fact]
    public async Task A_meeting_has_a_day_only_after_the_cells_day_is_entered()
    {
        await using var office = await OfficeAsync();
        var cell = CellOf(office);
        var before = await YearAsync(office, cell, 2027);
        before.Gaps.ShouldContain(gap =>
            gap.Words.StartsWith("Chưa ghi ngày họp", StringComparison.Ordinal) && gap.Address != null
        );
        MeetingsOf(before).ShouldBe(Enumerable.Repeat<int?>(null, 12));

        await EnterAsync(office, cell, new() { ["meetingDay"] = "12" });

        var after = await YearAsync(office, cell, 2027);
        after.Gaps.ShouldNotContain(gap => gap.Words.StartsWith("Chưa ghi ngày họp", StringComparison.Ordinal));
        MeetingsOf(after).ShouldBe(Enumerable.Repeat<int?>(12, 12));

        static IEnumerable<int?> MeetingsOf(YearView year) =>
            RowsOf(year).Where(row => row.Title == "Sinh hoạt chi bộ thường kỳ").Select(row => row.Day?.Day);
    }

    [Fact]
    public async Task The_end_of_a_term_shows_in_its_year()
    {
        await using var office = await OfficeAsync();
        var cell = CellOf(office);
        (await YearAsync(office, cell)).Gaps.ShouldContain(gap =>
            gap.Words.StartsWith("Chưa ghi nhiệm kỳ", StringComparison.Ordinal)
        );

        await EnterAsync(
            office,
            cell,
            new()
            {
                ["from"] = "2025-06-10",
                ["termName"] = "2025–2027",
                ["termUntil"] = "2027-12-10",
            }
        );

        var year = await YearAsync(office, cell, 2027);
        year.Months[^1]
            .Rows.Single(row => row.Title == "Hết nhiệm kỳ, đại hội")
            .Day.ShouldBe(new DateOnly(2027, 12, 10));
        year.Gaps.ShouldNotContain(gap => gap.Words.StartsWith("Chưa ghi nhiệm kỳ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_committee_has_one_line_for_its_cells_meetings_which_opens_to_each_cell()
    {
        await using var office = await OfficeAsync();
        var tree = office.Directory;
        var today = office.Administrator.Today;
        var cells = tree.WithinAt(tree.Root, today).Count(unit => OrganisationTypes.IsCell(tree.TypeAt(unit, today)));

        var meetings = (await YearAsync(office, tree.Root))
            .Months[0]
            .Rows.Single(row => row.Title == "Sinh hoạt chi bộ thường kỳ");
        var line = await office
            .Get<YearQueries>()
            .LineAsync(office.Administrator, null, null, meetings.Address!.Split("line=")[1], Language.Vietnamese);

        meetings.Notes.ShouldBe([$"{cells} chi bộ"]);
        line.ShouldNotBeNull().Rows.Count.ShouldBe(cells);
    }

    [Fact]
    public async Task A_large_province_gets_a_count_for_each_commune_and_no_guessed_day()
    {
        await using var office = await installations.EmptyAsync();
        string[] list =
        [
            "Mã tổ chức đảng,Tên tổ chức đảng,Loại hình,Trực thuộc (mã)",
            "99,Đảng bộ tỉnh Mẫu,Đảng bộ tỉnh,",
            .. Enumerable.Range(1, 2).Select(commune => $"99.00{commune},Đảng bộ xã Mẫu {commune},Đảng bộ cơ sở,99"),
            .. from commune in Enumerable.Range(1, 2)
            from cell in Enumerable.Range(100, 80)
            select $"99.00{commune}.{cell},Chi bộ thôn {cell},Chi bộ,99.00{commune}",
        ];
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(string.Join('\n', list)));
        await office.ConfirmAsync(await office.ReadAsync(ListKind.Organisations, file, "organisations.csv"));

        var year = await YearAsync(office, office.Directory.Root, 2027);
        var line = await office
            .Get<YearQueries>()
            .LineAsync(office.Administrator, null, 2027, "cell-meeting.2027-01", Language.Vietnamese);

        var meetings = year.Months[0].Rows.Single(row => row.Title == "Sinh hoạt chi bộ thường kỳ");
        (meetings.Day, meetings.Notes[0]).ShouldBe(((DateOnly?)null, "160 chi bộ"));
        line.ShouldNotBeNull()
            .Rows.Select(row => $"{row.Title}: {row.Notes[0]}")
            .ShouldBe(["Đảng bộ xã Mẫu 1: 80 chi bộ", "Đảng bộ xã Mẫu 2: 80 chi bộ"]);
    }

    [Fact]
    public async Task The_first_report_is_of_this_month_and_knows_nothing_of_the_last()
    {
        await using var office = await OfficeAsync();

        var report = await office
            .Get<UpwardReports>()
            .DraftAsync(office.Administrator, CellOf(office).Value, period: null);

        var text = UpwardReportTests.TextOf(report.ShouldNotBeNull().Html);
        text.ShouldContain("Kỳ báo cáo chưa kết thúc. Số liệu tính từ ngày 01/12/2026 đến ngày 17/12/2026.");
        text.ShouldContain("Sổ đảng viên trên hệ thống có từ ngày 17/12/2026");
        text.ShouldContain("Tổng số đảng viên|3|chưa có số liệu|–");
        text.ShouldContain("Đảng viên dự bị|1|chưa có số liệu|–");
        text.ShouldContain("Đảng viên chuyển đi|chưa có số liệu|chưa có số liệu|–");
        text.ShouldContain("BÍ THƯ|………………");
    }

    private static OrganisationId CellOf(Installation office)
    {
        var today = office.Administrator.Today;
        var tree = office.Directory;
        return tree.WithinAt(tree.Root, today)
            .Where(unit => tree.TypeAt(unit, today) == OrganisationTypes.Cell)
            .Where(unit =>
                tree.TypeAt(tree.ParentAt(unit, today)!.Value, today) == OrganisationTypes.GrassrootsCommittee
            )
            .Min();
    }

    private static YearRow[] RowsOf(YearView year) => [.. year.Earlier, .. year.Months.SelectMany(month => month.Rows)];

    private static async Task<YearView> YearAsync(Installation office, OrganisationId unit, int? year = null) =>
        (
            await office.Get<YearQueries>().FindAsync(office.Administrator, unit.Value, year, Language.Vietnamese)
        ).ShouldNotBeNull();

    private static async Task EnterAsync(
        Installation office,
        OrganisationId cell,
        Dictionary<string, string?> values
    ) => (await office.Get<CellBasics>().EnterAsync(office.Administrator, [new(cell.Value, values)])).ShouldBeNull();

    private async Task<Installation> OfficeAsync()
    {
        var office = await installations.WithOrganisationsAsync();
        var cell = office.Directory.Get(CellOf(office)).Code;
        var list = $"""
            Mã chi bộ,Họ và tên,Ngày sinh,Giới tính,Ngày vào Đảng,Ngày chính thức
            {cell},Trần Văn Lâu,14/06/1958,Nam,14/01/1982,14/01/1983
            {cell},Lê Thị Mới,15/07/1999,Nữ,20/01/2026,
            {cell},Phạm Văn Thường,16/08/1986,Nam,16/08/2012,16/08/2013
            """;
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(list));
        await office.ConfirmAsync(await office.ReadAsync(ListKind.Members, file, "members.csv"));
        return office;
    }
}
