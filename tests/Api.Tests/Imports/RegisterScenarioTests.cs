using Procedures.Api.Application.Occasions;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Secrecy;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Imports;

/// <summary>The stories of the register's specification that bring in members, each to its end: from the file to the register.</summary>
public sealed class RegisterScenarioTests(Installations installations) : IClassFixture<Installations>
{
    [Fact]
    public async Task Scenario_4_forty_members_come_in_unasked_and_the_next_morning_one_recognition_opens()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var read = await office.ReadAsync(ListKind.Members, "members.xlsx");
        (read.Counts.New, read.Notes.Count, read.Questions.Count).ShouldBe((40, 0, 0));
        await office.ConfirmAsync(read);
        var members = await office.MembersAsync();
        (
            members.Values.Count(one => one.State == MemberStates.Official),
            members.Values.Count(one => one.State == MemberStates.Probationary)
        ).ShouldBe((36, 4));

        var first = Samples.Today.AddDays(1);
        await office.Get<FirstDayStore>().SetAsync("recognition", first);
        await office.MoveToAsync(first);
        (await office.Get<DailyOpenings>().RunDueAsync(office.Get<CaseClock>().Now)).ShouldBe(1);
        (await office.Get<CaseStore>().ListAsync(ReadScope.ForSystem, new CaseFilter(Size: 10)))
            .Items.ShouldHaveSingleItem()
            .SubjectName.ShouldBe("Lê Thị Mẫu 0014");
    }

    [Fact]
    public async Task Scenario_5_a_header_of_two_rows_and_a_commune_in_the_title()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var read = await office.ReadAsync(ListKind.Members, "members-merged-header.xlsx");
        (read.Counts.New, read.Scope).ShouldBe((27, "Đảng bộ xã Mẫu 201"));
        await office.ConfirmAsync(read);
        // the column under which a date of birth stands gives the sex; who signed the list is no member
        await ShouldAgreeAsync(office, 27, (one, expected) =>
            (one.Sex, office.Directory.Get(one.Cell).Code).ShouldBe((expected("sex"), expected("cell")), one.Name)
        );
    }

    [Fact]
    public async Task Scenario_6_a_group_is_looked_for_below_the_committee_named_last()
    {
        await using var office = await installations.WithOrganisationsAsync();
        await office.ImportAsync(ListKind.Members, "members-groups-subtotals.xlsx");
        await ShouldAgreeAsync(office, 40, (one, expected) =>
            office.Directory.Get(one.Cell).Code.ShouldBe(expected("cell"), one.Name)
        );
    }

    [Fact]
    public async Task Scenario_7_days_are_kept_as_far_as_they_are_known_and_no_such_day_is_an_error()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var read = await office.ReadAsync(ListKind.Members, "members-text-dates.xlsx");
        (read.Counts.New, read.Counts.Error).ShouldBe((13, 1));
        (await office.RowsAsync(read, RowState.Error))
            .ShouldHaveSingleItem()
            .Reason.ShouldBe("31/02/1970 không phải là ngày.");
        await office.ConfirmAsync(read);
        var members = await office.MembersAsync();
        members["Đỗ Văn Mẫu 0003"].Born.ShouldBe(new KnownDay(new(1988, 4, 1), KnownPart.Month));
        members["Siu H’Mẫu 0004"].Born.ShouldBe(new KnownDay(new(1961, 1, 1), KnownPart.Year));
    }

    [Fact]
    public async Task Scenario_8_days_that_Excel_exchanged_are_exchanged_back()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var read = await office.ReadAsync(
            ListKind.Members,
            "members-changed-by-excel.xlsx",
            (Questions.DayMonth, Questions.Exchange)
        );
        read.Counts.New.ShouldBe(40);
        await office.ConfirmAsync(read);
        await ShouldAgreeAsync(office, 40, (one, expected) =>
            $"{one.BirthDate:yyyy-MM-dd} {one.JoinDate:yyyy-MM-dd}".ShouldBe(
                $"{expected("birthDate")} {expected("joinDate")}",
                one.Name
            )
        );
    }

    [Fact]
    public async Task Scenario_9_capitals_without_cells_are_asked_about_once()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var read = await office.ReadAsync(ListKind.Members, "members-capitals-decomposed.xlsx");
        (read.Questions.Count, read.Counts.New, read.Counts.Conflict).ShouldBe((2, 29, 11));
        await using var full = await installations.WithMembersAsync();
        (await full.ReadAsync(ListKind.Members, "members-capitals-decomposed.xlsx")).Counts.Same.ShouldBe(40);
    }

    [Theory]
    [InlineData("members-tcvn3.xlsx", "members-vni-semicolon.csv")]
    [InlineData("members-vni-semicolon.csv", "members-tcvn3.xlsx")]
    public async Task Scenario_10_old_fonts_say_the_same(string one, string other)
    {
        await using var office = await installations.WithOrganisationsAsync();
        (await office.ImportAsync(ListKind.Members, one)).Counts.New.ShouldBe(40);
        (await office.MembersAsync()).Keys.ShouldContain("Hồ Văn Mẫu 0001");
        (await office.ReadAsync(ListKind.Members, other)).Counts.Same.ShouldBe(40);
    }

    [Fact]
    public async Task Scenario_11_a_sheet_for_each_cell_with_hidden_rows_and_a_failed_formula()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var read = await office.ReadAsync(ListKind.Members, "members-sheets-formulas-hidden.xlsx");
        read.UnusedSheets.ShouldBe(["Tổng hợp", "DM"], ignoreOrder: true);
        read.Questions.ShouldHaveSingleItem().Id.ShouldBe(Questions.HiddenRows);
        (read.Counts.New, read.Notes.Count).ShouldBe((40, 1));
    }

    /// <summary>Compares whoever came in with the people of expected.json.</summary>
    private static async Task ShouldAgreeAsync(
        Installation office,
        int count,
        Action<MemberRecord, Func<string, string?>> compare
    )
    {
        var members = await office.MembersAsync();
        members.Count.ShouldBe(count);
        foreach (var person in Samples.Expected.GetProperty("people").EnumerateArray())
            if (members.TryGetValue(person.GetProperty("name").GetString()!, out var one))
                compare(one, name => person.GetProperty(name).GetString());
    }
}
