using Procedures.Api.Host.Operation;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

public sealed class VersionTests
{
    [Fact]
    public void The_program_names_its_version_its_commit_and_the_format_of_the_newest_fixture()
    {
        var fixtures = Directory.GetDirectories(Path.Combine(Repository.Root, "tests", "Fixtures"), "format-*");
        using var line = CommandLine.Read(["--version"]);

        line.Has(CommandList.Version).ShouldBeTrue();
        ProgramVersion
            .Describe()
            .ShouldMatch(
                $@"^Procedures \d+\.\d+\.([1-9]\d*, commit [0-9a-f]{{40}}|0, commit unknown), data format {fixtures.Length}$"
            );
    }
}
