using Procedures.Organisations;
using Procedures.Records;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Simulation;

/// <summary>
/// The members of a simulated province, in memory. It has the same append-only, bitemporal history as the real register. For a real
/// province it holds only the people whom the scenario needs. A query about anybody else throws an exception that says whom to load.
/// </summary>
public sealed class SimulatedRegister
{
    private ImmutableSortedDictionary<PersonId, MemberRow[]> rows = ImmutableSortedDictionary<
        PersonId,
        MemberRow[]
    >.Empty;
    private readonly LoadedPeople? loadedPeople;

    /// <summary>A cache that copies share until their rows change.</summary>
    private Dictionary<(OrganisationId Cell, DateOnly On, Instant Known), MemberRecord[]> rolls = [];

    internal SimulatedRegister(LoadedPeople? known) => this.loadedPeople = known;

    public IEnumerable<PersonId> Persons => rows.Keys;

    /// <summary>The history of one person in the order in which it was written; empty when nothing is known.</summary>
    public IReadOnlyList<MemberRow> History(PersonId person)
    {
        if (rows.TryGetValue(person, out var history))
            return history;
        return loadedPeople is null || loadedPeople.Persons.Contains(person) || person.Value >= FirstNewPersonId
            ? []
            : throw new MissingPeopleException { Person = person };
    }

    public void Add(MemberRow row)
    {
        rows = rows.SetItem(row.Person, [.. rows.GetValueOrDefault(row.Person) ?? [], row]);
        rolls = [];
    }

    internal SimulatedRegister Copy()
    {
        var copy = new SimulatedRegister(loadedPeople) { rows = rows, rolls = rolls };
        copy.records.AddRange(records);
        return copy;
    }

    /// <summary>Returns a person's record on a day, as it was known at a given moment. Null if there is none.</summary>
    public MemberRecord? Member(PersonId person, DateOnly on, Instant known) =>
        MemberHistory.AsOf(History(person), on, known);

    /// <summary>Returns the members of a cell on a day, by id, including temporary members.</summary>
    public ImmutableArray<RollMember> Roll(OrganisationId cell, DateOnly on, Instant known) =>
        [.. RecordsOf(cell, on, known).Select(record => RollMember.From(record) with { HasMail = true })];

    /// <summary>Returns the full register data of everybody who counts in the cell on a day.</summary>
    internal ImmutableArray<MemberRecord> ListMembers(OrganisationId cell, DateOnly on, Instant known) =>
        [.. RecordsOf(cell, on, known).Where(record => !record.TemporaryHere)];

    private MemberRecord[] RecordsOf(OrganisationId cell, DateOnly on, Instant known)
    {
        if (this.loadedPeople is { } loaded && !loaded.Cells.Contains(cell))
            throw new MissingPeopleException { Cell = cell };
        if (rolls.TryGetValue((cell, on, known), out var roll))
            return roll;
        var members = rows.Keys.Select(person => Member(person, on, known)?.ListedIn(cell)).OfType<MemberRecord>();
        return rolls[(cell, on, known)] = [.. members];
    }

    /// <summary>Far above the person ids of a real register.</summary>
    private const int FirstNewPersonId = 2_000_000_000;

    /// <summary>Returns a person id that is not used yet.</summary>
    public PersonId NewPerson() =>
        new(Math.Max(loadedPeople is null ? 1 : FirstNewPersonId, rows.Count == 0 ? 1 : rows.Keys.Last().Value + 1));

    private readonly List<(
        PersonId? Person,
        OrganisationId? Organisation,
        long? Replaces,
        RegisterRecord Record
    )> records = [];

    /// <summary>Returns the records about a person or an organisation, the latest last.</summary>
    public ImmutableArray<RegisterRecord> Records(string kind, PersonId? person, OrganisationId? organisation) =>
        [
            .. records
                .Where(record =>
                    record.Person == person
                    && record.Organisation == organisation
                    && record.Record.Kind == kind
                    && record.Record.Counts
                    && records.All(other => other.Replaces != record.Record.Id)
                )
                .Select(record => record.Record)
                .OrderBy(record => record.From)
                .ThenBy(record => record.Id),
        ];

    internal ImmutableArray<KeptRecord> ListKeptRecords(KeptRecordsFact fact, Instant now) =>
        [
            .. from subject in records
                .Where(row => row.Record.Kind == fact.Kind)
                .Select(row => (row.Person, row.Organisation))
                .Distinct()
            let member = subject.Person is { } person ? Member(person, now.Day, now) : null
            let ending = fact.EndedBy is null ? [] : Records(fact.EndedBy, subject.Person, subject.Organisation)
            from record in Records(fact.Kind, subject.Person, subject.Organisation)
            let kept = new KeptRecord(KeptRecord.EndedBy(record, ending), member, subject.Organisation)
            where kept.KeptBy == fact.Keeper
            orderby record.From, record.Id
            select kept,
        ];

    /// <summary>Looks only among the people whom the simulation has loaded.</summary>
    internal ImmutableArray<MemberRecord> FindByMemberNumber(string number, Instant now) =>
        [
            .. Persons
                .Select(person => Member(person, now.Day, now))
                .OfType<MemberRecord>()
                .Where(member => Organisations.Matching.SameWords.AreEqual(member.MemberNumber, number)),
        ];

    internal bool IsTaken(RecordNumberFact number) =>
        records.Any(record =>
            record.Record.Kind == number.Kind
            && record.Record.Counts
            && record.Person != number.Except
            && Definitions.Value.GetValue(record.Record.Data, number.Value).Print() == number.Number
        );

    /// <summary>Adds a record about a person or an organisation.</summary>
    public void AddRecord(
        PersonId? person,
        OrganisationId? organisation,
        RegisterRecord record,
        long? replaces = null
    ) => records.Add((person, organisation, replaces, record with { Id = records.Count + 1 }));

    internal void Apply(PersonId person, MemberEffect effect, Instant at, string cause)
    {
        foreach (var row in MemberHistory.BuildEffectRows(History(person), effect, at, cause))
            Add(row);
    }
}

/// <summary>The people of a real province that a simulation has loaded: whole cells and single persons.</summary>
public sealed record LoadedPeople(ImmutableHashSet<OrganisationId> Cells, ImmutableHashSet<PersonId> Persons);

/// <summary>The scenario needs a person who is not loaded. The host loads the person or the cell, and runs the scenario again.</summary>
public sealed class MissingPeopleException : Exception
{
    public MissingPeopleException()
        : base("a person in the scenario is not loaded yet") { }

    public MissingPeopleException(string message)
        : base(message) { }

    public MissingPeopleException(string message, Exception innerException)
        : base(message, innerException) { }

    public PersonId? Person { get; init; }
    public OrganisationId? Cell { get; init; }
}
