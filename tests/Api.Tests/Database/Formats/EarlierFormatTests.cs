using System.Net;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Host.Http;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Database.Formats;

/// <summary>A database of an earlier release opens intact, and its cases can continue.</summary>
public sealed class EarlierFormatTests(PostgresServer postgres)
{
    public static TheoryData<string> Formats => StoredDatabases.Formats;
    public static IEnumerable<TheoryDataRow<string>> SampledFormats => StoredDatabases.SampledFormats;

    [Theory, MemberData(nameof(Formats))]
    public async Task A_SQLite_file_of_an_earlier_format_opens_whole_and_its_cases_go_on(string format)
    {
        using var folder = new TemporaryFolder();
        StoredDatabases.Unpack(format, StoredDatabases.Sqlite, folder.File("procedures.db"));
        await ShouldOpenAsync(HostOn.Sqlite(folder.File("procedures.db")), format);
    }

    [Theory, MemberData(nameof(SampledFormats)), Trait("needs", "postgres")]
    public async Task A_PostgreSQL_database_of_an_earlier_format_opens_whole_and_its_cases_go_on(string format)
    {
        using var folder = new TemporaryFolder();
        StoredDatabases.Unpack(format, StoredDatabases.Postgres, folder.File("postgres.sql"));
        var database = await postgres.NewDatabaseAsync();
        PostgresServer.Restore(folder.File("postgres.sql"), database);
        await ShouldOpenAsync(HostOn.Postgres(database), format);
    }

    [Theory, MemberData(nameof(Formats)), Trait("group", "stress")]
    public async Task Papers_of_an_earlier_format_are_frozen_as_issued_despite_later_changes(string format)
    {
        using var folder = new TemporaryFolder();
        StoredDatabases.Unpack(format, StoredDatabases.Sqlite, folder.File("procedures.db"));
        await using var host = HostOn.Sqlite(folder.File("procedures.db"));
        await host.InitializeAsync();
        var papers = await host.PrintAllAsync(stored: false);

        await host.ChangeEverythingAsync(await host.AdministratorAsync());

        await PapersAreFrozenAsync(host, papers);
        await ShouldVerifyAsync(host);
    }

    [Theory, InlineData(false), InlineData(true), Trait("needs", "postgres")]
    public async Task An_access_log_without_numbers_is_numbered_and_chained(bool onPostgres)
    {
        using var folder = new TemporaryFolder();
        var file = folder.File("stored");
        StoredDatabases.Unpack("format-4", onPostgres ? StoredDatabases.Postgres : StoredDatabases.Sqlite, file);
        var database = onPostgres ? await postgres.NewDatabaseAsync() : null;
        if (database is not null)
            PostgresServer.Restore(file, database);
        await using (IStore old = database is null ? new SqliteStore(file) : new PostgresStore(database))
            await old.WriteAsync([
                new Statement("insert into looks select id, 0, 44, 1, 9, 3 from cases limit 5").With(),
            ]);

        await using var host = database is null ? HostOn.Sqlite(file) : HostOn.Postgres(database);
        await host.InitializeAsync();

        (await host.CountAsync("select sum(times) from looks where hash is not null")).ShouldBe(15);
        (await host.CountAsync("select count(*) from case_numbers where prefix = 'access-log' and last = 5")).ShouldBe(
            1
        );
        await ShouldVerifyAsync(host);
    }

    [Fact]
    public async Task The_notices_in_an_unsent_email_of_format_19_wait_for_the_email_that_replaces_it()
    {
        using var folder = new TemporaryFolder();
        StoredDatabases.Unpack("format-19", StoredDatabases.Sqlite, folder.File("procedures.db"));
        await using (IStore old = new SqliteStore(folder.File("procedures.db")))
            await old.WriteAsync([new Statement("update outbox set state = 'queued' where kind = 'morning'").With()]);

        await using var host = HostOn.Sqlite(folder.File("procedures.db"));
        await host.InitializeAsync();

        (
            await host.CountAsync("select count(*) from outbox where kind = 'notice' and included_in is not null")
        ).ShouldBe(4);
        await ShouldVerifyAsync(host);
    }

    private static async Task ShouldOpenAsync(HostOn host, string format)
    {
        await using (host)
        {
            await host.InitializeAsync();
            host.Get<PaperEditionStore>().Current.Number.ShouldBeLessThan(2, "one release has written this fixture");
            await ShouldVerifyAsync(host);
            await EveryCaseIsReadAsync(host);
            await ReportsCountEveryCaseAsync(host);
            var papers = await host.PrintAllAsync(stored: false);
            (
                await FaultHost.CountAsync(
                    host.Factory.Services.GetRequiredService<IStore>(),
                    "select count(*) from open_subjects join openings using (procedure, subject_key)"
                )
            ).ShouldBe(0, "one row says that a period has its case");
            // automatically opened cases continue
            host.Factory.Services.GetRequiredService<ReferenceDataCache>()
                .Current.FirstDays["recognition"]
                .Day.ShouldBeLessThanOrEqualTo(host.Factory.Services.GetRequiredService<CaseClock>().Today);
            await PapersAreFrozenAsync(host, papers);
            await host.ShouldPrintAsAsync(format);
            await QuestionsAreAnsweredAsync(host);
            await ClosingsAreUndoneAsync(host);
            await WorkGoesOnAsync(host);
            await ShouldVerifyAsync(host);
        }
    }

    private static async Task ClosingsAreUndoneAsync(HostOn host)
    {
        const string closedInBulk =
            "select count(*) from cases where outcome in ('done-on-paper', 'lapsed') and status = 'withdrawn'";
        if (await host.CountAsync(closedInBulk) == 0)
            return;

        foreach (var closing in (await host.GetAsync(TheRecords.Province, "/api/closings")).Items())
            await host.TryAsync(TheRecords.Province, $"/api/closings/{closing.Text("id")}/undo", new { });

        (await host.CountAsync(closedInBulk)).ShouldBe(0);
    }

    private static async Task PapersAreFrozenAsync(HostOn host, Dictionary<string, string> papers)
    {
        await host.Get<FrozenPapers>().FreezeWaitingAsync();
        var numbered = await host.CountAsync("select count(*) from papers where case_id is not null");
        numbered.ShouldBePositive();
        (await host.CountAsync("select count(*) from frozen_papers")).ShouldBeGreaterThanOrEqualTo(numbered);
        (await host.PrintAllAsync(stored: true)).ShouldHaveSameTextsAs(papers);
    }

    private static async Task ShouldVerifyAsync(HostOn host)
    {
        using var report = new StringWriter();
        (await host.Factory.Services.VerifyAsync(report)).ShouldBe(0, report.ToString());
    }

    private static async Task EveryCaseIsReadAsync(HostOn host)
    {
        foreach (var user in (string[])[host.Secretary, AnInstallation.Head])
        {
            var client = await host.AsAsync(user);
            var pages = (await PortalSession.SignInAsync(host, user)).Client;
            var rows = (await client.GetAsync("/api/cases").JsonAsync()).Items();
            rows.Length.ShouldBeGreaterThanOrEqualTo(
                8,
                "seven that were opened by hand, and a recognition that the day has opened"
            );
            foreach (var address in rows.Select(row => $"/cases/{row.Text("id")}"))
            {
                (await client.PostAsync($"/api{address}/verify", null).JsonAsync())
                    .GetProperty("whole")
                    .GetBoolean()
                    .ShouldBeTrue();
                foreach (var part in (string[])["", "/events", "/history", "/flowchart"])
                    await client.GetAsync($"/api{address}{part}").JsonAsync();
                (await pages.GetAsync(address)).StatusCode.ShouldBe(HttpStatusCode.OK, address);
            }
        }
        (await (await host.AdministratorAsync()).GetAsync("/api/outbox").JsonAsync()).Items().ShouldNotBeEmpty();
    }

    /// <summary>The head answers a new question, and the stored one of the formats that have it.</summary>
    private static async Task QuestionsAreAnsweredAsync(HostOn host)
    {
        var stored = await host.CountAsync("select count(*) from waiting_questions");
        var talk =
            $"/api/cases/{await AnInstallation.FindAsync(host, AnInstallation.Drafted, AnInstallation.Head)}/talk";
        var question = new { to = AnInstallation.Head, text = "Còn thiếu gì?" };
        await host.DoAsync(host.Secretary, talk, question);

        var waiting = (await host.GetAsync(AnInstallation.Head, "/api/cases/questions")).Items();
        waiting.LongLength.ShouldBe(stored + 1);
        foreach (var address in waiting.Select(row => $"{talk}/{row.Text("id")}/answer"))
            await host.DoAsync(AnInstallation.Head, address, new { text = "Đủ rồi." });

        (await host.GetAsync(AnInstallation.Head, "/api/cases/questions")).Items().ShouldBeEmpty();
        (await host.GetAsync(host.Secretary, talk)).Items("questions")[^1].Text("answer").ShouldBe("Đủ rồi.");
        (await host.GetAsync(host.Secretary, "/api/cases/questions")).Items().ShouldBeEmpty();
    }

    private static async Task WorkGoesOnAsync(HostOn host)
    {
        var secretary = await host.AsAsync(host.Secretary);
        var robot = new Robot(host) { Reader = AnInstallation.Head };
        async Task<string> FindAsync(string applicant) =>
            await AnInstallation.FindAsync(host, applicant, AnInstallation.Head);

        // what was typed is still there, and the case goes to its end
        var drafted = await FindAsync(AnInstallation.Drafted);
        var @case = await secretary.GetAsync($"/api/cases/{drafted}").JsonAsync();
        @case
            .Items("dossier")
            .Select(line => line.GetProperty("keptAt").GetString())
            .ShouldContain(AnInstallation.KeptAt);
        var open = @case.Items("openWorkItems").Single();
        var client = await host.AsAsync(open.Items("assignees")[0].Text("userName"));
        var form = (await client.GetAsync($"/api/work-items/{open.Text("id")}").JsonAsync()).GetProperty("form");
        form.Items("fields")
            .Single(field => field.Text("id") == "family")
            .GetProperty("value")
            .GetArrayLength()
            .ShouldBeGreaterThan(0);
        (await robot.DriveAsync(drafted)).Text("outcome").ShouldBe("admitted");

        // duplicate detection and name order follow the current rules
        await secretary.TryOpenAdmissionAsync(host.Cell, AnInstallation.Suspended).ProblemAsync(409, "already-open");
        var names = (await secretary.GetAsync("/api/members").JsonAsync())
            .Items()
            .Select(row => row.Text("name"))
            .ToArray();
        names.ShouldBe(names.OrderBy(NameOrder.GetKey, StringComparer.Ordinal));

        var suspended = await FindAsync(AnInstallation.Suspended);
        (await secretary.GetAsync($"/api/cases/{suspended}").JsonAsync()).Text("state").ShouldBe("suspended");
        await secretary.PostAsJsonAsync($"/api/cases/{suspended}/resume", new { reason = "Đã học xong" }).JsonAsync();
        await robot.DriveAsync(suspended, until: "plan-verification");

        await robot.DriveAsync(await FindAsync(AnInstallation.InReview), until: "cell-vote");
        await robot.DriveAsync(await FindAsync(AnInstallation.Reviewed), until: "cell-resolution");

        var scanned = await robot.DriveAsync(await FindAsync(AnInstallation.InCustomProcedure));
        scanned.Text("outcome").ShouldBe("granted");
        var scan = scanned.GetProperty("data").GetProperty("request").GetProperty("scan")[0].GetString();
        (await (await secretary.GetAsync($"/api/files/{scan}")).Content.ReadAsStringAsync()).ShouldContain(
            AnInstallation.Scanned
        );
    }

    private static async Task ReportsCountEveryCaseAsync(HostOn host)
    {
        var administrator = await host.AdministratorAsync();
        var report = await administrator.GetAsync("/api/statistics/cases?procedure=admission").JsonAsync();
        var stored = await host.CountAsync(
            $"select count(*) from {CaseRows.ForAnybody} c where procedure = 'admission'"
        );
        report.GetProperty("total").GetProperty("cases").GetInt64().ShouldBe(stored);
    }
}
