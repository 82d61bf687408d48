using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.History;

/// <summary>
/// Reads the stored states of cases. A closed case has no stored state: it no longer changes and is seldom read, so it is rebuilt from its
/// entries on demand. Its row keeps the digest of the state's text for the replay. A case that was only opened has no stored state either,
/// because its first entry holds everything. Most cases of a campaign wait like that for weeks.
/// </summary>
/// <remarks>
/// A separate table for states, or states that refer to their entries, would add work to every step. WITHOUT ROWID
/// is not used, because EF Core loses it when it rebuilds a table.
/// </remarks>
internal static class StoredCases
{
    /// <summary>The number of histories that are held in memory at a time.</summary>
    private const int HistoriesAtOnce = 200;

    private static readonly RecentlyParsed<CaseState> RecentStates = new(capacity: 256, Parse);

    /// <summary>Reads a case's entries up to a given number.</summary>
    public static readonly Statement ReadEntries = new(
        $"select {Entries.Columns} from case_events where case_id = $1:case and number <= $2:int order by number"
    );

    private static readonly ManyStatement ReadStates = new(
        $"select id, {StateSql("cases")}, version from {CaseRows.ForSystem} where id in ($keys:case)"
    )
    {
        KeepsPlan = true,
    };

    /// <summary>The id of the case is the last column.</summary>
    public static readonly ManyStatement ReadHistories = new(
        $"select {Entries.Columns}, case_id from case_events where case_id in ($keys:case) order by case_id, number"
    )
    {
        KeepsPlan = true,
    };
    private static readonly ManyStatement ReadOutlines = new(
        $"select procedure, definition_version, number, organisation, subject_kind, subject_person, subject_name, class, status, outcome, opened_at, closed_at, version, id from {CaseRows.ForSystem} where id in ($keys:case)"
    );

    /// <summary>Returns the SQL expression that reads a case's state, for <see cref="StateOf"/>.</summary>
    /// <param name="cases">what the statement calls the table</param>
    public static string StateSql(string cases) =>
        $"coalesce({cases}.state, case when {cases}.version = 1 and {cases}.closed_at is null then (select f.payload from case_events f where f.case_id = {cases}.id and f.number = 1) end)";

    /// <summary>Null when the case is closed.</summary>
    public static CaseState? StateOf(Row row, int column) =>
        row.DecryptedBytesOrNull(column) is { } packed ? Read(packed) : null;

    /// <summary>Reads a state from its packed form or from the case's first entry.</summary>
    public static CaseState Read(byte[] packed) => RecentStates.Get(packed);

    private static CaseState Parse(byte[] packed)
    {
        var text = Packed.Open(packed);
        return text[0] == (byte)'['
            ? new CaseEntry(1, default, null, "", null, null, default, Entries.EventsOf(packed)).ApplyTo(null)
            : CaseJson.ReadState(text);
    }

    /// <summary>
    /// Reads the current states of cases, in the requested order. It needs few commands for any number of cases, and one round trip if the
    /// database supports that and no case is closed.
    /// </summary>
    /// <param name="otherQueries">what else is read in the same round trip</param>
    public static async Task<Dictionary<CaseId, CaseState>> ReadAsync(
        Func<Query[], Task> read,
        IEnumerable<CaseId> cases,
        params Query[] otherQueries
    )
    {
        CaseId[] ids = [.. cases.Distinct()];
        var states = new Dictionary<CaseId, CaseState>(ids.Length);
        var closed = new Dictionary<CaseId, int>();
        Query[] queries = [.. ReadStates.BuildQueries(ids, row =>
            {
                if (StateOf(row, 1) is { } state)
                    states.Add(row.Case(0), state);
                else
                    closed.Add(row.Case(0), row.Int(2));
            }), .. otherQueries];
        if (queries.Length > 0)
            await read(queries);
        if (closed.Count == 0 && states.Count == 1)
            return states;
        foreach (var chunk in closed.Chunk(HistoriesAtOnce))
        foreach (var (id, state) in await RebuildClosedAsync(read, chunk.ToDictionary()))
            states.Add(id, state);
        return ids.Where(states.ContainsKey).ToDictionary(id => id, id => states[id]);
    }

    /// <summary>Rebuilds a closed case as it was after an entry.</summary>
    public static async Task<CaseState> RebuildClosedAsync(Func<Query[], Task> read, CaseId id, int version) =>
        (await RebuildClosedAsync(read, new Dictionary<CaseId, int> { [id] = version }))[id];

    /// <param name="versions">the entry after which each case is wanted</param>
    private static async Task<Dictionary<CaseId, CaseState>> RebuildClosedAsync(
        Func<Query[], Task> read,
        Dictionary<CaseId, int> versions
    )
    {
        var entries = versions.ToDictionary(pair => pair.Key, pair => new List<CaseEntry>(pair.Value));
        await read([.. ReadHistories.BuildQueries(versions.Keys, row =>
            {
                var id = row.Case(8);
                if (row.Int(0) <= versions[id])
                    entries[id].Add(Entries.Read(row));
            })]);
        var states = entries.ToDictionary(pair => pair.Key, pair => Fold(pair.Value));
        CaseId[] destroyed = [.. states.Where(pair => pair.Value is null).Select(pair => pair.Key)];
        var outlines = destroyed.Length == 0 ? [] : await OutlinesAsync(read, destroyed);
        return states.ToDictionary(pair => pair.Key, pair => pair.Value ?? outlines[pair.Key]);
    }

    /// <summary>Null when the payload of an entry was destroyed: then nothing can be replayed.</summary>
    public static CaseState? Fold(IReadOnlyCollection<CaseEntry> entries) =>
        entries.Any(entry => entry.Events.IsEmpty) ? null : CaseEntry.Replay(entries);

    /// <summary>Builds the state of a closed case whose history was destroyed, from its row alone.</summary>
    public static async Task<CaseState> OutlineAsync(Func<Query[], Task> read, CaseId id) =>
        (await OutlinesAsync(read, [id])).GetValueOrDefault(id)
        ?? throw new KeyNotFoundException($"There is no case {id}.");

    private static async Task<Dictionary<CaseId, CaseState>> OutlinesAsync(Func<Query[], Task> read, CaseId[] cases)
    {
        var outlines = new Dictionary<CaseId, CaseState>();
        await read([.. ReadOutlines.BuildQueries(cases, row => outlines[row.Case(13)] = new CaseState
                {
                    Id = row.Case(13),
                    Procedure = row.Text(0),
                    DefinitionVersion = row.Text(1),
                    Number = row.Text(2),
                    Organisation = row.Organisation(3),
                    Subject = new Subject(row.Text(4), row.RevealedPersonOrNull(5), null, row.DecryptedText(6)),
                    Class = (Confidentiality)row.Int(7),
                    Status = row.Enum<CaseStatus>(8),
                    Outcome = row.TextOrNull(9),
                    OpenedAt = row.Instant(10),
                    ClosedAt = row.InstantOrNull(11),
                    EventDate = (row.InstantOrNull(11) ?? row.Instant(10)).Day,
                    Version = row.Int(12),
                })]);
        return outlines;
    }

    public static async Task<CaseState?> FindAsync(Func<Query[], Task> read, CaseId id) =>
        (await ReadAsync(read, [id])).GetValueOrDefault(id);
}
