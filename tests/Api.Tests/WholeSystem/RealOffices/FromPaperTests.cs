using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>A dossier that began on paper is entered in one go.</summary>
[Trait("group", "slow")]
public sealed class FromPaperTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>, IAsyncLifetime
{
    private readonly OfficeTasks tasks = new(office, new());
    private CaseId id;

    public async ValueTask InitializeAsync()
    {
        await office.BeginAsync();
        id = await tasks.StartAsync("admission");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_record_names_who_did_a_step_and_who_entered_it_and_the_first_may_object()
    {
        await tasks.EnterFromPaperAsync(id, until: "cv");

        var content = await tasks.OpenAsync(OfficeTasks.Secretary, $"/cases/{id}?tab=content");
        Screen
            .Words(content.Main)
            .ShouldContain($"{OfficeTasks.Secretary} làm, Cán bộ tổ chức {OfficeTasks.Officer} nhập từ giấy");
        (await NoticesOfAsync(OfficeTasks.Secretary)).ShouldContain("ghi việc đồng chí đã làm trên giấy");

        var objection = await tasks.OpenAsync(OfficeTasks.Secretary, $"/cases/{id}/objection");
        objection.Type("reason", "Tôi nhận đơn vào hôm khác");
        await objection.PressAsync(objection.Find("form button.main")!);

        objection.Address.ShouldEndWith("done=objection");
        (await NoticesOfAsync(OfficeTasks.Officer)).ShouldContain("Tôi nhận đơn vào hôm khác");
        (await tasks.OpenAsync(OfficeTasks.Officer, $"/cases/{id}")).Find("a[href$='/objection']").ShouldBeNull();
    }

    [Fact]
    public async Task A_scan_is_filed_under_its_paper()
    {
        var dossier = await tasks.TypeFromPaperAsync(id, until: "application");

        await dossier.Page.UploadAsync(dossier.Page.Find("button[value=record]")!, "%PDF-1.7 scan"u8.ToArray());

        dossier.Page.Address.ShouldEndWith("done=from-paper", customMessage: dossier.Page.Errors);
        var papers = await tasks.OpenAsync(OfficeTasks.Officer, $"/cases/{id}?tab=papers");
        papers.All("a[href^='/files/']").Select(link => link.GetAttribute("href")).Distinct().ShouldHaveSingleItem();
    }

    [Fact]
    public async Task The_secretary_enters_his_own_steps_and_is_then_told_whose_the_next_one_is()
    {
        await (await SecretaryTypesAsync(until: "application")).RecordAsync();

        var page = await tasks.OpenAsync(OfficeTasks.Secretary, $"/cases/{id}/from-paper");
        Screen.Words(page.Main).ShouldContain(PaperEntryRights.NotYours.Sentence.Vi);
    }

    [Fact]
    public async Task A_vote_that_its_assignee_enters_from_paper_still_waits_for_a_second_person_with_an_account()
    {
        await tasks.EnterFromPaperAsync(id, until: "cell-committee-check");
        var page = (await SecretaryTypesAsync(until: "cell-vote")).Page;
        page.Type("f.steps.cell-vote.secondPerson", $"{await office.PersonAsync(OfficeTasks.Deputy)}").ShouldBeTrue();

        await page.ActAsync("record");

        page.Errors.ShouldBeNull();
        (await office.ReadAsync(id)).State.WorkItems.Values.ShouldHaveSingleItem().Pending.ShouldNotBeNull();
    }

    [Fact]
    public async Task The_papers_that_were_checked_include_the_minutes_of_a_vote()
    {
        await tasks.EnterFromPaperAsync(id, until: "cell-resolution");

        var dossier = (await office.ReadAsync(id)).State.Dossier;
        dossier["BB-CB"].State.ShouldBe(DossierState.Checked);
        dossier["6-KNĐ"].State.ShouldBe(DossierState.Checked);
    }

    [Fact]
    public async Task An_officer_enters_the_steps_of_others_but_never_the_decision()
    {
        var ofOfficer = new PaperDossier(
            await tasks.OpenAsync(OfficeTasks.Officer, $"/cases/{id}/from-paper"),
            office.Today
        );
        ofOfficer.Steps.ShouldContain("cell-vote");
        ofOfficer.Steps[^1].ShouldBe("submit-to-body");
    }

    [Fact]
    public async Task A_wrong_step_records_nothing_and_a_vote_is_counted_as_usual()
    {
        var page = (await tasks.TypeFromPaperAsync(id, until: "cell-vote")).Page;

        page.Type("f.steps.cell-vote.for", "99");
        await page.ActAsync("record");

        page.Errors.ShouldNotBeNull();
        (await office.ReadAsync(id)).State.Visits.ShouldBeEmpty();

        page.Type("f.steps.cell-vote.for", "6");
        page.Type("f.steps.cell-vote.against", "5");
        await page.ActAsync("check");
        await page.ActAsync("record");

        (await office.ReadAsync(id)).State.Visits["cell-vote"].Outcome.ShouldBe(Vote.NotReached);
    }

    private Task<PaperDossier> SecretaryTypesAsync(string until) =>
        tasks.TypeFromPaperAsync(id, until, typist: OfficeTasks.Secretary);

    private async Task<string> NoticesOfAsync(string name)
    {
        var person = await office.PersonAsync(name);
        var notices = (await office.ReadAsync(id)).Entries.SelectMany(entry => entry.Events).OfType<NoticeSent>();
        return string.Join('\n', notices.Where(notice => notice.To.Any(reader => reader.Person == person)));
    }
}
