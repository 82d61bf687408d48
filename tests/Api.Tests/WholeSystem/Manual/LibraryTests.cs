using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Manual;

/// <summary>Follows docs/developers/library.md in a folder outside the checkout.</summary>
[Trait("group", "slow")]
public sealed class LibraryTests
{
    [Fact]
    public async Task The_example_builds_from_the_package_and_finishes_a_case()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "developers", "library.md"));
        var commands = Blocks(page, "bash");
        using var folder = TemporaryFolder.OnDisk();
        var project = Directory.CreateDirectory(folder.File("Example")).FullName;
        var environment = new Dictionary<string, string?>
        {
            ["checkout"] = Repository.Root,
            ["program"] = Blocks(page, "csharp").Single(),
            // a package of the same number may be in the machine's cache, from before an uncommitted change
            ["NUGET_PACKAGES"] = folder.File("packages"),
            ["UseSharedCompilation"] = "false",
            ["MSBUILDDISABLENODEREUSE"] = "1",
        };
        // the engine is built already, and other tests are using it
        var creation = commands[0].Replace("dotnet pack", $"dotnet pack --no-build -c {Repository.Configuration}");

        var printed = await Bash.RunAsync(
            $"""
            {creation}
            echo "$program" >Program.cs
            {commands[1]}
            """,
            project,
            environment
        );

        printed.ShouldContain("open-dossier: cell-secretary");
        printed.TrimEnd().ShouldEndWith("Outcome: admitted");
    }

    private static string[] Blocks(string page, string language) =>
        [.. page.Split($"```{language}").Skip(1).Select(rest => rest.Split("```")[0])];
}
