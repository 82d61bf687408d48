using System.Text;
using System.Text.Json;
using Procedures.Api.Application.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>With Database:Key, a copy of the database shows no denouncer and no key, and the office loses nothing.</summary>
[Trait("group", "slow")]
public sealed class DatabaseKeyTests(PostgresServer postgres) : IDisposable
{
    private const string First = "the first key of this test's database";
    private const string Second = "the second key of this test's database";
    private const string BackupKey = "the key of the backups of this test";
    private const string Denouncer = "Vong Nguyet";
    private const string Inspector = "kiemtra.trungtam";
    private const string Letter = $"%PDF-1.7 {Denouncer}";

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public Task A_key_is_introduced_and_changed_on_SQLite() => IntroduceAndChangeAsync(Sqlite("office.db"));

    [Fact, Trait("needs", "postgres"), Trait("group", "stress")]
    public async Task A_key_is_introduced_and_changed_on_PostgreSQL() =>
        await IntroduceAndChangeAsync(new("Database:Postgres", await postgres.NewDatabaseAsync()));

    [Fact]
    public async Task A_new_installation_gets_its_own_key_and_is_encrypted_from_the_first_command()
    {
        await InProcess.RunAsync("make-keys", "--contentRoot", folder.Path);
        var key = new ConfigurationBuilder().AddJsonFile(folder.File("appsettings.json")).Build()["Database:Key"]!;

        var office = Sqlite("new.db");
        await office.RunAsync(key, "create-administrator", "--user-name", "quantri", "--name", "Trần Thị Bình");
        await office.ShouldNotStartAsync("", "Database:Key is missing");
        await office.ShouldNotStartAsync("short", "24 characters");
    }

    [Fact]
    public async Task A_backup_from_before_the_key_is_encrypted_when_it_is_restored_and_a_damaged_value_is_reported()
    {
        var backup = folder.File("backup.db");
        await PreparedDatabases.FillAsync(
            new Dictionary<string, string?> { ["Database:Sqlite"] = backup, ["Demo:Enabled"] = "true" }
        );
        var office = Sqlite("restored.db");
        await office.RunAsync(First, "restore", backup);
        await office.ShouldNotStartAsync("", "Database:Key is missing");

        await using (var store = new SqliteStore(office.Database))
        {
            var damage = new Statement("update case_events set payload = substr(payload, 1, 60) where rowid = 1");
            await store.WriteAsync([damage.With()], default);
        }
        var (code, output) = await office.TryAsync(First, "verify");
        code.ShouldBe(1);
        output.ShouldContain("its content cannot be read");
    }

    private async Task IntroduceAndChangeAsync(Installation office)
    {
        Work before;
        string tokenKey;
        await using (var host = await office.StartAsync(key: ""))
        {
            var order = new
            {
                procedures = (string[])["denunciation"],
                number = "12-QĐ/TU",
                date = "2026-01-02",
            };
            await host.DoAsync(TheRecords.Administrator, "/api/begin/switches", order);
            await host.Get<PersonNumbers>().LoadAsync();
            before = await WorkAsync(host, round: 0);
            tokenKey = (await host.Get<SettingStore>().GetAsync(SignInKeys.TokenKeySetting))!;
            (await host.Get<IDatabase>().ColumnsWithAsync(Denouncer)).ShouldBe(
                [
                    "case_events.payload",
                    "cases.state",
                    "drafts.data",
                    "sheet_drafts.data",
                    "file_parts.content",
                    "frozen_papers.content",
                    "sessions.id_token",
                    "signing_requests.content",
                    "signed_files.content",
                ],
                ignoreOrder: true
            );
        }

        await office.ShouldNotStartAsync(First, "run change-database-key");
        await office.RunAsync(First, "change-database-key");
        foreach (var file in Directory.GetFiles(folder.Path))
        {
            var bytes = await File.ReadAllTextAsync(file, Encoding.Latin1);
            string[] secrets = [Denouncer, tokenKey, "masterKey"];
            secrets.Where(bytes.Contains).ShouldBeEmpty(file);
        }

        Work after;
        await using (var host = await office.StartAsync(First))
        {
            after = await WorkAsync(host, round: 1);
            await ShouldShowScanNameAsync(host);
            await ShouldShowNothingAsync(host.Get<IDatabase>(), earlierKeys: 0);
            await ShouldConfirmNoGuessAsync(host.Get<IDatabase>(), after.Case);
        }

        await office.ShouldNotStartAsync(Second, "is not the key for this database");
        (await office.TryAsync(Second, "change-database-key")).Code.ShouldBe(1);
        await office.RunAsync(Second, "change-database-key", $"--Database:OldKey={First}");
        await office.ShouldNotStartAsync(First, "is not the key for this database");

        await office.RunAsync(Second, "test-copy", folder.File("copy.db"));
        await office.RunAsync("", "verify", folder.File("copy.db"));
        await office.RunAsync(Second, "backup", folder.File("backup.db"));
        await office.RunAsync(Second, "verify", folder.File("backup.db"));
        await using var last = await office.StartAsync(Second);
        await ShouldShowNothingAsync(last.Get<IDatabase>(), earlierKeys: 1);
        await ShouldStillHaveAsync(last, before);
        await ShouldStillHaveAsync(last, after);
    }

    private sealed record Work(CaseId Case, string Token, string File, string Session, string PhoneOwner, Phone Phone);

    /// <summary>Takes a denunciation, and writes the denouncer's name into every other kind of encrypted content.</summary>
    private static async Task<Work> WorkAsync(KeyedHost host, int round)
    {
        var inspector = await host.ApiClientAsync(Inspector);
        var account = await host.AccountAsync(Inspector);
        var accused = (await host.PlainMembersAsync(host.Cell))[round];
        var opening = new
        {
            procedure = "denunciation",
            organisation = host.Cell,
            subject = new { kind = "member", id = accused },
            data = new { },
        };
        var id = (await inspector.PostAsJsonAsync("/api/cases", opening).JsonAsync()).Text("id");
        await CompleteAsync(
            inspector,
            id,
            "accept",
            new
            {
                receivedOn = "2026-01-05",
                content = "Thu tiền của dân",
                keeper = account.Person.Value,
            }
        );
        await CompleteAsync(
            inspector,
            id,
            "done",
            new
            {
                fullName = Denouncer,
                address = "12 đường Kín",
                named = true,
                severalSigners = false,
                letterKeptAt = "Két số 3",
            }
        );

        var @case = new CaseId(Guid.Parse(id));
        var typed = JsonSerializer.SerializeToElement(Denouncer);
        await host.Get<TaskDraftStore>().SaveAsync(@case, 1, account.Person, typed);
        await host.Get<SheetDraftStore>().SaveAsync(account.Person, Sheet, typed, expectedVersion: null);
        await host.Get<FrozenPaperStore>()
            .AddAsync(new(@case, "notice", 0, false, Denouncer), host.Get<CaseClock>().Now, default);
        var draft = new SubmittedDraft
        {
            Name = new("Thông báo"),
            Subject = Denouncer,
            Papers = [],
            SubmittedBy = Inspector,
        };
        var request = new SigningRequest(
            id,
            new(@case, 1),
            new(host.Cell),
            account.Person,
            ApprovalState.Waiting,
            draft
        );
        await host.Get<IDatabase>().WriteAsync([host.Get<SigningStore>().BuildAddCall(request)]);
        await host.Get<SignedFileStore>().AddOriginalAsync(id, @case, Encoding.UTF8.GetBytes(Letter));
        var now = host.Get<CaseClock>().Now;
        var view = new SavedView($"view-{round}", account.Person, "Hồ sơ", new Dictionary<string, string>());
        await host.Get<SavedViewStore>().TryAddAsync(view, maxViews: 1, now, default);
        var brief = new WrittenMail(
            $"brief-{round}",
            MailKinds.Brief,
            new MorningMail(now.Day, [], 0, [], [], []),
            [],
            []
        );
        await host.Get<MorningStore>().WriteAsync(new(account.Person, Inspector) { Mails = { brief } }, now);
        var session = await host.Get<Sessions>()
            .BeginAsync(
                account,
                new(SessionKind.Provider, HasSecondFactor: false) { IdToken = Denouncer },
                new("", "")
            );
        using var scan = new ByteArrayContent(Encoding.UTF8.GetBytes(Letter));
        scan.Headers.ContentType = new("application/octet-stream");
        var file = await inspector.PostAsync("/api/files?name=don.pdf", scan).JsonAsync();

        var owner = TheRecords.SecretaryOf(19 + round);
        var phone = await Phone.SetUpAsync(await PortalSession.SignInAsync(host, owner), host.Now);
        return new(
            @case,
            inspector.DefaultRequestHeaders.Authorization!.Parameter!,
            file.Text("id"),
            session.Id,
            owner,
            phone
        );
    }

    private static SheetKey Sheet => SheetKey.Read("letters.4").ShouldNotBeNull();

    /// <summary>Sends the open step twice with one Idempotency-Key.</summary>
    private static async Task CompleteAsync(HttpClient client, string @case, string outcome, object data)
    {
        var id = (await client.GetAsync($"/api/cases/{@case}").JsonAsync()).Items("openWorkItems")[0].Text("id");
        var item = await client.GetAsync($"/api/work-items/{id}").JsonAsync();
        var dossier = item.Items("dossier").ToDictionary(line => line.Text("code"), _ => new { state = "checked" });
        for (var sent = 0; sent < 2; sent++)
        {
            using var body = JsonContent.Create(
                new
                {
                    version = item.Id("version"),
                    outcome,
                    data,
                    dossier,
                }
            );
            body.Headers.Add("Idempotency-Key", id);
            await client.PostAsync($"/api/work-items/{id}/complete", body).JsonAsync();
        }
    }

    private static async Task ShouldStillHaveAsync(KeyedHost host, Work work)
    {
        var inspector = host.ApiClientWith(work.Token);
        var person = (await host.AccountAsync(Inspector)).Person;
        (await inspector.GetStringAsync($"/api/cases/{work.Case}/content")).ShouldContain(Denouncer);
        (await inspector.GetStringAsync($"/api/files/{work.File}")).ShouldBe(Letter);
        (await host.Get<TaskDraftStore>().FindAsync(work.Case, 1, person))!.Data.GetString().ShouldBe(Denouncer);
        (await host.Get<SheetDraftStore>().FindAsync(person, Sheet))!.Data.GetString().ShouldBe(Denouncer);
        (await host.Get<SigningStore>().FindAsync($"{work.Case}"))!.Draft.Subject.ShouldBe(Denouncer);
        (await host.Get<SignedFileStore>().ContentAsync($"{work.Case}", SignedFileStore.Original)).ShouldBe(
            Encoding.UTF8.GetBytes(Letter)
        );
        (await host.Get<Sessions>().IdTokenAsync(work.Session)).ShouldBe(Denouncer);
        await host.ApiClientAsync(work.PhoneOwner, code: await work.Phone.CodeAsync(host.Now.AddSeconds(30)));
    }

    /// <summary>The name stands nowhere, and every listed value needs the newest data key.</summary>
    private static async Task ShouldShowNothingAsync(IDatabase database, int earlierKeys)
    {
        (await database.ColumnsWithAsync(Denouncer)).ShouldBeEmpty();
        var thief = new DataCipher { Keys = new DataKeys(database.Cipher.Keys.All[..earlierKeys]).WithNewKey() };
        foreach (var column in EncryptedColumn.ContentColumns)
        {
            var read = new Statement($"select {column.Name} from {column.Table} where {column.Filter}");
            var values = await database.ListAsync(read.With(), row => row.Value(0, column.Type));
            values.ShouldNotBeEmpty(column.Table);
            foreach (var value in values)
                Should.Throw<InvalidDataException>(
                    () => value is string text ? thief.Decrypt(text) : (object)thief.Decrypt((byte[])value),
                    column.Table
                );
        }
    }

    private static async Task ShouldShowScanNameAsync(KeyedHost host)
    {
        using var content = new MemoryStream("%PDF-1.7 scan"u8.ToArray());
        var upload = await host.Get<FileStore>().SaveAsync(content, "scan.pdf", by: new(1), maxSize: 100);
        var scan = upload.ShouldBeOfType<UploadResult.Saved>().File;
        var addPaper = new Statement(
            """
            insert into papers (issuer, series, book, number, serial, code, step, paper_date, lapsed, file)
            values (1, 'SCAN', 2026, '1', 1, '', '', $1:day, false, $2:text)
            """
        );
        var store = host.Get<IStore>();
        await store.WriteAsync([addPaper.With(new DateOnly(2026, 1, 5), scan.Id)], default);

        var line = await host.Get<PaperLineStore>().FindAsync(ReadScope.ForSystem, new(new(1), "SCAN", 2026), "1");

        (line?.Scan?.Name).ShouldBe("scan.pdf");
        await store.WriteAsync([new Statement("delete from papers where series = 'SCAN'").With()], default);
    }

    /// <summary>Guessing an entry's whole content must not reproduce its digest.</summary>
    private static async Task ShouldConfirmNoGuessAsync(IDatabase database, CaseId @case)
    {
        var read = new Statement($"select {Entries.Columns}, digest from case_events where case_id = $1", Column.Case);
        var entries = await database.ListAsync(read.With(@case), row =>
            (Entries.Read(row).Events, Digest: row.Bytes(8))
        );
        entries.ShouldNotBeEmpty();
        foreach (var (events, digest) in entries)
            EventChain.DigestOf(CaseJson.WriteUtf8(events)).ShouldNotBe(digest);
    }

    private Installation Sqlite(string name) => new("Database:Sqlite", folder.File(name));

    private sealed record Installation(string Setting, string Database)
    {
        public async Task<KeyedHost> StartAsync(string key)
        {
            var host = new KeyedHost(SettingsWith(key));
            await host.InitializeAsync();
            return host;
        }

        public Task<(int Code, string Said)> TryAsync(string key, params string[] command) =>
            InProcess.RunAsync([
                .. command,
                .. SettingsWith(key).Select(setting => $"--{setting.Key}={setting.Value}"),
            ]);

        public async Task RunAsync(string key, params string[] command)
        {
            var (code, output) = await TryAsync(key, command);
            code.ShouldBe(0, output);
        }

        public async Task ShouldNotStartAsync(string key, string sentence)
        {
            var (code, output) = await TryAsync(key, "--urls=http://127.0.0.1:0").WaitAsync(TimeSpan.FromMinutes(3));
            code.ShouldBe(1);
            output.ShouldContain(sentence);
        }

        private Dictionary<string, string?> SettingsWith(string key) =>
            new()
            {
                [Setting] = Database,
                ["Database:Key"] = key,
                ["Backup:Key"] = BackupKey,
            };
    }

    private sealed class KeyedHost(Dictionary<string, string?> settings) : AccountsHost
    {
        protected override IReadOnlyDictionary<string, string?> Settings => settings;

        public T Get<T>()
            where T : notnull => Factory.Services.GetRequiredService<T>();
    }
}
