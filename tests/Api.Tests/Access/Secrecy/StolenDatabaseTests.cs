using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Register;
using Procedures.Api.Tests.Register.Imports;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <summary>With Database:Key, no row ties a person to a restricted case, a sanction or an ethnic origin, and the office loses nothing.</summary>
[Trait("group", "slow")]
public sealed class StolenDatabaseTests(PostgresServer postgres) : IAsyncLifetime
{
    private const string First = "the first key of this test's database";
    private const string Second = "the second key of this test's database";
    private const string BackupSecret = "the key of the backups of this test";
    private const string Discipline = "member-discipline";

    /// <summary>A member has one open case of it at most. It is restricted until its decision.</summary>
    private const string Leaving = "leaving";
    private const string Ethnicity = "Dân tộc Mẫu";
    private const string Religion = "Tôn giáo Mẫu";

    private readonly TemporaryFolder folder = new();
    private readonly WalkedOffice office = new();
    private readonly List<(MemberRecord Subject, CaseState Case)> cases = [];
    private readonly List<MemberRecord> expelled = [];
    private Queue<MemberRecord> members = [];
    private StartingPoint ground = null!;

    private IServiceProvider Services => office.Factory.Services;
    private IStore Store => Services.GetRequiredService<IStore>();

    public async ValueTask InitializeAsync()
    {
        await office.InitializeAsync();
        var procedure = new ShippedProcedure(Discipline, office.Reference);
        ground = procedure.Demo;
        await office.BeginAsync(ground, procedure.Definition);
        var register = ground.Seed.Members().Select(row => row.Record).ToArray();
        members = new(
            register
                .Where(member => member.Cell == DemoProvince.MainCell && member.State == MemberStates.Official)
                .Where(member => ground.Seed.Positions.All(post => post.Person != member.Id))
                .Where(member => register.All(other => other.Id == member.Id || other.Name != member.Name))
                .DistinctBy(member => member.Id)
                .Reverse()
        );
    }

    public async ValueTask DisposeAsync()
    {
        await office.DisposeAsync();
        folder.Dispose();
    }

    [Fact]
    public async Task No_row_tells_who_was_sanctioned_or_whom_a_restricted_case_is_about()
    {
        await WorkAsync();
        (await TiesAsync(Services)).ShouldContain("records", "without a key, the search finds the sanction");
        await ShouldListExpelledAsync(Services);

        await Encryption(First).ChangeKeyAsync();
        await ShouldHideAndServeAsync(Services);

        await WorkAsync();
        await ProcessAsync("denunciation", members.Dequeue());
        await ShouldOpenUpAsync();
        await ShouldHideAndServeAsync(Services);

        await UpgradeAsync(Store, First);
        await ShouldHideAndServeAsync(Services);

        await Encryption(Second, oldKey: First).ChangeKeyAsync();
        await ShouldHideAndServeAsync(Services);
        await ShouldLeaveNoTieInTestCopyAsync();
    }

    [Fact, Trait("needs", "postgres"), Trait("group", "stress")]
    public async Task No_row_reveals_a_sanction_on_PostgreSQL_after_a_restore_an_upgrade_and_a_new_key()
    {
        await WorkAsync();
        var backup = folder.File("backup.db");
        await BackupsWith(key: "").WriteAsync(backup);
        var connection = await postgres.NewDatabaseAsync();
        var (code, output) = await InProcess.RunAsync([
            "restore",
            backup,
            $"--Database:Postgres={connection}",
            $"--Database:Key={First}",
            $"--Backup:Key={BackupSecret}",
        ]);
        code.ShouldBe(0, output);

        var settings = new Dictionary<string, string?> { ["Database:Postgres"] = connection, ["Database:Key"] = First };
        await using var restored = await Installation.StartAsync(settings);
        restored.Get<CaseClock>().Backdate(Services.GetRequiredService<CaseClock>().Now);
        await UpgradeAsync(restored.Store, First);
        await new DatabaseEncryption(restored.Store, new(Keys(Second, oldKey: First))).ChangeKeyAsync();

        await ShouldHideAndServeAsync(restored.Get<IServiceProvider>());
    }

    /// <summary>Expels one member by a case, leaves a case about another open, and corrects and expels a third by hand.</summary>
    private async Task WorkAsync()
    {
        // the main path ends in the heaviest sanction
        expelled.Add(members.Dequeue());
        await ProcessAsync(Discipline, expelled[^1]);
        await ProcessAsync(Leaving, members.Dequeue(), isEnough: @case => @case.Version > 1);

        var member = members.Dequeue();
        var officer = ground.Seed.Positions.First(post => post.Role == Roles.ProvincialOrganisationOfficer).Person;
        using var client = await office.AsAsync(StartingPoint.UserName(officer));
        var correction = new
        {
            ethnicity = Ethnicity,
            religion = Religion,
            reason = "Ghi nhầm",
        };
        await client.PostAsJsonAsync($"/api/members/{member.Id}/correct", correction).JsonAsync();
        var today = $"{office.Today:O}";
        var end = new
        {
            state = MemberStates.Expelled,
            from = today,
            paperNumber = "7-QĐ/ĐU",
            paperDate = today,
        };
        await client.PostAsJsonAsync($"/api/members/{member.Id}/end", end).JsonAsync();
        expelled.Add(member);
    }

    private async Task ProcessAsync(string procedure, MemberRecord subject, Func<CaseState, bool>? isEnough = null)
    {
        var log = new WalkLog();
        var walker = new Walker(office, log);
        var definition = office.Reference.Definitions.LatestEvenIfOff(procedure)!;
        var id = (await walker.StartAsync(definition, ground with { Member = subject.Id })).ShouldNotBeNull();
        (await walker.ProcessAsync(id, isEnough)).ShouldBeTrue(string.Join('\n', log.Faults));
        cases.Add((subject, (await office.ReadAsync(id)).State));
    }

    /// <summary>A case that is no longer restricted names its subject. It must keep no alias, or that would identify the subject elsewhere.</summary>
    private async Task ShouldOpenUpAsync()
    {
        var opened = cases.Last(about => about.Case.Procedure == Leaving);
        cases.Remove(opened);

        (await new Walker(office, new WalkLog()).ProcessAsync(opened.Case.Id)).ShouldBeTrue();

        var named = new Statement(
            """
            select subject_person from cases where id = $1:case
            union select person from circle where case_id = $1 and (person < 0 or person = $2:int)
            """
        );
        var people = await Store.ListAsync(named.With(opened.Case.Id, opened.Subject.Id), row => row.Person(0));
        people.ShouldBe([opened.Subject.Id]);
    }

    /// <summary>Makes the database one that an earlier release has encrypted, and starts on it.</summary>
    private static async Task UpgradeAsync(IStore store, string key)
    {
        var forget = new Statement($"delete from settings where name = '{DatabaseEncryption.PersonalSetting}'");
        await store.RunAsync(
            async transaction =>
            {
                await transaction.TakeNumbersAsync("test", 0, 0);
                foreach (var column in PersonalColumns.All)
                    await column.RewriteAsync(transaction, store.Cipher, to: new DataCipher());
                await transaction.CommitAsync([forget.With()]);
                return true;
            },
            alone: true
        );
        await new DatabaseEncryption(store, new(Keys(key))).UnlockAsync(default);
    }

    private async Task<string[]> TiesAsync(IServiceProvider services)
    {
        var stolen = await StolenRows.OfAsync(services.GetRequiredService<IDatabase>());
        string[] sensitive =
        [
            RecordKinds.Sanction,
            MemberStates.Expelled,
            "khai trừ",
            "ethnicity",
            Ethnicity,
            Religion,
        ];
        var ofCases = cases.SelectMany(about =>
            stolen.Tying(about.Subject, [$"{about.Case.Id}", about.Case.Number, .. sensitive])
        );
        return [.. ofCases.Union(expelled.SelectMany(member => stolen.Tying(member, sensitive)))];
    }

    private async Task ShouldHideAndServeAsync(IServiceProvider services)
    {
        (await TiesAsync(services)).ShouldBeEmpty();
        (await services.GetRequiredService<Verification>().RunAsync()).Faults.ShouldBeEmpty();

        foreach (var (subject, @case) in cases)
        {
            await ShouldFindAsync(services, subject, @case);
            await ShouldKnowAsync(services, subject, @case);
        }
        await ShouldListExpelledAsync(services);
    }

    private async Task ShouldListExpelledAsync(IServiceProvider services)
    {
        var filter = new MemberFilter(DemoProvince.MainCell, State: MemberStates.Expelled);
        var register = services.GetRequiredService<MemberStore>();
        var listed = (await register.ListAsync(ReadScope.ForSystem, filter)).Items;
        listed.Select(row => row.Person).ShouldBe(expelled.Select(member => member.Id), ignoreOrder: true);
        listed.ShouldAllBe(row => row.State == MemberStates.Expelled);
    }

    private static async Task ShouldFindAsync(IServiceProvider services, MemberRecord subject, CaseState @case)
    {
        CaseFilter[] filters =
        [
            new(Subject: subject.Id),
            new(Query: subject.Name),
            new(Query: @case.Number),
            new() { Search = new() { Words = subject.Name } },
            new() { Search = new() { Subjects = [subject.Id] } },
        ];
        foreach (var filter in filters)
        {
            var found = await services.GetRequiredService<CaseStore>().ListAsync(ReadScope.ForSystem, filter);
            var row = found.Items.Where(row => row.Id == @case.Id).ShouldHaveSingleItem($"{filter}");
            (row.SubjectName, row.SubjectPerson).ShouldBe((subject.Name, subject.Id));
        }
    }

    /// <summary>The engine still learns of a sanction and of an open case, and only the key leads to that case.</summary>
    private async Task ShouldKnowAsync(IServiceProvider services, MemberRecord subject, CaseState @case)
    {
        var database = services.GetRequiredService<IDatabase>();
        var now = services.GetRequiredService<CaseClock>().Now;
        var facts = new FactLoader(queries => database.ReadAsync(default, queries), now);
        var sanctions = await services.GetRequiredService<SanctionStore>().ListForPersonAsync(subject.Id);
        sanctions
            .Any(noted => Sanctions.GradeOf(noted.Record) != "")
            .ShouldBe(@case is { IsClosed: true, Procedure: Discipline });
        (await facts.LoadAsync(new UnderReviewFact(subject.Id, default))).ShouldBe(!@case.IsClosed);
        var store = services.GetRequiredService<IStore>();
        var blocksEdits = await store.RunAsync(transaction =>
            RegisterEditStore.IsUnderReviewAsync(transaction, subject.Id)
        );
        blocksEdits.ShouldBe(!@case.IsClosed);

        var key = SubjectKeys.Create(@case.Subject, Services.GetRequiredService<SettingStore>().SubjectKey);
        var isKeptSingle = await database.AnyAsync(StepStatements.BuildReadOpenSubjectCall(@case.Procedure, key));
        isKeptSingle.ShouldBe(@case is { IsClosed: false, Procedure: Leaving });
        var inOtherProcedure = new Statement("select 1 from open_subjects where subject_key = $1:bytes");
        (await database.AnyAsync(inOtherProcedure.With(Concealed.SubjectKey("transfer", key)))).ShouldBeFalse();
    }

    private async Task ShouldLeaveNoTieInTestCopyAsync()
    {
        var file = folder.File("copy.db");
        var configuration = Keys(Second);
        configuration["Backup:Key"] = "";
        await new Backups(Store, new(configuration), new(configuration), new()).WriteAsync(file, forTests: true);

        await using var copy = new SqliteStore(file);
        var rows = await StolenRows.OfAsync(copy);
        foreach (var (subject, @case) in cases)
            rows.Tying(subject, $"{@case.Id}", RecordKinds.Sanction).ShouldBeEmpty();
        rows.Tying(expelled[0], MemberStates.Expelled).ShouldBeEmpty();
        rows.Tying(expelled[0], "ethnicity").ShouldContain("member_rows", "the copy opens without a key");
    }

    private Backups BackupsWith(string key) => new(Store, new(Keys(key)), new(Keys(key)), new());

    private DatabaseEncryption Encryption(string key, string? oldKey = null) => new(Store, new(Keys(key, oldKey)));

    private static IConfigurationRoot Keys(string key, string? oldKey = null) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Database:Key"] = key,
                    ["Database:OldKey"] = oldKey,
                    ["Backup:Key"] = BackupSecret,
                }
            )
            .Build();
}
