using Procedures.Api.Host.Operation;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Tests.Operation;

public sealed class VersionTests
{
    [Fact]
    public void The_program_names_its_version_its_commit_and_its_data_format()
    {
        using var line = CommandLine.Read(["--version"]);

        line.Has(CommandList.Version).ShouldBeTrue();
        ProgramVersion
            .Describe()
            .ShouldMatch(
                $@"^Procedures \d+\.\d+\.([1-9]\d*, commit [0-9a-f]{{40}}|0, commit unknown), data format {DataFormat.Current}$"
            );
    }
}
