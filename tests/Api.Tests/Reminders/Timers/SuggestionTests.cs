using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>Suggested cases: a commendation after five excellent years, and a new rating after a later sanction.</summary>
public abstract class SuggestionTests
{
    private const string Commendation = "commendation";

    private protected abstract Task<TimersHost> StartAsync();

    [Fact]
    public async Task Accepting_a_suggestion_opens_its_case_and_removes_the_suggestion()
    {
        await using var host = await StartAsync();
        var (eligible, _) = await PublishAsync(host);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var suggestions = SuggestedBy(host);

        (await WaitingAsync(suggestions, As(host, Roles.CellSecretary, DemoProvince.MainCell))).ShouldBeEmpty(
            "it is not their decision"
        );
        var waiting = await WaitingAsync(suggestions, officer);
        waiting.Length.ShouldBe(3);
        waiting
            .Count(item =>
                item.Words.EndsWith(
                    "hoàn thành xuất sắc nhiệm vụ năm 2025, chưa được khen trong năm.",
                    StringComparison.Ordinal
                )
            )
            .ShouldBe(1, "who lacks a year is due for the last one");
        var all = await suggestions.CountAsync(officer);
        var suggestion = waiting.Single(item => item.Words.StartsWith(eligible.Name, StringComparison.Ordinal));
        suggestion.Words.ShouldBe(
            $"{eligible.Name}: 5 năm liền hoàn thành xuất sắc nhiệm vụ, chưa được khen 5 năm liền."
        );

        var opened = await suggestions.OpenAsync(officer, suggestion.Id);
        opened.Refusal.ShouldBeNull(opened.Refusal?.Sentence.Vi);
        var @case = await host.StateAsync(opened.Case!.Value);
        (@case.Subject.Person, @case.Organisation).ShouldBe((eligible.Id, DemoProvince.MainCell));
        @case.WorkItems.Values.Single().Prefill!.Value.GetProperty("kind").GetString().ShouldBe("five-years");

        (await suggestions.CountAsync(officer)).ShouldBe(all - 1);
        (await suggestions.OpenAsync(officer, suggestion.Id)).Refusal!.Code.ShouldBe("already-done");
        await host.MoveToAsync("2026-01-06T08:00");
        (await suggestions.CountAsync(officer)).ShouldBe(all - 1);
        (await host.CasesAsync(Commendation)).Length.ShouldBe(1);
        var report = await host.Get<Verification>().RunAsync();
        report.IsWhole.ShouldBeTrue(string.Join('\n', report.Faults));
    }

    [Fact]
    public async Task Nobody_sees_or_dismisses_a_suggestion_about_themselves()
    {
        await using var host = await StartAsync();
        var (eligible, _) = await PublishAsync(host);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var suggestions = SuggestedBy(host);
        var waiting = await WaitingAsync(suggestions, officer);
        var own = waiting.Single(item => item.Words.StartsWith(eligible.Name, StringComparison.Ordinal));

        var concerned = officer with { Person = eligible.Id };

        (await WaitingAsync(suggestions, concerned)).ShouldBe(waiting.Except([own]));
        (await suggestions.CountAsync(concerned)).ShouldBe(await suggestions.CountAsync(officer) - 1);
        (await suggestions.DismissAsync(concerned, own.Id, "Không cần."))
            .ShouldNotBeNull()
            .Code.ShouldBe("already-done");
    }

    [Fact]
    public async Task Dismissing_needs_a_reason_and_an_outdated_suggestion_disappears()
    {
        await using var host = await StartAsync();
        var (dismissedMember, annulledMember) = await PublishAsync(host);
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);
        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.MainCommittee);
        var suggestions = SuggestedBy(host);
        var waiting = await WaitingAsync(suggestions, officer);
        var suggestion = waiting.Single(item => item.Words.StartsWith(dismissedMember.Name, StringComparison.Ordinal));

        (await suggestions.DismissAsync(officer, suggestion.Id, " "))
            .ShouldNotBeNull()
            .Errors.Keys.ShouldBe(["reason"]);
        (await suggestions.DismissAsync(As(host, Roles.CellSecretary, DemoProvince.MainCell), suggestion.Id, "Thử"))
            .ShouldNotBeNull()
            .Code.ShouldBe("already-done");
        (await suggestions.DismissAsync(officer, suggestion.Id, "Đã khen theo chuyên đề.")).ShouldBeNull();
        await host.MoveToAsync("2026-01-06T08:00");
        (await WaitingAsync(suggestions, officer))
            .Select(item => item.Id)
            .ShouldBe(waiting.Select(item => item.Id).Except([suggestion.Id]));

        await host.Get<IStore>()
            .WriteAsync([
                new Statement(
                    "insert into records (kind, person, unit_path, valid_from, recorded_at, cause, state, replaces, data) select kind, person, unit_path, valid_from, recorded_at, 'case', 'annulled', id, data from records where person = $1 and year = 2025",
                    Column.Int
                ).With(annulledMember.Id),
            ]);
        await host.MoveToAsync("2026-01-07T08:00");
        (await WaitingAsync(suggestions, officer)).ShouldHaveSingleItem().Words.ShouldNotStartWith(annulledMember.Name);
    }

    [Fact]
    public async Task A_sanction_after_a_rating_suggests_a_new_rating()
    {
        await using var host = await StartAsync();
        await ImportAsync(host, "rating-complaint");
        var members = SeededRecords.Members(DemoProvince.MainCell, 2);
        foreach (var (index, member) in members.Index())
        {
            await SeededRecords.AddAsync(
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
            await SeededRecords.AddAsync(
                host,
                RecordKinds.Sanction,
                member,
                index == 0 ? new(2025, 12, 28) : new(2025, 10, 1),
                new { grade = "reprimand" }
            );
        }
        await host.Get<DailyOpenings>().RunDueAsync(host.Clock.Now);

        var officer = As(host, Roles.OrganisationOfficer, DemoProvince.Commune);
        var suggestions = SuggestedBy(host);
        var suggestion = (
            await WaitingAsync(suggestions, officer, "Khiếu nại, đánh giá lại xếp loại")
        ).ShouldHaveSingleItem();
        suggestion.Words.ShouldBe($"{members[0].Name}: đề nghị trao đổi với bí thư cấp ủy về việc này.");
        var opened = await suggestions.OpenAsync(officer, suggestion.Id);
        opened.Refusal.ShouldBeNull(opened.Refusal?.Sentence.Vi);
        var form = (await host.StateAsync(opened.Case!.Value)).WorkItems.Values.Single().Prefill!.Value;
        (form.GetProperty("year").GetString(), form.GetProperty("ground").GetString()).ShouldBe(("2025", "offence"));
    }

    /// <summary>Other shipped procedures suggest work of their own.</summary>
    private static async Task<SuggestionView[]> WaitingAsync(
        SuggestedWork suggestions,
        Viewer viewer,
        string procedure = "Khen thưởng đảng viên"
    ) =>
        [
            .. (await suggestions.ListAsync(viewer, null, Language.Vietnamese)).Items.Where(item =>
                item.Procedure == procedure
            ),
        ];

    /// <summary>Two members of one cell have five excellent years; a third lacks one of them.</summary>
    private static async Task<(MemberRecord First, MemberRecord Second)> PublishAsync(TimersHost host)
    {
        await ImportAsync(host, Commendation);
        var members = SeededRecords.Members(DemoProvince.MainCell, 3);
        foreach (var (index, member) in members.Index())
            await SeededRecords.RateAsync(
                host,
                member,
                "excellent",
                null,
                Enumerable.Range(2021, 5).Where(year => index < 2 || year != 2023)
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
        var post = TimersHost.Demo.Positions.First(position =>
            position.Role == role && position.Organisation == organisation
        );
        return Viewer.Create(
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
