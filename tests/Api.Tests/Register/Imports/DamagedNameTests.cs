using System.Net;
using Procedures.Api.Application.Access;
using Procedures.Api.Storage.Register;
using Procedures.Api.Tests.Operation.Setup;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>Stored names with a capital after a combining mark.</summary>
public sealed class DamagedNameTests(DamagedNameTests.Office office) : IClassFixture<DamagedNameTests.Office>
{
    private const string Officer = "canbo";

    private async Task<string> MembersPageAsync(string userName)
    {
        var pages = await office.BrowserAsync(userName);
        return WebUtility.HtmlDecode(await pages.GetAsync("/members"));
    }

    [Fact]
    public async Task An_officer_finds_the_damaged_names_of_their_own_members_above_their_list()
    {
        var page = await MembersPageAsync(Officer);

        page.ShouldContain("1 họ tên có thể bị viết hoa sai");
        page.ShouldContain("<a href=\"/members/501\">Rơ Chăm Pơ\u0306T</a> → Rơ Chăm Pơ\u0306t");
        page.ShouldNotContain("Ksor");
    }

    /// <summary>The officer of one ward, with a damaged and a sound name there and a damaged one elsewhere.</summary>
    public sealed class Office : AnOffice
    {
        protected override Task SeedAsync()
        {
            var seed = SampleRegister.Seed(SampleRegister.Today);
            var model = seed.Members().First();
            MemberRow Member(int id, string name, string cell) =>
                model with
                {
                    Record = model.Record with { Id = new(id), Name = name, Cell = SampleRegister.At(cell) },
                };
            MemberRow[] members =
            [
                Member(501, "Rơ Chăm Pơ\u0306T", "52.202.001"),
                Member(502, "Siu H’Lư\u0306k", "52.202.001"),
                Member(503, "Ksor Bê\u0306N", "52.201.002"),
            ];
            var officer = members[1].Record;
            var ward = SampleRegister.At("52.202");
            var post = new Position(2, officer.Id, officer.Name, ward, Roles.OrganisationOfficer, new(2025, 7, 1));
            var account = new AccountSeed(Officer, PasswordHashes.Hash(SampleRegister.Password), officer.Id, null);
            return Services
                .GetRequiredService<BulkRegister>()
                .WriteAsync(
                    seed with
                    {
                        Members = () => seed.Members().Concat(members),
                        Positions = [.. seed.Positions, post],
                        Accounts = [.. seed.Accounts, account],
                    }
                );
        }
    }
}
