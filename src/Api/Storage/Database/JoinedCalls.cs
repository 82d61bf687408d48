namespace Procedures.Api.Storage.Database;

/// <summary>
/// Merges consecutive inserts of one commit into one statement per table, because a database reopens a table and its indexes for every
/// statement. All other calls keep their position.
/// </summary>
internal sealed class JoinedCalls
{
    /// <summary>From this many rows on, the values are sent as lists. For fewer rows, building and planning lists does not pay.</summary>
    private const int ListThreshold = 24;

    // only a few sizes, because every connection prepares one statement for each
    private static readonly int[] Sizes = [8, 4, 2];

    private readonly List<Call> joined = [];
    private readonly List<Table> tables = [];

    public static List<Call> Join(IEnumerable<Call> calls)
    {
        var all = new JoinedCalls();
        foreach (var call in calls)
            all.Add(call);
        return all.Finish();
    }

    public void Add(Call call)
    {
        if (!call.Statement.PutsRow || call.Values.Any(value => value is Concealed))
        {
            Finish().Add(call);
            return;
        }
        var at = 0;
        while (at < tables.Count && tables[at].Statement != call.Statement)
            at++;
        if (at == tables.Count)
            tables.Add(new Table(call.Statement));
        tables[at].Add(call);
    }

    public List<Call> Finish()
    {
        foreach (var table in tables)
            table.MoveTo(joined);
        tables.Clear();
        return joined;
    }

    /// <summary>The rows of one statement. If there are many, they are kept column by column.</summary>
    private sealed class Table(Statement statement)
    {
        private readonly List<Call> pendingRows = [];
        private ValueList[]? columns;

        public Statement Statement => statement;

        public void Add(Call row)
        {
            pendingRows.Add(row);
            if (columns is null && pendingRows.Count < ListThreshold)
                return;
            columns ??= Array.ConvertAll(statement.Columns, column => new ValueList(column));
            foreach (var call in pendingRows)
                for (var i = 0; i < columns.Length; i++)
                    columns[i].Add(call.Values[i]);
            pendingRows.Clear();
        }

        public void MoveTo(List<Call> calls)
        {
            if (columns is not null)
                calls.Add(statement.ForLists().With([.. ValueList.Finish(columns)]));
            for (var at = 0; at < pendingRows.Count; )
            {
                var size = Array.Find(Sizes, size => size <= pendingRows.Count - at);
                calls.Add(
                    size == 0
                        ? pendingRows[at]
                        : statement
                            .ForRows(size)
                            .With([.. pendingRows.Skip(at).Take(size).SelectMany(call => call.Values)])
                );
                at += Math.Max(size, 1);
            }
        }
    }
}
