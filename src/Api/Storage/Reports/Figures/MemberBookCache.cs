using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Reports.Figures;

/// <summary>
/// Caches the register's people for the figures. Rows are only ever added, so a count shows whether anything is new. Then only the
/// histories of the people with new rows are read.
/// </summary>
[Singleton]
public sealed class MemberBookCache(IDatabase database) : IDisposable
{
    /// <summary>How many rows back to look. When two hosts write at once, a row with a lower id may appear later.</summary>
    private const int Overlap = 1_000;

    private static readonly Statement ReadCount = new("select count(*) from member_rows");

    // This mark changes with every new row, even one that appears late. All rows are counted only when it changes.
    private static readonly Statement ReadMark = new(
        $"""
        select coalesce(max(id), 0), count(*), (select version from register_version where id = 1)
        from member_rows where id between (select max(id) - {Overlap} from member_rows) and (select max(id) from member_rows)
        """
    );
    private static readonly Statement ReadAll = new(
        "select record, valid_from, valid_to, recorded_at, cause, person, id from member_rows order by person, id"
    )
    {
        IsLong = true,
    };
    private static readonly Statement ReadSince = new(
        "select record, valid_from, valid_to, recorded_at, cause, person, id from member_rows where person in (select person from member_rows where id > $1:long) order by person, id"
    );

    private static readonly PageCache<MemberBookCache, long> CountOfPage = new();

    private readonly SemaphoreSlim refreshLock = new(1);
    private volatile Snapshot? snapshot;
    private volatile RowCount? lastCount;

    /// <summary>Returns the current register. The first call takes a second for a province.</summary>
    public async Task<MemberBook> CurrentAsync(CancellationToken cancel = default)
    {
        var rows = await CountOfPage.GetAsync(this, () => CountAsync(cancel));
        if (snapshot is { } cached && cached.Rows >= rows)
            return cached.Book;
        await refreshLock.WaitAsync(cancel);
        try
        {
            if (snapshot is { } meanwhile && meanwhile.Rows >= rows)
                return meanwhile.Book;
            if (
                snapshot is { } before
                && rows - before.Rows <= Overlap
                && await ReadNewRowsAsync(before, cancel) is var added
                && added.Rows >= rows
            )
                snapshot = added;
            else
                snapshot = await ReadAllAsync(cancel);
            return snapshot.Book;
        }
        finally
        {
            refreshLock.Release();
        }
    }

    private async Task<long> CountAsync(CancellationToken cancel)
    {
        var mark = await database.SingleAsync(ReadMark.With(), row => (row.Long(0), row.Long(1), row.Long(2)), cancel);
        if (lastCount is { } last && last.Mark == mark)
            return last.Rows;
        var rows = await database.SingleAsync(ReadCount.With(), row => row.Long(0), cancel);
        lastCount = new(mark, rows);
        return rows;
    }

    private async Task<Snapshot> ReadAllAsync(CancellationToken cancel)
    {
        var histories = new Histories(0);
        await database.ReadAsync(cancel, new Query(ReadAll.With(), histories.Add));
        var periods = histories.End();
        return new(
            MemberBook.From(periods),
            histories.Rows,
            histories.Last,
            [.. histories.Recent.Where(id => id > histories.Last - Overlap)]
        );
    }

    private async Task<Snapshot> ReadNewRowsAsync(Snapshot before, CancellationToken cancel)
    {
        var from = Math.Max(0, before.Last - Overlap);
        var histories = new Histories(from);
        await database.ReadAsync(cancel, new Query(ReadSince.With(from), histories.Add));
        var periods = histories.End();
        return new(
            before.Book.WithHistories(histories.People, periods),
            before.Rows + histories.Recent.Count(id => !before.Recent.Contains(id)),
            Math.Max(before.Last, histories.Last),
            [.. before.Recent.Concat(histories.Recent).Where(id => id > histories.Last - Overlap)]
        );
    }

    public void Dispose() => refreshLock.Dispose();

    private sealed record RowCount((long LastId, long RecentRows, long Version) Mark, long Rows);

    /// <param name="Rows">how many rows it was read from</param>
    /// <param name="Recent">the ids of the latest rows</param>
    private sealed record Snapshot(MemberBook Book, long Rows, long Last, ImmutableHashSet<long> Recent);

    /// <summary>Puts the rows of each person together.</summary>
    private sealed class Histories(long from)
    {
        private static readonly Instant Always = new(long.MaxValue);
        private readonly List<MemberRow> history = [];
        private readonly List<CountedMember> periods = [];

        public List<PersonId> People { get; } = [];
        public List<long> Recent { get; } = [];
        public long Rows { get; private set; }
        public long Last { get; private set; }

        public void Add(Row row)
        {
            var person = row.Person(5);
            if (history.Count > 0 && history[0].Person != person)
                FinishPerson();
            history.Add(MemberJson.Read(row));
            var id = row.Long(6);
            Rows = Rows + 1;
            Last = Math.Max(Last, id);
            if (id > from)
                Recent.Add(id);
        }

        public List<CountedMember> End()
        {
            if (history.Count > 0)
                FinishPerson();
            return periods;
        }

        private void FinishPerson()
        {
            People.Add(history[0].Person);
            periods.AddRange(CountedMember.ListFromHistory(history, Always));
            history.Clear();
        }
    }
}
