using Procedures.Api.Application;
using Procedures.Api.Application.Access;
using Procedures.Api.Host.Operation;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

/// <summary>How the first person gets into an empty installation.</summary>
public abstract class FirstAdministratorTests
{
    private protected abstract Task<Dictionary<string, string?>> DatabaseAsync();

    [Fact]
    public async Task An_empty_installation_gets_one_administrator_and_no_second()
    {
        await using var host = await StartAsync();
        var output = new StringWriter();
        var errors = new StringWriter();
        (
            await host.CreateAdministratorAsync(
                CommandLine.Read(["create-administrator", "--user-name", "Quantri", "--name", "Trần Thị Bình"]),
                output,
                errors
            )
        ).ShouldBe(0, errors.ToString());
        output.ToString().ShouldContain("quantri");
        (
            await host.CreateAdministratorAsync(
                CommandLine.Read(["create-administrator", "--user-name", "khac", "--name", "Người khác"]),
                output,
                errors
            )
        ).ShouldBe(1);
        errors.ToString().ShouldContain("Đã có người quản trị");
        errors.ToString().ShouldNotContain("password");

        var account = (await host.GetRequiredService<AccountStore>().FindAsync("quantri")).ShouldNotBeNull();
        (account.OneTime, account.Enabled, account.Name).ShouldBe((true, true, "Trần Thị Bình"));
        var directory = host.GetRequiredService<ReferenceDataCache>().Current.Directory;
        var post = directory.AllPostsOf(account.Person).ShouldHaveSingleItem();
        (post.Role, post.Organisation, directory.TypeAt(directory.Root, post.From)).ShouldBe(
            (Roles.Administrator, directory.Root, OrganisationTypes.Province)
        );
        (await host.GetRequiredService<UserStore>().AuditLogAsync())
            .Items.ShouldHaveSingleItem()
            .Act.ShouldBe("administrator-created");

        var password = output.ToString().Split(' ')[^1].Trim();
        PasswordHashes.Matches(account, password).ShouldBeTrue();
    }

    [Theory]
    [InlineData("create-administrator")]
    [InlineData("create-administrator --user-name quantri")]
    [InlineData("create-administrator --name --user-name")]
    public async Task Without_a_user_name_and_a_full_name_the_command_prints_its_usage(string line)
    {
        await using var host = await StartAsync();
        var errors = new StringWriter();
        (await host.CreateAdministratorAsync(CommandLine.Read(line.Split(' ')), TextWriter.Null, errors)).ShouldBe(2);
        errors.ToString().ShouldContain("--user-name");
    }

    [Fact]
    public async Task Concurrent_commands_create_only_one_administrator()
    {
        await using var host = await StartAsync();
        var codes = await Task.WhenAll(
            Enumerable
                .Range(0, 4)
                .Select(n =>
                    Task.Run(() =>
                        host.CreateAdministratorAsync(
                            CommandLine.Read([
                                "create-administrator",
                                "--user-name",
                                $"quantri{n}",
                                "--name",
                                "Trần Thị Bình",
                            ]),
                            TextWriter.Null,
                            TextWriter.Null
                        )
                    )
                )
        );
        codes.Count(code => code == 0).ShouldBe(1);
        (await host.GetRequiredService<UserStore>().AuditLogAsync()).Items.Length.ShouldBe(1);
    }

    private async Task<ServiceProvider> StartAsync()
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(await DatabaseAsync())
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Workflows"] = Repository.Workflows,
                    ["Clock:Start"] = "2026-01-05T08:00",
                }
            )
            .Build();
        var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton<IConfiguration>(configuration)
            .AddStorage(configuration)
            .AddApplicationServices(configuration);
        var provider = services.BuildServiceProvider();
        await provider.PrepareStorageAsync();
        return provider;
    }
}

[Trait("group", "slow")]
public sealed class SqliteFirstAdministratorTests : FirstAdministratorTests, IDisposable
{
    private readonly TemporaryFolder folder = new();

    private protected override Task<Dictionary<string, string?>> DatabaseAsync() =>
        Task.FromResult(new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("procedures.db") });

    public void Dispose() => folder.Dispose();
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresFirstAdministratorTests(PostgresServer server) : FirstAdministratorTests
{
    private protected override async Task<Dictionary<string, string?>> DatabaseAsync() =>
        new() { ["Database:Postgres"] = await server.NewDatabaseAsync() };
}
