using System.Globalization;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Papers;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Prints every paper of an installation, and changes all that papers are printed from.</summary>
internal static class PapersOfAnOffice
{
    private const string LongAgo = "2025-01-01";

    /// <summary>The text of each paper, by its case and its name.</summary>
    /// <param name="stored">false: nothing is read from the store, and nothing is frozen</param>
    public static async Task<Dictionary<string, string>> PrintAllAsync(this AHost host, bool stored)
    {
        var reader = host.Get<ViewContexts>().ProvinceReader();
        var texts = new Dictionary<string, string>();
        foreach (var (found, paper) in await host.PapersAsync())
        {
            var content = stored
                ? await host.Get<FrozenPapers>().ReadAsync(paper, found, reader)
                : await host.Get<PaperPrinter>().PrintAsync(paper, found, reader);
            texts[$"{found.State.Number} {paper.Id}"] = content.Html;
        }
        return texts;
    }

    public static async Task<List<(FoundCase Case, CasePaper Paper)>> PapersAsync(this AHost host)
    {
        var context = host.Get<ViewContexts>().Context(host.Get<ViewContexts>().ProvinceReader(), Language.Vietnamese);
        var papers = new List<(FoundCase, CasePaper)>();
        foreach (
            var id in await host.Get<IDatabase>()
                .ListAsync(new Statement("select id from cases").With(), row => row.Case(0))
        )
        {
            var found = (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, id))!;
            papers.AddRange(CasePapers.List(found.Entries, found.Definition, context).Select(paper => (found, paper)));
        }
        return papers;
    }

    /// <summary>Gives every template, every official, every organisation and every cited rule another text from a past day.</summary>
    public static async Task ChangeEverythingAsync(this AHost host, HttpClient administrator)
    {
        var register = await host.Get<ReferenceDataCache>().RefreshAsync();
        // saving a template checks every workflow, so only the templates in use are saved
        var paperDefinitions = (await host.PapersAsync()).Select(printed => printed.Paper.Definition).ToArray();
        var used = register.Shipped.Templates.Where(template =>
            template.Key[0] == TemplateKind.SharedPartPrefix
            || paperDefinitions.Any(paper => paper.Template == template.Key)
        );
        foreach (var (name, html) in used)
            await administrator
                .PostAsJsonAsync(
                    $"/api/rules/template/{name}",
                    await administrator.OverrideRequestAsync(
                        $"template/{name}",
                        LongAgo,
                        ("html", $"{html}<p>Câu mới thêm.</p>")
                    )
                )
                .DoneAsync(host);
        var cited = paperDefinitions.SelectMany(paper => paper.Grounds);
        foreach (
            var rule in cited
                .Where(rule => rule != PrintedPaper.ByCompetence)
                .Distinct()
                .Where(rule => register.Rules.TryAt(rule, DateOnly.Parse(LongAgo, CultureInfo.InvariantCulture), out _))
        )
            await administrator
                .PostAsJsonAsync(
                    $"/api/rules/rule/{rule}",
                    await administrator.OverrideRequestAsync($"rule/{rule}", LongAgo)
                )
                .DoneAsync(host);

        var officer = await host.AsAsync(TheRecords.Province);
        var me = (await officer.GetAsync("/api/me").JsonAsync()).Id("person");
        foreach (
            var person in register
                .Directory.AllPosts.Select(post => post.Person.Value)
                .Distinct()
                .Where(person => person != me)
        )
            await officer
                .PostAsJsonAsync($"/api/members/{person}/correct", new { name = $"Tên Mới {person}", reason = "Thử" })
                .JsonAsync();
        foreach (var organisation in register.Directory.All)
            await officer
                .PostAsJsonAsync(
                    $"/api/organisations/{organisation.Id}/correct",
                    new
                    {
                        name = $"Tổ chức mới {organisation.Id}",
                        place = "Nơi Mới",
                        reason = "Thử",
                    }
                )
                .JsonAsync();
    }

    public static void ShouldHaveSameTextsAs(this Dictionary<string, string> after, Dictionary<string, string> before)
    {
        after.Keys.ShouldBe(before.Keys, ignoreOrder: true);
        foreach (var (paper, html) in before)
            after[paper].ShouldBe(html, paper);
    }
}
