using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Tests;

namespace Procedures.Api.Tests.Database;

/// <summary>139 committees, 1,950 grassroots organisations, 147,994 members.</summary>
public abstract class FullProvinceTests(StoreUnderTest store)
{
    [Fact, Trait("group", "stress")]
    public async Task The_full_province_is_imported_whole()
    {
        await store.Get<BulkRegister>().WriteAsync(StoreUnderTest.SeedOf(DemoProvince.Full()));

        (await store.Get<MemberStore>().CountAsync(DemoProvince.Province)).ShouldBe(147_994);
    }
}

public sealed class EmptySqlite : StoreUnderTest
{
    private readonly TemporaryFolder folder = TemporaryFolder.OnDisk();

    protected override Task<Dictionary<string, string?>> SettingsAsync() =>
        Task.FromResult(new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("full.db") });

    protected override Task<Dictionary<string, string?>> EmptyAsync() =>
        Task.FromResult(new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("empty.db") });

    protected override Task FillAsync() => Task.CompletedTask;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        folder.Dispose();
    }
}

public sealed class EmptyPostgres(PostgresServer server) : StoreUnderTest
{
    private string? database;

    protected override async Task<Dictionary<string, string?>> SettingsAsync() =>
        new() { ["Database:Postgres"] = database ??= await server.NewDatabaseAsync() };

    protected override async Task<Dictionary<string, string?>> EmptyAsync() =>
        new() { ["Database:Postgres"] = await server.NewDatabaseAsync() };

    protected override Task FillAsync() => Task.CompletedTask;
}

public sealed class SqliteFullProvinceTests(EmptySqlite store) : FullProvinceTests(store), IClassFixture<EmptySqlite>;

[Trait("needs", "postgres")]
public sealed class PostgresFullProvinceTests(EmptyPostgres store)
    : FullProvinceTests(store),
        IClassFixture<EmptyPostgres>;
