using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Health;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Health checks at the server: the command "doctor", the warnings at startup, and recording that "verify" has checked
/// a backup.
/// </summary>
internal static class HealthCommands
{
    /// <returns>1 if a check is urgent</returns>
    public static async Task<int> PrintChecksAsync(this IServiceProvider services, TextWriter output)
    {
        var installationChecks = await services.GetRequiredService<Doctor>().CheckAsync();
        var senderChecks = await services.GetRequiredService<SenderDomainChecks>().RunAsync();
        HealthFinding[] checks = [.. installationChecks.Concat(senderChecks).OrderByDescending(check => check.Urgency)];
        var site = PublicAddress.Read(services.GetRequiredService<IConfiguration>())?.AbsoluteUri.TrimEnd('/');
        foreach (var check in checks)
        {
            await output.WriteLineAsync($"{MarkOf(check.Urgency), -5} {check.Id}: {check.State.Vi} / {check.State.En}");
            if (check.IsBad)
                await output.WriteLineAsync($"      {check.Remedy.Vi}\n      {check.Remedy.En}");
            if (check is { IsBad: true, Page: { } page })
                await output.WriteLineAsync($"      → {site}{page}");
        }
        return checks.Any(check => check.Urgency == Urgency.Now) ? 1 : 0;
    }

    /// <summary>
    /// Only warns, because an upgrade must not stop an installation that already runs with an unknown setting.
    /// </summary>
    public static void WarnOfUnknownSettings(this WebApplication app)
    {
        foreach (var (key, nearest) in KnownSettings.FindUnknown(app.Configuration))
            app.Logger.LogWarning(
                "The setting {Key} is unknown and has no effect. Did you mean {Nearest}?",
                key,
                nearest
            );
    }

    /// <summary>
    /// Records in the live database that a backup was verified. A machine without that database may verify backups too.
    /// </summary>
    public static async Task RecordVerifiedBackupAsync(this CommandLine line, TextWriter errors)
    {
        if (line.LiveSettings is not { } settings)
            return;
        var builder = WebApplication.CreateBuilder((line with { Settings = settings }).Options);
        await using var live = new ServiceCollection().AddStorage(builder.Configuration).BuildServiceProvider();
        try
        {
            await live.RequireStorageAsync();
            await live.GetRequiredService<HealthStore>().RecordAsync(HealthStore.Verification);
        }
        catch (Exception exception)
            when (exception is ConfigurationFaultException || DatabaseFaults.IsUnavailable(exception))
        {
            await errors.WriteBilingualAsync(
                "Máy này không nối được cơ sở dữ liệu đang dùng, nên lần kiểm tra này không được ghi lại. Nếu dữ liệu ở máy này, thêm --data THƯ-MỤC.",
                "This machine cannot reach the live database, so this verification was not recorded. If the data is on this machine, add --data FOLDER."
            );
        }
    }

    private static string MarkOf(Urgency urgency) =>
        urgency switch
        {
            Urgency.Now => "NOW",
            Urgency.ThisWeek => "SOON",
            Urgency.Fine => "ok",
        };
}
