using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Procedures.Api.Application;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Demo;
using Procedures.Api.Host.Timers;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Benchmarks.Approval;
using Procedures.Organisations;

namespace Procedures.Benchmarks;

/// <summary>The product's own storage and runner over a database, without the web around them.</summary>
internal sealed class Host : IAsyncDisposable
{
    /// <summary>A Monday morning; the case clock runs on from there.</summary>
    public const string Start = "2026-03-02T08:00";

    public static DemoProvince Province { get; } = DemoProvince.Full();

    private readonly ServiceProvider services;

    private Host(ServiceProvider services) => this.services = services;

    public CaseRunner Runner => Get<CaseRunner>();
    public IStore Store => Get<IStore>();
    public CaseClock Clock => Get<CaseClock>();
    public ReferenceData ReferenceData => Get<ReferenceDataCache>().Current;

    public T Get<T>()
        where T : notnull => services.GetRequiredService<T>();

    /// <param name="wrapStore">a store around the real one, to look at what it is given</param>
    /// <param name="settings">further settings</param>
    public static async Task<Host> StartAsync(
        Database database,
        Func<IStore, IStore>? wrapStore = null,
        IReadOnlyDictionary<string, string?>? settings = null
    )
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([
                new(database.Setting, database.Connection),
                new("Clock:Start", Start),
                .. settings ?? new Dictionary<string, string?>(),
            ])
            .Build();
        var collection = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddStorage(configuration)
            .AddApplicationServices(configuration)
            .AddJobs(configuration);
        if (wrapStore is not null)
        {
            var real = collection.Last(service => service.ServiceType == typeof(IStore));
            collection.AddSingleton(provider => wrapStore((IStore)real.ImplementationFactory!(provider)));
        }
        var host = new Host(collection.BuildServiceProvider());
        await host.services.PrepareStorageAsync();
        return host;
    }

    /// <summary>
    /// The organisations and posts of a whole province, and the approval procedure. By default, it seeds only members
    /// who hold a post.
    /// </summary>
    /// <param name="extraMembers">further members, who hold no post</param>
    public async Task SeedAsync(bool allMembers = false, IReadOnlyCollection<MemberRow>? extraMembers = null)
    {
        var province = Province;
        var holders = province.Positions.Select(position => position.Person).ToHashSet();
        var members = allMembers
            ? province.Members()
            : province.Members().Where(member => holders.Contains(member.Person)).Concat(extraMembers ?? []);
        await Get<BulkRegister>().WriteAsync(RegisterOf(province, () => members));
        await Get<DefinitionStore>().ImportAsync(await File.ReadAllTextAsync(ApprovalWork.File), publish: true);
    }

    /// <summary>The province's organisations, posts and accounts, with these members.</summary>
    public static RegisterSeed RegisterOf(DemoProvince province, Func<IEnumerable<MemberRow>> members)
    {
        var password = PasswordHashes.Hash(DemoMode.Password);
        var accounts = province.Accounts.Select(account => new AccountSeed(
            account.UserName,
            password,
            account.Person,
            account.Email
        ));
        return new(
            province.Organisations,
            province.Positions,
            province.Absences,
            province.BodyMembers,
            members,
            [.. accounts],
            DemoProvince.Start
        );
    }

    public ValueTask DisposeAsync() => services.DisposeAsync();
}
