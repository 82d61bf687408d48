using System.Net;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Tests.Database.Formats;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Papers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>A restore undoes work, but it repeats no number and revives no access.</summary>
[Trait("group", "slow")]
public sealed class RestoreTests(PostgresServer postgres) : IDisposable
{
    private const string Series = "KH/CB";
    private const string NewPassword = "Mưa rào tháng bảy";
    private const string Key = "--Database:Key=a key that came after the backup";

    private static readonly Statement AddPasskey = new(
        "insert into passkeys (id, user_name, stamp, public_key, sign_count, device, added_at, challenged_at, lost) values ($1:text, $2:text, $3:text, '', 0, '', 0, 0, false)"
    );
    private static readonly Statement WorkingPasskey = new(
        "select 1 from passkeys p join accounts a on a.user_name = p.user_name and a.stamp = p.stamp where id = $1:text and not lost"
    );

    private readonly TemporaryFolder folder = new();
    private Dictionary<string, string?>? database;
    private string dismissed = "";

    private Dictionary<string, string?> Database =>
        database ??= new() { ["Database:Sqlite"] = folder.File("office.db") };

    private string Backup => folder.File("backup.db");

    public void Dispose() => folder.Dispose();

    [Fact]
    public Task Later_numbers_and_lock_outs_come_from_the_set_aside_SQLite_file() => CarryOverAsync();

    [Fact, Trait("needs", "postgres")]
    public async Task Later_numbers_and_lock_outs_come_from_the_set_aside_PostgreSQL_tables()
    {
        database = new() { ["Database:Postgres"] = await postgres.NewDatabaseAsync() };
        await CarryOverAsync();
    }

    [Fact]
    public async Task Without_a_set_aside_database_a_book_asks_for_its_last_number_and_no_token_works()
    {
        await WorkAroundABackupAsync();
        await File.WriteAllTextAsync(Database["Database:Sqlite"]!, "what a failing disk has left");
        await RunAsync("set-aside");

        (await RunAsync("restore", Backup)).ShouldContain("SIGN-IN IS CLOSED");

        await using var host = await AHostWith.StartAsync(Database);
        var register = new ARegister(host, Series);
        (await WaysInAsync(host)).ShouldBeEmpty();
        await register.TryIssueAsync("Người ba").ProblemAsync(422, "last-number-unknown");
        var hold = new
        {
            organisation = host.Cell,
            series = Series,
            reason = "Sắp ban hành",
        };
        await register.PostAsync("hold", hold).ProblemAsync(422, "last-number-unknown");
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        (await browser.GetAsync($"/papers?organisation={host.Cell}&series={Series}")).ShouldContain("state=last");
        await register.NoteAsync("0", "last").ProblemAsync(422, "invalid");

        await register.NoteAsync("2", "last").JsonAsync();

        (await register.IssueAsync("Người bốn")).ShouldBe($"03-{Series}");
        (await CaseNumbersAsync(host)).ShouldBe(["TB 2026/0001", "TB 2026/2002", "TB 2026/2003"]);
    }

    [Fact]
    public async Task A_set_aside_database_that_a_restore_has_used_is_not_taken_for_the_latest()
    {
        await WorkAroundABackupAsync();
        await RunAsync("set-aside");
        await RunAsync("restore", Backup);
        Backups.DeleteSqliteFiles(Database["Database:Sqlite"]!);

        (await RunAsync("restore", Backup)).ShouldContain("SIGN-IN IS CLOSED");

        await using var host = await AHostWith.StartAsync(Database);
        (await SignInStatusAsync(host, host.UserWith("clerk"), "demo")).ShouldBe(HttpStatusCode.Unauthorized);
    }

    /// <summary>As in go-back: the earlier program has restored its own format, without the key that the upgrade made.</summary>
    [Theory, InlineData("format-13"), InlineData("format-26")]
    public async Task Numbers_and_lock_outs_are_carried_into_an_earlier_format_which_stays(string format)
    {
        var file = Database["Database:Sqlite"]!;
        StoredDatabases.Unpack(format, StoredDatabases.Sqlite, file);
        await RunAsync("change-database-key", Key);
        await using (var later = new SqliteStore(file))
            await later.WriteAsync(
                [
                    new Statement("update accounts set enabled = false").With(),
                    new Statement(
                        "insert into papers (issuer, series, book, number, serial, code, step, paper_date, lapsed) values (1, 'KH/TU', 2027, '01-KH/TU', 1, '', '', '2027-01-04', false)"
                    ).With(),
                ],
                default
            );
        await RunAsync("set-aside");
        StoredDatabases.Unpack(format, StoredDatabases.Sqlite, file);
        await using var earlier = new SqliteStore(file);
        var version = await SchemaVersion.ReadAsync(earlier, default);

        (await RunAsync("carry-over")).ShouldContain("are reserved: 1.");

        (await earlier.AnyAsync(new Statement("select 1 from accounts where enabled").With())).ShouldBeFalse();
        (await earlier.AnyAsync(new Statement("select 1 from papers where number = '01-KH/TU'").With())).ShouldBeTrue();
        (await SchemaVersion.ReadAsync(earlier, default)).ShouldBe(version);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_later_second_factor_under_another_key_is_kept_or_ends_the_password(bool hasKey)
    {
        await PreparedDatabases.FillAsync(new Dictionary<string, string?>(Database) { ["Demo:Enabled"] = "true" });
        await RunAsync("backup", Backup);
        string user;
        await using (var before = await AHostWith.StartAsync(Database))
        {
            user = before.Secretary;
            var factor = new SecondFactor("JBSWY3DPEHPK3PXP", 0, []);
            await Get<AccountStore>(before).SaveAsync(await AccountAsync(before, user) with { SecondFactor = factor });
        }
        await RunAsync("change-database-key", Key);
        await RunAsync("set-aside");

        await RunAsync("restore", Backup, hasKey ? Key.Replace(":Key", ":OldKey") : "--Database:OldKey=");

        await using var restored = new SqliteStore(Database["Database:Sqlite"]!);
        var account = (await new AccountStore(restored).FindAsync(user)).ShouldNotBeNull();
        (account.SecondFactor?.Secret, account.PasswordHash is not null).ShouldBe(
            (hasKey ? "JBSWY3DPEHPK3PXP" : null, hasKey)
        );
    }

    [Fact]
    public async Task Every_table_with_a_credential_is_known_to_the_restore()
    {
        await using var store = new SqliteStore(folder.File("any.db"));
        await using var db = store.Open();
        string[] credentials = ["stamp", "token_hash", "password_hash", "public_key"];

        db.Model.GetEntityTypes()
            .Where(table => table.GetProperties().Any(column => credentials.Contains(column.GetColumnName())))
            .Select(table => table.GetTableName())
            .ShouldBe(["accounts", "calendar_feeds", "passkeys", "service_accounts", "sessions"], ignoreOrder: true);
    }

    private async Task CarryOverAsync()
    {
        var token = await WorkAroundABackupAsync();
        await RunAsync("set-aside");

        (await RunAsync("restore", Backup)).ShouldContain("are reserved: 1.");

        await using var host = await AHostWith.StartAsync(Database);
        using var phone = host.Factory.CreateClient();
        phone.DefaultRequestHeaders.Authorization = new("Bearer", token);
        (await phone.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        (await SignInStatusAsync(host, host.UserWith("clerk"), "demo")).ShouldBe(HttpStatusCode.Unauthorized);
        (await SignInStatusAsync(host, "quantri", "demo")).ShouldBe(HttpStatusCode.Unauthorized);
        (await SignInStatusAsync(host, "quantri", NewPassword)).ShouldBe(HttpStatusCode.OK);
        (await WaysInAsync(host)).ShouldBe(["passkey kept", "service kept", "calendar kept"], ignoreOrder: true);
        (await (await host.AsAsync(dismissed)).GetAsync("/api/me").JsonAsync()).Items("posts").ShouldBeEmpty();

        var register = new ARegister(host, Series);
        (await register.IssueAsync("Người ba")).ShouldBe($"03-{Series}");
        (await register.IssueAsync("Người hai", $"02-{Series}")).ShouldBe($"02-{Series}", "it is entered again");
        (await CaseNumbersAsync(host)).ShouldBe(["TB 2026/0001", "TB 2026/0003", "TB 2026/0004"]);
    }

    /// <summary>Issues a paper before the backup and one after it, and then takes away one access of each kind.</summary>
    /// <returns>a token from before the backup</returns>
    private async Task<string> WorkAroundABackupAsync()
    {
        await using var host = await AHostWith.StartAsync(Database);
        var register = new ARegister(host, Series);
        var store = Get<IDatabase>(host);
        var feeds = Get<CalendarFeedStore>(host);
        var secretary = await AccountAsync(host, host.Secretary);
        dismissed = host.UserWith("inspection-officer");
        var inspector = await AccountAsync(host, dismissed);
        var token = (await host.AsAsync(host.Secretary)).DefaultRequestHeaders.Authorization!.Parameter!;
        await register.IssueAsync("Người một");
        await store.WriteAsync([.. Adding("kept"), .. Adding("lost")]);
        await feeds.SetAsync(secretary.UserName, "kept");
        await feeds.SetAsync(inspector.UserName, "lost");

        await Get<Backups>(host).WriteAsync(Backup);

        await register.IssueAsync("Người hai");
        await feeds.RevokeAsync(inspector.Person);
        await store.WriteAsync([
            new Statement("delete from passkeys where id = 'lost'").With(),
            ServiceAccountStore.BuildRevokeCall("lost"),
            AccountStore.BuildSaveCall(await AccountAsync(host, host.UserWith("clerk")) with { Enabled = false }),
            new Statement("update positions set valid_to = $2:day where person = $1:int").With(
                inspector.Person,
                new DateOnly(2026, 1, 4)
            ),
        ]);
        var administrator = await host.AsAsync("quantri");
        await administrator
            .PostAsJsonAsync("/api/account/password", new { old = "demo", @new = NewPassword })
            .JsonAsync();
        return token;

        Call[] Adding(string id) =>
            [
                AddPasskey.With(id, secretary.UserName, secretary.Stamp),
                ServiceAccountStore.BuildAddCall(new(id, id, new(host.Cell), ["answer"], new(2099, 1, 1), false), id),
            ];
    }

    private static async Task<List<string>> WaysInAsync(AHost host)
    {
        List<string> ways = [];
        foreach (var id in (string[])["kept", "lost"])
        {
            if (await Get<IDatabase>(host).AnyAsync(WorkingPasskey.With(id)))
                ways.Add($"passkey {id}");
            if (await Get<ServiceAccountStore>(host).FindByTokenAsync(id) is not null)
                ways.Add($"service {id}");
            if (await Get<CalendarFeedStore>(host).OwnerAsync(id) is not null)
                ways.Add($"calendar {id}");
        }
        return ways;
    }

    private static Task<List<string>> CaseNumbersAsync(AHost host) =>
        Get<IDatabase>(host)
            .ListAsync(new Statement("select number from cases where number like 'TB %' order by 1").With(), row =>
                row.Text(0)
            );

    private static async Task<HttpStatusCode> SignInStatusAsync(AHost host, string userName, string password) =>
        (await host.Anonymous.PostAsJsonAsync("/api/sign-in", new { userName, password })).StatusCode;

    private static async Task<Account> AccountAsync(AHost host, string userName) =>
        (await Get<AccountStore>(host).FindAsync(userName)).ShouldNotBeNull();

    private static T Get<T>(AHost host)
        where T : notnull => host.Factory.Services.GetRequiredService<T>();

    private async Task<string> RunAsync(params string[] command)
    {
        var (code, said) = await InProcess.RunAsync([
            .. command,
            "--Demo:Enabled=true",
            .. Database.Select(setting => $"--{setting.Key}={setting.Value}"),
        ]);
        code.ShouldBe(0, said);
        return said;
    }
}
