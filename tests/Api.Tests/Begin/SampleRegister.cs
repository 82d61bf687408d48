using System.Globalization;
using System.Text.Json;
using Procedures.Api.Application.Access;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Begin;

/// <summary>The province of the sample files as it stands when both lists are in: 12 organisations, 40 members, nobody with a post but the administrator.</summary>
internal static class SampleRegister
{
    public const string Administrator = "quantri",
        Password = "Mưa rào tháng sáu";
    public static readonly PersonId AdministratorId = new(1000);

    /// <summary>The day it is in Vietnam: the host of an office keeps real time.</summary>
    public static DateOnly Today => Instant.From(TimeProvider.System.GetUtcNow()).Day;

    public static JsonElement Expected { get; } =
        JsonDocument
            .Parse(File.ReadAllText(Path.Combine(Repository.Root, "tests", "Samples", "expected.json")))
            .RootElement;

    private static readonly Dictionary<string, OrganisationId> Ids = Expected
        .GetProperty("organisations")
        .EnumerateArray()
        .Select((one, index) => (Code: one.GetProperty("code").GetString()!, Id: new OrganisationId(index + 1)))
        .ToDictionary(one => one.Code, one => one.Id);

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
            .Select(one =>
                (
                    new PersonId(int.Parse(one.Name, CultureInfo.InvariantCulture)),
                    one.Value.GetProperty("post").GetString()!,
                    At(one.Value.GetProperty("at").GetString()!),
                    one.Value.GetProperty("userName").GetString()!
                )
            ),
    ];

    public static RegisterSeed Seed(DateOnly today)
    {
        var organisations = Expected
            .GetProperty("organisations")
            .EnumerateArray()
            .Select(one => Organisation(one))
            .ToArray();
        var people = Expected
            .GetProperty("people")
            .EnumerateArray()
            .Where(one => one.GetProperty("no").GetInt32() <= 40)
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

    private static Organisation Organisation(JsonElement one)
    {
        var founded = Day(one, "founded")!.Value;
        return new Organisation(
            At(one.Text("code")),
            one.Text("code"),
            one.Text("name"),
            one.Text("nameEn"),
            Dated.Since<OrganisationId?>(
                one.GetProperty("parent").GetString() is { } parent ? At(parent) : null,
                founded
            ),
            Dated.Since(one.Text("type"), founded),
            [],
            null,
            founded
        );
    }

    private static MemberRecord Member(JsonElement one)
    {
        var joined = Day(one, "joinDate");
        return new MemberRecord(
            new(one.GetProperty("no").GetInt32()),
            one.Text("name"),
            Day(one, "birthDate"),
            one.Text("sex"),
            one.Text("ethnicity"),
            one.Text("state"),
            At(one.Text("cell")),
            joined,
            Day(one, "decisionDate"),
            one.Text("state") == MemberStates.Probationary ? joined?.AddYears(1) : null,
            Day(one, "officialDate"),
            Day(one, "officialDate")
        );
    }

    private static DateOnly? Day(JsonElement one, string name) =>
        one.TryGetProperty(name, out var day) && day.GetString() is { } written
            ? DateOnly.ParseExact(written, "yyyy-MM-dd", CultureInfo.InvariantCulture)
            : null;

    private static string Text(this JsonElement json, string name) => json.GetProperty(name).GetString()!;
}
