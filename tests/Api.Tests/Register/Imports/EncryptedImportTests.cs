using System.Security.Cryptography;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Imports;

[Trait("group", "slow")]
public sealed class EncryptedImportTests
{
    private static readonly DateOnly ImportDate = new(2027, 6, 30);

    [Fact]
    public async Task A_conflict_that_is_found_at_the_confirmation_is_stored_encrypted()
    {
        using var folder = new TemporaryFolder();
        await using var office = await StartWithKeyAsync(folder.File("keyed.db"));
        var import = await office.ReadAsync(ListKind.Members, "members-next-half-year.xlsx");
        var edited = (await office.MembersAsync())["Đặng Thị Mẫu 0012"] with { MemberNumber = "900012-X" };
        var edit = new MemberRow(edited, ImportDate, null, office.Get<CaseClock>().Now, "act 99");
        await office.Store.WriteAsync([RegisterRows.MemberCall(edit)]);

        var confirmed = await office.ConfirmAsync(import);

        confirmed.Outcome!.Late.ShouldBe(1);
        var readable = new Statement("select number from import_rows where told like '{%' or record like '{%'");
        (await office.Store.ListAsync(readable.With(), row => row.Int(0))).ShouldBeEmpty();
    }

    private static async Task<Installation> StartWithKeyAsync(string file)
    {
        // an existing file keeps the prepared database out, which has no key
        await File.WriteAllBytesAsync(file, []);
        var key = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
        var office = await Installation.StartAsync(new() { ["Database:Sqlite"] = file, ["Database:Key"] = key });
        await office.ImportAsync(ListKind.Organisations, "organisations.xlsx");
        await office.ImportAsync(ListKind.Members, "members.xlsx");
        await office.MoveToAsync(ImportDate);
        return office;
    }
}
