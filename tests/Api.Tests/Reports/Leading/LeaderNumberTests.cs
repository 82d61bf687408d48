using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reports.Exports;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Leading;

[Trait("group", "slow")]
public sealed class LeaderNumberTests : IAsyncLifetime
{
    private const int Seed = 34;
    private const int MergedCell = 12;

    private static readonly (string User, int Unit)[] Leaders = [("bithu.tinh", 1), ("tochuc.xa01", 2)];

    private readonly LivedInHost host = new();
    private readonly Random random = new(Seed);
    private readonly List<(string Where, long Shown, string List, int Counted)> numbers = [];

    public ValueTask InitializeAsync() => host.InitializeAsync();

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact]
    public async Task Every_number_that_a_leader_is_shown_on_the_first_day_equals_its_list()
    {
        await CheckAsync();

        numbers.Where(number => number.Shown != number.Counted).DistinctBy(number => number.List).ShouldBeEmpty();
        numbers.ShouldContain(number => number.Shown > 0);
    }

    /// <summary>The year begins with the demo's past. It is checked in the first week of January, after a merger in June, and in October.</summary>
    [Fact, Trait("group", "stress")]
    public async Task Every_number_that_a_leader_is_shown_in_a_year_equals_its_list()
    {
        await CheckAsync();
        var campaign = new OpenCaseRequest("congress-campaign", DemoProvince.Province.Value, null, null);
        (
            await host.Get<DemoActor>()
                .OpenAsync(Procedures.Organisations.Roles.ProvincialOrganisationOfficer, campaign)
        ).ShouldBeTrue();
        await SimulateUntilAsync(new(2026, 6, 1));
        await host.DoAsync(
            TheRecords.Province,
            $"/api/organisations/{MergedCell}/end",
            new { lastDay = "2026-05-31", into = 13 }
        );
        await SimulateUntilAsync(new(2026, 6, 22));
        await CheckAsync();
        await ShouldKeepTheMergedCellAsync();
        await SimulateUntilAsync(new(2026, 10, 26));
        await CheckAsync();

        await SentMails.ReportAsync(
            "leader-numbers.tsv",
            numbers.Select(number => $"{number.Where}\t{number.Shown}\t{number.List}\t{number.Counted}")
        );
        numbers.Where(number => number.Shown != number.Counted).DistinctBy(number => number.List).ShouldBeEmpty();
        foreach (
            var source in new[]
            {
                "mail",
                "Excel",
                "Word",
                "/api/home",
                "/?unit",
                "/campaigns",
                "/figures",
                "/ratings",
                "/statistics",
            }
        )
            numbers.ShouldContain(number => number.Shown > 0 && number.Where.StartsWith(source), source);
    }

    /// <summary>Every third Monday, the officials do about two thirds of their open work.</summary>
    private async Task SimulateUntilAsync(DateOnly end)
    {
        var cases = host.Get<OpenCaseStore>();
        for (var day = host.Get<CaseClock>().Today.AddDays(21); day <= end; day = day.AddDays(21))
        {
            var running = (await cases.AllIncludingClosedAsync(default))
                .Where(known => known.RunningVersion is not null)
                .Select(known => known.Id);
            foreach (var @case in (await cases.StatesAsync(running, default)).Values.OrderBy(@case => @case.Number))
            foreach (
                var item in @case
                    .WorkItems.Values.Where(item =>
                        host.Get<ViewContexts>().Definition(@case)[item.Step].Campaign is null
                    )
                    .Take(1)
            )
                if (random.Next(3) > 0 || @case.Organisation == DemoProvince.Province)
                    await host.Get<DemoActor>().CompleteAsync(@case, item, null);
            await host.MoveClockAsync($"{day:O}");
        }
    }

    private async Task CheckAsync()
    {
        var mails = await host.MailsSinceAsync(host.Get<CaseClock>().Today);
        foreach (var (user, unit) in Leaders)
        {
            var checker = new NumberChecker(await Visitor.SignInAsync(host, user));
            var boards = (await checker.PageAsync("/")).Where(link => Regex.IsMatch(link, @"^/campaigns/[^/]+$"));
            string[] pages =
            [
                "/cases?due=late",
                $"/?unit={unit}&by=late",
                $"/?unit={unit}&sort=late",
                $"/?unit={unit + 1}",
                $"/?unit={MergedCell}",
                "/figures",
                "/figures?tab=comparison",
                "/figures?tab=forms",
                $"/organisations/{unit}",
                "/ratings?year=2025",
                "/statistics?procedure=admission",
                "/statistics?procedure=admission&view=cases&filters=age:lt:30",
                "/statistics?procedure=sick-visit&view=cases&group=request.care",
            ];
            foreach (var page in pages.Concat(boards))
                await checker.PageAsync(page);
            foreach (var route in new[] { "/api/home", "/api/figures", $"/api/units/{unit}" })
                await checker.JsonAsync(route, await host.GetAsync(user, route));
            foreach (var mail in mails.To(user))
                await checker.MailAsync(mail);
            var late = (await host.GetAsync(user, "/api/late")).GetProperty("count");
            await checker.CheckAsync("/api/late", $"{late}", $"/cases?due=late&organisation={unit}");
            var deadlines = await host.GetAsync(user, $"/api/deadlines?state=late&organisation={unit}&size=200");
            deadlines.Items().Length.ShouldBe(late.GetInt32());
            await CheckFilesAsync(user, checker);
            numbers.AddRange(checker.Checked);
        }
    }

    private async Task CheckFilesAsync(string user, NumberChecker checker)
    {
        var client = await host.AsAsync(user);
        var workbook = await ExportedWorkbook.ExportAsync(client, "figures");
        foreach (
            var (line, cell) in (await host.GetAsync(user, "/api/figures"))
                .Items("lines")
                .Zip(workbook.Column("Số lượng"))
        )
            await checker.CheckAsync("Excel", cell, line.Text("list") ?? "");

        var browser = await PortalSession.SignInAsync(host, user);
        using var word = new ZipArchive(await browser.Client.GetStreamAsync("/brief/word"));
        var text = XDocument.Load(word.GetEntry("word/document.xml")!.Open()).Root!.Value;
        var brief = await host.GetAsync(user, "/api/brief");
        foreach (
            var line in brief.GetProperty("needs").Items("lines").Concat(brief.GetProperty("changes").Items("lines"))
        )
        {
            text.ShouldContain(line.Text("state")!);
            await checker.CheckAsync("Word", line.Text("state")!.Split('→', ':')[^1], line.Text("address")!);
        }
    }

    /// <summary>What it did before still counts above it, so the rows add up to the whole.</summary>
    private async Task ShouldKeepTheMergedCellAsync()
    {
        var page = await Visitor.AtAsync(host, "bithu.tinh", $"/?unit={MergedCell}");
        page.Text.ShouldContain("Đã sáp nhập vào");
        await page.OpenAsync($"{page.Values(".trail a", "href")[^1]}&sort=late");
        page.Text.ShouldContain("Đã sáp nhập vào");
        int[] owed = [.. page.Texts(".unit-sums a[href*='/list/met']").Select(share => int.Parse(share.Split('/')[1]))];
        owed[1..].Sum().ShouldBe(owed[0]);
    }
}
