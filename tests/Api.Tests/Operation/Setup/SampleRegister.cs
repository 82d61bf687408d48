using System.Globalization;
using System.Text.Json;
using Procedures.Api.Application.Access;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Setup;

/// <summary>
/// The province of the sample files after both imports: 12 organisations and 40 members. Only the administrator has a
/// post.
/// </summary>
internal static class SampleRegister
{
    public const string Administrator = "quantri",
        Password = "Mưa rào tháng sáu";
    public static readonly PersonId AdministratorId = new(1000);

    /// <summary>Today in Vietnam. A real installation uses the real clock.</summary>
    public static DateOnly Today => Instant.From(TimeProvider.System.GetUtcNow()).Day;

    public static JsonElement Expected { get; } =
        JsonElement.Parse(File.ReadAllText(Path.Combine(Repository.Root, "tests", "Samples", "expected.json")));

    private static readonly Dictionary<string, OrganisationId> Ids = Expected
        .GetProperty("organisations")
        .EnumerateArray()
        .Select(
            (organisation, index) =>
                (Code: organisation.GetProperty("code").GetString()!, Id: new OrganisationId(index + 1))
        )
        .ToDictionary(entry => entry.Code, entry => entry.Id);

    public static OrganisationId At(string code) => Ids[code];

    /// <summary>The twelve whom the file names for a post, by person.</summary>
    public static IReadOnlyList<(
        PersonId Person,
        string Role,
        OrganisationId Organisation,
        string UserName
    )> Posts { get; } =
    [
        .. Expected
            .GetProperty("accounts")
            .EnumerateObject()
            .Select(account =>
                (
                    new PersonId(int.Parse(account.Name, CultureInfo.InvariantCulture)),
                    account.Value.GetProperty("post").GetString()!,
                    At(account.Value.GetProperty("at").GetString()!),
                    account.Value.GetProperty("userName").GetString()!
                )
            ),
    ];

    public static RegisterSeed Seed(DateOnly today)
    {
        var organisations = Expected
            .GetProperty("organisations")
            .EnumerateArray()
            .Select(organisation => Organisation(organisation))
            .ToArray();
        var people = Expected
            .GetProperty("people")
            .EnumerateArray()
            .Where(person => person.GetProperty("no").GetInt32() <= 40)
            .Select(Member)
            .ToArray();
        var administrator = new MemberRecord(
            AdministratorId,
            "Trần Thị Mẫu 1000",
            new(1980, 1, 1),
            "female",
            "kinh",
            MemberStates.Out,
            At("52")
        );
        return new RegisterSeed(
            organisations,
            [new Position(1, AdministratorId, administrator.Name, At("52"), Roles.Administrator, new(2025, 7, 1))],
            [],
            [],
            () =>
                people
                    .Append(administrator)
                    .Select(record => new MemberRow(
                        record,
                        record.JoinDate ?? new(2025, 7, 1),
                        null,
                        Instant.StartOf(today),
                        "import"
                    )),
            [new AccountSeed(Administrator, PasswordHashes.Hash(Password), AdministratorId, null)],
            today
        );
    }

    private static Organisation Organisation(JsonElement organisation)
    {
        var founded = Day(organisation, "founded")!.Value;
        return new Organisation(
            At(organisation.Text("code")),
            organisation.Text("code"),
            organisation.Text("name"),
            organisation.Text("nameEn"),
            Dated.Since<OrganisationId?>(
                organisation.GetProperty("parent").GetString() is { } parent ? At(parent) : null,
                founded
            ),
            Dated.Since(organisation.Text("type"), founded),
            [],
            null,
            founded
        );
    }

    private static MemberRecord Member(JsonElement person)
    {
        var joined = Day(person, "joinDate");
        return new MemberRecord(
            new(person.GetProperty("no").GetInt32()),
            person.Text("name"),
            Day(person, "birthDate"),
            person.Text("sex"),
            person.Text("ethnicity"),
            person.Text("state"),
            At(person.Text("cell")),
            joined,
            Day(person, "decisionDate"),
            person.Text("state") == MemberStates.Probationary ? joined?.AddYears(1) : null,
            Day(person, "officialDate"),
            Day(person, "officialDate")
        );
    }

    private static DateOnly? Day(JsonElement json, string name) =>
        json.TryGetProperty(name, out var day) && day.GetString() is { } written
            ? DateOnly.ParseExact(written, "yyyy-MM-dd", CultureInfo.InvariantCulture)
            : null;

    private static string Text(this JsonElement json, string name) => json.GetProperty(name).GetString()!;
}
