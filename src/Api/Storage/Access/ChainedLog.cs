using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Storage.Access;

/// <summary>
/// A table whose rows are only ever added. The hash of a row covers its values and the hash of the row before it.
/// A counter gives the rows their numbers, so missing rows at the end are detected too.
/// </summary>
internal sealed class ChainedLog
{
    private const int BlockSize = 2_000;

    private static readonly Statement ReadCounter = new(
        "select last from case_numbers where prefix = $1:text and year = 0"
    );

    private readonly string counter;
    private readonly Column[] types;
    private readonly string[] columnNames;
    private readonly Statement insert;
    private readonly Statement readBlock;
    private readonly Statement readHash;
    private readonly Statement setHash;

    /// <param name="columns">all columns but the hash; the first is the number</param>
    public ChainedLog(string table, string counter, params (string Name, Column Type)[] columns)
    {
        this.counter = counter;
        Table = table;
        types = [.. columns.Select(column => column.Type)];
        columnNames = [.. columns.Select(column => column.Name)];
        var names = string.Join(", ", columnNames);
        var values = string.Join(", ", Enumerable.Range(1, columns.Length).Select(number => $"${number}"));
        // the database links the row, so that a commit can add many rows without reading between them
        var previous =
            $"coalesce((select hash from {table} where number < $1 order by number desc limit 1), ${columns.Length + 1})";
        insert = new(
            $"insert into {table} ({names}, hash) values ({values}, sha256({previous} || ${columns.Length + 2}))",
            [.. types, Bytes, Bytes]
        );
        readBlock = new($"select {names}, hash from {table} where number > $1:int order by number limit {BlockSize}");
        readHash = new($"select hash from {table} where number = $1:int");
        setHash = new($"update {table} set hash = $2:bytes where number = $1:int");
    }

    public string Table { get; }

    /// <summary>
    /// The columns that Database:Key encrypts. The hash covers their plain text, so it stays valid when the key
    /// changes.
    /// </summary>
    public string[] Encrypted { get; init; } = [];

    /// <summary>Returns the first of the numbers. Other writers wait until this transaction ends.</summary>
    public Task<int> TakeNumbersAsync(ITransaction transaction, int count) =>
        transaction.TakeNumbersAsync(counter, 0, count);

    /// <summary>Rows must be written in the order of their numbers.</summary>
    public Call BuildAddCall(params object?[] values)
    {
        var stored = values.Select((value, column) => IsEncrypted(column) ? Concealed.Text((string?)value) : value);
        return insert.With([.. stored, EventChain.Start, DigestOf(values)]);
    }

    /// <summary>0 while the log is empty.</summary>
    public async Task<int> LastNumberAsync(IDatabase database, CancellationToken cancel) =>
        (await database.ListAsync(ReadCounter.With(counter), row => row.Int(0), cancel)).SingleOrDefault();

    /// <summary>Empty where there is no such row.</summary>
    public async Task<byte[]> HashAtAsync(IDatabase database, int number, CancellationToken cancel) =>
        (await database.ListAsync(readHash.With(number), row => row.BytesOrNull(0), cancel)).SingleOrDefault() ?? [];

    /// <summary>The number of the first row that was changed or is missing; null when the chain is whole.</summary>
    public async Task<int?> FindBreakAsync(IDatabase database, CancellationToken cancel)
    {
        var expectedLast = await LastNumberAsync(database, cancel);
        var last = 0;
        await foreach (var block in ReadLinkBlocksAsync(database.Reader(cancel)))
        foreach (var link in block)
        {
            if (!link.Computed.AsSpan().SequenceEqual(link.Stored))
                return last + 1;
            last = link.Number;
        }
        return last < expectedLast ? last + 1 : null;
    }

    /// <summary>Computes and stores the hash of every row.</summary>
    public async Task HashAllRowsAsync(ITransaction transaction)
    {
        await TakeNumbersAsync(transaction, 0);
        await foreach (var block in ReadLinkBlocksAsync(transaction.ReadAsync))
            await transaction.WriteAsync([.. block.Select(link => setHash.With(link.Number, link.Computed))]);
    }

    private sealed record Link(int Number, byte[]? Stored, byte[] Computed);

    private async IAsyncEnumerable<List<Link>> ReadLinkBlocksAsync(Func<Query[], Task> read)
    {
        var last = new Link(int.MinValue, null, EventChain.Start);
        while (true)
        {
            var block = new List<Link>();
            await read([new Query(readBlock.With(last.Number), Add)]);
            if (block.Count == 0)
                yield break;
            yield return block;

            void Add(Row row)
            {
                var digest = DigestOf(types.Select((_, column) => PlainValue(row, column)));
                last = new(row.Int(0), row.BytesOrNull(types.Length), Hashes.Compute(last.Computed, digest));
                block.Add(last);
            }
        }
    }

    private bool IsEncrypted(int column) => Encrypted.Contains(columnNames[column]);

    private object? PlainValue(Row row, int column)
    {
        if (row.IsNull(column))
            return null;
        try
        {
            return IsEncrypted(column) ? row.DecryptedText(column) : row.Value(column, types[column]);
        }
        catch (Exception damaged) when (damaged is InvalidDataException or FormatException)
        {
            // the chain breaks at this row
            return row.Text(column);
        }
    }

    // JSON keeps the values separate, whatever characters they contain
    private static byte[] DigestOf(IEnumerable<object?> values) =>
        Hashes.Compute(JsonSerializer.SerializeToUtf8Bytes(values.Select(TextOf)));

    private static string? TextOf(object? value) =>
        Call.Plain(value) switch
        {
            null => null,
            DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
            var plain => Convert.ToString(plain, CultureInfo.InvariantCulture),
        };
}
