using System.Text.Json;
using Microsoft.Data.Sqlite;
using Procedures.Api.Host.Demo;
using Procedures.Api.Host.Http;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Demo;

/// <summary>A demo with the cases of some months.</summary>
public sealed class LivedInHost : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Demo:LivedIn"] = "true" };
}

/// <summary>The same on PostgreSQL.</summary>
public sealed class LivedInPostgresHost(PostgresServer server) : AHost
{
    private readonly string connection = server.NewDatabaseAsync().GetAwaiter().GetResult();

    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Demo:LivedIn"] = "true", ["Database:Postgres"] = connection };
}

[Collection<WithLivedInDemo>]
public sealed class LivedInSqliteTests(LivedInHost host) : LivedInTests(host)
{
    [Theory]
    [InlineData("kiemtra.xa01", true)]
    [InlineData("kiemtra.trungtam", false)]
    public async Task The_commune_is_offered_a_discipline_case_in_a_cell_directly_under_it(string user, bool isOffered)
    {
        const int MemberOfGrassrootsCell = 185;
        var visitor = new Visitor(await PortalSession.SignInAsync(Host, user));

        await visitor.OpenAsync($"/cases/start/member-discipline?member={MemberOfGrassrootsCell}");

        visitor.Values("[name=member]", "value").Contains($"{MemberOfGrassrootsCell}").ShouldBe(isOffered);
    }

    [Fact, Trait("group", "stress")]
    public async Task A_host_that_is_killed_while_seeding_the_demo_resumes_where_it_stopped()
    {
        using var folder = new TemporaryFolder();
        var file = folder.File("procedures.db");
        var settings = new Dictionary<string, string?>
        {
            ["Database:Sqlite"] = file,
            ["Demo:Enabled"] = "true",
            ["Demo:LivedIn"] = "true",
        };
        await using (
            var first = ChildProcess.StartGuarded(
                "dotnet",
                [
                    typeof(Program).Assembly.Location,
                    "--urls",
                    "http://127.0.0.1:0",
                    .. settings.Select(setting => $"--{setting.Key}={setting.Value}"),
                ],
                Path.Combine(Repository.Root, "src", "Api")
            )
        )
        {
            await first.LinesAsync(line => line.Contains("Creating past cases", StringComparison.Ordinal));
            while (string.CompareOrdinal(SeedingProgress(file), "2025-11-01") < 0)
                await Task.Delay(20);
            await first.KillAsync();
        }
        SeedingProgress(file).ShouldStartWith("2025-");

        await using (var second = await AppProcess.StartAsync(settings))
        {
            second.Output.ShouldContain(line => line.Contains("Creating past cases", StringComparison.Ordinal));
            second.Output.ShouldNotContain(
                line => line.Contains("was refused", StringComparison.Ordinal),
                "its officials know what each step asks for"
            );
        }
        SeedingProgress(file).ShouldBe("whole");
        Count(file, "select count(*) from cases").ShouldBe(await CasesAsync());
        // a cell may visit several sick members, but on different days
        const string distinctCases = """
            select count(distinct case
                when procedure = 'sick-visit' then procedure || organisation || '/' || (opened_at / 86400000)
                when period is null then procedure || organisation || subject_name
                else procedure || period || coalesce('p' || subject_person, organisation) end)
            from cases
            """;
        Count(file, distinctCases).ShouldBe(await CasesAsync(), "nobody has a case twice, and no cell a month");

        await using (var third = await AppProcess.StartAsync(settings))
            third.Output.ShouldNotContain(line => line.Contains("Creating past cases", StringComparison.Ordinal));
        Count(file, "select count(*) from cases").ShouldBe(await CasesAsync());
    }

    private static string? SeedingProgress(string file) =>
        Read(file, "select value from settings where name = 'demo-past'") as string;

    private static int Count(string file, string sql) =>
        Convert.ToInt32(Read(file, sql), System.Globalization.CultureInfo.InvariantCulture);

    private static object? Read(string file, string sql)
    {
        using var connection = new SqliteConnection($"Data Source={file};Mode=ReadOnly;Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
#pragma warning disable CA2100 // the texts above
        command.CommandText = sql;
#pragma warning restore CA2100
        return command.ExecuteScalar();
    }
}

[Collection<WithLivedInDemoOnPostgres>]
[Trait("needs", "postgres")]
public sealed class LivedInPostgresTests(LivedInPostgresHost host) : LivedInTests(host);

public abstract class LivedInTests(AHost host)
{
    private static readonly Statement Morning = new(
        "select person, queued_at, model from outbox where kind = 'morning' order by id"
    );

    private protected AHost Host => host;

    [Fact]
    public async Task Each_demo_admission_is_at_its_planned_step_and_the_database_passes_verification()
    {
        var cases = (await CasesAsync("&procedure=admission"))
            .Concat(await CasesAsync("&procedure=recognition"))
            .ToDictionary(row => row.GetProperty("subject").Text("name"));
        foreach (var admission in DemoAdmission.All)
        {
            var @case = await GetAsync("quantri", $"/api/cases/{cases[admission.Applicant].Text("id")}");
            @case.Items("faults").ShouldBeEmpty(admission.Applicant);
            if (admission.WaitingStep is null)
                @case.Text("state").ShouldBe("finished", admission.Applicant);
            else
                @case
                    .Items("openWorkItems")
                    .Select(item => item.GetProperty("step").Text("id"))
                    .ShouldContain(admission.WaitingStep, admission.Applicant);
        }
        cases.Values.Count(row => row.GetProperty("procedure").Text("id") == "recognition").ShouldBeGreaterThan(4);
        using var report = new StringWriter();
        (await host.Factory.Services.VerifyAsync(report)).ShouldBe(0, report.ToString());
    }

    [Theory]
    [InlineData("bithu.o35", "branch-congress", "Biên bản kiểm phiếu")]
    [InlineData("bithu.o33", "member-rating", "Quyết định")]
    [InlineData("kiemtra.congty", "member-discipline", "Quyết định")]
    public async Task A_finished_case_of_the_customers_procedures_has_its_papers(
        string user,
        string procedure,
        string paper
    )
    {
        var listed = (await GetAsync(user, $"/api/cases?procedure={procedure}")).Items();

        var finished = listed.First(@case => @case.Text("state") == "finished");
        var whole = await GetAsync(user, $"/api/cases/{finished.Text("id")}");
        whole.Items("papers").ShouldContain(issued => issued.Text("name").Contains(paper, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_ratings_of_a_cell_share_one_decision_without_a_campaign()
    {
        var rated = (await GetAsync("bithu.o33", "/api/cases?procedure=member-rating")).Items();
        var names = rated.Select(@case => @case.GetProperty("subject").Text("name").Split(',')[0]).ToList();

        var decision = await host.WordAsync(rated[0].Text("id"), "decision-1", "bithu.o33");

        names.Count.ShouldBeGreaterThan(1);
        names.Where(decision.Contains).ShouldBe(names);
    }

    [Fact]
    public async Task A_sitting_is_convened_with_the_votes_that_wait_for_its_committee()
    {
        var sitting = (await CasesAsync("&procedure=committee-sitting")).ShouldHaveSingleItem();

        var agenda = await GetAsync("vanthu.xa01", $"/api/cases/{sitting.Text("id")}/agenda");

        agenda.Items().Length.ShouldBeGreaterThanOrEqualTo(3);
        var papers = (await GetAsync("vanthu.xa01", $"/api/cases/{sitting.Text("id")}")).Items("papers");
        papers.ShouldNotBeEmpty("the invitation has gone out");
    }

    [Fact]
    public async Task Overdue_tasks_span_several_procedures_and_one_follow_up_has_an_answer()
    {
        var late = (await GetAsync("bithu.tinh", "/api/late")).Items();

        var prefixes = late.Select(item => item.Text("number").Split(' ')[0]).ToArray();
        prefixes.Distinct().Count().ShouldBeGreaterThan(2);
        prefixes.Count(prefix => prefix == "XQ").ShouldBeLessThan(late.Length / 4, "ratings of leaders");
        late.ShouldContain(item => item.Items("urgings").Any(line => $"{line}".Contains(DemoEvents.FollowUpAnswer)));
        (await GetAsync("quantri", "/api/outbox?kind=reminder")).Items().ShouldNotBeEmpty();
    }

    [Theory]
    [InlineData("bithu.thon1", "late")]
    [InlineData("bithu.thon1", "returned")]
    [InlineData("bithu.thon1", "substitute")]
    [InlineData("tochuc.xa01", "late")]
    [InlineData("thuongtruc.xa01", "late")]
    [InlineData("vanthu.xa01", "late")]
    [InlineData("bithu.trungtam", "late")]
    public async Task Each_demo_user_has_a_task_of_the_expected_kind(string user, string what)
    {
        var items = (await GetAsync(user, "/api/work-items?box=mine"))
            .Items()
            .Concat((await GetAsync(user, "/api/work-items?box=queue")).Items())
            .ToArray();
        items.Length.ShouldBeGreaterThan(0);
        items.ShouldContain(
            item =>
                what == "late"
                    ? item.GetProperty("deadline").ValueKind == JsonValueKind.Object
                        && item.GetProperty("deadline").Text("words").StartsWith("Quá hạn", StringComparison.Ordinal)
                : what == "returned" ? item.GetProperty("returned").ValueKind == JsonValueKind.Object
                : item.Text("why").Contains("thay", StringComparison.Ordinal),
            string.Join("\n", items)
        );
    }

    [Fact]
    public async Task Mails_went_out_on_their_own_days_and_a_finished_admission_has_its_papers()
    {
        var mails = (await GetAsync("quantri", "/api/outbox")).Items();
        mails.Length.ShouldBeGreaterThan(20);
        var admitted = (await CasesAsync("&procedure=admission&state=finished")).First(row =>
            row.Text("outcome") == "Đã kết nạp"
        );
        var applicant = DemoPeople.NameOfApplicant(21);
        (await GetAsync("bithu.thon1", $"/api/members?q={Uri.EscapeDataString(applicant)}"))
            .Items()
            .ShouldContain(member => member.Text("name") == applicant);
        (await GetAsync("quantri", $"/api/cases/{admitted.Text("id")}/content")).GetRawText().ShouldContain("-QĐ/ĐU");
    }

    [Fact]
    public async Task Morning_emails_are_never_empty_and_come_once_a_working_day_unless_a_task_is_due()
    {
        var services = host.Factory.Services;
        var mails = new List<(int Person, DateOnly On, JsonElement Content)>();
        await services
            .GetRequiredService<IStore>()
            .ReadAsync(
                default,
                new Query(Morning.With(), row =>
                    mails.Add((row.Int(0), row.Instant(1).Day, JsonElement.Parse(row.Text(2))))
                )
            );
        mails.Select(mail => mail.On).Distinct().Count().ShouldBeGreaterThan(40, "there is something to count");

        var calendar = services.GetRequiredService<ReferenceDataCache>().Current.Calendars.Province;
        mails.ShouldAllBe(mail => calendar.IsWorkingDay(mail.On));
        mails.ShouldAllBe(mail =>
            HasLostTasks(mail.Content)
            || new[] { "tasks", "units", "notices", "parked", "warnings" }.Any(part =>
                mail.Content.Items(part).Length > 0
            )
        );
        foreach (var day in mails.GroupBy(mail => (mail.Person, mail.On)).Where(day => day.Count() > 1))
            day.Skip(1)
                .Count(mail => !mail.Content.Items("tasks").Any(task => CannotWait(task, mail.On)))
                .ShouldBe(0, $"{day.Key}");

        static bool CannotWait(JsonElement task, DateOnly on) =>
            task.TryGetProperty("due", out var due) && string.CompareOrdinal(due.GetString(), $"{on:yyyy-MM-dd}") <= 0;
    }

    private static bool HasLostTasks(JsonElement mail) => mail.TryGetProperty("lost", out _);

    [Fact]
    public async Task The_sign_in_page_says_what_waits_for_each_kind_of_official()
    {
        var page = await host.Anonymous.GetStringAsync("/sign-in");
        page.Split("class=\"clock late\"").Length.ShouldBe(6, "one of each kind but the administrator has late work");
        page.ShouldContain("việc chờ");
    }

    /// <summary>Restricted cases too, which the administrator's list leaves out.</summary>
    private protected async Task<int> CasesAsync() =>
        (await host.Factory.Services.GetRequiredService<OpenCaseStore>().AllIncludingClosedAsync(default)).Count;

    /// <summary>All pages of the list of cases.</summary>
    private async Task<List<JsonElement>> CasesAsync(string filter)
    {
        var cases = new List<JsonElement>();
        for (var cursor = ""; cursor is not null; )
        {
            var page = await GetAsync(
                "quantri",
                $"/api/cases?size=50{filter}{(cursor.Length > 0 ? $"&cursor={Uri.EscapeDataString(cursor)}" : "")}"
            );
            cases.AddRange(page.Items());
            cursor = page.GetProperty("next").GetString();
        }
        return cases;
    }

    private async Task<JsonElement> GetAsync(string user, string path) =>
        await (await host.AsAsync(user)).GetAsync(path).JsonAsync();
}
