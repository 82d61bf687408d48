using System.Data.Common;
using System.Security.Cryptography;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;

namespace Procedures.Api.Host.Operation;

/// <summary>The commands that the installer needs. They build no host, so they also work with settings that the host refuses.</summary>
internal static class UpgradeCommands
{
    private const int KeyBytes = 32;

    public static bool CanRun(CommandLine line) =>
        line.Command
            is CommandList.Changes
                or CommandList.SetAside
                or CommandList.CarryOver
                or CommandList.MakeKeys
                or CommandList.SetAddress
                or CommandList.CheckEncryption;

    public static Task<int> RunAsync(CommandLine line, WebApplicationBuilder host, TextWriter output)
    {
        var configuration = host.Configuration;
        var folder = host.Environment.ContentRootPath;
        return line.Command switch
        {
            CommandList.SetAside => SetAsideAsync(configuration, output),
            CommandList.CarryOver => CarryOverAsync(line, configuration, output),
            CommandList.MakeKeys => MakeKeysAsync(configuration, new(folder), output),
            CommandList.SetAddress => new AddressCommand(line, configuration, new(folder), output).RunAsync(),
            CommandList.CheckEncryption => CheckEncryptionAsync(configuration),
            _ => PrintChangesAsync(line, configuration, output),
        };
    }

    private static async Task<int> MakeKeysAsync(
        ConfigurationManager configuration,
        SettingsFile settings,
        TextWriter output
    )
    {
        string[] names = ["Database:Key", "Backup:Key"];
        var newKeys = names
            .Where(name => string.IsNullOrEmpty(configuration[name]))
            .ToDictionary(name => name, _ => Convert.ToBase64String(RandomNumberGenerator.GetBytes(KeyBytes)));
        if (newKeys.Count == 0)
            return 0;
        foreach (var (name, key) in newKeys)
            settings.Set(name, key);
        settings.Save();
        foreach (var (name, key) in newKeys)
            await output.WriteLineAsync($"  {name} {key}");
        await output.WriteBilingualAsync(
            "Đề nghị chép lại các khóa này và cất ở nơi khác; mất khóa là mất dữ liệu.",
            "Write these keys down and keep them elsewhere; without them the data is lost."
        );
        return 0;
    }

    /// <summary>
    /// Throws if a missing encryption would stop the host from starting. Other database errors are ignored here, and
    /// left to the backup that follows.
    /// </summary>
    private static async Task<int> CheckEncryptionAsync(ConfigurationManager configuration)
    {
        Telemetry.RefusePlainText(configuration);
        if (configuration["Database:Postgres"] is not { Length: > 0 } connection)
            return 0;
        PostgresSettings.WithEncryption(connection);
        try
        {
            await using var storage = new ServiceCollection().AddStorage(configuration).BuildServiceProvider();
            await storage.RequireStorageAsync();
            return 0;
        }
        catch (Exception fault) when (!StartFaults.IsWithoutTls(fault) && StartFaults.MessageOf(fault) is not null)
        {
            return 0;
        }
    }

    private static async Task<int> CarryOverAsync(
        CommandLine line,
        ConfigurationManager configuration,
        TextWriter output
    )
    {
        if (line.ValueOf(CommandList.LaterSettings) is { } file)
        {
            using var later = new ConfigurationManager();
            later.AddJsonFile(Path.GetFullPath(file));
            configuration["Database:OldKey"] = later["Database:Key"];
        }
        await using var storage = new ServiceCollection().AddStorage(configuration).BuildServiceProvider();
        await storage.RequireStorageAsync();
        var outcome = await storage.GetRequiredService<Restoration>().CarryOverAsync();
        var report = outcome.IsComplete ? RestoreReport.Describe(outcome) : RestoreReport.NothingToCarryOver;
        await output.WriteBilingualAsync(report.Vi, report.En);
        return outcome.IsComplete ? 0 : 1;
    }

    private static async Task<int> PrintChangesAsync(
        CommandLine line,
        ConfigurationManager configuration,
        TextWriter output
    )
    {
        var changes = new ShippedChanges(WorkflowsOf(line.File!), WorkflowsOf(AppContext.BaseDirectory));
        var forecast = await ForecastAsync(configuration);
        await output.WriteLineAsync(
            UpgradeReport.Write(changes, forecast, configuration.GetValue<int?>("format"), configuration)
        );
        return 0;
    }

    private static async Task<UpgradeForecast?> ForecastAsync(IConfiguration configuration)
    {
        try
        {
            await using var storage = new ServiceCollection().AddStorage(configuration).BuildServiceProvider();
            await storage.RequireStorageAsync();
            var today = Instant.From(storage.GetRequiredService<TimeProvider>().GetUtcNow()).Day;
            return await storage.GetRequiredService<UpgradeForecasts>().MakeAsync(today);
        }
        catch (Exception fault)
            when (fault is DbException or ConfigurationFaultException || DatabaseFaults.IsUnavailable(fault))
        {
            return null;
        }
    }

    private static async Task<int> SetAsideAsync(IConfiguration configuration, TextWriter output)
    {
        await using var storage = new ServiceCollection()
            .AddStorage(configuration)
            .AddSingleton<DatabaseArchiver>()
            .BuildServiceProvider();
        var place = await storage.GetRequiredService<DatabaseArchiver>().RunAsync();
        await output.WriteBilingualAsync(place.Vi, place.En);
        return 0;
    }

    private static string WorkflowsOf(string programFolder)
    {
        var folder = Path.Combine(programFolder, "workflows");
        return Directory.Exists(folder)
            ? folder
            : throw new ConfigurationFaultException(
                $"Không có thư mục {folder}. Đề nghị ghi thư mục của chương trình trước, như /opt/procedures.previous.",
                $"The folder {folder} does not exist. Specify the earlier version's folder, such as /opt/procedures.previous."
            );
    }
}
