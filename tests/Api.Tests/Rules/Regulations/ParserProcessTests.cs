using System.Diagnostics;
using Procedures.Api.OfficeFiles.Isolation;
using Procedures.Api.OfficeFiles.Texts;
using static Procedures.Api.Tests.Rules.Regulations.MadeFiles;

namespace Procedures.Api.Tests.Rules.Regulations;

[Trait("group", "slow")]
public sealed class ParserProcessTests
{
    private static readonly TextJob Long = new(Word(Repeat(Paragraph(Sentences), 15_000)), IsPdf: false);

    [Fact]
    public async Task A_file_is_read_within_the_limits_and_cannot_be_read_beyond_either()
    {
        var usual = ParserLimits.Default;

        (await ParserProcess.RunAsync(Long, usual, default)).Answer.ShouldNotBeNull().Pages.Count.ShouldBe(1);
        foreach (var limits in new[] { usual with { Time = TimeSpan.Zero }, usual with { HeapBytes = 24 << 20 } })
        {
            var failure = (await ParserProcess.RunAsync(Long, limits, default)).Failure.ShouldNotBeNull();
            failure.IsOverLimit.ShouldBeTrue(failure.Cause);
        }
    }

    [Fact]
    public async Task An_exception_of_the_parser_is_reported_without_the_words_of_the_file()
    {
        var result = await ParserProcess.RunAsync(new TextJob(Word("<confidential>"), IsPdf: false));

        var cause = result.Failure.ShouldNotBeNull().Cause;
        cause.ShouldStartWith("System.Xml.XmlException");
        cause.ShouldNotContain("confidential");
    }

    [Fact]
    public Task A_process_that_cannot_start_is_not_blamed_on_the_file() =>
        Should.ThrowAsync<InvalidOperationException>(() =>
            ParserProcess.RunAsync(Long, ParserLimits.Default with { HeapBytes = 1 }, default)
        );

    [Fact]
    public void The_process_gets_none_of_the_hosts_variables()
    {
        var variables = ParserProcess.StartInfo(ParserLimits.Default).Environment.Keys;

        variables
            .Where(name => !name.StartsWith("DOTNET_", StringComparison.Ordinal))
            .ShouldBeSubsetOf(["HOME", "LD_LIBRARY_PATH"]);
    }

    [Fact]
    public async Task The_process_ends_without_an_answer_when_its_host_is_gone()
    {
        using var process = Process.Start(ParserProcess.StartInfo(ParserLimits.Default))!;
        await process.StandardInput.BaseStream.WriteAsync(ParserCommand.SerializeJob(Long));

        process.StandardInput.Close();

        // nobody reads its output, so it could never finish writing this answer
        await process.WaitForExitAsync().WaitAsync(TimeSpan.FromMinutes(1));
        process.ExitCode.ShouldBe(1);
    }
}
