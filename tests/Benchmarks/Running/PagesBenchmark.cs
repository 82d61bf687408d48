using System.Diagnostics;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Running;

/// <summary>Pages of the published build over a full store, one request after the other, from the request to its last byte.</summary>
internal static class PagesBenchmark
{
    private const int WarmUpRounds = 30,
        Rounds = 200;

    private static readonly Call Inboxes = new Statement(
        "select person, count(*) from work_item_assignees where box in ('mine', 'queue') group by person order by count(*) desc, person"
    ).With();
    private static readonly Statement CaseOf = new(
        "select case_id from work_item_assignees where person = $1 and box in ('mine', 'queue') limit 1",
        Column.Int
    );

    public static async Task RunAsync(Databases databases, int openCases)
    {
        PublishedProgram.PublishOnce();
        var database = await FilledDatabase.NewAsync(databases, openCases);
        var inboxes = new List<(int Items, PersonId Person, CaseId Case)>();
        await using (var host = await Host.StartAsync(database))
        {
            await host.Store.ReadAsync(
                default,
                new Query(Inboxes, row => inboxes.Add((row.Int(1), row.Person(0), default)))
            );
            foreach (var index in new[] { 0, inboxes.Count / 2 })
                await host.Store.ReadAsync(
                    default,
                    new Query(CaseOf.With(inboxes[index].Person), row =>
                        inboxes[index] = inboxes[index] with { Case = row.Case(0) }
                    )
                );
        }
        var table = new Table(
            $"Pages, {databases.Name}, {Table.Count(openCases)} open cases (idle before: {Table.Percent(await Machine.IdleAsync())})",
            "page",
            "whose",
            "p50 ms",
            "p95 ms",
            "size"
        );
        await using var program = await PublishedProgram.StartAsync(database);
        await PersonAsync(
            inboxes[inboxes.Count / 2],
            $"an officer with {Table.Count(inboxes[inboxes.Count / 2].Items)} work items"
        );
        await PersonAsync(inboxes[0], $"the busiest, {Table.Count(inboxes[0].Items)} work items");
        using var province = await program.BrowserAsync(
            Host.Province.Accounts.First(account => account.Role == Roles.ProvincialOrganisationOfficer).UserName
        );
        await PageAsync(province, "/cases", "the province, all cases");
        await PageAsync(province, "/cases?q=0000123", "the province, a search");
        await PageAsync(province, "/cases?due=any", "the province, all deadlines");
        await PageAsync(province, "/organisations/1", "the province");
        await PageAsync(province, "/members", "the province");
        table.Row("resident memory", "", "", "", Table.Size(program.Resident));

        async Task PersonAsync((int Items, PersonId Person, CaseId Case) inbox, string whose)
        {
            using var browser = await program.BrowserAsync(
                Host.Province.Accounts.First(account => account.Person == inbox.Person).UserName
            );
            await PageAsync(browser, "/work", whose);
            await PageAsync(browser, "/work?group=organisation&only=late", whose);
            // as the page searches, without the seal of its address
            await PageAsync(browser, "/api/work-items?q=nguyen+van&group=step", whose);
            await PageAsync(browser, $"/cases/{inbox.Case}", whose);
            await PageAsync(browser, "/cases", whose);
        }

        async Task PageAsync(HttpClient browser, string path, string whose)
        {
            var sample = new Sample();
            var size = 0L;
            var address = new Uri(path, UriKind.Relative);
            for (var i = 0; i < WarmUpRounds + Rounds; i++)
            {
                var started = Stopwatch.GetTimestamp();
                using var answer = await browser.GetAsync(address);
                var page = await answer.Content.ReadAsByteArrayAsync();
                if (i >= WarmUpRounds)
                    sample.Add(started);
                answer.EnsureSuccessStatusCode();
                size = page.Length;
            }
            table.Row(
                path.StartsWith("/cases/", StringComparison.Ordinal) ? "/cases/{id}" : path,
                whose,
                Table.Ms(sample.Percentile(0.5)),
                Table.Ms(sample.Percentile(0.95)),
                Table.Size(size)
            );
        }
    }
}
