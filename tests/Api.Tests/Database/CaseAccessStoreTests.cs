using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Tests.Database.StoreUnderTest;

namespace Procedures.Api.Tests.Database;

/// <summary>Access to a restricted case in lists, counts and reads, on both databases.</summary>
public abstract class CaseAccessStoreTests(StoreUnderTest store)
{
    private const string Procedure = """
        { "id": "restricted-1", "definitionId": "restricted", "name": "Xem xét", "version": 1, "isLatest": true, "isPublished": true, "variables": [], "inputs": [], "outputs": [], "outcomes": [], "options": {},
          "customProperties": { "procedure": { "en": { "name": "Review" }, "prefix": "HC", "subject": "applicant", "class": "C",
            "circle": { "never": ["look.involved"], "afterClose": "circle.after-close", "sees": { "note": ["look"] } },
            "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ], "daily": null, "single": false }, "terms": {}, "dossier": [], "spans": [], "interrupts": [] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
            { "id": "open", "type": "Procedures.Intake", "version": 1, "metadata": { "displayText": "Mở hồ sơ" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "fields": [ { "id": "summary", "type": "text", "vi": "Sự việc", "en": "Facts" } ], "outcomes": [ { "id": "accept", "vi": "Tiếp nhận", "en": "Accept" } ] },
            { "id": "look", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Thẩm tra" }, "who": [ { "role": "inspection-officer", "of": "grassroots" } ],
              "fields": [ { "id": "involved", "type": "member", "vi": "Người liên quan", "en": "Who is involved" } ], "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ] },
            { "id": "note", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Ghi danh sách" }, "who": [ { "role": "organisation-officer", "of": "grassroots" } ],
              "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ] },
            { "id": "ended", "type": "Elsa.Finish", "version": 1, "metadata": { "displayText": "Đã xong" }, "result": "ended" } ],
          "connections": [
            { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "open", "port": "In" } },
            { "source": { "activity": "open", "port": "accept" }, "target": { "activity": "look", "port": "In" } },
            { "source": { "activity": "look", "port": "done" }, "target": { "activity": "note", "port": "In" } },
            { "source": { "activity": "note", "port": "done" }, "target": { "activity": "ended", "port": "In" } } ] } }
        """;

    private static Actor Inspector => As(Roles.InspectionOfficer, DemoProvince.MainCommittee);

    private async Task<CaseState> CaseUnderReviewAsync()
    {
        if (store.Get<DefinitionStore>().Latest("restricted") is null)
            await store.Get<DefinitionStore>().ImportAsync(Procedure, publish: true);
        var @case = Done(await store.Runner.OpenAsync("restricted", store.OpenCommand())).Case;
        return await store.CompleteAsync(@case, "open", "accept", Secretary, new { summary = "Việc kín" });
    }

    /// <summary>A person's read scope at some time from now.</summary>
    private ReadScope ScopeOf(Actor actor, TimeSpan after = default) =>
        store.ScopeOf(actor) with
        {
            Now = store.Get<CaseClock>().Now + after,
        };

    private async Task<bool> IsVisibleAsync(CaseState @case, ReadScope scope)
    {
        var cases = store.Get<CaseStore>();
        var found = await cases.FindAsync(scope, @case.Id);
        var listed = (await cases.ListAsync(scope, new CaseFilter(Query: @case.Number))).Items;
        (found is not null).ShouldBe(listed.Any(row => row.Id == @case.Id), "the list and the case itself agree");
        (await cases.VisibilityAsync(scope, [@case.Id])).Visible.Count.ShouldBe(listed.Length);
        (await cases.StatesAsync(scope, [@case.Id])).Count.ShouldBe(listed.Length);
        return found is not null;
    }

    [Fact]
    public async Task A_restricted_case_is_visible_to_its_assignee_and_for_an_hour_to_the_previous_one()
    {
        var @case = await CaseUnderReviewAsync();

        (await IsVisibleAsync(@case, ScopeOf(Inspector))).ShouldBeTrue();
        (await IsVisibleAsync(@case, ScopeOf(Secretary))).ShouldBeTrue();
        (await IsVisibleAsync(@case, ScopeOf(Secretary, TimeSpan.FromHours(1.1)))).ShouldBeFalse();
        foreach (
            var outsider in new[]
            {
                CommitteeSecretary,
                Officer,
                Clerk,
                As(Roles.Administrator, DemoProvince.Province),
                As(Roles.InspectionOfficer, DemoProvince.Province),
            }
        )
            (await IsVisibleAsync(@case, ScopeOf(outsider))).ShouldBeFalse(outsider.Role);
    }

    [Fact]
    public async Task A_restricted_case_leaves_every_inbox_of_a_person_whose_access_has_ended()
    {
        var @case = await CaseUnderReviewAsync();
        foreach (var box in Enum.GetValues<InboxBox>())
            (
                await store.Get<InboxStore>().ReadAsync(ScopeOf(Secretary, TimeSpan.FromHours(1.1)), box)
            ).Items.ShouldNotContain(row => row.Case == @case.Id, box.ToString());
    }

    [Fact]
    public async Task A_command_from_an_outsider_is_refused_as_if_the_case_did_not_exist()
    {
        var @case = await CaseUnderReviewAsync();
        Refused(
                await store.Runner.RunAsync(
                    @case.Id,
                    new AddComment("?")
                    {
                        By = As(Roles.Administrator, DemoProvince.Province) with { Administrator = true },
                    }
                )
            )
            .ShouldBe(Refusal.NoSuchCase);
    }

    [Fact]
    public async Task The_register_officer_sees_only_the_steps_that_the_task_needs()
    {
        var @case = await store.CompleteAsync(await CaseUnderReviewAsync(), "look", "done", Inspector);

        var seen = (await store.Get<CaseStore>().FindAsync(ScopeOf(Officer), @case.Id))!;
        seen.State.Visits.Keys.ShouldBe(["look"]);
        seen.Definition.Nodes.Keys.ShouldNotContain("open");
        CaseJson.Write([.. seen.Entries.SelectMany(entry => entry.Events)]).ShouldNotContain("Việc kín");
    }

    [Fact]
    public async Task Three_successful_reads_are_in_the_access_log_and_a_refused_one_is_not()
    {
        var @case = await CaseUnderReviewAsync();
        for (var look = 0; look < 3; look++)
            await store.Get<CaseStore>().FindAsync(ScopeOf(Inspector), @case.Id);
        await store.Get<CaseStore>().FindAsync(ScopeOf(Clerk), @case.Id);

        var page = await store.Get<CaseAccessStore>().AccessLogAsync(@case.Id);
        page.Items.Select(look => (look.Person, look.Times)).ShouldBe([(Inspector.Person!.Value, 3)]);
    }

    [Fact]
    public async Task A_closed_restricted_case_stays_visible_to_its_inspection_head_but_not_to_other_officials()
    {
        var @case = await store.CompleteAsync(await CaseUnderReviewAsync(), "look", "done", Inspector);
        @case = await store.CompleteAsync(@case, "note", "done", Officer);

        var later = TimeSpan.FromDays(40);
        (
            await IsVisibleAsync(@case, ScopeOf(As(Roles.InspectionHead, DemoProvince.MainCommittee), later))
        ).ShouldBeTrue();
        foreach (var outsider in new[] { Officer, Secretary, As(Roles.InspectionHead, DemoProvince.Province) })
            (await IsVisibleAsync(@case, ScopeOf(outsider, later))).ShouldBeFalse(outsider.Role);
        (await store.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }
}

public sealed class SqliteCaseAccessStoreTests(SqliteUnderTest store)
    : CaseAccessStoreTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresCaseAccessStoreTests(PostgresUnderTest store)
    : CaseAccessStoreTests(store),
        IClassFixture<PostgresUnderTest>;
