using System.Net;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Database.Formats;

/// <summary>An upgrade never rewords a paper. <see cref="EarlierFormatTests"/> checks that for the releases so far.</summary>
public sealed class UpgradedPaperTests
{
    private const string NewSentence = "Câu của phiên bản sau.";

    [Fact]
    public async Task Minutes_that_nobody_has_read_keep_their_words_when_the_next_release_changes_their_template()
    {
        using var folder = new TemporaryFolder();
        var settings = new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("procedures.db") };
        Dictionary<string, string> before;
        await using (var earlier = await AHostWith.StartAsync(settings))
        {
            await earlier.SendAsync(await earlier.MeetingAsync(21), MeetingForm()).JsonAsync();
            before = await earlier.PrintAllAsync(stored: false);
            before.ShouldNotBeEmpty();
        }

        settings["Workflows"] = await NextReleaseAsync(folder.File("workflows"));
        await using var upgraded = await AHostWith.StartAsync(settings);

        (await upgraded.PrintAllAsync(stored: true)).ShouldHaveSameTextsAs(before);
        var later = await upgraded.MeetingAsync(22);
        await upgraded.SendAsync(later, MeetingForm()).JsonAsync();
        (await upgraded.WordAsync(later, "meeting-1")).ShouldContain(NewSentence);
    }

    [Fact]
    public async Task Papers_that_another_release_has_frozen_with_its_own_words_stay_and_say_so()
    {
        const string Fixture = "reworded";
        using var folder = new TemporaryFolder();
        StoredDatabases.Unpack(Fixture, StoredDatabases.Sqlite, folder.File("procedures.db"));
        await using var host = HostOn.Sqlite(folder.File("procedures.db"));
        await host.InitializeAsync();
        var asIssued = PrintedWords.Of("format-4");
        var asFrozen = PrintedWords.Of(Fixture);

        await host.ShouldPrintAsAsync(Fixture);

        var reader = host.Get<ViewContexts>().ProvinceReader();
        foreach (var (found, paper) in await host.PapersAsync())
        {
            var name = $"{found.State.Number} {paper.Id}";
            var content = await host.Get<FrozenPapers>().ReadAsync(paper, found, reader);
            content.IsReworded.ShouldBe(asFrozen[name] != asIssued[name], name);
            var printed = await host.Get<PaperQueries>()
                .FindAsync(reader, found.State.Id, paper.Id, Language.Vietnamese);
            var hasNotice = WebUtility.HtmlDecode(printed!.Sheet).Contains("khác bản đã ký", StringComparison.Ordinal);
            hasNotice.ShouldBe(content.IsReworded, name);
        }
        await host.ShouldVerifyAsync();
    }

    /// <summary>Copies the shipped files, and adds a sentence to the head of every paper.</summary>
    private static async Task<string> NextReleaseAsync(string folder)
    {
        foreach (var file in Directory.EnumerateFiles(Repository.Workflows, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(folder, Path.GetRelativePath(Repository.Workflows, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
        await File.AppendAllTextAsync(Path.Combine(folder, "templates", "_head.html"), $"<p>{NewSentence}</p>");
        return folder;
    }
}
