using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Backup;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Secrecy;
using Procedures.Api.Storage.WorkItems;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Tests.Storage.StoreUnderTest;

namespace Procedures.Api.Tests.Storage;

/// <summary>A case around which a circle is drawn, as every list, count and look finds it. One suite for both databases.</summary>
public abstract class CircleStoreTests(StoreUnderTest store)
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

    private async Task<CaseState> LookedIntoAsync()
    {
        if (store.Get<DefinitionStore>().Latest("restricted") is null)
            await store.Get<DefinitionStore>().ImportAsync(Procedure, publish: true);
        var @case = Done(await store.Runner.OpenAsync("restricted", store.Opening())).Case;
        return await store.CompleteAsync(@case, "open", "accept", Secretary, new { summary = "Việc kín" });
    }

    /// <summary>As somebody sees the cases so long after now.</summary>
    private ReadScope Eyes(Actor actor, TimeSpan after = default) =>
        store.Eyes(actor) with
        {
            Now = store.Get<CaseClock>().Now + after,
        };

    private async Task<bool> ExistsAsync(CaseState @case, ReadScope scope)
    {
        var reads = store.Get<CaseStore>();
        var found = await reads.FindAsync(scope, @case.Id);
        var listed = (await reads.ListAsync(scope, new CaseFilter(Query: @case.Number))).Items;
        (found is not null).ShouldBe(listed.Any(row => row.Id == @case.Id), "the list and the case itself agree");
        (await reads.VisibilityAsync(scope, [@case.Id])).Visible.Count.ShouldBe(listed.Length);
        (await reads.StatesAsync(scope, [@case.Id])).Count.ShouldBe(listed.Length);
        return found is not null;
    }

    [Fact]
    public async Task It_exists_for_who_has_the_work_and_for_an_hour_for_who_handed_it_on()
    {
        var @case = await LookedIntoAsync();

        (await ExistsAsync(@case, Eyes(Inspector))).ShouldBeTrue();
        (await ExistsAsync(@case, Eyes(Secretary))).ShouldBeTrue();
        (await ExistsAsync(@case, Eyes(Secretary, TimeSpan.FromHours(1.1)))).ShouldBeFalse();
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
            (await ExistsAsync(@case, Eyes(outsider))).ShouldBeFalse(outsider.Role);
    }

    [Fact]
    public async Task What_was_done_in_it_stands_in_no_inbox_of_who_is_out()
    {
        var @case = await LookedIntoAsync();
        foreach (var box in Enum.GetValues<InboxBox>())
            (
                await store.Get<InboxStore>().ReadAsync(Eyes(Secretary, TimeSpan.FromHours(1.1)), box)
            ).Items.ShouldNotContain(row => row.Case == @case.Id, box.ToString());
    }

    [Fact]
    public async Task A_command_of_who_is_outside_is_answered_as_of_a_case_that_is_none()
    {
        var @case = await LookedIntoAsync();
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
    public async Task Who_keeps_the_register_reads_what_he_needs_and_nothing_else()
    {
        var @case = await store.CompleteAsync(await LookedIntoAsync(), "look", "done", Inspector);

        var seen = (await store.Get<CaseStore>().FindAsync(Eyes(Officer), @case.Id))!;
        seen.State.Visits.Keys.ShouldBe(["look"]);
        seen.Definition.Nodes.Keys.ShouldNotContain("open");
        CaseJson.Write([.. seen.Entries.SelectMany(entry => entry.Events)]).ShouldNotContain("Việc kín");
    }

    [Fact]
    public async Task Every_look_is_written_down_before_anything_is_shown()
    {
        var @case = await LookedIntoAsync();
        for (var look = 0; look < 3; look++)
            await store.Get<CaseStore>().FindAsync(Eyes(Inspector), @case.Id);
        await store.Get<CaseStore>().FindAsync(Eyes(Clerk), @case.Id);

        var page = await store.Get<CircleStore>().AccessLogAsync(@case.Id);
        page.Items.Select(look => (look.Person, look.Times)).ShouldBe([(Inspector.Person!.Value, 3)]);
    }

    [Fact]
    public async Task After_its_end_it_is_the_inspection_commission_s_and_the_tables_are_what_the_entries_say()
    {
        var @case = await store.CompleteAsync(await LookedIntoAsync(), "look", "done", Inspector);
        @case = await store.CompleteAsync(@case, "note", "done", Officer);

        var later = TimeSpan.FromDays(40);
        (await ExistsAsync(@case, Eyes(As(Roles.InspectionHead, DemoProvince.MainCommittee), later))).ShouldBeTrue();
        foreach (var outsider in new[] { Officer, Secretary, As(Roles.InspectionHead, DemoProvince.Province) })
            (await ExistsAsync(@case, Eyes(outsider, later))).ShouldBeFalse(outsider.Role);
        (await store.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }
}

public sealed class SqliteCircleStoreTests(SqliteUnderTest store)
    : CircleStoreTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresCircleStoreTests(PostgresUnderTest store)
    : CircleStoreTests(store),
        IClassFixture<PostgresUnderTest>;
