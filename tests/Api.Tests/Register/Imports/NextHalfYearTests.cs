using Procedures.Api.Application.Access;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>Importing a later list into a filled register: new rows, changes, conflicts and undo.</summary>
public sealed class NextHalfYearTests(Installations installations) : IClassFixture<Installations>
{
    private const string File = "members-next-half-year.xlsx";
    private static readonly DateOnly ImportDate = new(2027, 6, 30);

    private async Task<(Installation Office, ImportView Import)> ReadAsync()
    {
        var office = await installations.WithMembersAsync();
        await office.MoveToAsync(ImportDate);
        return (office, await office.ReadAsync(ListKind.Members, File));
    }

    [Fact]
    public async Task The_preview_says_what_is_new_what_differs_and_who_is_missing()
    {
        var (office, import) = await ReadAsync();
        await using var _ = office;
        var expected = Samples.Expected.GetProperty("files").GetProperty(File);
        ImportSampleTests
            .Counts(import)
            .ShouldBe(
                expected
                    .GetProperty("preview")
                    .EnumerateObject()
                    .ToDictionary(count => count.Name, count => count.Value.GetInt32()),
                ignoreOrder: true
            );
        import.Lines.ShouldBe(41);

        (await office.RowsAsync(import, RowState.Changed))
            .Select(row =>
                $"{int.Parse(row.Name[^4..])}: {string.Join(' ', row.Changes.Select(change => change.Field).Order())}"
            )
            .ShouldBe(
                expected
                    .GetProperty("changed")
                    .EnumerateObject()
                    .Select(expectedRow =>
                        $"{expectedRow.Name}: {string.Join(' ', expectedRow.Value.EnumerateObject().Select(change => change.Name).Order())}"
                    ),
                ignoreOrder: true
            );
        (await office.RowsAsync(import, RowState.Conflict)).Select(row => int.Parse(row.Name[^4..])).ShouldBe([20, 22]);
        (await office.RowsAsync(import, RowState.Error))
            .Select(row => row.Place)
            .ShouldBe(expected.GetProperty("errors").EnumerateObject().Select(error => error.Name), ignoreOrder: true);
        (await office.RowsAsync(import, RowState.Missing))
            .Select(row => int.Parse(row.Name[^4..]))
            .ShouldBe([5, 17, 33]);
    }

    [Fact]
    public async Task Confirming_writes_the_unambiguous_rows_and_leaves_the_others()
    {
        var (office, import) = await ReadAsync();
        await using var _ = office;
        import.ToWrite.ShouldBe(5);
        var done = await office.ConfirmAsync(import);
        done.Outcome!.Written.ShouldBe(5);

        var members = await office.MembersAsync();
        members.Count.ShouldBe(42);
        office.Directory.NameOf(members["Bùi Thị Mẫu 0010"].Cell).ShouldBe("Chi bộ tổ dân phố 1");
        members["Ngô Thị Mẫu 0008"].State.ShouldBe(MemberStates.Official);
        members["Ngô Thị Mẫu 0008"].VotingFrom.ShouldBe(new DateOnly(2027, 3, 25));
        members["Đỗ Văn Mẫu 0003"].OfficialDate.ShouldBe(new DateOnly(2014, 10, 24), "an empty cell wipes nothing");
        members.ShouldContainKey("Huỳnh Thị Mẫu 0020");
        foreach (var missing in new[] { "Phạm Văn Mẫu 0005", "Hồ Văn Mẫu 0017", "Hồ Văn Mẫu 0033" })
            members.ShouldContainKey(missing);

        // a second click gives the first answer
        (await office.ConfirmAsync(import)).Outcome!.Written.ShouldBe(5);
        (await office.MembersAsync()).Count.ShouldBe(42);
    }

    [Fact]
    public async Task A_resolved_conflict_is_imported()
    {
        var (office, import) = await ReadAsync();
        await using var _ = office;
        var renamed = (await office.RowsAsync(import, RowState.Conflict))[0];
        renamed.Choices.Select(choice => choice.Id).ShouldBe(["keep", "follow"]);
        (
            await office
                .Get<ImportCommands>()
                .AnswerAsync(
                    office.Administrator,
                    import.Number,
                    new Dictionary<string, string> { [renamed.Place] = "follow" }
                )
        ).ShouldBeNull();
        (await office.ViewAsync(import.Number)).ToWrite.ShouldBe(6);
        await office.ConfirmAsync(import);
        (await office.MembersAsync()).ShouldContainKey("Tạ Thị Mẫu 0020");
    }

    [Fact]
    public async Task Undoing_an_import_restores_the_register()
    {
        var (office, import) = await ReadAsync();
        await using var _ = office;
        var before = await office.MembersAsync();
        await office.ConfirmAsync(import);
        (await office.Get<ImportCommands>().UndoAsync(office.Administrator, import.Number)).Refusal.ShouldBeNull();
        var undone = await office.ViewAsync(import.Number);
        (undone.State, undone.Outcome!.TakenBack, undone.Outcome.KeptCount).ShouldBe((ImportStates.Undone, 5, 0));
        (await office.MembersAsync()).ShouldBe(before, ignoreOrder: true);
        // the same file can be imported again
        (await office.ReadAsync(ListKind.Members, File)).Counts.ShouldBe(import.Counts);
    }

    [Fact]
    public async Task Undoing_an_import_keeps_a_member_who_has_since_been_given_a_post()
    {
        var (office, import) = await ReadAsync();
        await using var _ = office;
        await office.ConfirmAsync(import);
        var (newcomer, cell) = (await office.MembersAsync())
            .Values.Where(member => member.Name.EndsWith("41", StringComparison.Ordinal))
            .Select(member => (member.Id, member.Cell))
            .Single();
        (
            await office
                .Get<UserCommands>()
                .DoAsync(ActingUser.From(office.Administrator), new GivePost(newcomer, Roles.Teller, cell, ImportDate))
        ).Refusal.ShouldBeNull();
        await office.Get<ImportCommands>().UndoAsync(office.Administrator, import.Number);
        var undone = (await office.ViewAsync(import.Number)).Outcome!;
        (undone.TakenBack, undone.KeptCount).ShouldBe((4, 1));
        undone.Kept.ShouldHaveSingleItem().ShouldEndWith("41");
        (await office.MembersAsync()).Count.ShouldBe(41);
    }

    [Fact]
    public async Task A_member_changed_since_the_preview_becomes_a_conflict_and_the_others_are_written()
    {
        var (office, import) = await ReadAsync();
        await using var _ = office;
        var person = (await office.MembersAsync())["Đặng Thị Mẫu 0012"];
        var concurrentEdit = new MemberRow(
            person with
            {
                MemberNumber = "900012-X",
            },
            ImportDate,
            null,
            office.Get<CaseClock>().Now,
            "act 99"
        );
        await office.Store.WriteAsync([RegisterRows.MemberCall(concurrentEdit)]);
        var done = await office.ConfirmAsync(import);
        (done.Outcome!.Written, done.Outcome.Late, done.Counts.Conflict).ShouldBe((4, 1, 3));
        (await office.MembersAsync())["Đặng Thị Mẫu 0012"].Ethnicity.ShouldBe("kinh");
    }

    [Theory]
    [InlineData("Số lý lịch", "777777-X")]
    [InlineData("Số thẻ đảng viên", "52777777")]
    public async Task Of_two_lists_with_one_number_the_second_to_be_confirmed_has_a_conflict(
        string column,
        string number
    )
    {
        await using var office = await installations.WithMembersAsync();
        var first = await ListAsync(office, column, $"Vũ Văn Một,01/02/1990,01/12/2025,{number}");
        var second = await ListAsync(office, column, $"Vũ Văn Hai,01/02/1990,01/12/2025,{number}");

        (await office.ConfirmAsync(first)).Outcome!.Written.ShouldBe(1);
        var refused = await office.ConfirmAsync(second);

        (refused.Outcome!.Written, refused.Counts.Conflict).ShouldBe((0, 1));
    }

    [Theory]
    [InlineData("Số lý lịch", "1-X")]
    [InlineData("Số thẻ đảng viên", "12345678")]
    [InlineData("Số định danh cá nhân", "001090000001")]
    public async Task A_member_with_another_name_is_found_by_their_number(string column, string number)
    {
        await using var office = await installations.WithMembersAsync();
        await office.ConfirmAsync(await ListAsync(office, column, $"Vũ Văn Một,01/02/1990,01/12/2025,{number}"));

        var list = await ListAsync(office, column, $"Lò Văn Một,01/02/1990,01/12/2025,{number}");

        (list.Counts.New, list.Counts.Conflict).ShouldBe((0, 1));
    }

    [Fact]
    public async Task A_row_with_an_invalid_member_is_an_error()
    {
        await using var office = await installations.WithMembersAsync();

        var list = await ListAsync(
            office,
            "Số lý lịch",
            "Vũ Văn Một,01/02/1990,01/12/1989,",
            "Vũ Văn Hai,01/02/1990,01/12/2000,"
        );

        (list.Counts.Error, list.Counts.New).ShouldBe((2, 0));
    }

    [Fact]
    public async Task An_undo_keeps_a_member_whose_former_number_has_gone_to_somebody_else()
    {
        await using var office = await installations.WithMembersAsync();
        await office.ConfirmAsync(await ListAsync(office, "Số lý lịch", "Vũ Văn Một,01/02/1990,01/12/2025,1-X"));
        var renumbered = await office.ConfirmAsync(
            await ListAsync(office, "Số lý lịch", "Vũ Văn Một,01/02/1990,01/12/2025,2-X")
        );
        await office.ConfirmAsync(await ListAsync(office, "Số lý lịch", "Vũ Văn Hai,01/02/1991,01/12/2025,1-X"));

        await office.Get<ImportCommands>().UndoAsync(office.Administrator, renumbered.Number);

        (await office.ViewAsync(renumbered.Number)).Outcome!.Kept.ShouldBe(["Vũ Văn Một"]);
        (await office.MembersAsync())["Vũ Văn Một"].MemberNumber.ShouldBe("2-X");
    }

    /// <param name="rows">name, date of birth, date of admission, and the value of the column</param>
    private static async Task<ImportView> ListAsync(Installation office, string column, params string[] rows)
    {
        var cell = office.Directory.Get((await office.MembersAsync())["Đặng Thị Mẫu 0012"].Cell).Code;
        var lines = rows.Select(row => $"{row},{cell}")
            .Prepend($"Họ và tên,Ngày sinh,Ngày vào Đảng,{column},Mã chi bộ");
        using var content = new MemoryStream(System.Text.Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        return await office.ReadAsync(ListKind.Members, content, "ds.csv");
    }

    [Fact]
    public async Task The_post_in_the_cell_that_somebody_leaves_ends_when_the_user_confirms_it()
    {
        var office = await installations.WithMembersAsync();
        await using var _ = office;
        var deputy = (await office.MembersAsync())["Bùi Thị Mẫu 0010"];
        await office
            .Get<UserCommands>()
            .DoAsync(
                ActingUser.From(office.Administrator),
                new GivePost(deputy.Id, Roles.CellDeputy, deputy.Cell, Samples.Today)
            );
        await office.MoveToAsync(ImportDate);
        var import = await office.ReadAsync(ListKind.Members, File);
        var question = import.Posts.ShouldHaveSingleItem();
        question.Words.ShouldContain("phó bí thư chi bộ");
        await office
            .Get<ImportCommands>()
            .AnswerAsync(office.Administrator, import.Number, new Dictionary<string, string> { [question.Id] = "end" });
        await office.ConfirmAsync(import);
        office.Directory.AllPostsOf(deputy.Id).ShouldHaveSingleItem().To.ShouldBe(ImportDate.AddDays(-1));
    }

    [Fact]
    public async Task The_lines_with_errors_come_back_as_a_file_that_can_be_fixed()
    {
        var (office, import) = await ReadAsync();
        await using var _ = office;
        using var errors = new MemoryStream();
        (
            await office
                .Get<ImportCommands>()
                .WriteErrorsAsync(office.Administrator, import.Number, errors, Language.Vietnamese)
        ).ShouldBeTrue();
        errors.Position = 0;
        var again = await office.ReadAsync(ListKind.Members, errors, "dong-loi.xlsx");
        (again.Counts.Error, again.Lines).ShouldBe((3, 3));
    }
}
