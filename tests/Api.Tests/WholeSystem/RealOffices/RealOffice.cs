using Microsoft.Data.Sqlite;
using Procedures.Api.Storage.Cases.History;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>
/// An installation without demo mode, as <see cref="OfficeSetup"/> leaves it. It is made once a run, and each test gets a copy.
/// </summary>
internal static class RealOffice
{
    /// <summary>Every official has chosen this one.</summary>
    public const string Password = "hoa sen nở bên hồ";

    public static readonly DateOnly FirstDay = new(2027, 1, 5);

    private static readonly TemporaryFolder Folder = new();
    private static readonly Lazy<Task<string>> Original = new(() =>
        Task.Run(() => MakeAsync("office.db", OfficeSetup.RunAsync))
    );

    static RealOffice() => AppDomain.CurrentDomain.ProcessExit += (_, _) => Folder.Dispose();

    /// <summary>The path of one of the lists beside this class.</summary>
    public static string PathOf(string list) =>
        Path.Combine(Repository.Root, "tests", "Api.Tests", "WholeSystem", "RealOffices", list);

    /// <summary>The cells of a list with tabs, without its comments.</summary>
    public static IEnumerable<string[]> RowsOf(string list) =>
        File.ReadLines(PathOf(list)).Where(line => line is [not '#', ..]).Select(line => line.Split('\t'));

    public static Dictionary<string, string?> Settings(string database) =>
        new()
        {
            ["Demo:Enabled"] = "false",
            ["Clock:Start"] = "",
            ["Database:Sqlite"] = database,
            ["Database:Key"] = "a key that only the tests use for a real office",
            ["Backup:Key"] = "a key that only the tests use for backups",
        };

    /// <summary>No setting moves the clock outside a demo. So the tests bring their own, and take the scheduler away.</summary>
    public static void UseMovableClock(IServiceCollection services)
    {
        var earlyMorning = Instant.StartOf(FirstDay) + TimeSpan.FromHours(7);
        services.AddSingleton(provider => new CaseClock(provider.GetRequiredService<TimeProvider>(), earlyMorning));
        services.RemoveBackgroundWork();
        var schedulers = services.Where(service =>
            service.ServiceType == typeof(IHostedService) && service.ImplementationType?.Namespace == nameof(Quartz)
        );
        foreach (var scheduler in schedulers.ToArray())
            services.Remove(scheduler);
    }

    public static async Task CopyToAsync(string file) => File.Copy(await Original.Value, file, overwrite: true);

    /// <summary>Sets an empty installation up, and returns the file of its database.</summary>
    public static async Task<string> MakeAsync(string name, Func<ProgramFactory, Task> setUp)
    {
        var file = Folder.File(name);
        await using (var program = new ProgramFactory(Settings(file), UseMovableClock))
            await setUp(program);

        // a copy takes the file alone: nothing may be left in its log
        await using var database = new SqliteConnection($"Data Source={file};Pooling=false");
        await database.OpenAsync();
        await using var checkpoint = new SqliteCommand("pragma wal_checkpoint(truncate)", database);
        await checkpoint.ExecuteNonQueryAsync();
        return file;
    }
}
