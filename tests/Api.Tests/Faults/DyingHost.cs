using Procedures.Tests;

namespace Procedures.Api.Tests.Faults;

/// <summary>The whole program in a process of its own, with the test's own reason to die in it.</summary>
internal static class DyingHost
{
    /// <param name="words">see <see cref="KillAtCommand.Words"/>: it dies by itself</param>
    /// <param name="answers">it works until then; else it is not waited for, and is never ready</param>
    public static async Task<AppProcess> StartAsync(
        IReadOnlyDictionary<string, string?> database,
        string? words = null,
        bool answers = false
    )
    {
        string Beside(string file) => Path.Combine(AppContext.BaseDirectory, file);
        return await AppProcess.StartAsync(
            await FaultHost.PreparedAsync(database),
            ready: words is null || answers ? "/health/ready" : "/api/never",
            program:
            [
                "exec",
                "--depsfile",
                Beside("Procedures.Api.Tests.deps.json"),
                "--runtimeconfig",
                Beside("Procedures.Api.Tests.runtimeconfig.json"),
                Beside("Procedures.Api.dll"),
            ],
            environment: new Dictionary<string, string?>
            {
                ["ASPNETCORE_HOSTINGSTARTUPASSEMBLIES"] = "Procedures.Api.Tests",
                [KillAtCommand.Words] = words,
            }
        );
    }

    public static HttpClient Client(this AppProcess app) =>
        new() { BaseAddress = new Uri(app.Url), Timeout = TimeSpan.FromSeconds(60) };
}
