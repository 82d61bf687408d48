using System.Reflection;
using System.Runtime.CompilerServices;
using Mono.Cecil;
using NetArchTest.Rules;
using Procedures.Api.Application;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Portal;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;

namespace Procedures.Api.Tests.WholeSystem.Architecture;

/// <summary>Rules between layers that project references cannot enforce.</summary>
public sealed class LayerTests
{
    private static readonly Assembly StorageLayer = typeof(IDatabase).Assembly;
    private static readonly Assembly ApplicationLayer = typeof(ApplicationRegistration).Assembly;
    private static readonly Assembly PortalLayer = typeof(PortalPage).Assembly;
    private static readonly Assembly HostLayer = typeof(Program).Assembly;

    [Fact]
    public void Every_edit_of_the_register_has_a_sentence_in_the_audit_log() =>
        typeof(RegisterAct)
            .Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(RegisterAct)) && !type.IsAbstract)
            .Select(type => ((RegisterAct)RuntimeHelpers.GetUninitializedObject(type)).Name)
            .ShouldBeSubsetOf(AuditActs.All.Select(act => act.Code));

    [Fact]
    public void Only_storage_can_write_SQL()
    {
        new[]
        {
            typeof(IStore),
            typeof(Statement),
            typeof(ManyStatement),
            typeof(Row),
            typeof(ProceduresDb),
        }.ShouldAllBe(type => !type.IsVisible);
        new[] { typeof(Call), typeof(Query) }.SelectMany(type => type.GetConstructors()).ShouldBeEmpty();
        var friends = StorageLayer.GetCustomAttributes<System.Runtime.CompilerServices.InternalsVisibleToAttribute>();
        friends
            .Select(friend => friend.AssemblyName)
            .ShouldBe(
                ["Procedures.Api.Tests", "Procedures.Journeys", "Procedures.Benchmarks", "Procedures.Migrate"],
                ignoreOrder: true
            );
    }

    [Fact]
    public void Pages_and_commands_use_no_database_library()
    {
        string[] libraries = ["Microsoft.EntityFrameworkCore", "Microsoft.Data.Sqlite", "Npgsql", "System.Data"];
        Referenced(libraries, PortalLayer).ShouldBeEmpty();
        Referenced(libraries, ApplicationLayer).ShouldBeEmpty();
        Referenced(libraries, StorageLayer).ShouldNotBeEmpty();
    }

    [Fact]
    public void A_page_asks_the_application_and_never_a_store()
    {
        var services = StorageLayer.GetExportedTypes().Where(IsService).Except([typeof(CaseClock)]);
        string[] names = [.. services.Select(type => type.FullName!)];
        Referenced(names, PortalLayer).ShouldBeEmpty();
        Referenced(names, ApplicationLayer).ShouldNotBeEmpty();
    }

    [Fact]
    public void An_endpoint_asks_the_application_and_never_a_store()
    {
        var stores = StorageLayer
            .GetExportedTypes()
            .Where(type => type.Name.EndsWith("Store", StringComparison.Ordinal));
        string[] names =
        [
            .. stores.Append(typeof(IDatabase)).Append(typeof(CaseRunner)).Select(type => type.FullName!),
        ];
        var endpoints = Types.InAssembly(HostLayer).That().ResideInNamespaceMatching(@"\.(Endpoints|Elsa)\b");
        endpoints.GetTypes().ShouldNotBeEmpty();
        UsersOf(names, endpoints.ShouldNot()).ShouldBeEmpty();
        // jobs and operators' commands do use stores
        Referenced(names, HostLayer).ShouldNotBeEmpty();
    }

    [Fact]
    public void Only_the_rollout_commands_use_the_store_of_first_days()
    {
        var users = UsersOf([typeof(FirstDayStore).FullName!], Types.InAssembly(ApplicationLayer).ShouldNot());

        users.ShouldNotBeEmpty();
        users.ShouldAllBe(user => user.Contains(nameof(RolloutCommands)));
    }

    [Fact]
    public void No_method_takes_the_language_as_a_flag()
    {
        const BindingFlags Any =
            BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance;
        Assembly[] layers = [typeof(Text).Assembly, StorageLayer, ApplicationLayer, PortalLayer, HostLayer];

        var flags = layers
            .SelectMany(layer => layer.GetTypes())
            .SelectMany(type => type.GetMethods(Any))
            .SelectMany(method => method.GetParameters())
            .Where(parameter => parameter.ParameterType == typeof(bool) && parameter.Name is "english" or "en");

        flags.Select(flag => flag.Member.Name).ShouldBeEmpty();
    }

    /// <summary>Records, constants and exceptions are values, which every layer may name.</summary>
    private static bool IsService(Type type)
    {
        var isRecord = type.GetMethod("<Clone>$") is not null;
        var isStatic = type is { IsAbstract: true, IsSealed: true };
        if (isStatic)
            return type.Name.EndsWith("Store", StringComparison.Ordinal);
        return !type.IsValueType && !isRecord && !typeof(Exception).IsAssignableFrom(type);
    }

    /// <summary>The types of other assemblies that a layer mentions anywhere, if they have one of these names or lie below it.</summary>
    private static string[] Referenced(string[] names, Assembly layer)
    {
        using var module = ModuleDefinition.ReadModule(layer.Location);
        var types = module.GetTypeReferences().Select(type => type.FullName.Replace('/', '+'));
        return
        [
            .. types.Where(type =>
                names.Any(name => type == name || type.StartsWith($"{name}.", StringComparison.Ordinal))
            ),
        ];
    }

    private static string[] UsersOf(string[] names, Condition types)
    {
        var result = types.HaveDependencyOnAny(names).GetResult();
        return [.. result.FailingTypes.Select(type => $"{type.FullName}: {type.Explanation}")];
    }
}
