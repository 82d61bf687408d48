using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Rules;
using Procedures.Api.Host.Http;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Tests.Database.Formats;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Definitions;
using Procedures.Publishing;
using Procedures.Tests;
using static Procedures.Api.Tests.Designing.Updates.AnOfficeWithChanges;

namespace Procedures.Api.Tests.Designing.Updates;

/// <summary>An office of the release 1c06bbe1 upgrades. It keeps its own work and gets every correction.</summary>
[Trait("group", "slow"), StartsFirst]
public sealed class ReleaseUpgradeTests(PostgresServer postgres)
{
    private const string Updates = "/api/designer/updates";
    private const string Conflict = "steps/refusal/deadline/duration";

    private HostOn host = null!;
    private HttpClient administrator = null!;

    [Theory, InlineData(false), InlineData(true), Trait("needs", "postgres")]
    public async Task An_office_keeps_its_step_and_gets_the_corrections(bool onPostgres)
    {
        using var folder = new TemporaryFolder();
        var file = folder.File("stored");
        StoredDatabases.Unpack(Fixture, onPostgres ? StoredDatabases.Postgres : StoredDatabases.Sqlite, file);
        var database = onPostgres ? await postgres.NewDatabaseAsync() : null;
        if (database is not null)
            PostgresServer.Restore(file, database);
        await ChangesSaysWhatWillHappenAsync(
            database is null ? $"--Database:Sqlite={file}" : $"--Database:Postgres={database}"
        );

        await using var upgraded = host = database is null ? HostOn.Sqlite(file) : HostOn.Postgres(database);
        await host.InitializeAsync();
        administrator = await host.AdministratorAsync();

        await TheAdministratorIsToldOnceAsync();
        await DeadlinesFollowTheCorrectedRuleAsync();
        await ADraftIsKeptWhileTheUpdateComesIntoForceAsync();
        await TheAdmissionIsMergedAsync();
        await AdmissionsThatLackNewAnswersStayAsync(onPublishing: onPostgres);
        await AMoveIsUndoneAsync();
        await TheRestIsSettledAsync();

        using var report = new StringWriter();
        (await host.Factory.Services.VerifyAsync(report)).ShouldBe(0, report.ToString());
    }

    private static async Task ChangesSaysWhatWillHappenAsync(string database)
    {
        var (code, output) = await InProcess.RunAsync("changes", AppContext.BaseDirectory, database);

        code.ShouldBe(0, output);
        output.ShouldContain("the update waits (1): admission (1 ");
        output.ShouldContain("to be merged (1): cell-meeting\n");
        output.ShouldContain(
            "corrected legal fault (4): admission (4), badge (2), leader-rating (34), recognition (7)\n"
        );
        output.ShouldMatch(@"come into force \(\d+\): appointment, ");
    }

    private async Task TheAdministratorIsToldOnceAsync()
    {
        await host.Get<HealthWatch>().RunAsync();
        await host.Get<HealthWatch>().RunAsync();

        (await host.CountAsync("select count(*) from outbox where key like '%updates:%'")).ShouldBe(1);
        var pages = await PortalSession.SignInAsync(host, host.UserWith("administrator"));
        foreach (var address in (string[])["/work", "/administration/begin", "/administration/updates"])
            WebUtility
                .HtmlDecode(await pages.GetAsync(address))
                .ShouldContain("Kết nạp đảng viên", Case.Sensitive, address);
        var overview = await administrator.GetAsync(Updates).JsonAsync();
        overview
            .Items("waiting")
            .Select(row => $"{row.Text("procedure")} {row.Text("cause")}")
            .ShouldBe(["admission own-version", "cell-meeting draft"]);
        overview.Items("rules").ShouldContain(rule => rule.Text("rule") == "admission.decide");
    }

    private async Task DeadlinesFollowTheCorrectedRuleAsync()
    {
        await host.Get<Recounts>().RunAsync();

        foreach (var applicant in (string[])[Oldest, Recent, Suspended])
        {
            (await LimitOfAsync(applicant)).GetProperty("daysAllowed").GetInt32().ShouldBe(45, applicant);
            (await HistoryOfAsync(applicant)).ShouldContain("sửa thời hạn theo quy định", Case.Sensitive, applicant);
        }
        (await LimitOfAsync(Suspended)).GetProperty("daysLeft").GetInt32().ShouldBeLessThanOrEqualTo(45);
        (await LimitOfAsync(Oldest)).Text("words").ShouldContain("chưa tính chậm");
        (await HistoryOfAsync(Oldest)).ShouldContain("chỉ vì quy định được sửa");

        var today = host.Get<CaseClock>().Today;
        (await IsHeldAgainstAnybodyAsync(today)).ShouldBeFalse();
        (await IsHeldAgainstAnybodyAsync(today.AddDays(30))).ShouldBeTrue("the former due date has passed too");
        (await host.Get<Recounts>().RunAsync()).ShouldBe(0);

        async Task<bool> IsHeldAgainstAnybodyAsync(DateOnly day) =>
            (await host.Get<OverdueTaskStore>().WithinAsync("/", day)).Any(item => item.Of == "admission.decide");
    }

    private async Task ADraftIsKeptWhileTheUpdateComesIntoForceAsync()
    {
        var shipped = Shipped("cell-meeting");
        ((string?)(await administrator.DefinitionAsync("cell-meeting", "Published"))["id"]).ShouldBe(
            (string?)shipped.Json["id"]
        );
        ((string?)(await administrator.DefinitionAsync("cell-meeting"))["description"]).ShouldBe(DraftDescription);

        await MergeAsync("cell-meeting", []).DoneAsync(host);

        (await DifferencesAsync("cell-meeting", "Latest")).ShouldBe(["description"]);
    }

    private async Task TheAdmissionIsMergedAsync()
    {
        var update = await administrator.GetAsync($"{Updates}/admission").JsonAsync();
        var conflict = update.Items("conflicts").ShouldHaveSingleItem();
        (conflict.Text("update"), conflict.Text("office"), conflict.Text("before")).ShouldBe(
            ("3 ngày làm việc", "7 ngày làm việc", "5 ngày làm việc")
        );
        update.Items("fromUpdate")[0].Text("clause").ShouldNotBeNull();
        update
            .Items("kept")
            .Single(change => change.GetProperty("isUnpublished").GetBoolean())
            .Text("text")
            .ShouldContain(DraftInstructions);
        await MergeAsync("admission", []).ProblemAsync(422, "conflicts-open");

        // a wrong choice is taken back
        (await MergeAsync("admission", new() { [Conflict] = "office" })).EnsureSuccessStatusCode();
        (await DifferencesAsync("admission", "Latest")).ShouldContain(Conflict);
        await MergeAsync("admission", new() { [Conflict] = "update" }).ProblemAsync(422, "nothing-to-merge");
        (
            await administrator.PostAsJsonAsync(
                $"{Updates}/admission/unmerge",
                new { revision = await RevisionAsync("admission") }
            )
        ).EnsureSuccessStatusCode();
        (await MergeAsync("admission", new() { [Conflict] = "update" })).EnsureSuccessStatusCode();

        ((int)(await administrator.DefinitionAsync("admission", "Published"))["version"]!).ShouldBe(18);
    }

    private async Task AdmissionsThatLackNewAnswersStayAsync(bool onPublishing)
    {
        const string Procedure = "/api/designer/procedures/admission";
        var groups = (
            await administrator.PostAsJsonAsync($"{Procedure}/publication-preview", new { }).JsonAsync()
        ).Items("cases");
        var move = groups
            .Where(_ => onPublishing)
            .Select(group => new { version = group.Text("version"), step = group.GetProperty("step").Text("id") });
        var publication = new
        {
            revision = await RevisionAsync("admission"),
            reason = "Ghép bản cập nhật",
            move,
        };
        var request = await administrator
            .PostAsJsonAsync($"{Procedure}/publications", publication)
            .ShouldAwaitApprovalAsync(host);
        var asked = Regex.Unescape(
            (await administrator.GetAsync("/api/approvals").JsonAsync()).Items()[0].GetRawText()
        );
        asked.ShouldContain(DraftInstructions);
        asked.ShouldContain("hạn 3 thay vì 7");
        asked.ShouldNotContain("Thêm cách tính", customMessage: "the release's own changes are summed up");
        (await AwaitingApprovalAsync("waiting")).ShouldBe(["admission"]);
        await host.ApproveAsync(request);
        var published = await administrator.GetAsync($"{Procedure}/publications/latest").JsonAsync();
        published.Items("failed").Length.ShouldBe(onPublishing ? 3 : 0);
        var listed = (await administrator.GetAsync(Updates).JsonAsync()).Items("cases");
        listed
            .Single(row => row.Text("procedure") == "admission")
            .GetProperty("count")
            .GetInt32()
            .ShouldBe(onPublishing ? 3 : 4);
        // the update has changed a restricted step
        request = await MoveCasesAsync("admission").ShouldAwaitApprovalAsync(host);
        (await AwaitingApprovalAsync("cases")).ShouldBe(["admission"]);
        await host.ApproveAsync(request);

        (await DifferencesAsync("admission", "Published")).ShouldBe(
            [
                "steps/cv/deadline/reminderPlan",
                "steps/cell-comment/instructions",
                "steps/dossier-appraisal/leadsTo/valid",
                $"steps/{OwnStep}",
            ],
            ignoreOrder: true
        );
        var inForce = host.Get<DefinitionStore>().Latest("admission")!.VersionId;
        // the update asks new questions at steps that all but the newest have passed
        (await host.CountAsync($"select count(*) from cases where definition_version = '{inForce}'")).ShouldBe(1);
        (await LimitOfAsync(Oldest)).Text("words").ShouldContain("chưa tính chậm");

        var robot = new Robot(host) { Reader = AnInstallation.Head };
        await robot.DriveAsync(await FindAsync(Oldest), until: "decision-received");
        (await HistoryOfAsync(Oldest)).ShouldContain("trong hạn cũ, nên không tính là chậm");
    }

    private async Task AMoveIsUndoneAsync()
    {
        (await MoveCasesAsync("badge").JsonAsync()).GetProperty("moved").GetInt32().ShouldBe(2);

        (await UndoAsync().JsonAsync()).GetProperty("moved").GetInt32().ShouldBe(2);

        await UndoAsync().ProblemAsync(409, "nothing-to-undo");

        Task<HttpResponseMessage> UndoAsync() =>
            administrator.PostAsJsonAsync($"{Updates}/badge/move-cases/undo", new { });
    }

    private async Task TheRestIsSettledAsync()
    {
        var procedures = (await administrator.GetAsync(Updates).JsonAsync())
            .Items("cases")
            .Select(row => row.Text("procedure"))
            .ToArray();
        procedures.ShouldBe([
            "badge",
            "leader-rating",
            "recognition",
            "inspection",
            "leaving",
            "removal",
            "supervision",
        ]);
        await administrator
            .PostAsJsonAsync($"{Updates}/{procedures[^1]}/leave-cases", new { reason = "Để nguyên" })
            .DoneAsync(host);
        foreach (var procedure in procedures[..^1])
            (await MoveCasesAsync(procedure).JsonAsync()).Items("stayed").ShouldBeEmpty(procedure);

        (await host.Get<Doctor>().CheckAsync()).Single(check => check.Id == "updates").IsBad.ShouldBeFalse();
    }

    private async Task<HttpResponseMessage> MergeAsync(string procedure, Dictionary<string, string> choices) =>
        await administrator.PostAsJsonAsync(
            $"{Updates}/{procedure}/merge",
            new { revision = await RevisionAsync(procedure), choices }
        );

    private Task<HttpResponseMessage> MoveCasesAsync(string procedure) =>
        administrator.PostAsJsonAsync($"{Updates}/{procedure}/move-cases", new { reason = "Theo bản đã sửa" });

    private async Task<string[]> AwaitingApprovalAsync(string list)
    {
        var rows = (await administrator.GetAsync(Updates).JsonAsync()).Items(list);
        return
        [
            .. rows.Where(row => row.GetProperty("awaitsApproval").GetBoolean()).Select(row => row.Text("procedure")),
        ];
    }

    private async Task<int> RevisionAsync(string procedure) =>
        (int)(await administrator.DefinitionAsync(procedure))["revision"]!;

    /// <summary>Where a version of the office differs from the shipped file.</summary>
    private async Task<string[]> DifferencesAsync(string procedure, string version)
    {
        var own = WorkflowDocument.Parse((await administrator.DefinitionAsync(procedure, version)).ToJsonString());
        return [.. DefinitionChanges.PathsBetween(Shipped(procedure), own)];
    }

    private static WorkflowDocument Shipped(string procedure) =>
        WorkflowDocument.Parse(File.ReadAllText(Path.Combine(Repository.Workflows, procedure, "workflow.json")));

    private Task<string> FindAsync(string applicant) => AnInstallation.FindAsync(host, applicant, AnInstallation.Head);

    private async Task<JsonElement> LimitOfAsync(string applicant) =>
        (await host.GetAsync(AnInstallation.Head, $"/api/cases/{await FindAsync(applicant)}"))
            .Items("deadlines")
            .Single(deadline => deadline.Text("of") == "admission.decide");

    private async Task<string> HistoryOfAsync(string applicant)
    {
        var history = await host.GetAsync(AnInstallation.Head, $"/api/cases/{await FindAsync(applicant)}/history");
        return Regex.Unescape(history.GetRawText());
    }
}
