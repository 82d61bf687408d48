using System.Net;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Upgrades;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access.Secrecy;

[Collection<WithOwnBooks>]
public sealed class SqliteLogTests(AHost shared) : LogTests(shared);

[Trait("needs", "postgres")]
[Collection<WithOwnBooksOnPostgres>]
[Trait("group", "slow")]
public sealed class PostgresLogTests(APostgresHost shared, PostgresServer server) : LogTests(shared)
{
    protected override AHost NewHost() => new APostgresHost(server);
}

/// <summary>The audit log and the access log of an office with one restricted case. A test that reads a whole log uses its own host.</summary>
public abstract class LogTests(AHost shared) : OnSharedOrOwnHost(shared)
{
    private HttpClient inspector = null!;
    private string @case = "";

    [Fact]
    public async Task Verify_notices_a_row_that_was_changed_or_removed_and_the_anchor_a_chain_that_was_written_anew()
    {
        await TakeOwnHostAsync();
        await OpenCaseAsync();
        await (await AccessAttempts.OfAsync(Host)).ResetPassword().ApprovedAsync(Host);
        // The host's own first anchor comes before this one, and what its jobs write at 08:00 comes after it.
        var dawn = Instant.StartOf(new DateOnly(2026, 1, 5)) + TimeSpan.FromHours(5);
        await Get<AnchorStore>().SealAsync(Instant.StartOf(dawn.Day));
        (await Get<AnchorStore>().SealAsync(dawn)).ShouldNotBeNull();
        (await FaultsAsync()).ShouldBeEmpty();

        foreach (var (table, log) in new[] { ("administration_acts", "audit log"), ("looks", "access log") })
        {
            await RunAsync($"create table kept_{table} as select * from {table}");
            string[] tamperings =
            [
                $"delete from {table}",
                $"delete from {table} where number = 2",
                $"delete from {table} where number = (select max(number) from {table})",
                $"update {table} set person = 77 where number = 1",
            ];
            foreach (var tampering in tamperings)
            {
                await RunAsync($"delete from {table}", $"insert into {table} select * from kept_{table}", tampering);
                (await FaultsAsync()).ShouldContain(log, customMessage: tampering);
            }

            await Get<SettingStore>().SetAsync($"unchained.{table}", "");
            await new DataUpgrades(Get<IDatabase>(), Get<SettingStore>()).RunAsync(default);
            (await FaultsAsync()).ShouldStartWith("the anchor of");
            await RunAsync($"delete from {table}", $"insert into {table} select * from kept_{table}");
            (await FaultsAsync()).ShouldBeEmpty();
        }
    }

    [Fact]
    public async Task One_page_of_a_restricted_case_is_one_view_in_its_access_log()
    {
        await OpenCaseAsync();
        var reader = await PortalSession.SignInAsync(Host, AccessAttempts.Insider);
        var head = await Host.AsAsync("chunhiem.trungtam");
        var before = await ViewsAsync();

        await reader.GetAsync(@case["/api".Length..]);

        (await ViewsAsync()).ShouldBe(before + 1);

        async Task<int> ViewsAsync() =>
            (await head.GetAsync($"{@case}/circle").JsonAsync())
                .GetProperty("looks")
                .Items()
                .Sum(look => look.GetProperty("times").GetInt32());
    }

    [Fact]
    public async Task The_head_can_read_the_access_log_after_the_case_has_closed()
    {
        await OpenCaseAsync();
        await CompleteAsync("finding", "done");
        var head = await Host.AsAsync("chunhiem.trungtam");

        var look = (await head.GetAsync($"{@case}/circle").JsonAsync())
            .GetProperty("looks")
            .Items()
            .ShouldHaveSingleItem();

        look.GetProperty("times").GetInt32().ShouldBeGreaterThan(1);
        (await head.GetAsync(@case)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        var list = await (await PortalSession.SignInAsync(Host, "chunhiem.trungtam")).GetAsync("/approvals/access-log");
        list.ShouldContain($"{@case["/api".Length..]}/circle");
        (await (await Host.AsAsync("chunhiem.congty")).GetAsync($"{@case}/circle")).StatusCode.ShouldBe(
            HttpStatusCode.NotFound
        );
    }

    [Fact]
    public async Task A_secretary_reads_audit_entries_about_their_own_committee_and_about_publications()
    {
        await TakeOwnHostAsync();
        await OpenCaseAsync();
        var ways = await AccessAttempts.OfAsync(Host);
        await ways.ResetPassword().ApprovedAsync(Host);
        await ways.PublishAsync("admission", workflow => workflow["name"] = "Kết nạp").JsonAsync();

        (await ActsAsync("bithu.trungtam")).ShouldBe([
            "procedure-published",
            "one-time-password-given",
            "request-approved",
            "request-waiting",
        ]);
        (await ActsAsync("bithu.congty")).ShouldBe(["procedure-published"]);
        await (await Host.AsAsync("tochuc.trungtam"))
            .GetAsync("/api/approvals/audit-log")
            .ProblemAsync(404, "not-found");
    }

    [Fact]
    public async Task Reading_many_members_counts_as_an_export_and_reading_them_again_does_not()
    {
        await TakeOwnHostAsync();
        await OpenCaseAsync();
        var officer = await Host.AsAsync("chuyenvien.tinh");
        var person = new PersonId(await AccessAttempts.PersonAsync(Host, "chuyenvien.tinh"));
        var reader = Viewer.Create("", person, "", "", Get<ReferenceDataCache>().Current.Directory, new(2026, 1, 5));
        // the demo has fewer than 500 members
        await Get<MemberReads>().RecordAsync(reader, Enumerable.Range(10_000, 498));

        await officer.GetAsync("/api/members/16").JsonAsync();
        await officer.GetAsync("/api/members/16").JsonAsync();
        (await ActsAsync(SecondPerson.OfProvince)).ShouldBeEmpty();
        await officer.GetAsync("/api/members").JsonAsync();

        (await ActsAsync(SecondPerson.OfProvince)).ShouldBe(["members-read"]);
        (await Get<ExportLogStore>().SinceAsync(new DateOnly(2026, 1, 5), default)).Single().People.ShouldBe(500);
    }

    private async Task OpenCaseAsync()
    {
        await Get<DefinitionStore>().ImportAsync(RestrictedProcedure.Json, publish: true);
        inspector = await Host.AsAsync(AccessAttempts.Insider);
        var opened = await inspector
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = RestrictedProcedure.Id,
                    organisation = Host.Cell,
                    subject = new { kind = "member", id = 16 },
                }
            )
            .JsonAsync();
        @case = $"/api/cases/{opened.Text("id")}";
        await CompleteAsync("reason", "accept");
    }

    private T Get<T>()
        where T : notnull => Host.Factory.Services.GetRequiredService<T>();

    private async Task CompleteAsync(string field, string outcome)
    {
        var item = await inspector
            .GetAsync($"/api/work-items/{ACase.FirstItem(await inspector.GetAsync(@case).JsonAsync())}")
            .JsonAsync();
        await inspector.CompleteAsync(item, new JsonObject { [field] = "Việc kín" }, outcome).JsonAsync();
    }

    private async Task<IEnumerable<string>> ActsAsync(string userName) =>
        (await (await Host.AsAsync(userName)).GetAsync("/api/approvals/audit-log").JsonAsync())
            .Items()
            .Select(entry => entry.Text("act"));

    private async Task<string> FaultsAsync() => string.Join('\n', (await Get<Verification>().RunAsync()).Faults);

    private Task<int[]> RunAsync(params string[] statements) =>
        Get<IDatabase>().WriteAsync([.. statements.Select(sql => new Statement(sql).With())]);
}
