using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Own;

/// <summary>
/// A new release comes over an office that keeps values, templates and posts of its own. The release changes some of the same things, and others that the office never touched.
/// </summary>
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
    public async Task Nothing_of_the_office_is_lost_and_one_list_says_what_both_have_changed()
    {
        var keeper = await StartAsync();
        await keeper.EnteredAsync(
            "rule/vote.cell.admit",
            await keeper.AskedAsync("rule/vote.cell.admit", "2026-02-01", ("part", 3), ("whole", 4))
        );
        await keeper.EnteredAsync(
            "rule/ceremony.hold",
            await keeper.AskedAsync("rule/ceremony.hold", "2026-02-01", ("amount", 20))
        );
        foreach (var template in new[] { "cell-resolution", "vote-minutes" })
            await keeper
                .PostAsJsonAsync($"/api/rules/template/{template}", await OwnTextAsync(keeper, template))
                .DoneAsync(office!);
        await keeper.EnteredAsync(
            "post/clerk",
            await keeper.AskedAsync("post/clerk", "2026-02-01", ("vi", "Văn thư, lưu trữ"))
        );
        (await ChangedAsync(keeper)).ShouldBeEmpty();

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
        keeper = await StartAsync();
        // posts come inside the program: that the release before had another name for this one is in what the entry remembers
        await office!
            .Factory.Services.GetRequiredService<IStore>()
            .WriteAsync([
                new Statement(
                    """update own_entries set over_shipped = replace(over_shipped, '"vi":"', '"vi":"Cán bộ ') where kind = 'post'"""
                ).With(),
            ]);
        keeper = await StartAsync();

        (await HoldsAsync(keeper, "rule/vote.cell.admit", "2026-02-01")).ShouldContain("3/4");
        (await HoldsAsync(keeper, "rule/ceremony.hold", "2026-02-01")).ShouldContain("20 ngày làm việc");
        (await HoldsAsync(keeper, "template/cell-resolution", "2026-02-01")).ShouldContain("Theo mẫu của đơn vị");
        (await HoldsAsync(keeper, "template/vote-minutes", "2026-02-01")).ShouldContain("Theo mẫu của đơn vị");
        (await HoldsAsync(keeper, "post/clerk", "2026-02-01")).ShouldContain("Văn thư, lưu trữ");
        (await HoldsAsync(keeper, "rule/quorum.cell", "2026-02-01")).ShouldBe(
            "Chi bộ họp khi có ít nhất 2/3 số được tính"
        );

        var changed = await ChangedAsync(keeper);
        changed
            .Select(one => $"{one.Text("kind")}/{one.Text("key")}")
            .ShouldBe(["rule/vote.cell.admit", "post/clerk", "template/cell-resolution"], ignoreOrder: true);
        var vote = changed.Single(one => one.Text("key") == "vote.cell.admit");
        (
            vote.GetProperty("own").Text("words"),
            vote.Items("before").Single().Text("words"),
            vote.Items("now").Single().Text("words")
        ).ShouldBe(
            (
                "Kết nạp: ít nhất 3/4 đảng viên chính thức của chi bộ tán thành",
                "Kết nạp: ít nhất 2/3 đảng viên chính thức của chi bộ tán thành",
                "Kết nạp: ít nhất 2/3 đảng viên chính thức của chi bộ đồng ý"
            )
        );

        // looked at, and kept: it is asked once
        (
            await keeper.PostAsync(
                $"/api/rules/rule/vote.cell.admit/keep?entry={vote.GetProperty("entry").GetInt32()}",
                null
            )
        ).EnsureSuccessStatusCode();
        (await ChangedAsync(keeper))
            .Select(one => one.Text("key"))
            .ShouldBe(["clerk", "cell-resolution"], ignoreOrder: true);
        (await HoldsAsync(keeper, "rule/vote.cell.admit", "2026-02-01")).ShouldContain("3/4");
    }

    private static async Task<JsonObject> OwnTextAsync(HttpClient keeper, string template)
    {
        var asked = await keeper.AskedAsync($"template/{template}", "2026-02-01");
        asked["typed"]!["html"] = $"<p>Theo mẫu của đơn vị.</p>\n{asked["typed"]!["html"]}";
        return asked;
    }

    private static async Task<JsonElement[]> ChangedAsync(HttpClient keeper) =>
        [.. (await keeper.GetAsync("/api/rules/changed").JsonAsync()).EnumerateArray()];

    /// <summary>What a thing says on a day.</summary>
    private static async Task<string> HoldsAsync(HttpClient keeper, string thing, string day) =>
        (await keeper.GetAsync($"/api/rules/{thing}").JsonAsync())
            .Items("stretches")
            .First(one => string.CompareOrdinal(one.GetProperty("from").GetString() ?? "", day) <= 0)
            .Text("words");

    private static JsonObject Rule(JsonObject file, string id) =>
        file["rules"]!.AsArray().OfType<JsonObject>().Single(rule => (string?)rule["id"] == id);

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
