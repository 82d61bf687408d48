using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Tests.Database.StoreUnderTest;

namespace Procedures.Api.Tests.Database;

/// <summary>Two people repair a restricted case. The administrator never learns which case it is.</summary>
public sealed class JointRepairTests(SqliteUnderTest store) : IClassFixture<SqliteUnderTest>
{
    private const string Procedure = """
        { "id": "faulty-1", "definitionId": "faulty", "name": "Xem xét", "version": 1, "isLatest": true, "isPublished": true, "variables": [], "inputs": [], "outputs": [], "outcomes": [], "options": {},
          "customProperties": { "procedure": { "en": { "name": "Review" }, "prefix": "HC", "subject": "applicant", "class": "C", "circle": { "never": [], "afterClose": "circle.after-close" },
            "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ], "daily": null, "single": false }, "terms": {}, "dossier": [], "spans": [], "interrupts": [] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
            { "id": "open", "type": "Procedures.Intake", "version": 1, "metadata": { "displayText": "Mở hồ sơ" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "fields": [ { "id": "summary", "type": "text", "vi": "Sự việc", "en": "Facts" }, { "id": "again", "type": "date", "vi": "Xem lại ngày", "en": "Look again on", "future": true } ], "outcomes": [ { "id": "accept", "vi": "Tiếp nhận", "en": "Accept" } ] },
            { "id": "look", "type": "Procedures.Wait", "version": 1, "metadata": { "displayText": "Chờ đến ngày xem lại" }, "until": "open.again" },
            { "id": "note", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Kết luận" }, "who": [ { "role": "cell-secretary", "of": "cell" } ], "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ] },
            { "id": "ended", "type": "Elsa.Finish", "version": 1, "metadata": { "displayText": "Đã xong" }, "result": "ended" } ],
          "connections": [
            { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "open", "port": "In" } },
            { "source": { "activity": "open", "port": "accept" }, "target": { "activity": "look", "port": "In" } },
            { "source": { "activity": "look", "port": "due" }, "target": { "activity": "note", "port": "In" } },
            { "source": { "activity": "note", "port": "done" }, "target": { "activity": "ended", "port": "In" } } ] } }
        """;

    [Fact]
    public async Task An_administrator_approves_a_proposed_repair_without_seeing_the_case()
    {
        await store.Get<DefinitionStore>().ImportAsync(Procedure, publish: true);
        var @case = Done(await store.Runner.OpenAsync("faulty", store.OpenCommand())).Case;
        @case = await store.CompleteAsync(@case, "open", "accept", Secretary, new { summary = "Việc kín" });
        var token = @case.Faults.Single().Id;
        var repairs = new JointRepairs(
            store.Get<RestrictedFaultStore>(),
            store.Get<CaseStore>(),
            store.Runner,
            new ViewContexts(
                store.Get<ReferenceDataCache>(),
                store.Get<CaseClock>(),
                store.Get<AccountStore>(),
                store.Get<DefinitionStore>()
            )
        );
        var secretary = Viewing(Secretary);
        var administrator = Viewing(As(Roles.Administrator, DemoProvince.Province));

        var fault = (await repairs.ListAsync(administrator)).ShouldHaveSingleItem();
        (fault.IsAsked, fault.Mark.Length).ShouldBe((false, 9));
        (await repairs.ListAsync(secretary)).ShouldBeEmpty();
        (await repairs.ApproveAsync(administrator, fault.Mark))
            .ShouldNotBeNull("nobody has asked for it")
            .Code.ShouldBe("not-found");
        (await repairs.ProposeAsync(administrator, @case.Id, token, RepairAct.Move, "note", "Thử")).ShouldBe(
            Refusal.NoSuchCase
        );
        (await repairs.ProposeAsync(secretary, @case.Id, token, RepairAct.Move, "note", " "))
            .ShouldNotBeNull()
            .Code.ShouldBe("reason-missing");

        (
            await repairs.ProposeAsync(secretary, @case.Id, token, RepairAct.Move, "note", "Không cần bước này")
        ).ShouldBeNull();
        (await repairs.ListAsync(administrator)).ShouldBe([fault with { IsAsked = true }]);
        (await repairs.ApproveAsync(secretary, fault.Mark)).ShouldBe(Refusal.NotAllowed);
        (await repairs.ApproveAsync(administrator, fault.Mark)).ShouldBeNull();

        var repaired = (await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!;
        repaired.State.WorkItems.Values.ShouldHaveSingleItem().Step.ShouldBe("note");
        repaired.Entries[^1].Person.ShouldBe(Secretary.Person);
        (await store.Get<CaseStore>().FindAsync(administrator.ForReads(), @case.Id)).ShouldBeNull(
            "the administrator still does not know which case it was"
        );
        (await repairs.ListAsync(administrator)).ShouldBeEmpty();
    }

    private Viewer Viewing(Actor actor) =>
        Viewer.Create(actor.Name, actor.Person!.Value, actor.Name, actor.Name, store.Directory, DemoProvince.Start) with
        {
            Now = store.Get<CaseClock>().Now,
        };
}
