namespace Procedures.Api.Storage.Database;

/// <summary>A kind of database with its schema. There is one for SQLite and one for PostgreSQL.</summary>
internal interface IStore : IDatabase, IAsyncDisposable
{
    /// <summary>Claims the database for this host until the store is disposed. Fails if only one host is allowed and another has it.</summary>
    Task ClaimAsync(CancellationToken cancel = default) => Task.CompletedTask;

    /// <summary>Whether there is a database of this product, of whatever version.</summary>
    async Task<bool> ExistsAsync(CancellationToken cancel = default) =>
        await SchemaVersion.ReadAsync(this, cancel) is not null;

    /// <summary>Checks whether the schema has the version that this program expects.</summary>
    Task<bool> IsCurrentAsync(CancellationToken cancel = default);

    /// <summary>Brings the schema up to date.</summary>
    Task MigrateAsync(CancellationToken cancel = default);
}

/// <summary>Rows to import into a table. Their values are in the order of the named columns.</summary>
internal sealed record ImportTable(string Name, string[] Columns, Column[] Types, IEnumerable<object?[]> Rows);
