using Procedures.Api.Storage;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>What the installer asks of the program.</summary>
[Trait("group", "slow")]
public sealed class UpgradeCommandTests(PostgresServer postgres) : IDisposable
{
    private const string Key = "the key of this test's database";
    private const string Mark = "mark";

    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task The_changes_name_what_differs_and_the_tasks_of_later_formats()
    {
        MachineTools.SkipWithout("jq");
        await Bash.RunAsync(
            $$"""
            cp -r '{{AppContext.BaseDirectory}}/workflows' .
            cd workflows
            mv badge medal
            echo >>admission/workflow.json
            jq '.rules |= (.[1:] | .[0].state = "other")' rules/cadres.json >edited
            mv edited rules/cadres.json
            """,
            folder.Path
        );

        var (code, output) = await InProcess.RunAsync("changes", folder.Path, "--format", "13");

        code.ShouldBe(0, output);
        output.ShouldContain($"data format: 13 → {DataFormat.Current}");
        output.ShouldContain("new (1): badge\n  sửa / changed (1): admission\n  bỏ / removed (1): medal\n");
        output.ShouldContain("new (1): cadres.ranks\n  sửa / changed (1): cadres.managed-above\n");
        output.ShouldContain("calendars: không đổi");
        output.ShouldContain("must be submitted again");
        output.ShouldNotContain("Older installations");
    }

    [Fact]
    public async Task The_changes_leave_out_reworded_English_but_name_reworded_Vietnamese()
    {
        await Bash.RunAsync(
            $"""
            cp -r '{AppContext.BaseDirectory}/workflows' .
            cd workflows
            sed -i -E 's/"(en|shortEn|oneEn|one)": "/&Earlier /g' rules/*.json mails/*.json calendars/*.json templates/*.json
            sed -i 's/"vi": "/&Cũ /' mails/digest.json
            """,
            folder.Path
        );

        var (code, output) = await InProcess.RunAsync("changes", folder.Path);

        code.ShouldBe(0, output);
        var changed = output.Split('\n').Where(line => line.Contains("sửa / changed", StringComparison.Ordinal));
        changed.ShouldHaveSingleItem().ShouldEndWith("changed (1): digest");
    }

    [Fact]
    public async Task A_folder_without_a_program_is_named()
    {
        var (code, output) = await InProcess.RunAsync("changes", folder.Path);

        code.ShouldBe(1);
        output.ShouldContain($"The folder {folder.File("workflows")} does not exist");
    }

    [Fact]
    public async Task A_SQLite_file_is_set_aside_and_only_the_right_key_restores_in_its_place()
    {
        await SetAsideAndRestoreAsync("Database:Sqlite", folder.File("office.db"));

        var aside = Directory.GetDirectories(folder.Path, "set_aside_*").ShouldHaveSingleItem();
        (await MarkInAsync("Database:Sqlite", Path.Combine(aside, "office.db"))).ShouldBe("after the backup");
    }

    [Fact, Trait("needs", "postgres")]
    public async Task PostgreSQL_tables_are_set_aside_and_only_the_right_key_restores_in_their_place()
    {
        var database = await postgres.NewDatabaseAsync();

        var output = await SetAsideAndRestoreAsync("Database:Postgres", database);

        var schema = output.Split(' ')[^1].TrimEnd('.', '\n');
        (await MarkInAsync("Database:Postgres", $"{database};Search Path={schema}")).ShouldBe("after the backup");
    }

    /// <returns>what set-aside has said</returns>
    private async Task<string> SetAsideAndRestoreAsync(string setting, string database)
    {
        var backup = folder.File("backup.db");
        await using (var office = Storage(setting, database, Key))
        {
            await office.GetRequiredService<IStore>().MigrateAsync();
            await office.GetRequiredService<DatabaseEncryption>().UnlockAsync(default);
            await office.GetRequiredService<IStore>().WriteAsync([SettingStore.BuildSetCall(Mark, "in the backup")]);
            await office.GetRequiredService<Backups>().WriteAsync(backup);
            await office.GetRequiredService<IStore>().WriteAsync([SettingStore.BuildSetCall(Mark, "after the backup")]);
        }

        var (code, output) = await InProcess.RunAsync("set-aside", $"--{setting}={database}");
        code.ShouldBe(0, output);

        foreach (var wrongKey in new[] { "", "the key of another database" })
        {
            var refusal = await Should.ThrowAsync<ConfigurationFaultException>(() => RestoreAsync(wrongKey));
            refusal.Message.ShouldContain("needs the Database:Key");
        }
        await RestoreAsync(Key);
        (await MarkInAsync(setting, database)).ShouldBe("in the backup");
        return output;

        async Task RestoreAsync(string key)
        {
            await using var office = Storage(setting, database, key);
            await office.GetRequiredService<Backups>().RestoreAsync(backup);
        }
    }

    private static async Task<string?> MarkInAsync(string setting, string database)
    {
        await using var office = Storage(setting, database, Key);
        return await office.GetRequiredService<SettingStore>().GetAsync(Mark);
    }

    private static ServiceProvider Storage(string setting, string database, string key)
    {
        var settings = new Dictionary<string, string?> { [setting] = database, ["Database:Key"] = key };
        var configuration = new ConfigurationBuilder().AddInMemoryCollection(settings).Build();
        return new ServiceCollection().AddStorage(configuration).BuildServiceProvider();
    }
}
