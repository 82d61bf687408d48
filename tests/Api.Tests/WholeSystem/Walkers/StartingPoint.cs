using System.Text.Json;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>Where a walk begins: a register, a day, and whom the case is about.</summary>
internal sealed record StartingPoint(string Name, RegisterSeed Seed, OrganisationId Organisation, PersonId? Member)
{
    private static readonly string Password = new PasswordHasher<string>(
        Options.Create(new PasswordHasherOptions { IterationCount = 1 })
    ).HashPassword("", "demo");

    public static string UserName(PersonId person) => $"nguoi{person}";

    /// <summary>The office's values of yes-or-no rules.</summary>
    public IReadOnlyDictionary<string, bool>? Answers { get; init; }

    /// <summary>The demo's province, with the kind of subject and the records that a scenario needs.</summary>
    public static StartingPoint OfDemo(ScenarioGiven given)
    {
        var demo = DemoProvince.Small();
        var subject = given.Subject ?? new();
        var members = demo.Members().Select(row => row.Record).Where(member => member.Cell == DemoProvince.MainCell);
        var member = subject switch
        {
            { JoinDate: not null } => members.Last(member => member.State == MemberStates.Probationary).Id,
            { Official: { } number } => SceneTree.Official(number),
            _ => (PersonId?)null,
        };
        var seed = new RegisterSeed(
            demo.Organisations,
            demo.Positions,
            demo.Absences,
            demo.BodyMembers,
            demo.Members,
            AccountsOf(demo.Accounts.Select(account => account.Person)),
            given.Clock
        )
        {
            Records = demo.Congresses(),
        };
        var place = PlaceOf(subject.Organisation, DemoProvince.MainCell, demo.Directory(), given.Clock);
        return new StartingPoint("the demo", seed, place, member).WithRecords(given);
    }

    /// <summary>The scene in which a scenario runs.</summary>
    public static StartingPoint OfScene(string name, ScenarioGiven given, SimulationTables tables)
    {
        var scenario = ScenarioSetting.Create(given.Scene ?? new(), given.Subject ?? new(), tables);
        var tree = scenario.Scene.Organisations;
        var seed = new RegisterSeed(
            [.. tree.All],
            [.. tree.AllPosts],
            [],
            [.. tree.AllSeats],
            () => scenario.Scene.Members.OrderBy(row => row.Person.Value),
            AccountsOf(scenario.Scene.Accounts),
            given.Clock
        )
        {
            Records = scenario.Scene.Records,
        };
        return new StartingPoint(
            name,
            seed,
            PlaceOf(given.Subject?.Organisation, scenario.Cell, tree, given.Clock),
            scenario.Subject
        ).WithRecords(given);
    }

    private static AccountSeed[] AccountsOf(IEnumerable<PersonId> people) =>
        [.. people.Distinct().Select(person => new AccountSeed(UserName(person), Password, person, null))];

    // the commune has the same id in the demo and in a scene
    private static OrganisationId PlaceOf(
        string? place,
        OrganisationId cell,
        OrganisationDirectory tree,
        DateOnly day
    ) => place == "commune" ? SceneTree.Commune : tree.Place(place ?? "cell", cell, day) ?? cell;

    private StartingPoint WithRecords(ScenarioGiven given)
    {
        var seed = Seed;
        foreach (var givenRecord in given.Records ?? [])
        {
            var record = new RegisterRecord(
                0,
                givenRecord.Record,
                givenRecord.From,
                givenRecord.To,
                WithIds(givenRecord.Values ?? CaseJson.Empty)
            );
            var person = givenRecord.Of?.Split("@official-") switch
            {
                null => Member,
                [_, var number] => SceneTree.Official(int.Parse(number, null)),
                _ => null,
            };
            seed = person is null
                ? seed with
                {
                    Records = seed.Records.Append(
                        (givenRecord.Of == "@commune" ? SceneTree.Commune : Organisation, record)
                    ),
                }
                : seed with
                {
                    MemberRecords = seed.MemberRecords.Append(
                        (Seed.Members().Last(row => row.Person == person).Record, record)
                    ),
                };
        }
        return this with { Seed = seed, Answers = given.Scene?.Answers };
    }

    private JsonElement WithIds(JsonElement values) =>
        JsonElement.Parse(
            values
                .GetRawText()
                .Replace("\"@cell\"", $"{Organisation}", StringComparison.Ordinal)
                .Replace("\"@commune\"", $"{SceneTree.Commune}", StringComparison.Ordinal)
                .Replace("\"@province\"", $"{SceneTree.Province}", StringComparison.Ordinal)
        );
}
