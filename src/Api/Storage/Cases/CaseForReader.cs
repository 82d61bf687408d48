using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Cases;

/// <summary>The rows from which <see cref="CaseStore"/> decides what a reader sees of a case. Nothing is redacted yet.</summary>
internal sealed class CaseForReader
{
    private static readonly Statement ReadAny = new(
        $"select {StoredCases.StateSql("cases")}, unit_path from {CaseRows.ForSystem} where id = $1:case"
    );
    private static readonly Statement ReadCase = new(
        $"select {StoredCases.StateSql("cases")}, unit_path from {CaseRows.ForViewer} where id = $1 and {CaseAccessStatements.HasAccessSql}",
        Case,
        Int,
        Str,
        Long
    );
    private static readonly Statement ReadEntries = new(
        $"select {History.Entries.Columns} from case_events where case_id = $1 and {CaseAccessStatements.HasAccessSql} order by number",
        Case,
        Int,
        Str,
        Long
    );
    public static readonly Statement ReadOwnWork = new(
        "select w.class, a.role, a.organisation, a.how from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item where a.case_id = $1:case and a.person = $2:int"
    );
    private static readonly ManyStatement ReadOrdinary = new(
        $"select {StoredCases.StateSql("c")}, unit_path, id from {CaseRows.ForAnybody} c where id in ($keys:case)"
    )
    {
        KeepsPlan = true,
    };
    private static readonly ManyStatement ReadOwnWorkInMany = new(
        """
        select w.class, a.role, a.organisation, a.how, a.case_id
        from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item
        where a.case_id in ($keys:case) and a.person = $1:int
        """
    )
    {
        KeepsPlan = true,
    };

    private static readonly PageCache<Key, CaseForReader> Cached = new();

    /// <summary>Null if the case is closed.</summary>
    public CaseState? State { get; private set; }

    /// <summary>Null if there is no such case, or the reader has no access to it.</summary>
    public string? UnitPath { get; private set; }

    public List<CaseEntry> Entries { get; } = [];

    public List<AssignedWork> OwnWork { get; } = [];

    public static Task<CaseForReader> ReadAsync(
        IDatabase database,
        ReadScope scope,
        CaseId id,
        CancellationToken cancel
    ) => Cached.GetAsync(Key.Create(scope, id), async () =>
        {
            var found = new CaseForReader();
            object[] readerParameters = [id, scope.Person, CaseAccessStatements.EncodePosts(scope), scope.Now];
            var caseCall = scope.IsSystem ? ReadAny.With(id) : ReadCase.With(readerParameters);
            var entriesCall = scope.IsSystem
                ? StoredCases.ReadEntries.With(id, int.MaxValue)
                : ReadEntries.With(readerParameters);
            await database.ReadAsync(
                cancel,
                new Query(caseCall, found.SetCase),
                new Query(entriesCall, found.AddEntry),
                new Query(ReadOwnWork.With(id, scope.Person), found.AddWork)
            );
            return found;
        });

    /// <summary>
    /// Caches the ordinary cases among these. The others are left to <see cref="ReadAsync"/>, which checks the access
    /// list.
    /// </summary>
    public static async Task ReadAheadAsync(IDatabase database, ReadScope scope, IEnumerable<CaseId> ids)
    {
        var found = ids.Distinct().ToDictionary(id => id, _ => new CaseForReader());
        await database.ReadAsync(
            default,
            [
                .. ReadOrdinary.BuildQueries(found.Keys, row => CaseOf(row).SetCase(row)),
                .. StoredCases.ReadHistories.BuildQueries(found.Keys, row => CaseOf(row).AddEntry(row)),
                .. ReadOwnWorkInMany.BuildQueries(found.Keys, row => CaseOf(row).AddWork(row), scope.Person),
            ]
        );
        foreach (var (id, ordinary) in found.Where(pair => pair.Value.UnitPath is not null))
            Cached.Put(Key.Create(scope, id), ordinary);

        CaseForReader CaseOf(Row row) => found[row.Case(row.LastColumn)];
    }

    private void SetCase(Row row)
    {
        State = StoredCases.StateOf(row, 0);
        UnitPath = row.Text(1);
    }

    private void AddEntry(Row row) => Entries.Add(History.Entries.Read(row));

    private void AddWork(Row row) => OwnWork.Add(AssignedWork.Read(row));

    private sealed record Key(CaseId Case, PersonId Reader, string Posts, bool IsSystem)
    {
        public static Key Create(ReadScope scope, CaseId id) =>
            new(id, scope.Person, CaseAccessStatements.EncodePosts(scope), scope.IsSystem);
    }
}
