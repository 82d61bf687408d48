using Microsoft.AspNetCore.DataProtection;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Api.Storage.Register;

public sealed record MemberFilter(
    OrganisationId? Organisation = null,
    string? Query = null,
    string? State = null,
    string? Cursor = null,
    int Size = 50
)
{
    /// <summary>Only the members of these cells; null: of all.</summary>
    public IReadOnlyList<OrganisationId>? Cells { get; init; }

    /// <summary>Only these people; null: all.</summary>
    public IReadOnlyList<PersonId>? People { get; init; }

    /// <summary>Also includes expelled members, as far as the reader may know of the expulsion.</summary>
    public bool WithExpelled { get; init; }

    /// <summary>Also includes members who have died.</summary>
    public bool WithDeceased { get; init; }

    /// <summary>Only the people whose details match. The caller checks that the reader may see those.</summary>
    public DetailSearch? Detail { get; init; }
}

public sealed record MemberListRow(
    PersonId Person,
    string Name,
    DateOnly? BirthDate,
    string State,
    OrganisationId Cell,
    DateOnly? JoinDate,
    DateOnly? ProbationEnd,
    KnownPart BirthKnown,
    KnownPart JoinKnown
);

/// <summary>The members of an organisation and of all below it.</summary>
public readonly record struct Headcount(int Official, int Probationary)
{
    public int Total => Official + Probationary;
}

public sealed record MemberListing(ImmutableArray<MemberListRow> Items, string? Next);

/// <summary>A person's record as of a day, with their history rows in the order in which they were written.</summary>
public sealed record FoundMember(MemberRecord Record, ImmutableArray<MemberRow> History);

/// <summary>Reads the register's people, within the reader's units.</summary>
[Singleton]
public sealed class MemberStore(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    IDataProtectionProvider? protection = null
)
{
    private static readonly PageCache<(PersonId Person, Instant KnownAt), string> HistoricalNames = new();

    private static readonly ManyStatement ReadHistoricalNames = new(
        """
        select p.id, p.name,
            (select r.record from member_rows r where r.person = p.id and r.recorded_at <= $1:long order by r.id + 0 desc limit 1)
        from persons p where p.id in ($keys:int)
        """
    )
    {
        KeepsPlan = true,
    };
    private static readonly ManyStatement ReadNames = new(
        "select id, name, unit_path from persons where id in ($keys:int)"
    )
    {
        KeepsPlan = true,
    };

    // reads only the index by cell and state
    private static readonly ManyStatement CountByCell = new(
        "select cell, state, count(*) from persons where cell in ($keys:int) group by cell, state"
    );

    private readonly SealedCursor cursors = new(protection);

    /// <summary>Checks whether the register now gives a different base for a cell's vote than the one counted on its day.</summary>
    public async Task<bool> HasBaseChangedAsync(
        OrganisationId cell,
        DateOnly on,
        IReadOnlyCollection<PersonId> counted,
        IReadOnlyCollection<PersonId> excluded,
        CancellationToken cancel = default
    )
    {
        var roll = await RollAsync(cell, on, cancel);
        return VoteBase.HasChanged(
            WhoCounts.By(referenceData.Current.Rules.GetValue("vote.base.cell", on, referenceData.Current.Province)),
            counted,
            excluded,
            roll,
            on
        );
    }

    /// <inheritdoc cref="VoteBaseStore.SinceAsync"/>
    public Task<List<RecordedBaseChange>> BaseChangesAsync(IEnumerable<OrganisationId> organisations, Instant since) =>
        VoteBaseStore.SinceAsync(database.Reader(default), organisations, since);

    /// <summary>Returns a cell's roll on a date. The caller checks who may read it.</summary>
    public async Task<ImmutableArray<RollMember>> RollAsync(
        OrganisationId cell,
        DateOnly on,
        CancellationToken cancel = default
    )
    {
        var loader = new FactLoader(database.Reader(cancel), clock.Now);
        var roll = await LoadRollAsync(cell);
        foreach (var former in referenceData.Current.Directory.MergedInto(cell, on))
            roll = RollMember.WithGuestsOf(roll, await LoadRollAsync(former));
        return roll;

        async Task<ImmutableArray<RollMember>> LoadRollAsync(OrganisationId id) =>
            (ImmutableArray<RollMember>)(await loader.LoadAsync(new RollFact(id, on)))!;
    }

    /// <summary>Returns the day of an organisation's last congress if its election is not ratified yet; otherwise null.</summary>
    public async Task<DateOnly?> UnratifiedCongressDayAsync(
        OrganisationId organisation,
        CancellationToken cancel = default
    )
    {
        if (await LastCongressAsync(organisation, cancel) is not { } congress)
            return null;
        return congress.TryGetProperty("ratifiedOn", out _) ? null : Value.GetValue(congress, "heldOn").Day;
    }

    /// <summary>Returns the number of committee seats that the organisation's last congress set, or null if none is set.</summary>
    public async Task<int?> SeatsAsync(OrganisationId organisation, CancellationToken cancel = default) =>
        await LastCongressAsync(organisation, cancel) is { } congress ? Value.GetValue(congress, "seats").Whole : null;

    private Task<JsonElement?> LastCongressAsync(OrganisationId organisation, CancellationToken cancel) =>
        database.OneAsync<JsonElement?>(
            StepStatements.ReadRecordsOfPlace.With(organisation, RecordKinds.Congress),
            row => JsonElement.Parse(row.Text(3)),
            cancel
        );

    /// <summary>
    /// Lists people by given name, in the order of <see cref="NameOrder"/>. It lists members unless the filter names another state.
    /// </summary>
    public async Task<MemberListing> ListAsync(ReadScope scope, MemberFilter filter, CancellationToken cancel = default)
    {
        await using var db = database.Open();
        var (rows, expelled) = await FilterAsync(db, scope, filter);
        if (
            cursors.Read(filter.Cursor, 2) is [var name, var number]
            && int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var lastId)
        )
        {
            var last = new PersonId(lastId);
#pragma warning disable CA1309 // becomes SQL, where the column's collation compares byte by byte
            rows = rows.Where(row =>
                string.Compare(row.Sorted, name) >= 0
                && (string.Compare(row.Sorted, name) > 0 || row.Id.CompareTo(last) > 0)
            );
#pragma warning restore CA1309
        }
        var size = Cursor.ClampSize(filter.Size);
        if (filter.Detail is not null)
        {
            var matching = await PeopleAsync(rows, filter.Detail, size + 1, cancel);
            rows = rows.Where(row => matching.Contains(row.Id));
        }
        var page = await rows.OrderBy(row => row.Sorted)
            .ThenBy(row => row.Id)
            .Take(size + 1)
            .Select(row => new
            {
                row.Sorted,
                Shown = new MemberListRow(
                    row.Id,
                    row.Name,
                    row.BirthDate,
                    row.State,
                    row.Cell,
                    row.JoinDate,
                    row.ProbationEnd,
                    row.BirthKnown,
                    row.JoinKnown
                ),
            })
            .ToListAsync(cancel);
        return new(
            [
                .. page.Take(size)
                    .Select(row =>
                        expelled.Contains(row.Shown.Person)
                            ? row.Shown with
                            {
                                State = MemberStates.Expelled,
                            }
                            : row.Shown
                    ),
            ],
            page.Count > size ? cursors.Write(page[size - 1].Sorted, page[size - 1].Shown.Person) : null
        );
    }

    /// <summary>Everybody who matches a filter, in the order of the list.</summary>
    public async Task<PersonId[]> AllAsync(ReadScope scope, MemberFilter filter, CancellationToken cancel = default)
    {
        await using var db = database.Open();
        var (rows, _) = await FilterAsync(db, scope, filter);
        return await PeopleAsync(rows, filter.Detail, int.MaxValue, cancel);
    }

    /// <summary>SQL cannot read the encrypted details, so a search in them reads the records of the rows.</summary>
    private async Task<PersonId[]> PeopleAsync(
        IQueryable<PersonRow> rows,
        DetailSearch? search,
        int maxResults,
        CancellationToken cancel
    )
    {
        var people = await rows.OrderBy(row => row.Sorted)
            .ThenBy(row => row.Id)
            .Select(row => row.Id)
            .ToArrayAsync(cancel);
        return search is null
            ? people
            : await new ListedMemberStore(database).MatchingAsync(people, search, maxResults, clock.Today, cancel);
    }

    /// <summary>Counts the people who match a filter.</summary>
    public async Task<int> CountAsync(ReadScope scope, MemberFilter filter, CancellationToken cancel = default)
    {
        if (filter.Detail is not null)
            return (await AllAsync(scope, filter, cancel)).Length;
        await using var db = database.Open();
        var (rows, _) = await FilterAsync(db, scope, filter);
        return await rows.CountAsync(cancel);
    }

    /// <returns>the rows, and those among them whose stored state conceals an expulsion that the reader may know of</returns>
    private async Task<(IQueryable<PersonRow> Rows, PersonId[] Expelled)> FilterAsync(
        ProceduresDb db,
        ReadScope scope,
        MemberFilter filter
    )
    {
        var rows = FilterByUnitsAndPeople(db, scope, filter);
        var asksForExpelled =
            filter is { State: MemberStates.Expelled or MemberStates.Out } or { State: null, WithExpelled: true };
        if (!db.Cipher.IsOn || !asksForExpelled)
            return (FilterByName(FilterByState(rows, scope, filter), db, scope, filter), []);

        var formerMembers = rows.Where(row => row.State == MemberStates.Out);
        var expelled = await ExpelledAmongAsync(formerMembers.Matching(filter.Query, row => row.Search), scope);
        rows = filter.State switch
        {
            MemberStates.Out => formerMembers.Where(row => !expelled.Contains(row.Id)),
            MemberStates.Expelled => formerMembers.Where(row => expelled.Contains(row.Id)),
            _ => rows.Where(PersonRow.IsMember).Concat(formerMembers.Where(row => expelled.Contains(row.Id))),
        };
        return (FilterByName(rows, db, scope, filter), expelled);
    }

    /// <summary>
    /// With Database:Key, only the encrypted record distinguishes an expelled member from others who are out.
    /// </summary>
    private async Task<PersonId[]> ExpelledAmongAsync(IQueryable<PersonRow> formerMembers, ReadScope scope)
    {
        if (!scope.IsSystem)
        {
            var visibleCells = CellsWithVisibleSanctions(scope);
            formerMembers = formerMembers.Where(row => visibleCells.Contains(row.Cell));
        }
        var people = await formerMembers.Select(row => row.Id).ToListAsync();
        var records = await FactQueries.ReadAsync(
            database.Reader(CancellationToken.None),
            [.. people.Select(person => new MemberFact(person, clock.Today))],
            clock.Now
        );
        return
        [
            .. records
                .Values.OfType<MemberRecord>()
                .Where(record => record.State == MemberStates.Expelled)
                .Select(record => record.Id),
        ];
    }

    private IQueryable<PersonRow> FilterByUnitsAndPeople(ProceduresDb db, ReadScope scope, MemberFilter filter)
    {
        var rows = db.Persons.Where(AccessFilter.WithinAny<PersonRow>(scope.UnitPaths, row => row.UnitPath));
        if (filter.Organisation is { } organisation)
        {
            var directory = referenceData.Current.Directory;
            rows = directory.Find(organisation) is null
                ? rows.Where(_ => false)
                : rows.Where(
                    AccessFilter.Within<PersonRow>(directory.PathPrefixAt(organisation, clock.Today), row =>
                        row.UnitPath
                    )
                );
        }
        if (filter.Cells?.ToArray() is { } cells)
            rows = rows.Where(row => cells.Contains(row.Cell));
        if (filter.People?.ToArray() is { } people)
            rows = rows.Where(row => people.Contains(row.Id));
        return rows;
    }

    private IQueryable<PersonRow> FilterByState(IQueryable<PersonRow> rows, ReadScope scope, MemberFilter filter) =>
        filter.State switch
        {
            null when filter.WithExpelled && CellsWithVisibleSanctions(scope) is var visibleCells => rows.Where(
                    PersonRow.IsMember
                )
                .Concat(rows.Where(row => row.State == MemberStates.Expelled && visibleCells.Contains(row.Cell))),
            null when filter.WithDeceased => rows.Where(PersonRow.IsMember)
                .Concat(rows.Where(row => row.State == MemberStates.Deceased)),
            null => rows.Where(PersonRow.IsMember),
            MemberStates.Prospective => rows.Where(row =>
                row.State == MemberStates.Sympathiser || row.State == MemberStates.Applicant
            ),
            // readers who may not see sanctions do not see expulsions: for them an expelled member is simply "out"
            MemberStates.Expelled when !scope.IsSystem && CellsWithVisibleSanctions(scope) is var visibleCells =>
                rows.Where(row => row.State == MemberStates.Expelled && visibleCells.Contains(row.Cell)),
            MemberStates.Out when !scope.IsSystem && CellsWithVisibleSanctions(scope) is var visibleCells => rows.Where(
                row =>
                    row.State == MemberStates.Out
                    || (row.State == MemberStates.Expelled && !visibleCells.Contains(row.Cell))
            ),
            // as in PersonRow.IsMember
            MemberStates.Official => rows.Where(row => row.State + "" == MemberStates.Official),
            var state => rows.Where(row => row.State == state),
        };

    private static IQueryable<PersonRow> FilterByName(
        IQueryable<PersonRow> rows,
        ProceduresDb db,
        ReadScope scope,
        MemberFilter filter
    )
    {
        if (string.IsNullOrWhiteSpace(filter.Query) || !scope.SeesEverywhere || filter.Organisation is not null)
            return rows.Matching(filter.Query, row => row.Search);
        // the names of a province are read from their index, not person by person
        var named = db.Persons.Matching(filter.Query, row => row.Search).Select(row => row.Id);
        return rows.Where(row => named.Contains(row.Id));
    }

    /// <summary>Returns the cells whose members' sanctions the reader may see.</summary>
    private OrganisationId[] CellsWithVisibleSanctions(ReadScope scope)
    {
        var directory = referenceData.Current.Directory;
        var today = clock.Today;
        return
        [
            .. directory
                .All.Select(organisation => organisation.Id)
                .Where(id => scope.SanctionsAt(id, directory, today) != SanctionVisibility.Nothing),
        ];
    }

    /// <summary>Returns a person's valid records of one kind, the latest last.</summary>
    public async Task<ImmutableArray<RegisterRecord>> RecordsAsync(PersonId person, string kind, Instant now)
    {
        var key = new RecordsFact(kind, person, Organisation: null);
        var found = await FactQueries.ReadAsync(database.Reader(CancellationToken.None), [key], now);
        return (ImmutableArray<RegisterRecord>)found[key]!;
    }

    /// <summary>Returns the causes in a history that are restricted cases to which the reader has no access.</summary>
    public async Task<HashSet<string>> HiddenCausesAsync(
        ReadScope scope,
        IReadOnlyCollection<MemberRow> history,
        CancellationToken cancel = default
    )
    {
        var causes = history
            .Select(row => row.Cause)
            .Distinct()
            .Select(cause => (Cause: cause, Case: RegisterRows.CaseOf(cause)))
            .Where(entry => entry.Case is not null)
            .ToLookup(entry => entry.Case!.Value, entry => entry.Cause);
        if (causes.Count == 0 || scope.IsSystem)
            return [];
        CaseId[] ids = [.. causes.Select(ofCase => ofCase.Key)];
        await using var db = database.Open();
        var accessible = AccessFilter.CasesWithAccess(db, scope);
        return
        [
            .. (
                await db.CasesVisibleTo(ReadScope.ForSystem)
                    .Where(row =>
                        ids.Contains(row.Id)
                        && row.Class >= NeedToKnow.LowestRestrictedClass
                        && !accessible.Contains(row.Id)
                    )
                    .Select(row => row.Id)
                    .ToListAsync(cancel)
            ).SelectMany(id => causes[id]),
        ];
    }

    /// <summary>
    /// Counts today's members of each of these organisations. Every list and page of organisations uses this method.
    /// </summary>
    public async Task<IReadOnlyDictionary<OrganisationId, Headcount>> CountsAsync(
        IEnumerable<OrganisationId> organisations,
        CancellationToken cancel = default
    )
    {
        var directory = referenceData.Current.Directory;
        var today = clock.Today;
        var counts = organisations.Distinct().ToDictionary(id => id, _ => default(Headcount));
        var cells = counts
            .Keys.Where(id => directory.Find(id) is not null)
            .SelectMany(id => directory.WithinAt(id, today));
        var rows = new List<(OrganisationId Cell, string State, int Count)>();
        await database.ReadAllAsync(
            CountByCell.BuildQueries(cells, row => rows.Add((row.Organisation(0), row.Text(1), (int)row.Long(2)))),
            cancel
        );
        foreach (var (cell, state, count) in rows.Where(row => MemberStates.IsMember(row.State)))
        foreach (var unit in directory.AncestorsAt(cell, today).Prepend(cell).Where(counts.ContainsKey))
            counts[unit] =
                state == MemberStates.Official
                    ? counts[unit] with
                    {
                        Official = counts[unit].Official + count,
                    }
                    : counts[unit] with
                    {
                        Probationary = counts[unit].Probationary + count,
                    };
        return counts;
    }

    /// <summary>How many members are counted in an organisation and below, today.</summary>
    public async Task<int> CountAsync(OrganisationId organisation, CancellationToken cancel = default) =>
        (await CountsAsync([organisation], cancel))[organisation].Total;

    /// <summary>
    /// Returns a person's record, or null if nothing is known on that day or the person is outside the reader's units. Readers always find
    /// themselves.
    /// </summary>
    public async Task<FoundMember?> FindAsync(
        ReadScope scope,
        PersonId person,
        DateOnly on,
        CancellationToken cancel = default
    )
    {
        var history = await database.ListAsync(StepStatements.ReadHistory.With(person), MemberJson.Read, cancel);
        if (MemberHistory.AsOf(history, on, clock.Now) is not { } record)
            return null;
        var directory = referenceData.Current.Directory;
        var path = directory.Find(record.Cell) is null ? "/" : directory.PathAt(record.Cell, on);
        return scope.IsSystem || scope.Covers(path) || person == scope.Person
            ? new FoundMember(record, [.. history])
            : null;
    }

    /// <summary>The names of these people, for a paper that names them: whoever may see the paper may read its names.</summary>
    /// <param name="knownAt">the moment whose names are wanted, so that a later correction changes no signed paper; null for today's
    /// names</param>
    public async Task<IReadOnlyDictionary<PersonId, string>> NamesAsync(
        IReadOnlyCollection<PersonId> people,
        Instant? knownAt = null,
        CancellationToken cancel = default
    )
    {
        if (knownAt is not { } then)
            return await NamesWhereAsync(people, _ => true, cancel);
        var names = new Dictionary<PersonId, string>();
        foreach (var person in people)
            if (HistoricalNames.Find((person, then)) is { } cached)
                names[person] = cached;
        await database.ReadAllAsync(ReadHistoricalNames.BuildQueries(people.Except(names.Keys), Add, then), cancel);
        return names;

        void Add(Row row)
        {
            var name = row.IsNull(2) ? row.Text(1) : MemberJson.Read(row.DecryptedText(2)).Name;
            names[row.Person(0)] = name;
            HistoricalNames.Put((row.Person(0), then), name);
        }
    }

    /// <summary>Returns the names of those of these people whom the reader may look up.</summary>
    public async Task<IReadOnlyDictionary<PersonId, string>> NamesAsync(
        ReadScope scope,
        IReadOnlyCollection<PersonId> people,
        CancellationToken cancel = default
    ) => await NamesWhereAsync(people, path => scope.IsSystem || scope.Covers(path), cancel);

    private async Task<Dictionary<PersonId, string>> NamesWhereAsync(
        IEnumerable<PersonId> people,
        Func<string, bool> isWantedPath,
        CancellationToken cancel
    )
    {
        var names = new Dictionary<PersonId, string>();
        await database.ReadAllAsync(ReadNames.BuildQueries(people, Add), cancel);
        return names;

        void Add(Row row)
        {
            if (isWantedPath(row.Text(2)))
                names[row.Person(0)] = row.Text(1);
        }
    }
}
