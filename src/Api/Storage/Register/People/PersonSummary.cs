using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register.People;

/// <summary>The basic details that identify a person in the register. The caller decides who may see it.</summary>
public sealed record PersonSummary(PersonId Id, string Name, string State, OrganisationId Cell, KnownDay? Born)
{
    internal const string Select = "select id, name, state, cell, birth_date, birth_known, join_date from persons";

    private static readonly ManyStatement ById = new($"{Select} where id in ($keys:int)");
    private static readonly ManyStatement ByName = new($"{Select} where search in ($keys:text)");

    public DateOnly? Joined { get; init; }

    public static async Task<Dictionary<PersonId, PersonSummary>> ReadAsync(
        Func<Query[], Task> read,
        IEnumerable<PersonId> people
    )
    {
        var found = new Dictionary<PersonId, PersonSummary>();
        foreach (var query in ById.BuildQueries(people, row => found[row.Person(0)] = From(row)))
            await read([query]);
        return found;
    }

    /// <summary>Everybody who has one of the names, whatever its accents and case.</summary>
    public static async Task<List<PersonSummary>> FindByNamesAsync(IDatabase database, IEnumerable<string> names)
    {
        var found = new List<PersonSummary>();
        foreach (
            var query in ByName.BuildQueries(names.Select(name => TextFolding.Fold(name)), row => found.Add(From(row)))
        )
            await database.ReadAsync(default, query);
        return found;
    }

    internal static PersonSummary? FromHistory(IEnumerable<MemberRow> history, Instant knownAt) =>
        MemberHistory.AsOf(history, knownAt.Day, knownAt) is { } record
            ? new(record.Id, record.Name, record.State, record.Cell, record.Born) { Joined = record.JoinDate }
            : null;

    internal static PersonSummary From(Row row)
    {
        KnownDay? born = row.DayOrNull(4) is { } day ? new KnownDay(day, (KnownPart)row.Int(5)) : null;
        return new(row.Person(0), row.Text(1), row.Text(2), row.Organisation(3), born) { Joined = row.DayOrNull(6) };
    }
}
