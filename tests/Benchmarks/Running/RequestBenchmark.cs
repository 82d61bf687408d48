using System.Collections.Immutable;
using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using Procedures.Api.Application.Cases.Requests;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Benchmarks.Running;

/// <summary>
/// The province asks all its cells for two numbers and a list, through the communes, and all answer. Checks the totals, and compares the
/// time of the board with that of the dashboard.
/// </summary>
internal static class RequestBenchmark
{
    private const int Visits = 20;
    private const double MaxRatio = 3;
    private const string Reader = "bithu.tinh";

    /// <summary>An installation has a key, so the board decrypts every answer.</summary>
    private static readonly Dictionary<string, string?> WithKey = new()
    {
        ["Database:Key"] = "the key of this benchmark",
    };

    private static readonly Statement ReadRequest = new("select case_id from campaigns where organisation = $1:int");

    public static async Task RunAsync(Databases databases)
    {
        var database = await databases.CopyAsync(await databases.PreparedAsync("request", () => AskAsync(databases)));
        CaseId request;
        await using (var store = database.Open())
            request = await store.SingleAsync(ReadRequest.With(DemoProvince.Province), row => row.Case(0));
        OrganisationId[] cells =
        [
            .. from organisation in Host.Province.Organisations
            where OrganisationTypes.IsCell(organisation.Types[^1].Value)
            select organisation.Id,
        ];

        var dashboard = await MeasureAsync(database, "/");
        var board = await MeasureAsync(database, $"/requests/{request}", program =>
            CheckTotalAsync(program, request, cells.Sum(AmountOf))
        );
        Row("first visit", board.First, dashboard.First);
        Row("later visits", board.Later, dashboard.Later);

        void Row(string when, double ofBoard, double ofDashboard) =>
            Limits.Row(
                $"The board of {Table.Count(cells.Length)} answers against the dashboard, {when}",
                databases,
                ofBoard / ofDashboard,
                MaxRatio,
                "times",
                $"{Table.Ms(ofBoard)} ms against {Table.Ms(ofDashboard)} ms"
            );
    }

    private static decimal AmountOf(OrganisationId cell) => cell.Value * 1_000.01m;

    /// <summary>Times the first visit after a start, and the median of the next ones.</summary>
    private static async Task<(double First, double Later)> MeasureAsync(
        Database database,
        string address,
        Func<PublishedProgram, Task>? checkAsync = null
    )
    {
        await using var program = await PublishedProgram.StartAsync(database, settings: WithKey);
        using var browser = await program.BrowserAsync(Reader, opensFirstPage: false);
        var times = new List<double>();
        for (var visit = 0; visit <= Visits; visit++)
            times.Add(await VisitAsync());
        if (checkAsync is not null)
            await checkAsync(program);
        return (times[0], Sample.Median(times.Skip(1)));

        async Task<double> VisitAsync()
        {
            var started = Stopwatch.GetTimestamp();
            await browser.GetStringAsync(new Uri(address, UriKind.Relative));
            return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        }
    }

    private static async Task CheckTotalAsync(PublishedProgram program, CaseId request, decimal sum)
    {
        using var client = await program.ClientAsync(Reader);
        var board = await client.GetFromJsonAsync<JsonElement>(
            new Uri($"/api/requests/{request}/totals", UriKind.Relative)
        );
        var total = board.GetProperty("totals").GetProperty("questions")[0].GetProperty("total").GetProperty("number");
        if (total.GetDecimal() != sum)
            throw new InvalidOperationException($"The board says {total}, but the cells have entered {sum}.");
    }

    private static async Task<Database> AskAsync(Databases databases)
    {
        var database = await databases.NewAsync();
        await using var host = await Host.StartAsync(database, settings: WithKey);
        await host.SeedAsync(allMembers: true);
        var workflow = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "workflows", "unit-request", "workflow.json")
        );
        await host.Get<DefinitionStore>().ImportAsync(workflow, publish: true);
        var post = Host.Province.Positions.First(position => position.Role == Roles.ProvincialOrganisationOfficer);
        var officer = Viewer.Create("", post.Person, "", post.Name, host.ReferenceData.Directory, host.Clock.Today);
        NewQuestion[] questions =
        [
            new("Số tiền ủng hộ"),
            new("Số hộ nghèo"),
            new("Hộ cần giúp")
            {
                Kind = QuestionKind.Table,
                Items = ["Chủ hộ"],
                NumberColumns = ["Số khẩu"],
            },
        ];
        var asked = new NewRequest("Ủng hộ hộ nghèo", questions, host.Clock.Today.AddDays(11).ToIso())
        {
            Scope = RequestScope.Cells,
        };
        var request = (await host.Get<UnitRequestCommands>().SendAsync(officer, asked)).Case!.Value;
        var cells = 0;
        await AnswerBelowAsync(request);
        await host.Get<CampaignMonitor>().RunAsync();
        // otherwise the first visits would compete with the indexing of a whole province
        await host.Get<SearchIndexer>().CatchUpAsync();
        await host.Get<ReportIndexer>().CatchUpAsync();
        return database;

        async Task AnswerBelowAsync(CaseId asking)
        {
            await host.Get<CampaignLauncher>().RunAsync();
            foreach (var row in await host.Get<AnswerStore>().ListAsync([asking], default))
            {
                if (row.Answer.IsPassedOn)
                {
                    await AnswerBelowAsync(row.Case!.Value);
                    await SendAsync(host, row.Case.Value, RequestSteps.SumUp, new { });
                    continue;
                }
                var households = Enumerable
                    .Range(1, cells % 4)
                    .Select(size => new { c1 = $"Hộ ông Mẫu {size}", c2 = size });
                await SendAsync(
                    host,
                    row.Case!.Value,
                    RequestSteps.Answer,
                    new
                    {
                        q1 = AmountOf(row.Unit),
                        q2 = cells % 9,
                        q3 = households,
                    }
                );
                cells++;
            }
        }
    }

    private static async Task SendAsync(Host host, CaseId id, string step, object form)
    {
        var answer = (await StoredCases.ReadAsync(host.Store.Reader(default), [id]))[id];
        var item = answer.WorkItems.Values.Single(task => task.Step == step);
        if (item.Assignees is not [var assignee, ..])
            throw new InvalidOperationException($"Nobody can answer {answer.Number}.");
        var command = new CompleteWorkItem(
            item.Id,
            null,
            RequestSteps.Send,
            JsonSerializer.SerializeToElement(form),
            ImmutableSortedDictionary<string, DossierTick>.Empty,
            null,
            null
        )
        {
            By = new(assignee.Person, assignee.Name, assignee.Role, assignee.Organisation),
        };
        if (await host.Runner.RunAsync(id, command) is RunResult.Refused refused)
            throw new InvalidOperationException(refused.Refusal.ToString());
    }
}
