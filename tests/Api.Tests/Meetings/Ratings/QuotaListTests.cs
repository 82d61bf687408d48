using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Ratings;

/// <summary>
/// Ten members are proposed as excellent. The quota allows two, however and whenever their rows are decided.
/// </summary>
public abstract class QuotaListTests : IAsyncDisposable
{
    private const string OneTooMany =
        "mức Xuất sắc tối đa 2 đồng chí, danh sách đang có 3; đồng chí đưa 1 đồng chí xuống mức dưới.";

    private TimersHost host = null!;
    private TheRatingOf2026 rating = null!;

    /// <summary>Connection string of PostgreSQL; null: a SQLite file.</summary>
    private protected abstract Task<string?> DatabaseAsync();

    private Viewer Deputy => As(Roles.StandingDeputySecretary);
    private Viewer SecondPerson => As(Roles.OrganisationHead);
    private SheetKey OfMembers => new("decision", DemoProvince.Commune, null) { Campaign = rating.Campaign.Id };
    private MemberRecord[] Candidates => rating.WithoutPosts(DemoProvince.Commune)[..10];

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (host is not null)
            await host.DisposeAsync();
    }

    [Fact]
    public async Task Rows_that_are_decided_one_by_one_get_no_more_places_than_their_list_has()
    {
        await ProposeAsync();
        var commands = host.Get<WorkItemCommands>();
        var sheet = await MeetAsync(OfMembers);
        var rows = sheet.Requests();

        // one is decided, one waits for the second person
        (await commands.CompleteAsync(Deputy, rows[0].Key, rows[0].Completion!)).Refusal.ShouldBeNull();
        (await sheet.ConfirmAsync(SecondPerson)).ShouldBeEmpty();
        (await commands.CompleteAsync(Deputy, rows[1].Key, rows[1].Completion!)).Refusal.ShouldBeNull();

        foreach (
            var refusal in new[]
            {
                await commands.CheckAsync(Deputy, rows[2].Key, rows[2].Completion!),
                (await commands.CompleteAsync(Deputy, rows[2].Key, rows[2].Completion!)).Refusal,
            }
        )
            refusal
                .ShouldNotBeNull()
                .Errors["down"]
                .Single()
                .Vi.ShouldBe($"Nhóm ngoài hệ thống chính trị: {OneTooMany}");
        sheet.Type(rows[2].Key.Case, "f.down", "true");
        (await commands.CompleteAsync(Deputy, rows[2].Key, sheet.Requests()[2].Completion!)).Refusal.ShouldBeNull();
    }

    [Fact]
    public async Task Rows_that_wait_for_the_second_person_keep_their_places_and_those_left_out_count_among_the_group()
    {
        var cases = await ProposeAsync();
        var sheet = await MeetAsync(OfMembers);
        sheet.LeaveOut(cases[2..]);
        Words(await sheet.QuotaAsync()).ShouldBe(("2/2", null));
        (await sheet.SendAsync(cases[..2])).ShouldBeEmpty();

        var rest = await MeetAsync(OfMembers);
        rest.LeaveOut(cases[3..]);
        Words(await rest.QuotaAsync()).ShouldBe(("3/2", OneTooMany));
        (await rest.SendAsync(cases[2])).ShouldHaveSingleItem().Code.ShouldBe("over-quota");
    }

    [Fact]
    public async Task A_row_that_was_put_off_and_decided_on_its_day_has_taken_a_place_of_the_list()
    {
        var cases = await ProposeAsync();
        var sheet = await MeetAsync(OfMembers);
        foreach (var postponed in cases[..2])
        {
            sheet.Type(postponed, "newDate", "11/12/2026");
            sheet.Type(postponed, "reason", "Chờ xác minh");
        }
        Words(await sheet.QuotaAsync()).Places.ShouldBe("8/2");
        (await sheet.SendAsync(cases[..2])).ShouldBeEmpty();
        await rating.MoveToAsync("2026-12-11T08:00");
        var later = await MeetAsync(OfMembers with { On = new(2026, 12, 11) }, "11/12/2026");
        Words(await later.QuotaAsync()).ShouldBe(("2/2", null));
        (await later.SendAsync()).ShouldBeEmpty();
        (await later.ConfirmAsync(SecondPerson)).ShouldBeEmpty();

        var rest = await MeetAsync(OfMembers, "11/12/2026");
        rest.LeaveOut(cases[3..]);
        Words(await rest.QuotaAsync()).ShouldBe(("3/2", OneTooMany));
    }

    [Fact]
    public async Task Leaders_have_no_campaign_and_share_the_places_of_their_year_over_all_sittings()
    {
        var cases = await ProposeLeadersAsync();
        var list = new SheetKey("decision", DemoProvince.Commune, null);
        var first = await MeetAsync(list);
        (await first.SendAsync(cases[..2])).ShouldBeEmpty();
        (await first.ConfirmAsync(SecondPerson)).ShouldBeEmpty();
        await new ByExample(host).DoAsync(cases[0], "decision");
        (await host.StateAsync(cases[0])).Status.ShouldBe(CaseStatus.Finished);

        var second = await MeetAsync(list);
        second.LeaveOut(cases[3..]);
        Words(await second.QuotaAsync()).ShouldBe(("3/2", OneTooMany));
        (await second.SendAsync(cases[2]))
            .ShouldHaveSingleItem()
            .Errors["down"]
            .Single()
            .Vi.ShouldBe($"Nhóm lãnh đạo, quản lý: {OneTooMany}");
    }

    [Fact]
    public async Task Members_who_follow_their_collective_on_one_sheet_are_held_to_the_quota()
    {
        var cell = TheRatingOf2026.CellOf13;
        rating = await TheRatingOf2026.LaunchAsync(
            host = await TheRatingOf2026.StartAsync(
                seed => TheRatingOf2026.WithCommittees(seed, cell),
                await DatabaseAsync()
            )
        );
        var members = TheRatingOf2026.MembersOf(cell)[3..8];
        await rating.MoveToAsync("2026-11-22T19:00");
        await rating.Forms.AdvanceToAsync(rating.Of(cell), "collective-vote");
        await rating.Forms.DoAsync(rating.Of(cell), "collective-vote");
        foreach (var member in TheRatingOf2026.MembersOf(cell))
            await rating.ReportAsync(member.Id);
        await rating.Forms.AdvanceToAsync(rating.Of(cell), "appraisal");
        await rating.MoveToAsync("2026-12-10T08:00");
        await rating.Forms.DoAsync(
            rating.Of(cell),
            "appraisal",
            new
            {
                collectivePoints = new { general = 30, results = 50 },
                collectiveProposed = "good",
                reason = "Lý do mẫu",
            }
        );
        foreach (var member in members)
            await rating.Forms.DoAsync(rating.Of(member.Id), "appraisal");

        // five are equal for one place; nothing but their collective's row has kept them waiting
        await (await MeetAsync(OfMembers)).SendAsync();
        (await host.StateAsync(rating.Of(cell)))
            .WorkItems.Values.Single(item => item.Step == "collective-decision")
            .Pending.ShouldNotBeNull();
        foreach (var member in members)
            (await host.StateAsync(rating.Of(member.Id))).WorkItems.Values.Single().Pending.ShouldBeNull();
        (await (await MeetAsync(OfMembers)).SendAsync([.. members.Select(member => rating.Of(member.Id))]))
            .Select(refusal => refusal.Code)
            .ShouldBe(Enumerable.Repeat("over-quota", 5));
    }

    [Fact]
    public Task Only_two_of_ten_concurrent_requests_get_a_place() => AllAtOnceAsync();

    /// <param name="startSecondHost">a second host, which takes every other row</param>
    private protected async Task AllAtOnceAsync(Func<Task<TimersHost>>? startSecondHost = null)
    {
        await ProposeAsync();
        var rows = (await MeetAsync(OfMembers)).Requests();
        await using var second = startSecondHost is null ? null : await startSecondHost();
        var results = await Task.WhenAll(
            rows.Select(
                (row, index) =>
                    Task.Run(async () =>
                        index % 2 == 0
                            ? (
                                await host.Get<WorkItemCommands>().CompleteAsync(Deputy, row.Key, row.Completion!)
                            ).Refusal
                            : (
                                await (second ?? host).Get<SheetCommands>().WriteAsync(Deputy, OfMembers, [row])
                            ).Single()
                    )
            )
        );
        results.Select(refusal => refusal?.Code).Order().ShouldBe([null, null, .. Enumerable.Repeat("over-quota", 8)]);
    }

    /// <summary>Each meeting is a row that asks for no place, and its line is one that does.</summary>
    private protected async Task LinesOfAgendasAsync()
    {
        var cases = await ProposeAsync();
        var sheet = await MeetAsync(OfMembers);
        foreach (var meeting in cases[..4])
            sheet.Type(meeting, "f.down", "true");
        var meetings = sheet.Requests(cases[..4]);
        var lines = sheet.Requests(cases[4..]);

        var ofOneAgenda = await RecordAsync(meetings[0], lines[..3]);
        ofOneAgenda.ShouldBe(["over-quota", "over-quota", "over-quota"], "three are equal for two places");
        var atOnce = await Task.WhenAll(
            meetings[1..].Zip(lines[3..], (meeting, line) => Task.Run(() => RecordAsync(meeting, [line])))
        );
        atOnce.Select(codes => codes.Single()).Order().ShouldBe([null, null, "over-quota"]);

        async Task<string?[]> RecordAsync(SheetRowRequest meeting, SheetRowRequest[] ticked)
        {
            (WorkItemKey, CompleteRequest)[] others = [.. ticked.Select(line => (line.Key, line.Completion!))];
            var (result, refusals) = await host.Get<WorkItemCommands>()
                .CompleteWithAsync(Deputy, meeting.Key, meeting.Completion!, others, idempotency: null);
            result.Refusal.ShouldBeNull();
            return [.. refusals.Select(refusal => refusal?.Code)];
        }
    }

    private async Task<CaseId[]> ProposeAsync()
    {
        rating = await TheRatingOf2026.LaunchAsync(
            host = await TheRatingOf2026.StartAsync(postgres: await DatabaseAsync())
        );
        await rating.MoveToAsync("2026-11-22T19:00");
        foreach (var member in Candidates)
            await rating.ReportAsync(member.Id);
        await rating.MoveToAsync("2026-12-10T08:00");
        foreach (var member in Candidates)
            await rating.Forms.DoAsync(rating.Of(member.Id), "appraisal");
        return [.. Candidates.Select(member => rating.Of(member.Id))];
    }

    /// <summary>Holders of a post whom the commune manages, from the last quarter on.</summary>
    private async Task<CaseId[]> ProposeLeadersAsync()
    {
        var cell = DemoProvince.GrassrootsCell;
        var leaders = TheRatingOf2026.MembersOf(cell)[..10];
        host = await TimersHost.StartAsync("2026-12-10T08:00", postgres: await DatabaseAsync(), register: seed =>
            seed with
            {
                Positions =
                [
                    .. seed.Positions,
                    .. leaders.Select(
                        (member, index) =>
                            new Position(
                                900_000 + index,
                                member.Id,
                                member.Name,
                                cell,
                                Roles.OrganisationHead,
                                new(2025, 7, 1)
                            )
                    ),
                ],
            }
        );
        var forms = new ByExample(host);
        var cases = new List<CaseId>();
        foreach (var member in leaders)
        {
            var open = new OpenCase(
                CaseIds.New(),
                cell,
                new Subject(Subject.Member, member.Id, null, ""),
                CaseJson.Empty
            )
            {
                By = TimersHost.As(Roles.OrganisationOfficer, DemoProvince.Commune),
            };
            var opened = await host.Runner.OpenAsync("leader-rating", open);
            cases.Add(
                opened.ShouldBeOfType<RunResult.Done>((opened as RunResult.Refused)?.Refusal.Sentence.Vi).Case.Id
            );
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
            await forms.DoAsync(
                open.Id,
                "self-review",
                new { points = new { general = 30, results = 65 }, selfGrade = "excellent" }
            );
            await forms.AdvanceToAsync(open.Id, "appraisal");
            await forms.DoAsync(open.Id, "appraisal", new { proposed = "excellent", reason = "Lý do mẫu" });
        }
        return [.. cases];
    }

    private Viewer As(string role) =>
        Viewer.Create(
            "",
            TimersHost.As(role, DemoProvince.Commune).Person!.Value,
            "",
            "",
            host.Get<ReferenceDataCache>().Current.Directory,
            host.Clock.Today
        );

    private async Task<ASheet> MeetAsync(SheetKey key, string on = "10/12/2026")
    {
        var sheet = await ASheet.ReadAsync(host, Deputy, key);
        TheRatingOf2026.AgreeToTheList(sheet, on);
        return sheet;
    }

    /// <summary>What the page says of the one group, which always has all ten.</summary>
    private static (string Places, string? Refusal) Words(SheetQuota quota)
    {
        var group = quota.Groups.ShouldHaveSingleItem();
        group.Words.ShouldContain("(10 đồng chí ");
        return (group.Words.Split(": ")[1].Split(' ')[0], group.Refusal?.Split(": ")[^1]);
    }
}

[Trait("group", "slow")]
public sealed class SqliteQuotaListTests : QuotaListTests
{
    private protected override Task<string?> DatabaseAsync() => Task.FromResult<string?>(null);

    [Fact]
    public Task The_lines_of_agendas_get_no_more_places_than_their_list_has() => LinesOfAgendasAsync();
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresQuotaListTests(PostgresServer server) : QuotaListTests
{
    private string? database;

    private protected override async Task<string?> DatabaseAsync() => database = await server.NewDatabaseAsync();

    [Fact]
    public Task Two_hosts_give_no_place_twice() =>
        AllAtOnceAsync(() => TimersHost.StartAsync("2026-12-10T08:00", postgres: database, join: true));
}
