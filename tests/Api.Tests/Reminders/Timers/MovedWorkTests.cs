using System.Text.Json;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>
/// The emails and drafts of tasks that go to somebody else. A ceremony whose decision was received on 5-1-2026 is due on Friday 13-2.
/// </summary>
public abstract class MovedWorkTests
{
    private const string Lost = "Việc đã chuyển cho người khác";

    private static readonly DateOnly ReceivedOn = new(2026, 1, 5);
    private static readonly Actor Secretary = TimersHost.Secretary,
        Deputy = TimersHost.As(Roles.CellDeputy, DemoProvince.MainCell),
        Successor = TimersHost.As(Roles.CellSecretary, DemoProvince.TinyCell),
        Administrator = TimersHost.Officer with { Administrator = true };
    private static readonly JsonElement Typed = JsonElement.Parse("""{"ceremonyDate":"2026-01-20"}""");
    private static readonly Statement EndPost = new("update positions set valid_to = $2:day where person = $1:int");
    private static readonly Statement AddPost = new(
        "insert into positions (id, person, name, organisation, role, valid_from) values (9000, $1:int, $2:text, $3:int, $4:text, $5:day)"
    );

    private protected abstract Task<TimersHost> StartAsync();

    [Fact]
    public async Task Tasks_due_by_the_next_working_day_are_told_at_once_in_one_email_to_each_side()
    {
        await using var host = await StartAsync();
        CaseState[] cases = [await OpenAsync(host, "Người thứ nhất"), await OpenAsync(host, "Người thứ hai")];
        await host.MoveToAsync("2026-02-12T09:00");

        foreach (var @case in cases)
            await ReassignAsync(host, @case, Deputy, by: Administrator);
        await host.MoveToAsync("2026-02-12T09:01");

        var gained = (await MailsAsync(host, Deputy, "2026-02-12T09:00")).ShouldHaveSingleItem();
        var lost = (await MailsAsync(host, Secretary, "2026-02-12T09:00")).ShouldHaveSingleItem();
        cases.ShouldAllBe(@case => gained.Contains(@case.Subject.Name) && lost.Contains(@case.Subject.Name));
        lost.ShouldContain($"{Lost} (2)");
    }

    [Fact]
    public async Task Tasks_that_can_wait_are_told_once_in_the_morning_email()
    {
        await using var host = await StartAsync();
        var @case = await OpenAsync(host);
        await host.MoveToAsync("2026-01-06T17:00");

        await ReassignAsync(host, @case, Deputy, by: Administrator);
        await host.MoveToAsync("2026-01-07T07:44");
        (await MailsAsync(host, Deputy, "2026-01-06T17:00")).ShouldBeEmpty();
        await host.MoveToAsync("2026-01-09T08:00");

        (await MailsAsync(host, Deputy, "2026-01-06T17:00")).ShouldHaveSingleItem().ShouldContain(@case.Subject.Name);
        (await MailsAsync(host, Secretary, "2026-01-06T17:00")).ShouldHaveSingleItem().ShouldContain(Lost);
    }

    [Fact]
    public async Task Whoever_hands_a_task_over_is_not_told_of_it_but_is_told_when_it_comes_back()
    {
        await using var host = await StartAsync();
        var @case = await OpenAsync(host);
        await host.MoveToAsync("2026-01-06T17:00");

        await ReassignAsync(host, @case, Deputy, by: Secretary);
        await host.MoveToAsync("2026-01-07T17:00");
        await ReassignAsync(host, @case, Secretary, by: Deputy);
        await host.MoveToAsync("2026-01-08T08:00");

        (await MailsAsync(host, Secretary, "2026-01-06T17:00")).ShouldHaveSingleItem().ShouldNotContain(Lost);
    }

    [Fact]
    public async Task A_task_that_moves_back_before_anybody_is_told_is_no_news()
    {
        await using var host = await StartAsync();
        var @case = await OpenAsync(host);
        await host.MoveToAsync("2026-01-06T17:00");

        await ReassignAsync(host, @case, Deputy, by: Administrator);
        await ReassignAsync(host, @case, Secretary, by: Administrator);
        await host.MoveToAsync("2026-01-07T08:00");

        (await MailsAsync(host, Deputy, "2026-01-06T17:00")).ShouldBeEmpty();
        (await MailsAsync(host, Secretary, "2026-01-06T17:00")).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_former_holder_is_told_without_any_case_and_a_move_at_dawn_waits_for_the_morning_email()
    {
        await using var host = await StartAsync();
        var @case = await OpenAsync(host);
        await host.MoveToAsync("2026-02-11T17:00");

        await EndPostAsync(host, new(2026, 2, 11));
        await host.MoveToAsync("2026-02-12T12:00");

        var mail = (await MailsAsync(host, Secretary, "2026-02-11T17:00")).ShouldHaveSingleItem();
        mail.ShouldContain("Việc của chức danh đã kết thúc");
        mail.ShouldNotContain(@case.Subject.Name);
        (await host.EnvelopesAsync()).ShouldNotContain(envelope => envelope.Kind == MailKinds.MovedWork);
    }

    [Fact]
    public async Task Restricted_work_is_only_counted_for_its_new_assignee_and_its_loss_is_not_told()
    {
        await using var host = await StartAsync();
        var @case = await OpenAsync(host, procedure: SmallProcedures.SecretCeremony);
        await host.MoveToAsync("2026-02-12T09:00");

        await EndPostAsync(host, new(2026, 2, 11));
        await host.Runner.RunAsync(@case.Id, new RerouteWork("Thôi giữ chức danh.") { By = Actor.Clock });
        await host.MoveToAsync("2026-02-12T09:01");

        var mail = (await MailsAsync(host, Deputy, "2026-02-12T09:00")).ShouldHaveSingleItem();
        mail.ShouldContain("Đồng chí có 1 việc cần xử lý");
        mail.ShouldNotContain(@case.Subject.Name);
        (await MailsAsync(host, Secretary, "2026-02-12T09:00")).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_draft_reaches_the_deputy_during_a_vacancy_and_the_successor_after_it()
    {
        await using var host = await StartAsync();
        var @case = await OpenWithDraftAsync(host);

        await EndPostAsync(host, new(2026, 1, 5));
        await host.Get<IStore>()
            .WriteAsync([
                AddPost.With(
                    Successor.Person,
                    Successor.Name,
                    DemoProvince.MainCell,
                    Roles.CellSecretary,
                    new DateOnly(2026, 1, 8)
                ),
                ReferenceDataCache.BuildInvalidateCall(),
            ]);
        await host.MoveToAsync("2026-01-08T08:00");

        foreach (var heir in new[] { Deputy, Successor })
        {
            var draft = (await DraftAsync(host, @case, heir)).ShouldNotBeNull();
            (draft.Data.GetRawText(), draft.LeftBy).ShouldBe((Typed.GetRawText(), Secretary.Person));
        }
    }

    [Fact]
    public async Task A_restricted_draft_is_not_passed_on()
    {
        await using var host = await StartAsync();
        var @case = await OpenWithDraftAsync(host, SmallProcedures.SecretCeremony);

        await EndPostAsync(host, new(2026, 1, 5));
        await host.MoveToAsync("2026-01-06T08:00");

        (await host.StateAsync(@case.Id)).WorkItems.Values.Single().Assignees[0].Person.ShouldBe(Deputy.Person!.Value);
        (await DraftAsync(host, @case, Deputy)).ShouldBeNull();
    }

    [Fact]
    public async Task The_draft_of_somebody_who_keeps_the_post_stays_their_own()
    {
        await using var host = await StartAsync();
        var @case = await OpenWithDraftAsync(host);

        await ReassignAsync(host, @case, Deputy, by: Administrator);

        (await DraftAsync(host, @case, Deputy)).ShouldBeNull();
    }

    [Fact]
    public async Task The_draft_of_a_shared_sheet_goes_with_its_rows()
    {
        await using var host = await StartAsync();
        var @case = await OpenVariantAsync(host, "\"fields\": [],", """ "together": { "sheet": "looks" }, """);
        var sheet = @case.WorkItems.Values.Single().Together!.Key;
        await host.Get<SheetDraftStore>().SaveAsync(Secretary.Person!.Value, sheet, Typed, expectedVersion: null);
        await host.MoveToAsync("2026-01-05T09:00");

        await EndPostAsync(host, new(2026, 1, 5));
        await host.MoveToAsync("2026-01-06T08:00");

        var draft = await host.Get<SheetDraftStore>().FindAsync(Deputy.Person!.Value, sheet);
        draft.ShouldNotBeNull().LeftBy.ShouldBe(Secretary.Person);
    }

    [Fact]
    public async Task The_draft_of_an_approval_is_not_passed_on()
    {
        await using var host = await StartAsync();
        var @case = await OpenVariantAsync(host, "Procedures.Task", "Procedures.Approval");
        await host.Get<TaskDraftStore>().SaveAsync(@case.Id, ItemOf(@case), Secretary.Person!.Value, Typed);
        await host.MoveToAsync("2026-01-05T09:00");

        await EndPostAsync(host, new(2026, 1, 5));
        (await host.MoveToAsync("2026-01-06T08:00")).Rerouted.ShouldBe(1);

        (await DraftAsync(host, @case, Deputy)).ShouldBeNull();
    }

    /// <summary>Opens a case of the procedure with one step, in which a piece of text is replaced.</summary>
    private static async Task<CaseState> OpenVariantAsync(TimersHost host, string text, string replacement)
    {
        const string id = "test-variant";
        var json = SmallProcedures.DueJson.Replace(SmallProcedures.Due, id).Replace("\"TH\"", "\"TP\"");
        await host.Get<DefinitionStore>().ImportAsync(json.Replace(text, replacement), publish: true);
        var subject = new Subject(Subject.Applicant, new PersonId(900_000), null, "Người xin vào Đảng 014");
        var open = new OpenCase(CaseIds.New(), DemoProvince.MainCell, subject, CaseJson.Empty) { By = Secretary };
        return (await host.Runner.OpenAsync(id, open)).ShouldBeOfType<RunResult.Done>().Case;
    }

    private static Task<CaseState> OpenAsync(
        TimersHost host,
        string name = "Người xin vào Đảng 014",
        string procedure = SmallProcedures.Ceremony
    ) => host.OpenCeremonyAsync(ReceivedOn, name, procedure);

    private static async Task<CaseState> OpenWithDraftAsync(
        TimersHost host,
        string procedure = SmallProcedures.Ceremony
    )
    {
        var @case = await OpenAsync(host, procedure: procedure);
        await host.Get<TaskDraftStore>().SaveAsync(@case.Id, ItemOf(@case), Secretary.Person!.Value, Typed);
        await host.MoveToAsync("2026-01-05T09:00");
        return @case;
    }

    private static int ItemOf(CaseState @case) => @case.WorkItems.Keys.Single();

    private static Task<Draft?> DraftAsync(TimersHost host, CaseState @case, Actor of) =>
        host.Get<TaskDraftStore>().FindAsync(@case.Id, ItemOf(@case), of.Person!.Value);

    internal static async Task ReassignAsync(TimersHost host, CaseState @case, Actor to, Actor by) =>
        (
            await host.Runner.RunAsync(@case.Id, new Reassign(ItemOf(@case), to.Person!.Value, "Đi học") { By = by })
        ).ShouldBeOfType<RunResult.Done>();

    private static Task EndPostAsync(TimersHost host, DateOnly last) =>
        host.Get<IStore>().WriteAsync([EndPost.With(Secretary.Person, last), ReferenceDataCache.BuildInvalidateCall()]);

    private static async Task<List<string>> MailsAsync(TimersHost host, Actor to, string since)
    {
        var first = CaseClock.Parse(since)!.Value;
        var texts = new List<string>();
        foreach (var mail in await host.EnvelopesAsync())
            if (
                mail.Person == to.Person
                && mail.QueuedAt >= first
                && mail.Kind is not (MailKinds.Reminder or MailKinds.Notice)
            )
                texts.Add(
                    (await host.Get<OutboxPreview>().FindAsync(ReadScope.ForSystem, mail.Id, Language.Vietnamese))!.Text
                );
        return texts;
    }
}

public sealed class SqliteMovedWorkTests : MovedWorkTests
{
    private protected override Task<TimersHost> StartAsync() => TimersHost.StartAsync();
}

[Trait("needs", "postgres")]
[Trait("group", "stress")]
public sealed class PostgresMovedWorkTests(PostgresServer server) : MovedWorkTests
{
    private protected override async Task<TimersHost> StartAsync() =>
        await TimersHost.StartAsync(postgres: await server.NewDatabaseAsync());
}
