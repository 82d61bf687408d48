using System.Text.RegularExpressions;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Manual;

/// <summary>Runs the admission script of docs/reference/api.md exactly as it is printed.</summary>
[Trait("group", "slow")]
public sealed partial class AdmissionScriptTests
{
    [Fact]
    public async Task The_manuals_script_takes_an_applicant_to_full_membership_with_curl_alone()
    {
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Clock:Start"] = "2026-01-05T08:00" }
        );
        await app.Services.SwitchOffAllButAsync("recognition");

        await RunScriptAsync(app.Url);
        await FilesPage.PublishAndFinishAsync(app.Url);
    }

    /// <summary>Runs the script against a demo that nobody has worked with, on its first day.</summary>
    internal static async Task RunScriptAsync(string url)
    {
        MachineTools.SkipWithout("curl", "jq");
        var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "reference", "api.md"));
        var script = Journey().Match(page).Groups[1].Value;
        script.ShouldNotBeEmpty();

        var output = await Bash.RunAsync(script, environment: new Dictionary<string, string?> { ["base"] = url });

        output.ShouldContain("Đã kết nạp");
        output.ShouldContain("Cần 14/20 phiếu");
        output.ShouldContain("Đã công nhận chính thức");
        output.ShouldContain("\"state\": \"official\"");
        output.ShouldContain("\"joinDate\": \"2026-01-05\"");
        output.ShouldContain("\"officialDate\": \"2027-01-05\"");
    }

    [GeneratedRegex("## From application to full membership.*?```bash\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Journey();
}
