using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Database;

/// <summary>A kind of database with its schema. There is one for SQLite and one for PostgreSQL.</summary>
internal interface IStore : IDatabase, IAsyncDisposable
{
    /// <summary>A host is going to work here, until the store is disposed of; refuses where only one may and another does.</summary>
    Task OwnAsync(CancellationToken cancel = default) => Task.CompletedTask;

    /// <summary>Whether there is a database of this product, of whatever version.</summary>
    async Task<bool> ExistsAsync(CancellationToken cancel = default) =>
        await SchemaVersion.ReadAsync(this, cancel) is not null;

    /// <summary>Whether the schema is this program's.</summary>
    Task<bool> IsCurrentAsync(CancellationToken cancel = default);

    /// <summary>Brings the schema up to date.</summary>
    Task MigrateAsync(CancellationToken cancel = default);
}

/// <summary>Rows to import into a table, column by column as named.</summary>
internal sealed record ImportTable(string Name, string[] Columns, Column[] Types, IEnumerable<object?[]> Rows);
