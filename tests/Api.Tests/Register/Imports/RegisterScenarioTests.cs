using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>Imports of the sample member lists, from the file to the register.</summary>
public sealed class RegisterScenarioTests(Installations installations) : IClassFixture<Installations>
{
    [Fact]
    public async Task A_clean_list_imports_without_questions_and_a_due_recognition_opens_the_next_morning()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var preview = await office.ReadAsync(ListKind.Members, "members.xlsx");
        (preview.Counts.New, preview.Notes.Count, preview.Questions.Count).ShouldBe((40, 0, 0));
        await office.ConfirmAsync(preview);
        var members = await office.MembersAsync();
        (
            members.Values.Count(member => member.State == MemberStates.Official),
            members.Values.Count(member => member.State == MemberStates.Probationary)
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
    public async Task A_list_with_a_two_row_header_and_a_commune_in_its_title_is_imported()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var preview = await office.ReadAsync(ListKind.Members, "members-merged-header.xlsx");
        (preview.Counts.New, preview.Scope).ShouldBe((27, "Đảng bộ xã Mẫu 201"));
        await office.ConfirmAsync(preview);
        // the column of the date of birth gives the sex; the list's signer is not imported
        await ShouldAgreeAsync(office, 27, (member, expected) =>
            (member.Sex, office.Directory.Get(member.Cell).Code).ShouldBe(
                (expected("sex"), expected("cell")),
                member.Name
            )
        );
    }

    [Fact]
    public async Task A_group_heading_is_matched_to_a_cell_of_the_last_named_committee()
    {
        await using var office = await installations.WithOrganisationsAsync();
        await office.ImportAsync(ListKind.Members, "members-groups-subtotals.xlsx");
        await ShouldAgreeAsync(office, 40, (member, expected) =>
            office.Directory.Get(member.Cell).Code.ShouldBe(expected("cell"), member.Name)
        );
    }

    [Fact]
    public async Task Partial_dates_are_kept_and_an_impossible_date_is_an_error()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var preview = await office.ReadAsync(ListKind.Members, "members-text-dates.xlsx");
        (preview.Counts.New, preview.Counts.Error).ShouldBe((13, 1));
        (await office.RowsAsync(preview, RowState.Error))
            .ShouldHaveSingleItem()
            .Reason.ShouldBe("31/02/1970 không phải là ngày.");
        await office.ConfirmAsync(preview);
        var members = await office.MembersAsync();
        members["Đỗ Văn Mẫu 0003"].Born.ShouldBe(new KnownDay(new(1988, 4, 1), KnownPart.Month));
        members["Siu H’Mẫu 0004"].Born.ShouldBe(new KnownDay(new(1961, 1, 1), KnownPart.Year));
    }

    [Fact]
    public async Task Days_and_months_swapped_by_Excel_are_swapped_back()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var preview = await office.ReadAsync(
            ListKind.Members,
            "members-changed-by-excel.xlsx",
            (Questions.DayMonth, Questions.Exchange)
        );
        preview.Counts.New.ShouldBe(40);
        await office.ConfirmAsync(preview);
        await ShouldAgreeAsync(office, 40, (member, expected) =>
            $"{member.BirthDate:yyyy-MM-dd} {member.JoinDate:yyyy-MM-dd}".ShouldBe(
                $"{expected("birthDate")} {expected("joinDate")}",
                member.Name
            )
        );
    }

    [Fact]
    public async Task A_list_in_capitals_raises_questions_for_new_members_and_matches_existing_ones()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var preview = await office.ReadAsync(ListKind.Members, "members-capitals-decomposed.xlsx");
        (preview.Questions.Count, preview.Counts.New, preview.Counts.Conflict).ShouldBe((2, 29, 11));
        await using var full = await installations.WithMembersAsync();
        var again = await full.ReadAsync(ListKind.Members, "members-capitals-decomposed.xlsx");
        (again.Counts.Same + again.Counts.Changed).ShouldBe(40);
        (await full.RowsAsync(again, RowState.Changed))
            .SelectMany(row => row.Changes)
            .ShouldAllBe(change => change.Name == "Chi bộ nơi cư trú");
    }

    [Theory]
    [InlineData("members-tcvn3.xlsx", "members-vni-semicolon.csv")]
    [InlineData("members-vni-semicolon.csv", "members-tcvn3.xlsx")]
    public async Task Lists_in_TCVN3_and_VNI_fonts_give_the_same_members(string firstFile, string secondFile)
    {
        await using var office = await installations.WithOrganisationsAsync();
        (await office.ImportAsync(ListKind.Members, firstFile)).Counts.New.ShouldBe(40);
        (await office.MembersAsync()).Keys.ShouldContain("Hồ Văn Mẫu 0001");
        (await office.ReadAsync(ListKind.Members, secondFile)).Counts.Same.ShouldBe(40);
    }

    [Fact]
    public async Task A_workbook_with_a_sheet_per_cell_hidden_rows_and_a_failed_formula_is_read()
    {
        await using var office = await installations.WithOrganisationsAsync();
        var preview = await office.ReadAsync(ListKind.Members, "members-sheets-formulas-hidden.xlsx");
        preview.UnusedSheets.ShouldBe(["Tổng hợp", "DM"], ignoreOrder: true);
        preview.Questions.ShouldHaveSingleItem().Id.ShouldBe(Questions.HiddenRows);
        (preview.Counts.New, preview.Notes.Count).ShouldBe((40, 1));
    }

    /// <summary>Compares every imported member with the person of that name in expected.json.</summary>
    private static async Task ShouldAgreeAsync(
        Installation office,
        int count,
        Action<MemberRecord, Func<string, string?>> compare
    )
    {
        var members = await office.MembersAsync();
        members.Count.ShouldBe(count);
        var people = Samples
            .Expected.GetProperty("people")
            .EnumerateArray()
            .ToDictionary(person => person.GetProperty("name").GetString()!);
        members.Keys.ShouldBeSubsetOf(people.Keys);
        foreach (var (name, member) in members)
            compare(member, field => people[name].GetProperty(field).GetString());
    }
}
