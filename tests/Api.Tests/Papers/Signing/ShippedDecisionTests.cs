using System.Text.Json;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;
using static Procedures.Api.Tests.Papers.Signing.TheOffice;

namespace Procedures.Api.Tests.Papers.Signing;

/// <summary>Decisions of the shipped procedures go through approval. Only the commune has switched signing on.</summary>
[Trait("group", "slow")]
public sealed class ShippedDecisionTests(AHost shared) : OnSharedOrOwnHost(shared), IClassFixture<AHost>
{
    private const string CommuneClerk = "vanthu.xa01";
    private const string CommuneSigner = "bithu.xa01";

    [Fact]
    public async Task A_correction_after_the_vote_is_shown_to_the_signer_and_one_after_approval_needs_approval_again()
    {
        await SwitchSigningOnAsync();
        var programmes = (await Host.GetAsync(CommuneClerk, "/api/cases?procedure=work-programme")).Items();
        var ofCommune = programmes.Single(row => row.GetProperty("organisation").Id() == DemoProvince.Commune.Value);
        var paper = await BringAsync(ofCommune.Text("id"), until: "issue");
        await CorrectTaskAsync(paper, "Thăm làng Kép");

        var line = await Host.SubmitAsync(paper, CommuneClerk, CommuneSigner);

        line.Items("changes").ShouldContain(change => change.Text("added").Contains("làng Kép"));
        await Host.DoAsync(CommuneSigner, "/api/signing/approve", Ticked(line));
        await CorrectTaskAsync(paper, "Thăm làng Ốp");
        await Host.TryIssueAsync([paper], user: CommuneClerk).ProblemAsync(422, "papers-not-ready");
        await ApproveAsync(paper);
        await Host.TryIssueAsync([paper], user: CommuneClerk).JsonAsync();
    }

    [Fact]
    public async Task An_approval_holds_when_the_paper_gets_a_later_date_and_number()
    {
        await TakeOwnHostAsync();
        await SwitchSigningOnAsync();
        var (_, _, item) = await Host.AdmissionAtAsync("decision");
        APaper[] papers =
        [
            await BringAsync(await OpenAsync("card", "tochuc.trungtam", DemoProvince.MainCommittee), until: "decision"),
            new(item.GetProperty("case").Text("id"), item.Text("id")),
        ];
        foreach (var paper in papers)
            await ApproveAsync(paper);
        await Host.MoveClockAsync("2026-01-06");

        foreach (var paper in papers)
            await Host.TryIssueAsync([paper], "2026-01-06", CommuneClerk).JsonAsync();

        (await Host.GetAsync(CommuneClerk, "/api/papers/issue")).Items().ShouldBeEmpty();
    }

    // 294-QĐ/TW, point 16.2: the committee directly above decides, which is the commune's
    [Fact]
    public async Task Two_decisions_of_the_commune_that_give_posts_are_issued_together()
    {
        await SwitchSigningOnAsync();
        APaper[] papers =
        [
            await NewDeputyAsync(Signer, DemoProvince.MainCommittee),
            await NewDeputyAsync("bithu.congty", DemoProvince.DelegatedCommittee),
        ];
        var clerk = await Host.AsAsync(CommuneClerk);
        foreach (var paper in papers)
        {
            await clerk.PutAsJsonAsync(
                $"/api/work-items/{paper.Item}/draft",
                new { data = new { from = "2026-01-05" } }
            );
            await ApproveAsync(paper);
        }
        var postsBefore = await Host.CountAsync("select count(*) from positions");

        await Host.TryIssueAsync(papers, user: CommuneClerk).JsonAsync();

        (await Host.CountAsync("select count(*) from positions")).ShouldBe(postsBefore + 2);
        (await Host.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task An_examination_is_approved_at_a_sitting_and_each_of_its_papers_goes_to_the_signer()
    {
        await TakeOwnHostAsync();
        await SwitchSigningOnAsync();
        const string ProvinceClerk = "vanthu.tinh";
        const string ProvinceSigner = "bithu.tinh";
        var province = Host.Get<ReferenceDataCache>().Current.Directory.Root;
        var prepare = new Preparation(Host.Factory.Services);
        await Host.DoAsync(ProvinceSigner, $"/api/organisations/{province}/signing", new { on = true });
        var id = await OpenAsync("recruitment", "chuyenvien.tinh", province);
        var vote = await prepare.AdvanceToAsync(new(Guid.Parse(id)), "plan-vote");
        var sitting = await prepare.SittingAsync(province, [vote]);
        var secondPerson = prepare.Holder(Roles.CommitteeSecretary, province).Value;
        await prepare.CompleteNextAsync(
            sitting.Case,
            new
            {
                items = new[] { new { item = vote, way = "block" } },
                noObjection = true,
                secondPerson,
            }
        );
        await prepare.CompleteNextAsync(sitting.Case, outcome: "confirm");
        (await Host.CaseAsync(id)).Items("openWorkItems")[0].GetProperty("step").Text("id").ShouldBe("plan-paper");

        await SignAsync("plan-paper", "2026-01-05");
        await SignAsync("announcement", "2026-01-05");
        await Host.MoveClockAsync("2026-02-05");
        await BringAsync(id, until: "round-two");
        await Host.SendAsync(id).JsonAsync();
        await Host.MoveClockAsync("2026-02-23");
        await SignAsync("decision", "2026-02-23");

        (await Host.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();

        async Task SignAsync(string step, string day)
        {
            var paper = await BringAsync(id, step);
            await Host.TryIssueAsync([paper], day, ProvinceClerk).ProblemAsync(422, "papers-not-ready");
            await Host.DoAsync(
                ProvinceSigner,
                "/api/signing/approve",
                Ticked(await Host.SubmitAsync(paper, ProvinceClerk, ProvinceSigner))
            );
            await Host.TryIssueAsync([paper], day, ProvinceClerk).JsonAsync();
        }
    }

    private async Task SwitchSigningOnAsync() =>
        await Host.DoAsync(CommuneSigner, $"/api/organisations/{DemoProvince.Commune}/signing", new { on = true });

    private async Task<APaper> NewDeputyAsync(string opener, OrganisationId committee)
    {
        var directory = Host.Get<ReferenceDataCache>().Current.Directory;
        var person = directory
            .Body(committee, Bodies.FullCommittee, DemoProvince.Start)
            .First(seat => !directory.AllPostsOf(seat.Person).Any())
            .Person.Value;
        var id = await OpenAsync("committee-supplement", opener, committee);
        await Host.SendAsync(id, new { seat = "deputy", whyAppointed = "Cấp trên điều động." }).JsonAsync();
        await BringAsync(id, until: "introduce");
        await Host.SendAsync(id, new { person }).JsonAsync();
        return await BringAsync(id, until: "decision");
    }

    private async Task<string> OpenAsync(string procedure, string opener, OrganisationId committee)
    {
        var opening = new
        {
            procedure,
            organisation = committee.Value,
            subject = new { kind = "organisation" },
        };
        return (await Host.DoAsync(opener, "/api/cases", opening)).Text("id");
    }

    private async Task<APaper> BringAsync(string id, string until)
    {
        while ((await Host.CaseAsync(id)).Items("openWorkItems")[0].GetProperty("step").Text("id") != until)
            await Host.SendAsync(id).JsonAsync();
        return new(id, ACase.FirstItem(await Host.CaseAsync(id)));
    }

    private async Task ApproveAsync(APaper paper) =>
        await Host.DoAsync(
            CommuneSigner,
            "/api/signing/approve",
            Ticked(await Host.SubmitAsync(paper, CommuneClerk, CommuneSigner))
        );

    private async Task CorrectTaskAsync(APaper paper, string title)
    {
        var found = await Host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, new(Guid.Parse(paper.Case)));
        var data = JsonSerializer.SerializeToNode(found!.State.Visits["draft"].Data)!;
        data["tasks"]![0]!["title"] = title;
        await Host.DoAsync(CommuneClerk, $"/api/cases/{paper.Case}/correct/draft", new { data, reason = "Ghi nhầm" });
    }
}
