using System.Net;
using System.Net.Sockets;
using Npgsql;
using Procedures.Api.Host.Operation;
using Procedures.Api.Storage.Database;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>Behind the manual's HAProxy, only one of the two addresses of the database answers.</summary>
[Trait("needs", "postgres")]
public sealed class SeveralServersTests(PostgresServer postgres) : IDisposable
{
    private readonly Socket closedPort = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    [Fact]
    public async Task The_first_start_creates_the_database()
    {
        await using var store = await StoreWithAsync($"Database=new_{Guid.NewGuid():N}");

        await store.MigrateAsync(CancellationToken.None);

        (await store.IsCurrentAsync(CancellationToken.None)).ShouldBeTrue();
    }

    [Fact]
    public async Task A_refused_user_is_named_as_the_cause()
    {
        await using var store = await StoreWithAsync("Username=mistyped");

        var fault = await Should.ThrowAsync<NpgsqlException>(() => store.MigrateAsync(CancellationToken.None));

        StartFaults.MessageOf(fault).ShouldNotBeNull().ShouldContain("Database:Postgres: authentication failed");
    }

    public void Dispose() => closedPort.Dispose();

    private async Task<PostgresStore> StoreWithAsync(string setting)
    {
        closedPort.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var servers = $"{closedPort.LocalEndPoint},{await postgres.HostAndPortAsync()}";
        return new($"{await postgres.NewDatabaseAsync()};Host={servers};Target Session Attributes=primary;{setting}");
    }
}
