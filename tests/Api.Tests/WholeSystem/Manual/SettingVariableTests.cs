using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Manual;

public sealed class SettingVariableTests
{
    [Fact]
    public void The_tests_ignore_every_documented_setting_in_the_environment()
    {
        var rows = File.ReadLines(Path.Combine(Repository.Root, "docs", "reference", "settings.md"))
            // the keys of that section go under a prefix
            .TakeWhile(line => line != "## Webhooks")
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal));
        string[] variables = [.. rows.Select(row => row.Split('`')[1].Replace(":", "__"))];

        variables.ShouldContain("Backup__Key");
        variables.Where(variable => !CallersSettings.IsSetting(variable)).ShouldBeEmpty();
    }
}
