using Microsoft.Extensions.Logging;
using Procedures.Api.Tests.Storms;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

[Trait("needs", "postgres")]
public sealed class OutageLogTests(PostgresServer postgres)
{
    [Fact]
    public async Task An_outage_writes_a_few_lines_however_many_requests_fail()
    {
        var line = new LossyLine(await postgres.NewDatabaseAsync());
        var log = new KeptLog();
        var settings = new Dictionary<string, string?> { ["Database:Postgres"] = line.ConnectionString };
        await using var factory = new ProgramFactory(settings, services => services.AddSingleton<ILoggerProvider>(log));
        using var http = factory.NewClient();
        log.Entries.Clear();

        await line.DisposeAsync();
        for (var request = 0; request < 100; request++)
        {
            using var answer = await http.PostAsJsonAsync(
                "/api/sign-in",
                new { userName = $"nguoi{request}", password = "demo" }
            );
            ((int)answer.StatusCode).ShouldBe(503);
        }

        log.Entries.ShouldContain(entry => entry.StartsWith("The database does not answer", StringComparison.Ordinal));
        string.Concat(log.Entries).Length.ShouldBeLessThan(2_000, string.Join('\n', log.Entries));
    }
}
