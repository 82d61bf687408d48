using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>What the preview says of every sample file, as tests/Samples/expected.json has it.</summary>
public sealed class ImportSampleTests(Installations installations) : IClassFixture<Installations>
{
    private static readonly string[] Files =
    [
        "members.xlsx",
        "members-merged-header.xlsx",
        "members-groups-subtotals.xlsx",
        "members-text-dates.xlsx",
        "members-changed-by-excel.xlsx",
        "members-capitals-decomposed.xlsx",
        "members-tcvn3.xlsx",
        "members-vni-semicolon.csv",
        "members-sheets-formulas-hidden.xlsx",
    ];

    [Fact]
    public async Task Every_list_of_members_previews_the_expected_new_members()
    {
        await using var office = await installations.WithOrganisationsAsync();
        foreach (var file in Files)
            Counts(await office.ReadAsync(ListKind.Members, file)).ShouldBe(Expected(file, "onEmpty"), file);
    }

    [Fact]
    public async Task Every_list_of_members_finds_existing_members()
    {
        await using var office = await installations.WithMembersAsync();
        // one list has this further column, which would change its members
        var withoutResidence = ("column/chi bộ nơi cư trú", "ignore");
        foreach (var file in Files)
            Counts(await office.ReadAsync(ListKind.Members, file, withoutResidence))
                .ShouldBe(Expected(file, "again"), file);
    }

    [Fact]
    public async Task A_member_matched_by_number_raises_no_question_about_their_cell()
    {
        await using var office = await installations.WithMembersAsync();
        (await office.ReadAsync(ListKind.Members, "members-capitals-decomposed.xlsx")).Questions.ShouldNotContain(
            question => question.Id.StartsWith("cell-ambiguous", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Organisations_come_into_a_new_installation_and_a_second_time_nothing_is_written()
    {
        await using var office = await installations.EmptyAsync();
        var first = await office.ReadAsync(ListKind.Organisations, "organisations.xlsx");
        Counts(first).ShouldBe(Expected("organisations.xlsx", "onEmpty"));
        var province = (await office.RowsAsync(first, RowState.Changed)).ShouldHaveSingleItem();
        province.Changes.ShouldContain(change => change.Field == "code" && change.Old == "000" && change.New == "52");
        await office.ConfirmAsync(first);

        foreach (var expected in Samples.Expected.GetProperty("organisations").EnumerateArray())
        {
            var code = expected.GetProperty("code").GetString()!;
            var organisation = office.Directory.All.Single(candidate => candidate.Code == code);
            (
                organisation.Name,
                organisation.NameEn,
                organisation.Area,
                organisation.Founded.ToString("yyyy-MM-dd")
            ).ShouldBe(
                (
                    expected.GetProperty("name").GetString()!,
                    expected.GetProperty("nameEn").GetString()!,
                    expected.GetProperty("area").GetString(),
                    expected.GetProperty("founded").GetString()!
                ),
                code
            );
            office
                .Directory.TypeAt(organisation.Id, Samples.Today)
                .ShouldBe(expected.GetProperty("type").GetString(), code);
            (
                office.Directory.ParentAt(organisation.Id, Samples.Today) is { } above
                    ? office.Directory.Get(above).Code
                    : null
            ).ShouldBe(expected.GetProperty("parent").GetString(), code);
        }
        Counts(await office.ReadAsync(ListKind.Organisations, "organisations.xlsx"))
            .ShouldBe(Expected("organisations.xlsx", "again"));
        Counts(await office.ReadAsync(ListKind.Organisations, "organisations-no-codes.xlsx"))
            .ShouldBe(Expected("organisations-no-codes.xlsx", "again"));
    }

    [Fact]
    public async Task Organisations_without_codes_get_provisional_ones_under_the_right_parents()
    {
        await using var office = await installations.EmptyAsync();
        Counts(await office.ImportAsync(ListKind.Organisations, "organisations-no-codes.xlsx"))
            .ShouldBe(Expected("organisations-no-codes.xlsx", "onEmpty"));
        office.Directory.All.Count(organisation => organisation.ProvisionalCode).ShouldBe(11);
        office
            .Directory.All.Where(organisation => organisation.Name == "Chi bộ thôn 1")
            .Select(organisation =>
                office.Directory.NameOf(office.Directory.ParentAt(organisation.Id, Samples.Today)!.Value)
            )
            .ShouldBe(["Đảng bộ khu Trung tâm xã Mẫu 201", "Đảng bộ phường Mẫu 202"], ignoreOrder: true);
        // adding codes later updates the same organisations
        var coded = await office.ImportAsync(ListKind.Organisations, "organisations.xlsx");
        (coded.Counts.New, coded.Counts.Changed).ShouldBe((0, 12));
        office.Directory.All.ShouldNotContain(organisation => organisation.ProvisionalCode);
    }

    [Fact]
    public async Task The_numbers_of_members_in_the_list_of_organisations_are_compared_once_there_are_members()
    {
        await using var newOffice = await installations.EmptyAsync();
        (await newOffice.ImportAsync(ListKind.Organisations, "organisations-no-codes.xlsx")).Sums.ShouldBeNull(
            "nobody is there yet"
        );
        (await newOffice.ImportAsync(ListKind.Members, "members-merged-header.xlsx")).Sums!.ShouldContain(
            "danh sách có"
        );

        await using var office = await installations.WithMembersAsync();
        var again = await office.ReadAsync(ListKind.Organisations, "organisations-no-codes.xlsx");
        again.Counts.Same.ShouldBe(11);
        again.Sums.ShouldBe("Số đảng viên trong tệp tổ chức khớp với danh sách: 40.");
    }

    [Fact]
    public async Task Imported_members_match_the_file()
    {
        await using var office = await installations.WithMembersAsync();
        var members = await office.MembersAsync();
        members.Count.ShouldBe(40);
        members.Values.Count(member => member.State == MemberStates.Probationary).ShouldBe(4);
        foreach (var person in Samples.Expected.GetProperty("people").EnumerateArray())
        {
            string? Text(string name) => person.GetProperty(name).GetString();
            var record = members[Text("name")!];
            (
                record.BirthDate,
                record.Sex,
                record.Ethnicity,
                record.State,
                office.Directory.Get(record.Cell).Code,
                record.MemberNumber,
                record.DecisionDate,
                record.JoinDate,
                record.OfficialDate
            ).ShouldBe(
                (
                    Day("birthDate"),
                    Text("sex")!,
                    Text("ethnicity")!,
                    Text("state")!,
                    Text("cell")!,
                    Text("memberNumber"),
                    Day("decisionDate"),
                    Day("joinDate"),
                    Day("officialDate")
                ),
                record.Name
            );
            record.VotingFrom.ShouldBe(Day("officialDate"), record.Name);
            if (record.State == MemberStates.Probationary)
                record.ProbationEnd.ShouldBe(Day("joinDate")!.Value.AddMonths(12), record.Name);

            DateOnly? Day(string name) => Text(name) is { } text ? DateOnly.Parse(text) : null;
        }
        var posts = await ImportLineStore.OfferedPostsAsync(office.Store);
        posts.Length.ShouldBe(12);
        posts.ShouldAllBe(post => post.Role == Roles.CellSecretary || post.Role == Roles.CellDeputy);
    }

    internal static Dictionary<string, int> Counts(ImportView import) =>
        RowStates
            .All.Where(state => import.Counts.Count(state) > 0)
            .ToDictionary(state => state.Id(), import.Counts.Count);

    private static Dictionary<string, int> Expected(string file, string when) =>
        Samples
            .Expected.GetProperty("files")
            .GetProperty(file)
            .GetProperty(when)
            .EnumerateObject()
            .ToDictionary(count => count.Name, count => count.Value.GetInt32());
}
