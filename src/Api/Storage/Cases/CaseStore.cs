using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

public sealed record FoundWorkItem(FoundCase Case, WorkItem Item, Draft? Draft)
{
    public CaseState State => Case.State;
}

/// <param name="InTrouble">only cases that a fault has stopped</param>
public sealed record CaseFilter(
    string? Procedure = null,
    OrganisationId? Organisation = null,
    CaseStatus? Status = null,
    string? Query = null,
    string? Cursor = null,
    int Size = 50,
    bool InTrouble = false,
    PersonId? Subject = null
)
{
    /// <summary>Opened on this day or later.</summary>
    public DateOnly? From { get; init; }

    /// <summary>Opened on this day or earlier.</summary>
    public DateOnly? To { get; init; }

    public string? Outcome { get; init; }

    public CaseSearch Search { get; init; } = new();
}

public sealed record CaseListRow(
    CaseId Id,
    string Number,
    string Procedure,
    string DefinitionVersion,
    OrganisationId Organisation,
    string SubjectName,
    PersonId? SubjectPerson,
    CaseStatus Status,
    string? Outcome,
    Instant OpenedAt,
    Instant? ClosedAt,
    int Faults,
    Confidentiality Class
)
{
    /// <summary>The open step that is due first. A restricted step is chosen only if no other is open.</summary>
    public OpenStep? Waits { get; init; }
}

public sealed record OpenStep(string Step, DateOnly? Due, bool Statutory)
{
    /// <summary>The number of its task.</summary>
    public int Item { get; init; }

    /// <summary>The earliest time limit that applies to it. Null while the case is suspended.</summary>
    public TimeLimit? Binding { get; init; }

    /// <summary>Whether only a secret step waits. It is then shown by its neutral name.</summary>
    public bool IsSecret { get; init; }
}

/// <param name="Next">cursor of the next page; null on the last</param>
public sealed record CaseListing(ImmutableArray<CaseListRow> Items, string? Next);

/// <param name="BrokenAt">the first entry that fails the check; null when the chain is intact</param>
public sealed record ChainReport(bool Whole, int Entries, int? BrokenAt);

/// <summary>Reads cases through the access filter.</summary>
[Singleton]
public sealed class CaseStore(
    IDatabase database,
    ReferenceDataCache referenceData,
    TaskDraftStore drafts,
    CaseClock clock
)
{
    private static readonly Statement ReadWork = new(
        """
        select w.class, a.role, a.organisation, a.how, a.person
        from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item where a.case_id = $1:case
        """
    );
    private static readonly Statement ReadPath = new($"select unit_path from {CaseRows.ForSystem} where id = $1:case");
    private static readonly Statement ReadChain = new(
        $"select {Entries.Columns}, format, digest, hash from case_events where case_id = $1:case order by number"
    );

    /// <summary>Returns the case, or null if it does not exist or the reader may not see it.</summary>
    public async Task<FoundCase?> FindAsync(ReadScope scope, CaseId id, CancellationToken cancel = default)
    {
        // use the current time: a reader who opened the case in this same request has access from that moment on
        if (scope.Now < clock.Now)
            scope = scope with { Now = clock.Now };
        if (await CaseForReader.ReadAsync(database, scope, id, cancel) is not { UnitPath: { } unitPath } stored)
            return null;
        var ownWork = stored.OwnWork.FindAll(work =>
            work.GivesAccessIn(scope) && !(work.IsSecret && scope.HidesRestricted)
        );
        var hasWork = scope.IsSystem || ownWork.Count > 0;
        var seesRestrictedSteps = scope.IsSystem || ownWork.Exists(work => work.IsSecret);
        var entries = stored.Entries.ToImmutableArray();
        var state = stored.State
            ?? StoredCases.Fold(entries)
            ?? await StoredCases.OutlineAsync(database.Reader(cancel), id);
        if (scope.HidesRestricted && state.Class.IsNeedToKnow())
            return null;
        if (!scope.IsSystem)
            entries = entries.RemoveAll(entry => IsQuestionOfOthers(entry, scope.Person));
        if (state.Circle is not null && !scope.IsSystem)
            return await ReadThroughAccessListAsync(
                scope,
                new FoundCase(
                    state,
                    entries,
                    unitPath,
                    new VisibleDefinitions(referenceData.Current.Definitions, ShowsSecrets: true, state.Disclosed)
                ),
                cancel
            );
        if (!hasWork && (state.Class.IsNeedToKnow() || !scope.Covers(unitPath)))
            return null;
        var found = new FoundCase(
            state,
            entries,
            unitPath,
            new VisibleDefinitions(referenceData.Current.Definitions, seesRestrictedSteps, state.Disclosed)
        );
        return seesRestrictedSteps ? found : Redaction.ApplyFor(found, VersionsOf(state), scope.Person);
    }

    /// <summary>Returns who may see an existing case now, by the same rules as <see cref="FindAsync"/>.</summary>
    public async Task<Audience> AudienceAsync(CaseId id, CancellationToken cancel = default)
    {
        var current = referenceData.Current;
        var unitPath = "";
        var work = new List<(PersonId, Confidentiality)>();
        var states = await StoredCases.ReadAsync(
            database.Reader(cancel),
            [id],
            new Query(ReadPath.With(id), row => unitPath = row.Text(0)),
            new Query(ReadWork.With(id), row =>
            {
                var assignee = row.Person(4);
                if (AssignedWork.Read(row).GivesAccessIn(ReadScope.Create(assignee, current.Directory, clock.Today)))
                    work.Add((assignee, (Confidentiality)row.Int(0)));
            })
        );
        return new(states[id], unitPath, work, current, clock.Now);
    }

    /// <summary>A question and its answer exist only for the asker and the colleague.</summary>
    private static bool IsQuestionOfOthers(CaseEntry entry, PersonId reader) =>
        entry.Events is [ColleagueEvent colleagueEvent] && !colleagueEvent.Question.IsReadBy(reader);

    /// <summary>Returns a case without its restricted steps and its questions. Null if the whole case is restricted.</summary>
    public FoundCase? ForOutsiders(FoundCase whole) =>
        whole.State.Class.IsNeedToKnow() || whole.State.Circle is not null
            ? null
            : Redaction.ApplyFor(
                whole with
                {
                    Entries = whole.Entries.RemoveAll(entry => IsQuestionOfOthers(entry, reader: default)),
                    Definitions = whole.Definitions with { ShowsSecrets = false },
                },
                VersionsOf(whole.State),
                reader: default
            );

    /// <summary>For a case with an access list: returns the part that the reader may see, or null. The access is logged before anything is returned.</summary>
    private async Task<FoundCase?> ReadThroughAccessListAsync(
        ReadScope scope,
        FoundCase found,
        CancellationToken cancel
    )
    {
        if (CaseVisibility.VisibleStepsOf(found.State, scope, referenceData.Current.Definitions) is not { } steps)
            return null;
        await AccessLog.WriteAsync(database, found.State.Id, scope, cancel);
        if (steps.Count == 0)
            return found;
        var redacted = Redaction.ApplyFor(
            found with
            {
                State = found.State with { Class = Confidentiality.B },
                Definitions = found.Definitions with { ShowsSecrets = false, Only = steps },
            },
            CaseVisibility.VersionsOf(found.State, steps, referenceData.Current.Definitions),
            scope.Person
        );
        // a remark or an event may reveal any step
        return redacted with
        {
            State = CaseVisibility.LimitToSteps(redacted.State, found.State.Class, steps),
            Entries =
            [
                .. redacted.Entries.Where(entry =>
                    !entry.Events.Any(@event => @event is CommentAdded or InterruptRaised)
                ),
            ],
        };
    }

    /// <summary>Returns the states of these cases as the reader may see them, all at once. It is for lists, which need no history.</summary>
    public async Task<IReadOnlyDictionary<CaseId, CaseState>> StatesAsync(
        ReadScope scope,
        IReadOnlyCollection<CaseId> ids,
        CancellationToken cancel = default
    )
    {
        if (ids.Count == 0)
            return ImmutableDictionary<CaseId, CaseState>.Empty;
        var (visible, withSecretAccess) = await VisibilityAsync(scope, ids, cancel);
        var states = await StoredCases.ReadAsync(database.Reader(cancel), visible);
        var shown = new Dictionary<CaseId, CaseState>();
        foreach (var (id, state) in states)
            if (
                CaseVisibility.VisibleState(
                    state,
                    scope,
                    referenceData.Current.Definitions,
                    withSecretAccess.Contains(id)
                ) is
                { } part
            )
                shown.Add(id, part);
        return shown;
    }

    /// <summary>
    /// Returns which of these cases the reader may see, and in which the reader may also see the secret steps.
    /// </summary>
    public async Task<(IReadOnlyCollection<CaseId> Visible, IReadOnlySet<CaseId> Known)> VisibilityAsync(
        ReadScope scope,
        IReadOnlyCollection<CaseId> ids,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var visible = await db.CasesVisibleTo(scope)
            .Where(row => ids.Contains(row.Id))
            .Select(row => row.Id)
            .ToListAsync(cancel);
        return (
            visible,
            (
                scope.IsSystem
                    ? visible
                    : await AccessFilter
                        .CasesWithRestrictedAccess(db, scope)
                        .Where(id => ids.Contains(id))
                        .ToListAsync(cancel)
            ).ToHashSet()
        );
    }

    private Definition[] VersionsOf(CaseState state) => Redaction.VersionsOf(state, referenceData.Current.Definitions);

    /// <summary>Returns the redacted case if the command names something that its sender may not know of; otherwise null.</summary>
    /// <param name="read">reads inside the transaction that would run the command</param>
    internal static async Task<CaseState?> RedactForCommandAsync(
        CaseState @case,
        Command command,
        ReferenceData current,
        Instant now,
        Func<Query[], Task> read
    )
    {
        if (command.By.Person is not { } person || !command.RefersOnlyToItemsIn(@case))
            return null;
        ReadScope Scope() => ReadScope.Create(person, current.Directory, now.Day) with { Now = now };
        // for somebody who is not on the access list, the engine needs to know only that they have no access
        if (@case.Circle is not null)
            return
                CaseVisibility.VisibleState(@case, Scope(), current.Definitions, seesSecretSteps: true) is { } part
                && !command.RefersOnlyToItemsIn(part)
                ? part
                : null;
        var visibleCase = Redaction.ApplyFor(@case, Redaction.VersionsOf(@case, current.Definitions), person);
        if (command.RefersOnlyToItemsIn(visibleCase))
            return null;
        if (command.By.IsUnconfirmed)
            return visibleCase;
        var scope = Scope();
        var hasSecretWork = false;
        await read([
            new Query(CaseForReader.ReadOwnWork.With(@case.Id, person), row =>
                hasSecretWork |= AssignedWork.Read(row) is { IsSecret: true } work && work.GivesAccessIn(scope)
            ),
        ]);
        return hasSecretWork ? null : visibleCase;
    }

    /// <summary>
    /// Preloads in one batch the tasks that a page will then read one by one with <see cref="WorkItemAsync"/>.
    /// </summary>
    public Task ReadAheadAsync(ReadScope scope, IReadOnlyCollection<WorkItemKey> items) =>
        items.Count > 1 && PageReads.AreCached
            ? Task.WhenAll(
                CaseForReader.ReadAheadAsync(database, scope, items.Select(item => item.Case)),
                drafts.ReadAheadAsync(items, scope.Person)
            )
            : Task.CompletedTask;

    /// <summary>An open task with what the person has typed into it.</summary>
    public async Task<FoundWorkItem?> WorkItemAsync(
        ReadScope scope,
        CaseId id,
        int item,
        CancellationToken cancel = default
    ) =>
        await FindAsync(scope, id, cancel) is { } found && found.State.WorkItems.TryGetValue(item, out var open)
            ? new FoundWorkItem(found, open, await drafts.FindAsync(id, item, scope.Person, cancel))
            : null;

    /// <summary>Newest first.</summary>
    public async Task<CaseListing> ListAsync(ReadScope scope, CaseFilter filter, CancellationToken cancel = default)
    {
        var page = await ListWithoutStepsAsync(scope, filter, cancel);
        return page with { Items = await WithStepsAsync(page.Items, cancel) };
    }

    /// <summary>Adds <see cref="CaseListRow.Waits"/>.</summary>
    public async Task<ImmutableArray<CaseListRow>> WithStepsAsync(
        IReadOnlyList<CaseListRow> rows,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var waiting = await WaitingStepsAsync(db.WorkItems, rows, cancel);
        return [.. rows.Select(row => row with { Waits = waiting.GetValueOrDefault(row.Id) })];
    }

    /// <summary>For a caller that shows only a few of the cases that it finds.</summary>
    public async Task<CaseListing> ListWithoutStepsAsync(
        ReadScope scope,
        CaseFilter filter,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var isOfWholeProvince =
            scope.SeesEverywhere
            && (filter.Organisation is null || filter.Organisation == referenceData.Current.Directory.Root)
            && !filter.Search.HasFewPlaces;
        var rows = ApplyFilter(db.CasesVisibleTo(scope), filter, db, isOfWholeProvince);
        if (filter.Organisation is { } organisation)
        {
            if (PathOf(organisation) is not { } path)
                return new([], null);
            rows = rows.Where(AccessFilter.Within<CaseRow>(path, row => row.UnitPath));
        }
        rows =
            isOfWholeProvince && await FindIndexedCandidatesAsync(filter) is { } indexed
                ? await rows.WithWordPrefixesAmongAsync(db, scope, filter.Search.Words, indexed)
                : await rows.WithWordPrefixesAsync(db, scope, filter.Search.Words, isOfWholeProvince);
        rows = await rows.MatchingAsync(db, scope, filter.Query);
        if (Cursor.ReadNumberAndText(filter.Cursor) is var (opened, number))
        {
            var before = new Instant(opened);
#pragma warning disable CA1309 // becomes SQL, where the column's collation compares byte by byte
            // the first comparison lets the database begin at the cursor, and not read all earlier pages again
            rows = rows.Where(row =>
                row.OpenedAt <= before && (row.OpenedAt < before || string.Compare(row.Number, number) < 0)
            );
#pragma warning restore CA1309
        }
        var size = Cursor.ClampSize(filter.Size);
        if (
            db is PostgresDb
            && isOfWholeProvince
            && filter is { Procedure: not null, Status: null, Search.Period: null }
        )
            rows = rows.NewestOfEachStatus(size + 1);
        var cipher = db.Cipher;
        var page = await rows.Newest(size + 1)
            .Select(row => new CaseListRow(
                row.Id,
                row.Number,
                row.Procedure,
                row.DefinitionVersion,
                row.Organisation,
                cipher.Decrypt(row.SubjectName),
                cipher.PersonBehind(row.SubjectPerson),
                row.Status,
                row.Outcome,
                row.OpenedAt,
                row.ClosedAt,
                row.Faults,
                row.Class
            ))
            .ToListAsync(cancel);
        return new(
            [.. page.Take(size)],
            page.Count > size ? Cursor.Write(page[size - 1].OpenedAt.Milliseconds, page[size - 1].Number) : null
        );
    }

    /// <summary>Applies the filter, except for its organisation, words and cursor.</summary>
    private static IQueryable<CaseRow> ApplyFilter(
        IQueryable<CaseRow> rows,
        CaseFilter filter,
        ProceduresDb db,
        bool isOfWholeProvince
    )
    {
        rows = rows.OpenedWithin(filter.From, filter.To).MatchingSearch(filter.Search, db, isOfWholeProvince);
        if (filter.Procedure is { } procedure)
            rows = rows.Where(row => row.Procedure == procedure)
                .InAnyStatus(db is SqliteDb && isOfWholeProvince && filter.Search.Period is null);
        if (filter.Status is { } status)
            rows = rows.Where(row => row.Status == status);
        // repeat the condition as a constant, so that the database uses the index that omits running cases
        if (isOfWholeProvince && filter.Status is not (null or CaseStatus.Running))
            rows = rows.Where(row => row.Status != CaseStatus.Running);
        if (filter.Outcome is { } outcome)
            rows = rows.Where(row => row.Outcome == outcome);
        if (filter.InTrouble)
            rows = rows.Where(row => row.Faults > 0);
        if (filter.Subject is { } subject)
            rows = rows.Where(CaseFilters.About(subject, db.Cipher));
        return rows;
    }

    /// <summary>Returns the most urgent open step of each listed case. An ordinary step comes before a secret one.</summary>
    private async Task<Dictionary<CaseId, OpenStep>> WaitingStepsAsync(
        IQueryable<WorkItemRow> workItems,
        IEnumerable<CaseListRow> listed,
        CancellationToken cancel
    )
    {
        var cases = listed
            .Where(row => row.Status is CaseStatus.Running or CaseStatus.Suspended)
            .ToDictionary(row => row.Id);
        if (cases.Count == 0)
            return [];
        CaseId[] ids = [.. cases.Keys];
        var open = await workItems
            .Where(item => item.State == WorkItemRow.Open && ids.Contains(item.CaseId))
            .ToListAsync(cancel);
        var limits = await ListedLimits.ReadAsync(database, referenceData.Current, open.Select(WorkOf), cancel);
        return open.OrderBy(item => item.Class.IsNeedToKnow())
            .ThenBy(item => limits.Compute(WorkOf(item)).Binding?.Due ?? DateOnly.MaxValue)
            .ThenBy(item => item.Due ?? DateOnly.MaxValue)
            .ThenBy(item => item.Item)
            .DistinctBy(item => item.CaseId)
            .ToDictionary(item => item.CaseId, StepOf);

        ListedWork WorkOf(WorkItemRow item) =>
            new(item.CaseId, cases[item.CaseId].DefinitionVersion, item.Item, item.Step, item.Due, item.Statutory);

        OpenStep StepOf(WorkItemRow item)
        {
            var @case = cases[item.CaseId];
            if (item.Class.IsNeedToKnow() && !@case.Class.IsNeedToKnow())
                return new(item.Step, null, false) { IsSecret = true };
            return new(item.Step, item.Due, item.Statutory)
            {
                Item = item.Item,
                Binding = @case.Status == CaseStatus.Running ? limits.Compute(WorkOf(item)).Binding : null,
            };
        }
    }

    /// <summary>The ordinary cases whose titles may have the words of a search. Null if the index cannot tell.</summary>
    private async Task<CaseId[]?> FindIndexedCandidatesAsync(CaseFilter filter)
    {
        if (filter.Search.Words is not { } words)
            return null;
        var query = new IndexQuery(TextKind.Title, words)
        {
            Organisations = filter.Search.Organisations,
            From = filter.From,
            To = filter.To,
        };
        return (await SearchIndex.CandidatesAsync(database, query))?.Select(key => key.Case).OfType<CaseId>().ToArray();
    }

    /// <summary>
    /// Checks that nobody has changed the history directly in the database. Returns null if the reader cannot see such a case.
    /// </summary>
    public async Task<ChainReport?> VerifyChainAsync(ReadScope scope, CaseId id, CancellationToken cancel = default)
    {
        if (await FindAsync(scope, id, cancel) is not { } visibleCase)
            return null;
        var previous = EventChain.Start;
        var count = 0;
        var brokenAt = (int?)null;
        await database.ReadAsync(cancel, new Query(ReadChain.With(id), row =>
            {
                count++;
                var entry = Entries.WithEvents(row, []);
                var fits =
                    entry.Number == count
                    && EventChain.IsEntryIntact(id, entry, EventChain.PayloadOf(row), row, previous);
                if (brokenAt is null && !fits)
                    brokenAt = row.Int(0);
                previous = row.Bytes(10);
            }));
        // a reader who does not see every entry must not learn how many there are
        return new(
            brokenAt is null,
            visibleCase.Entries.Length,
            brokenAt is { } at ? visibleCase.Entries.Count(entry => entry.Number < at) + 1 : null
        );
    }

    private string? PathOf(OrganisationId organisation)
    {
        var directory = referenceData.Current.Directory;
        return directory.Find(organisation) is null ? null : directory.PathPrefixAt(organisation, clock.Today);
    }
}
