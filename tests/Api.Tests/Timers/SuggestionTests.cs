using Procedures.Api.Application.Occasions;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Backup;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.WorkItems;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Timers;

/// <summary>What the shipped procedures suggest to who decides about it, once: a commendation for five excellent years, another rating for who was disciplined after his.</summary>
public abstract class SuggestionTests
{
    private const string Commendation = "commendation";

    private protected abstract Task<TimersHost> StartAsync();

    [Fact]
    public async Task One_tap_opens_the_case_and_it_is_not_said_again()
    {
        await using var host = await StartAsync();
        var (due, _) = await PublishAsync(host);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var suggested = SuggestedBy(host);

        (await WaitingAsync(suggested, As(host, Roles.CellSecretary, DemoProvince.MainCell))).ShouldBeEmpty(
            "it is not his to decide"
        );
        var waiting = await WaitingAsync(suggested, officer);
        waiting.Length.ShouldBe(3);
        waiting
            .Count(item =>
                item.Words.EndsWith(
                    "hoàn thành xuất sắc nhiệm vụ năm 2025, chưa được khen trong năm.",
                    StringComparison.Ordinal
                )
            )
            .ShouldBe(1, "who lacks a year is due for the last one");
        var all = await suggested.CountAsync(officer);
        var one = waiting.Single(item => item.Words.StartsWith(due.Name, StringComparison.Ordinal));
        one.Words.ShouldBe($"{due.Name}: 5 năm liền hoàn thành xuất sắc nhiệm vụ, chưa được khen 5 năm liền.");

        var opened = await suggested.OpenAsync(officer, one.Id);
        opened.Refusal.ShouldBeNull(opened.Refusal?.Sentence.Vi);
        var @case = await host.StateAsync(opened.Case!.Value);
        (@case.Subject.Person, @case.Organisation).ShouldBe((due.Id, DemoProvince.MainCell));
        @case.WorkItems.Values.Single().Prefill!.Value.GetProperty("kind").GetString().ShouldBe("five-years");

        (await suggested.CountAsync(officer)).ShouldBe(all - 1);
        (await suggested.OpenAsync(officer, one.Id)).Refusal!.Code.ShouldBe("already-done");
        await host.MoveToAsync("2026-01-06T08:00");
        (await suggested.CountAsync(officer)).ShouldBe(all - 1);
        (await host.CasesAsync(Commendation)).Length.ShouldBe(1);
        var report = await host.Get<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }

    [Fact]
    public async Task Nobody_sees_or_dismisses_a_suggestion_about_himself()
    {
        await using var host = await StartAsync();
        var (due, _) = await PublishAsync(host);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var suggested = SuggestedBy(host);
        var waiting = await WaitingAsync(suggested, officer);
        var own = waiting.Single(item => item.Words.StartsWith(due.Name, StringComparison.Ordinal));

        var concerned = officer with { Person = due.Id };

        (await WaitingAsync(suggested, concerned)).ShouldBe(waiting.Except([own]));
        (await suggested.CountAsync(concerned)).ShouldBe(await suggested.CountAsync(officer) - 1);
        (await suggested.DismissAsync(concerned, own.Id, "Không cần.")).ShouldNotBeNull().Code.ShouldBe("already-done");
    }

    [Fact]
    public async Task Whoever_leaves_it_says_why_and_what_no_longer_holds_goes_by_itself()
    {
        await using var host = await StartAsync();
        var (left, other) = await PublishAsync(host);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var suggested = SuggestedBy(host);
        var waiting = await WaitingAsync(suggested, officer);
        var one = waiting.Single(item => item.Words.StartsWith(left.Name, StringComparison.Ordinal));

        (await suggested.DismissAsync(officer, one.Id, " ")).ShouldNotBeNull().Errors.Keys.ShouldBe(["reason"]);
        (await suggested.DismissAsync(As(host, Roles.CellSecretary, DemoProvince.MainCell), one.Id, "Thử"))
            .ShouldNotBeNull()
            .Code.ShouldBe("already-done");
        (await suggested.DismissAsync(officer, one.Id, "Đã khen theo chuyên đề.")).ShouldBeNull();
        await host.MoveToAsync("2026-01-06T08:00");
        (await WaitingAsync(suggested, officer))
            .Select(item => item.Id)
            .ShouldBe(waiting.Select(item => item.Id).Except([one.Id]));

        await host.Get<IStore>()
            .WriteAsync([
                new Statement(
                    "insert into records (kind, person, unit_path, valid_from, recorded_at, cause, state, replaces, data) select kind, person, unit_path, valid_from, recorded_at, 'case', 'annulled', id, data from records where person = $1 and year = 2025",
                    Column.Int
                ).With(other.Id),
            ]);
        await host.MoveToAsync("2026-01-07T08:00");
        (await WaitingAsync(suggested, officer)).ShouldHaveSingleItem().Words.ShouldNotStartWith(other.Name);
    }

    [Fact]
    public async Task Who_was_disciplined_after_his_rating_may_be_rated_again()
    {
        await using var host = await StartAsync();
        await ImportAsync(host, "rating-complaint");
        var members = Noted.Members(DemoProvince.MainCell, 2);
        foreach (var (at, member) in members.Index())
        {
            await Noted.AddAsync(
                host,
                RecordKinds.Rating,
                member,
                new(2025, 12, 20),
                new
                {
                    year = 2025,
                    @object = "member",
                    grade = "good",
                    decisionNo = "12-QĐ/ĐU",
                    decisionDate = "2025-12-20",
                }
            );
            await Noted.AddAsync(
                host,
                RecordKinds.Sanction,
                member,
                at == 0 ? new(2025, 12, 28) : new(2025, 10, 1),
                new { grade = "reprimand" }
            );
        }
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);

        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.Commune);
        var suggested = SuggestedBy(host);
        var one = (await WaitingAsync(suggested, officer, "Khiếu nại, đánh giá lại xếp loại")).ShouldHaveSingleItem();
        one.Words.ShouldBe($"{members[0].Name}: đề nghị trao đổi với bí thư cấp ủy về việc này.");
        var opened = await suggested.OpenAsync(officer, one.Id);
        opened.Refusal.ShouldBeNull(opened.Refusal?.Sentence.Vi);
        var form = (await host.StateAsync(opened.Case!.Value)).WorkItems.Values.Single().Prefill!.Value;
        (form.GetProperty("year").GetString(), form.GetProperty("ground").GetString()).ShouldBe(("2025", "offence"));
    }

    /// <summary>Other shipped procedures suggest work of their own.</summary>
    private static async Task<SuggestionView[]> WaitingAsync(
        SuggestedWork suggested,
        Viewer viewer,
        string procedure = "Khen thưởng đảng viên"
    ) =>
        [
            .. (await suggested.WaitingAsync(viewer, null, Language.Vietnamese)).Items.Where(item =>
                item.Procedure == procedure
            ),
        ];

    /// <summary>Two members of one cell have five excellent years; a third lacks one of them.</summary>
    private static async Task<(MemberRecord First, MemberRecord Second)> PublishAsync(TimersHost host)
    {
        await ImportAsync(host, Commendation);
        var members = Noted.Members(DemoProvince.MainCell, 3);
        foreach (var (at, member) in members.Index())
            await Noted.RateAsync(
                host,
                member,
                "excellent",
                null,
                Enumerable.Range(2021, 5).Where(year => at < 2 || year != 2023)
            );
        return (members[0], members[1]);
    }

    internal static async Task ImportAsync(TimersHost host, string procedure) =>
        await host.Get<DefinitionStore>()
            .ImportAsync(
                await File.ReadAllTextAsync(Path.Combine(Repository.Root, "workflows", procedure, "workflow.json")),
                publish: true
            );

    internal static SuggestedWork SuggestedBy(TimersHost host) =>
        new(
            host.Get<SuggestionStore>(),
            host.Get<SuggestionFinder>(),
            host.Runner,
            host.Get<ReferenceDataCache>(),
            host.Clock,
            host.Get<ViewContexts>()
        );

    private static Viewer As(TimersHost host, string role, OrganisationId organisation)
    {
        var post = TimersHost.Demo.Positions.First(one => one.Role == role && one.Organisation == organisation);
        return Viewer.Of(
            "",
            post.Person,
            "",
            post.Name,
            host.Get<ReferenceDataCache>().Current.Directory,
            host.Clock.Today
        );
    }
}

public sealed class SqliteSuggestionTests : SuggestionTests
{
    private protected override Task<TimersHost> StartAsync() => TimersHost.StartAsync();
}

[Trait("needs", "postgres")]
public sealed class PostgresSuggestionTests(PostgresServer server) : SuggestionTests
{
    private protected override async Task<TimersHost> StartAsync() =>
        await TimersHost.StartAsync(postgres: await server.NewDatabaseAsync());
}
