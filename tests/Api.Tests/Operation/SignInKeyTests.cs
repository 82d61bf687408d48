using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Procedures.Api.Host.Operation;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Tests.Database.Formats;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>Nothing in a copy for tests opens the real installation, and an installation can replace keys that have left it.</summary>
[Trait("group", "slow")]
public sealed class SignInKeyTests(PostgresServer postgres) : IDisposable
{
    private const string Keys = """
        select value from settings where name in ('access-token-key', 'number-key')
        union all select xml from data_protection_keys
        union all select stamp from accounts where stamp <> ''
        """;

    private const string Passwords =
        "select password_hash from accounts where password_hash is not null union all select sub from accounts where sub is not null";

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    private async Task<HostOn> OfficeAsync(bool onPostgres) =>
        onPostgres ? HostOn.Postgres(await postgres.NewDatabaseAsync()) : HostOn.Sqlite(folder.File("office.db"));

    [Fact]
    public Task A_copy_of_a_SQLite_file_has_no_keys_and_says_how_to_sign_in() => CopyAsync(onPostgres: false);

    [Fact, Trait("needs", "postgres")]
    public Task A_copy_of_a_PostgreSQL_database_has_no_keys_and_says_how_to_sign_in() => CopyAsync(onPostgres: true);

    [Fact]
    public async Task Replaced_keys_end_tokens_and_cookies_and_leave_passwords()
    {
        var file = folder.File("office.db");
        AuthenticationHeaderValue token;
        List<string> before;
        await using (var office = HostOn.Sqlite(file))
        {
            await office.InitializeAsync();
            token = (await office.AdministratorAsync()).DefaultRequestHeaders.Authorization!;
            var browser = (await PortalSession.SignInAsync(office, office.Secretary)).Client;
            (await browser.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.OK);
            before = await ReadAsync(office, Keys);
            await RunAsync(office, CommandList.ReplaceKeys);
            (await browser.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        }
        await using var restarted = HostOn.Sqlite(file);
        await restarted.InitializeAsync();
        (await StatusWithAsync(restarted, token)).ShouldBe(HttpStatusCode.Unauthorized);
        (await (await restarted.AdministratorAsync()).GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await ReadAsync(restarted, Keys)).Intersect(before).ShouldBeEmpty();
    }

    private async Task CopyAsync(bool onPostgres)
    {
        await using var office = await OfficeAsync(onPostgres);
        await office.InitializeAsync();
        var token = (await office.AdministratorAsync()).DefaultRequestHeaders.Authorization!;
        var services = office.Factory.Services;
        await services.GetRequiredService<PersonNumbers>().LoadAsync();
        var accounts = services.GetRequiredService<AccountStore>();
        var secretary = (await accounts.FindAsync(office.Secretary))!;
        await accounts.SaveAsync(
            secretary with
            {
                Issuer = "https://id.example",
                Sub = "subject-at-the-provider",
                Stamp = "stamp-of-the-office",
            }
        );
        string[] secrets = [.. await ReadAsync(office, Keys), .. (await ReadAsync(office, Passwords)).Distinct()];
        secrets.Length.ShouldBe(6, "three keys, a stamp, the demo's one hash and a link");

        var file = folder.File("copy.db");
        (await RunAsync(office, CommandList.TestCopy, file)).ShouldContain(CommandList.ResetAdministrator);
        var bytes = await File.ReadAllBytesAsync(file);
        secrets.Where(secret => bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(secret)) >= 0).ShouldBeEmpty();

        await using var copy = HostOn.Sqlite(file);
        await copy.InitializeAsync();
        (await ReadAsync(copy, Passwords)).ShouldBeEmpty();
        (await StatusWithAsync(copy, token)).ShouldBe(HttpStatusCode.Unauthorized);
        var password = (await RunAsync(copy, CommandList.ResetAdministrator)).Trim().Split(' ')[^1];
        var signedIn = await copy
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = copy.UserWith("administrator"), password })
            .JsonAsync();
        (await StatusWithAsync(office, new("Bearer", signedIn.Text("accessToken")))).ShouldBe(
            HttpStatusCode.Unauthorized
        );
        (await StatusWithAsync(office, token)).ShouldBe(HttpStatusCode.OK);
    }

    private static async Task<string> RunAsync(AHost host, params string[] arguments)
    {
        using var line = CommandLine.Read(arguments);
        using var output = new StringWriter();
        (await host.Factory.Services.RunAsync(line, output, output)).ShouldBe(0, output.ToString());
        return output.ToString();
    }

    private static async Task<HttpStatusCode> StatusWithAsync(AHost host, AuthenticationHeaderValue token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/me") { Headers = { Authorization = token } };
        using var answer = await host.Anonymous.SendAsync(request);
        return answer.StatusCode;
    }

    private static async Task<List<string>> ReadAsync(AHost host, string sql)
    {
        var rows = new List<string>();
        await host
            .Factory.Services.GetRequiredService<IStore>()
            .ReadAsync(default, new Query(new Statement(sql).With(), row => rows.Add(row.Text(0))));
        return rows;
    }
}
