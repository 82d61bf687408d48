using System.Text.Json;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Meetings.Ratings;

/// <summary>
/// The committee that manages a leader's post decides the rating: the commune, or the province if the register says so.
/// </summary>
public sealed class DeciderTests(SharedScenes scenes) : IClassFixture<SharedScenes>
{
    private static readonly MemberRecord LeaderOfCommune = TheRatingOf2026.MembersOf(DemoProvince.MainCell)[10];
    private static readonly MemberRecord LeaderOfProvince = TheRatingOf2026.MembersOf(DemoProvince.MainCell)[11];

    [Theory, InlineData(false), InlineData(true)]
    public async Task The_officer_of_the_deciding_committee_starts_and_manages_the_case(bool managedAbove)
    {
        var cell = DemoProvince.MainCell;
        var leader = managedAbove ? LeaderOfProvince : LeaderOfCommune;
        var host = await HostAsync(WithLeaders, nameof(WithLeaders));
        var commune = TimersHost.As(Roles.OrganisationOfficer, DemoProvince.Commune);
        var province = TimersHost.As(Roles.ProvincialOrganisationOfficer, DemoProvince.Province);
        var (officer, unrelatedOfficer) = managedAbove ? (province, commune) : (commune, province);
        StartPermissions
            .OrganisationsFor(
                host.Get<DefinitionStore>().Latest("leader-rating")!,
                host.Get<ViewContexts>().Context(As(officer), Language.Vietnamese)
            )
            .ShouldContain(cell);

        var forms = new ByExample(host);
        var open = new OpenCase(CaseIds.New(), cell, new Subject(Subject.Member, leader.Id, null, ""), CaseJson.Empty)
        {
            By = officer,
        };
        (await host.Runner.OpenAsync("leader-rating", open)).ShouldBeOfType<RunResult.Done>();
        await forms.DoAsync(
            open.Id,
            "open",
            new
            {
                firstQuarter = "4",
                posts = new[]
                {
                    new
                    {
                        post = "Hiệu trưởng",
                        collective = "Ban giám hiệu",
                        highest = true,
                        outside = true,
                    },
                },
            }
        );
        await forms.AdvanceToAsync(open.Id, "decision");
        (await host.StateAsync(open.Id))
            .WorkItems.Values.SelectMany(item => item.Assignees)
            .ShouldNotContain(assignee => assignee.Person == officer.Person);
        ((await CaseAsync(officer)).May.Suspend, (await CaseAsync(unrelatedOfficer)).May.Suspend).ShouldBe(
            (true, false)
        );
        var then = PaperPrinter.StateAfterEntry(
            (await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, open.Id))!.Entries,
            int.MaxValue
        );
        (
            await host.Get<CaseDryRun>()
                .CompetenceOfPaperAsync(then, host.Clock.Today, host.Get<ReferenceDataCache>().Current)
        )
            .ShouldNotBeNull()
            .Decider.ShouldBe(managedAbove ? DemoProvince.Province : DemoProvince.Commune);

        Viewer As(Actor actor) =>
            Viewer.Create(
                "",
                actor.Person!.Value,
                "",
                "",
                host.Get<ReferenceDataCache>().Current.Directory,
                host.Clock.Today
            );
        async Task<CaseView> CaseAsync(Actor actor) =>
            (await host.Get<CaseQueries>().CaseAsync(As(actor), open.Id, Language.Vietnamese)).ShouldNotBeNull();
    }

    [Theory, InlineData("leader-rating"), InlineData("member-rating")]
    public async Task The_head_can_start_a_case_only_while_the_officers_post_is_vacant(string procedure)
    {
        foreach (var vacant in (bool[])[false, true])
        {
            var host = vacant
                ? await HostAsync(WithoutOfficer, nameof(WithoutOfficer))
                : await HostAsync(WithLeaders, nameof(WithLeaders));
            var head = Viewer.Create(
                "",
                TimersHost.As(Roles.OrganisationHead, DemoProvince.Commune).Person!.Value,
                "",
                "",
                host.Get<ReferenceDataCache>().Current.Directory,
                host.Clock.Today
            );
            StartPermissions
                .OrganisationsFor(
                    host.Get<DefinitionStore>().Latest(procedure)!,
                    host.Get<ViewContexts>().Context(head, Language.Vietnamese)
                )
                .Contains(DemoProvince.MainCell)
                .ShouldBe(vacant);
        }
    }

    private Task<TimersHost> HostAsync(Func<RegisterSeed, RegisterSeed> register, string name) =>
        scenes.OnceAsync(() => TimersHost.StartAsync("2026-12-10T08:00", register: register), name);

    private static RegisterSeed WithLeaders(RegisterSeed seed)
    {
        var since = new DateOnly(2025, 7, 1);
        var byProvince = JsonSerializer.SerializeToElement(new { by = "Tỉnh ủy" });
        return seed with
        {
            Positions = [.. seed.Positions, PostOf(LeaderOfCommune, 900_000), PostOf(LeaderOfProvince, 900_001)],
            MemberRecords = [(LeaderOfProvince, new(0, RecordKinds.PostManagement, since, null, byProvince))],
        };

        Position PostOf(MemberRecord leader, int id) =>
            new(id, leader.Id, leader.Name, leader.Cell, Roles.OrganisationHead, since);
    }

    private static RegisterSeed WithoutOfficer(RegisterSeed seed)
    {
        var officer = (Roles.OrganisationOfficer, DemoProvince.Commune);
        return seed with { Positions = [.. seed.Positions.Where(post => (post.Role, post.Organisation) != officer)] };
    }
}
