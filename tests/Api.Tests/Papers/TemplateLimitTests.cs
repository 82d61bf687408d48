using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Overrides;
using Procedures.Papers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Papers;

/// <summary>Templates that cannot be compiled, would print without escaping, or would never end.</summary>
[Trait("group", "slow")]
[Collection<WithShippedProcedures>]
public sealed class TemplateLimitTests(AHost host)
{
    private const string Decision = "/api/rules/template/admission-decision";

    private static readonly (string Text, string Said)[] InvalidTemplates =
    [
        ("<p>{{paper.issuerName}}}</p>", "đúng hai dấu ngoặc"),
        (@"<p>\{{! {{{subject.name}}}</p>", "đúng hai dấu ngoặc"),
        (@"<p>\{{! {{&subject.name}}</p>", "đúng hai dấu ngoặc"),
        ("<p>{{[subject.name}}</p>", "không in được"),
        ("<p>{{!-- ghi chú }}</p>", "không in được"),
        (Nested(40, "each", "@root.grounds", "<p>x</p>"), "hơn 4 chỗ lặp"),
        (Nested(21, "if", "grounds", "<p>x</p>"), "hơn 20 điều kiện"),
        (Times(900, "{{> _head}}"), "hơn 2.000 chỗ"),
    ];

    [Fact]
    public async Task An_invalid_template_is_refused_with_the_reason_when_saved_or_previewed()
    {
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        foreach (var (html, expectedError) in InvalidTemplates)
        {
            var preview = await administrator.PostAsJsonAsync($"{Decision}/try", new { text = html }).JsonAsync();
            preview.GetProperty("faults").GetRawText().ShouldContain(expectedError, customMessage: html);
            var entry = new
            {
                from = "2027-01-01",
                typed = new { html },
                reason = "Thử",
            };
            var refused = await administrator.PostAsJsonAsync(Decision, entry).ProblemAsync(422, "invalid");
            refused.GetRawText().ShouldContain(expectedError, customMessage: html);
        }
    }

    [Theory]
    [InlineData(4, 0, "100,000 times")]
    [InlineData(2, 2_000, "10,000,000 characters")]
    public void Printing_ends_at_its_budget_and_the_shipped_template_takes_over(
        int depth,
        int letters,
        string expectedError
    )
    {
        var shipped = new TemplateTexts(
            new Dictionary<string, string> { ["list"] = "<p>Bản chung</p>" },
            ImmutableDictionary<string, string>.Empty
        );
        var custom = shipped
            .With("list", "{{> _rows}}")
            .With("_rows", Nested(depth, "each", "@root.rows", new string('x', letters)));
        var words = new { rows = Enumerable.Range(0, 100).ToList() };

        new TemplateEngine(custom).Print("list", words).Fault.ShouldNotBeNull().En.ShouldContain(expectedError);
        new TemplateSet(custom, new TemplateSet(shipped, null)).Print("list", words).ShouldBe("<p>Bản chung</p>");
    }

    [Fact]
    public void Every_shipped_template_keeps_the_limits_and_compiles_as_an_offices_own()
    {
        var texts = host.Get<TemplateCatalogue>().On(OverrideSet.Empty, default).Texts;
        var engine = new TemplateEngine(texts);
        foreach (var name in texts.Names)
            engine.Print(name, new { }).Fault.ShouldBeNull(name);
    }

    [Fact]
    public async Task Invalid_templates_stored_by_an_earlier_release_stop_neither_startup_nor_printing()
    {
        using var folder = new TemporaryFolder();
        var settings = new Dictionary<string, string?>
        {
            ["Database:Sqlite"] = folder.File("procedures.db"),
            ["Demo:LivedIn"] = "true",
        };
        Dictionary<string, string> papers;
        await using (var earlier = await AHostWith.StartAsync(settings))
        {
            papers = await earlier.PrintAllAsync(stored: false);
            papers.ShouldNotBeEmpty();
            await StoreAsync(earlier, [("unused", "<p>x</p>")]);
            (await earlier.PrintAllAsync(stored: false)).ShouldBe(papers, "counting the rounds changes no paper");

            var names = earlier.Get<ReferenceDataCache>().Current.Shipped.Templates.Keys;
            await StoreAsync(
                earlier,
                names.Select((name, index) => (name, InvalidTemplates[index % InvalidTemplates.Length].Text))
            );
        }

        await using var upgraded = await AHostWith.StartAsync(settings);
        (await upgraded.PrintAllAsync(stored: false)).ShouldBe(papers);
        await StoreAsync(upgraded, [("admission-decision", "<p>{{gone.field}}</p>")]);
        await ShipNewAdmissionAsync(upgraded, folder);
    }

    /// <summary>Without the checks of saving.</summary>
    private static async Task StoreAsync(AHost host, IEnumerable<(string Name, string Html)> templates)
    {
        var register = host.Get<ReferenceDataCache>();
        var longAgo = new DateOnly(2025, 1, 1);
        var number = register.Current.Overrides.Last;
        var calls = new List<Call> { ReferenceDataCache.BuildInvalidateCall() };
        foreach (var (name, html) in templates)
        {
            var content = JsonSerializer.SerializeToElement(new { html, vi = name });
            var entry = new OverrideEntry(++number, TemplateKind.Kind, name, longAgo, null, content)
            {
                Reason = "Thử",
                ByName = "Quản trị",
                At = Instant.StartOf(longAgo),
            };
            calls.Add(OverrideStore.BuildAddCall(entry, new PersonId(1)));
        }
        await host.Get<IDatabase>().WriteAsync(calls);
        await register.RefreshAsync();
    }

    /// <summary>As the start of a later release does.</summary>
    private static async Task ShipNewAdmissionAsync(AHost host, TemporaryFolder folder)
    {
        var definition = JsonNode.Parse(
            await File.ReadAllTextAsync(Path.Combine(Repository.Root, "workflows", "admission", "workflow.json"))
        )!;
        definition["id"] = "admission-99";
        definition["version"] = 99;
        await File.WriteAllTextAsync(folder.File("workflow.json"), definition.ToJsonString());
        var versions = host.Get<DefinitionVersionStore>();
        var release = host.Get<ShippedFiles>() with { Folder = folder.Path };
        var planner = new ReleasePlanner(release, versions, host.Get<ShippedVersionStore>());
        await new ReleaseImport(host.Get<IDatabase>(), planner, versions, host.Get<ReferenceDataCache>()).RunAsync(
            default
        );
        host.Get<ReferenceDataCache>().Current.Definitions.Latest("admission")!.Version.ShouldBe(99);
    }

    private static string Nested(int depth, string block, string path, string inside) =>
        Times(depth, "{{#" + block + " " + path + "}}") + inside + Times(depth, "{{/" + block + "}}");

    private static string Times(int count, string text) => string.Concat(Enumerable.Repeat(text, count));
}
