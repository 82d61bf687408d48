using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Register;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>A commune uses the system without its province.</summary>
[Trait("group", "slow")]
public sealed class StandaloneCommuneTests(WalkedCommune office) : IClassFixture<WalkedCommune>
{
    private const string Administrator = "Quản Trị Mẫu";
    private const string Village = "Chi bộ thôn Đông";

    private readonly WalkLog log = new() { Way = "a commune alone" };

    private OrganisationDirectory Tree => office.Reference.Directory;

    [Fact]
    public void One_list_leads_to_a_secretarys_first_task_in_at_most_45_actions()
    {
        office.Effort.Report("setup");

        office.FirstTask.ShouldContain(Village);
        office.Effort.Actions.ShouldBeLessThanOrEqualTo(45);
    }

    [Fact]
    public async Task Setup_finishes_and_nothing_is_asked_of_the_province()
    {
        await office.BeginAsync();

        var page = await office.OpenAsync(Administrator, "/administration/begin");

        Screen.Words(page.Main).ShouldContain("Thiết lập ban đầu đã xong");
        (await office.Get<Doctor>().CheckAsync()).Single(check => check.Id == "approvers").IsBad.ShouldBeFalse();
        (await office.Get<GapQueries>().ListAsync(Language.Vietnamese)).ShouldNotContain(gap =>
            gap.Unit == Tree.Root.Value
        );
    }

    [Fact]
    public async Task The_dashboard_shows_the_cells_their_members_and_this_months_meetings()
    {
        await office.BeginAsync();

        var page = await office.OpenAsync(CommuneSetup.Secretary, "/");

        var row = Screen.Words(
            page.All("#units + ul li").Single(unit => unit.TextContent.Contains(Village, StringComparison.Ordinal))
        );
        row.ShouldContain($"16 đảng viên · Bí thư {CommuneSetup.CellSecretary}");
        row.ShouldEndWith("Chưa ghi nhận họp");
        page.Find("table.heat").ShouldBeNull();
    }

    [Fact]
    public async Task One_approver_resets_a_password_and_only_the_other_confirms_the_account()
    {
        await office.BeginAsync();
        var officer = office.Official(CommuneSetup.Officer);
        var request = await office.OpenAsync(Administrator, $"/administration/users/{officer}/password");
        await request.SendAsync();
        await request.SendAsync();

        var approval = await ApproveAsync(CommuneSetup.Secretary);
        var owner = await office.EnterAsync(CommuneSetup.Officer, approval.TextOf("code.secret").ShouldNotBeNull());
        await owner.OpenAsync("/account?open=confirmation");

        owner.TextOf("#confirmation dd").ShouldNotBeNull().ShouldNotContain(CommuneSetup.Secretary);
        await ConfirmAsync(owner);
        (await office.Get<AccountStore>().FindByPersonAsync(officer))!.Unconfirmed.ShouldBeNull();
    }

    [Fact]
    public async Task The_province_takes_over_once_the_communes_approver_agrees()
    {
        await office.BeginAsync();
        var staffing = await office.OpenAsync(Administrator, $"/administration/posts/unit?organisation={Tree.Root}");
        await staffing.SendAsync(
            ($"name-{Tree.Root}-committee-secretary", "Vũ Thị Hạnh"),
            ($"name-{Tree.Root}-inspection-head", "Đặng Văn Quang"),
            ($"name-{Tree.Root}-provincial-organisation-officer", "Dương Thị Nga"),
            ("from", "01/01/2027")
        );
        foreach (var slip in (await ApproveAsync(CommuneSetup.Secretary)).All(".slip"))
        {
            var name = slip.QuerySelector("strong")!.TextContent;
            await ConfirmAsync(await office.EnterAsync(name, slip.QuerySelector("code")!.TextContent));
        }

        var page = await office.OpenAsync(Administrator, "/administration/office");
        await page.PressAsync(page.Find("button[value=hand-over]")!);

        Tree.StandaloneAt(office.Today).ShouldBe(office.Commune);
        await ApproveAsync(CommuneSetup.InspectionHead);
        Tree.StandaloneAt(office.Today).ShouldBeNull();
    }

    [Fact]
    public async Task A_province_without_approvers_cannot_take_over()
    {
        await office.BeginAsync();
        var page = await office.OpenAsync(Administrator, "/administration/office");

        await page.PressAsync(page.Find("button[value=hand-over]")!);

        page.Errors.ShouldNotBeNull().ShouldContain("của tỉnh cần có tài khoản");
    }

    [Fact]
    public async Task The_boards_papers_have_its_own_name_and_keep_it_after_a_change()
    {
        await office.BeginAsync();
        var id = await FinishAsync("inspection", Tree.All.Single(unit => unit.Name == Village).Id);
        await office.WaitUntilAsync(office.Today.AddDays(1));

        var page = await office.OpenAsync(Administrator, $"/organisations/{office.Commune}/edit/correct");
        await page.SendAsync(("board", "Ban Tổ chức Nội vụ"), ("reason", "Đổi tên"));
        await page.SendAsync();

        Tree.LabelOfPost(Roles.OrganisationHead, office.Commune, office.Today).Vi.ShouldBe("Trưởng Ban Tổ chức Nội vụ");
        var (paper, html) = (await office.PapersSinceAsync(await office.ReadAsync(id), 0)).First(made =>
            made.Paper.Number is not null
        );
        paper.Number.ShouldBe("01-QĐ/BXDĐ");
        html.ShouldContain("BAN XÂY DỰNG ĐẢNG");
        html.ShouldContain("TRƯỞNG BAN");
    }

    [Theory]
    [InlineData("badge", "awarded")]
    [InlineData("organisation-rating", "rated")]
    public async Task The_officer_enters_the_provinces_steps_from_its_paper(string procedure, string result)
    {
        await office.BeginAsync();
        await office.WaitUntilAsync(new(2027, 3, 1));

        var found = await office.ReadAsync(await FinishAsync(procedure, office.Commune));

        found.State.Outcome.ShouldBe(result);
        var vote = found.State.Visits["decision-vote"];
        vote.By.ShouldBe(office.Official(CommuneSetup.Officer));
        vote.Handler.ShouldBe(Tree.Root);
        vote.Vote.ShouldBeNull();
        vote.Words!.Vi.ShouldContain("Theo văn bản của tỉnh số");
        found.State.Papers.Single(paper => paper.Step == "decision").Issuer.ShouldBe(Tree.Root);
        (await office.PapersSinceAsync(found, 0)).ShouldNotContain(made =>
            made.Paper.Step.StartsWith("decision", StringComparison.Ordinal)
        );
        found
            .Entries.SelectMany(entry => entry.Events)
            .OfType<PaperIssued>()
            .ShouldNotContain(issued => issued.Paper.Issuer == Tree.Root && issued.TakesNumber);
    }

    [Theory, Trait("group", "procedures")]
    [InlineData("transfer", CommuneSetup.CellSecretary, "transferred")]
    [InlineData("transfer", CommuneSetup.Secretary, "transferred")]
    [InlineData("member-rating", CommuneSetup.Secretary, "rated")]
    [InlineData("member-discipline", CommuneSetup.Secretary, "disciplined")]
    [InlineData("committee-congress", null, "done")]
    [InlineData("card", null, "issued")]
    public async Task A_case_that_may_reach_the_province_ends(string procedure, string? about, string result)
    {
        await office.BeginAsync();
        PersonId? member = about is null ? null : office.Official(about);
        var cell = member is { } person
            ? (await office.Get<MemberStore>().FindAsync(ReadScope.ForSystem, person, office.Today))!.Record.Cell
            : office.Commune;

        var found = await office.ReadAsync(await FinishAsync(procedure, cell, member));

        found.State.Outcome.ShouldBe(result);
    }

    private async Task<CaseId> FinishAsync(string procedure, OrganisationId organisation, PersonId? member = null)
    {
        var walker = new Walker(office, log) { HasExamples = false, Period = $"{RealOffice.FirstDay.Year - 1}" };
        var definition = office.Reference.Definitions.LatestEvenIfOff(procedure)!;
        var id = (await walker.StartAsync(definition, organisation, member)).ShouldNotBeNull(
            string.Join('\n', log.Faults)
        );
        if (await walker.ProcessAsync(id))
            await walker.ReadCaseAsync(id);
        var steps = (await office.ReadAsync(id)).Entries.SelectMany(entry => entry.Events).OfType<WorkItemCompleted>();
        log.Report(
            "commune-ways",
            $"{procedure}\t{string.Join(' ', steps.Select(done => $"{done.Step}:{done.Outcome}@{done.Handler}"))}"
        );
        return id;
    }

    private async Task ConfirmAsync(Screen owner)
    {
        await owner.OpenAsync("/account?open=confirmation");
        var head = await office.OpenAsync(CommuneSetup.InspectionHead, "/approvals/confirm-account");
        await head.OpenAsync(head.Find(".list a").ShouldNotBeNull().GetAttribute("href")!);
        await head.SendAsync(("code", owner.TextOf("#confirmation-code")!));
        head.TextOf(".note.done").ShouldStartWith("Đã xác nhận");
    }

    private async Task<Screen> ApproveAsync(string approver)
    {
        var page = await office.OpenAsync(approver, "/work");
        await page.OpenAsync(page.Find("a[href^='/approvals/']").ShouldNotBeNull().GetAttribute("href")!);
        await page.SendAsync();
        page.Errors.ShouldBeNull();
        return page;
    }
}
