using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Rules;

/// <summary>
/// An office with overrides is upgraded. The release changes some of the overridden values, and some others.
/// </summary>
[Trait("group", "slow")]
public sealed class UpgradeTests : IAsyncDisposable
{
    private readonly TemporaryFolder folder = new();
    private AHost? office;

    /// <summary>The office's server with the files of a release beside it.</summary>
    private sealed class Office(string database, string files) : AHost
    {
        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?> { ["Database:Sqlite"] = database, ["Workflows"] = files };
    }

    private string Files => Path.Combine(folder.Path, "workflows");

    private async Task<HttpClient> StartAsync()
    {
        if (office is not null)
            await office.DisposeAsync();
        office = new Office(folder.File("office.db"), Files);
        await office.InitializeAsync();
        return await office.AsAsync(office.UserWith("administrator"));
    }

    public UpgradeTests()
    {
        var shipped = Repository.Workflows;
        foreach (var file in Directory.EnumerateFiles(shipped, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(Files, Path.GetRelativePath(shipped, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    [Fact]
    public async Task An_upgrade_keeps_all_overrides_and_lists_those_whose_shipped_value_has_changed()
    {
        var administrator = await StartAsync();
        var threshold = await administrator.OverrideRequestAsync(
            "rule/vote.cell.admit",
            "2026-02-01",
            ("part", 3),
            ("whole", 4)
        );
        await administrator.PostAsJsonAsync("/api/rules/rule/vote.cell.admit", threshold).ApprovedAsync(office!);
        await administrator.SaveOverrideAsync(
            "rule/ceremony.hold",
            await administrator.OverrideRequestAsync("rule/ceremony.hold", "2026-02-01", ("amount", 20))
        );
        foreach (var template in new[] { "cell-resolution", "vote-minutes" })
            await administrator
                .PostAsJsonAsync($"/api/rules/template/{template}", await OwnTextAsync(administrator, template))
                .DoneAsync(office!);
        await administrator.SaveOverrideAsync(
            "post/clerk",
            await administrator.OverrideRequestAsync("post/clerk", "2026-02-01", ("vi", "Văn thư, lưu trữ"))
        );
        (await ChangedAsync(administrator)).ShouldBeEmpty();

        // the release: the same vote, template and post say something else, and a quorum that the office never touched
        Replace("rules/votes.json", rules =>
            Rule(rules, "vote.cell.admit")["vi"] = "Kết nạp: ít nhất 2/3 đảng viên chính thức của chi bộ đồng ý"
        );
        Replace("rules/votes.json", rules =>
            Rule(rules, "quorum.cell")["vi"] = "Chi bộ họp khi có ít nhất 2/3 số được tính"
        );
        File.AppendAllText(Path.Combine(Files, "templates", "cell-resolution.html"), "<p>Mẫu ban hành năm 2026.</p>\n");
        // a new English name alone needs no review
        Replace("templates/names.json", names => names["vote-minutes"]!["en"] = "Voting record");
        administrator = await StartAsync();
        // posts are compiled in, so the test changes the shipped name that the override has stored
        await office!
            .Factory.Services.GetRequiredService<IStore>()
            .WriteAsync([
                new Statement(
                    """update own_entries set over_shipped = replace(over_shipped, '"vi":"', '"vi":"Cán bộ ') where kind = 'post'"""
                ).With(),
            ]);
        administrator = await StartAsync();

        (await WordingOnAsync(administrator, "rule/vote.cell.admit", "2026-02-01")).ShouldContain("3/4");
        (await WordingOnAsync(administrator, "rule/ceremony.hold", "2026-02-01")).ShouldContain("20 ngày làm việc");
        (await WordingOnAsync(administrator, "template/cell-resolution", "2026-02-01")).ShouldContain(
            "Theo mẫu của đơn vị"
        );
        (await WordingOnAsync(administrator, "template/vote-minutes", "2026-02-01")).ShouldContain(
            "Theo mẫu của đơn vị"
        );
        (await WordingOnAsync(administrator, "post/clerk", "2026-02-01")).ShouldContain("Văn thư, lưu trữ");
        (await WordingOnAsync(administrator, "rule/quorum.cell", "2026-02-01")).ShouldBe(
            "Chi bộ họp khi có ít nhất 2/3 số được tính"
        );

        var changed = await ChangedAsync(administrator);
        changed
            .Select(change => $"{change.Text("kind")}/{change.Text("key")}")
            .ShouldBe(["rule/vote.cell.admit", "post/clerk", "template/cell-resolution"], ignoreOrder: true);
        var vote = changed.Single(change => change.Text("key") == "vote.cell.admit");
        // the value of 06-HD/TW, 3.6b has a period of its own
        string WordsOfConfirmed(string side) =>
            vote.Items(side).Single(period => $"{period.GetProperty("to")}" == "2026-05-18").Text("words");
        (vote.GetProperty("own").Text("words"), WordsOfConfirmed("before"), WordsOfConfirmed("now")).ShouldBe(
            (
                "Kết nạp: ít nhất 3/4 đảng viên chính thức của chi bộ tán thành",
                "Kết nạp: ít nhất 2/3 đảng viên chính thức của chi bộ tán thành",
                "Kết nạp: ít nhất 2/3 đảng viên chính thức của chi bộ đồng ý"
            )
        );

        // an override that is reviewed and kept leaves the list
        (
            await administrator.PostAsync(
                $"/api/rules/rule/vote.cell.admit/keep?entry={vote.GetProperty("entry").GetInt32()}",
                null
            )
        ).EnsureSuccessStatusCode();
        (await ChangedAsync(administrator))
            .Select(change => change.Text("key"))
            .ShouldBe(["clerk", "cell-resolution"], ignoreOrder: true);
        (await WordingOnAsync(administrator, "rule/vote.cell.admit", "2026-02-01")).ShouldContain("3/4");
    }

    private static async Task<JsonObject> OwnTextAsync(HttpClient administrator, string template)
    {
        var request = await administrator.OverrideRequestAsync($"template/{template}", "2026-02-01");
        request["typed"]!["html"] = $"<p>Theo mẫu của đơn vị.</p>\n{request["typed"]!["html"]}";
        return request;
    }

    private static async Task<JsonElement[]> ChangedAsync(HttpClient administrator) =>
        [.. (await administrator.GetAsync("/api/rules/changed").JsonAsync()).EnumerateArray()];

    /// <summary>The wording of a rule, a template or a post on a date.</summary>
    private static async Task<string> WordingOnAsync(HttpClient administrator, string rulePath, string day) =>
        (await administrator.GetAsync($"/api/rules/{rulePath}").JsonAsync())
            .Items("stretches")
            .First(period => string.CompareOrdinal(period.GetProperty("from").GetString() ?? "", day) <= 0)
            .Text("words");

    /// <summary>The version in force on 1 February 2026, such as that of 06-HD/TW, 3.6b.</summary>
    private static JsonObject Rule(JsonObject file, string id) =>
        file["rules"]!
            .AsArray()
            .OfType<JsonObject>()
            .Where(rule => (string?)rule["id"] == id && string.CompareOrdinal((string?)rule["from"], "2026-02-01") <= 0)
            .MaxBy(rule => (string?)rule["from"])!;

    private void Replace(string file, Action<JsonObject> change)
    {
        var path = Path.Combine(Files, file);
        var json = JsonNode.Parse(File.ReadAllText(path))!.AsObject();
        change(json);
        File.WriteAllText(path, json.ToJsonString());
    }

    public async ValueTask DisposeAsync()
    {
        if (office is not null)
            await office.DisposeAsync();
        folder.Dispose();
    }
}
