using System.Text;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Giving up a case, and what the register's corrections do to cases and accounts.</summary>
public abstract class UndoingTests(AHost host)
{
    private static readonly object WithReason = new { reason = "Ghi nhầm người" },
        Died = new { state = "deceased", from = "2026-01-02" };

    [Fact]
    public async Task The_opener_discards_a_case_and_it_bars_no_new_one()
    {
        var first = (await host.OpenAdmissionAsync("Lò Văn Lập Nhầm")).Text("id");

        await host.DoAsync(host.Secretary, $"/api/cases/{first}/discard", new { });

        var discarded = await host.CaseAsync(first);
        (discarded.Text("outcome"), discarded.Items("openWorkItems").Length).ShouldBe(("discarded", 0));
        await host.OpenAdmissionAsync("Lò Văn Lập Nhầm");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task Once_others_have_acted_the_opener_cannot_discard_a_case_but_an_officer_can_with_a_reason()
    {
        var (_, _, item) = await host.AdmissionAtAsync("cell-resolution");
        var address = $"/api/cases/{item.GetProperty("case").Text("id")}/discard";

        await host.TryAsync(host.Secretary, address, WithReason).ProblemAsync(403, "not-allowed");
        await host.TryAsync(Province, address, new { }).ProblemAsync(422, "reason-missing");
        await host.DoAsync(Province, address, WithReason);

        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_case_offers_no_suspension_to_a_starter_whom_the_engine_would_refuse()
    {
        var (_, _, item) = await host.AdmissionAtAsync("cv");
        var id = item.GetProperty("case").Text("id");
        var today = host.Get<CaseClock>().Today;
        async Task<bool> IsOfferedAsync() =>
            (await host.CaseAsync(id, host.Secretary)).GetProperty("may").GetProperty("suspend").GetBoolean();
        (await IsOfferedAsync()).ShouldBeTrue();

        await host.DoAsync(host.Secretary, "/api/account/absences", new { from = today, to = today.AddDays(3) });
        var isOfferedWhileAway = await IsOfferedAsync();
        var answer = host.TryAsync(host.Secretary, $"/api/cases/{id}/suspend", new { reason = "Chờ xác minh" });
        await answer.ProblemAsync(403, "not-allowed");
        await host.DoAsync(host.Secretary, $"/api/account/absences/{today:O}/end", new { to = today.AddDays(-1) });

        isOfferedWhileAway.ShouldBeFalse();
    }

    [Fact]
    public async Task The_preview_of_a_reopening_knows_of_a_later_case_about_the_same_person()
    {
        var first = await host.OpenAdmissionAsync("Lò Văn Hai Lần");
        var address = $"/api/cases/{first.Text("id")}";
        await host.SendAsync(first.Text("id"), new { }).JsonAsync();
        await host.DoAsync(
            host.Secretary,
            $"{address}/withdraw",
            new { reason = "Theo đơn", data = new { nextList = "remove" } }
        );
        var subject = new
        {
            kind = "applicant",
            id = first.GetProperty("subject").Id(),
            name = "Lò Văn Hai Lần",
            birthDate = "1998-05-17",
        };
        await host.DoAsync(
            host.Secretary,
            "/api/cases",
            new
            {
                procedure = "admission",
                organisation = host.Cell,
                subject,
                data = new { },
            }
        );

        var officer = await host.AsAsync(Province);

        await officer.GetAsync($"{address}/reopen-from/open-dossier").ProblemAsync(409, "already-open");
    }

    [Fact]
    public async Task A_death_closes_the_members_case_and_undoing_it_restores_both()
    {
        var member = (await host.PlainMembersAsync(19))[0];
        var commendation = await host.OpenAboutAsync("commendation", 19, member);

        await host.DoAsync(Commune, $"/api/members/{member}/end", Died);
        await RerouteAsync();
        (await host.CaseAsync(commendation)).Text("outcome").ShouldBe("subject-died");

        await host.DoAsync(Commune, $"/api/members/{member}/undo-end", WithReason);
        await RerouteAsync();
        (await host.MemberAsync(member)).Text("state").ShouldBe("official");
        (await host.CaseAsync(commendation)).Items("openWorkItems").ShouldHaveSingleItem();
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_death_disables_the_account_and_undoing_it_enables_the_account()
    {
        const string User = "kiemphieu.o16";
        var member = await PersonAsync(User);
        Task<HttpResponseMessage> SignInAsync() =>
            host.Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = User, password = "demo" });

        await host.DoAsync(Province, $"/api/members/{member}/end", Died);
        (await SignInAsync()).IsSuccessStatusCode.ShouldBeFalse();

        await host.DoAsync(Province, $"/api/members/{member}/undo-end", WithReason);
        (await SignInAsync()).IsSuccessStatusCode.ShouldBeTrue();
    }

    [Fact]
    public async Task The_right_day_of_a_death_and_of_a_move_decides_who_was_counted()
    {
        var members = await host.PlainMembersAsync(21);
        var dead = members[0];
        var moved = members[1];
        await host.DoAsync(Province, $"/api/members/{dead}/end", Died);
        await host.DoAsync(
            Province,
            $"/api/members/{moved}/move",
            new
            {
                to = 22,
                from = "2026-01-02",
                paperNumber = "7-QĐ/ĐU",
                paperDate = "2026-01-02",
            }
        );
        (await CountedIn2025Async(21)).Intersect([dead, moved]).Count().ShouldBe(2);

        var earlier = new { from = "2025-12-28", reason = "Ghi nhầm ngày" };
        await host.DoAsync(Province, $"/api/members/{dead}/redate-end", earlier);
        await host.DoAsync(Province, $"/api/members/{moved}/redate-move", earlier);

        (await CountedIn2025Async(21)).Intersect([dead, moved]).ShouldBeEmpty();
        (await CountedIn2025Async(22)).ShouldContain(moved);
    }

    [Fact]
    public async Task Two_entries_of_one_person_are_joined_with_their_cases_and_records()
    {
        var members = await host.PlainMembersAsync(31);
        var duplicate = members[^1];
        var original = members[^2];
        var commendation = await host.OpenAboutAsync("commendation", 31, duplicate);
        await host.SendAsync(await host.MeetingAsync(31), MeetingForm(duplicate)).JsonAsync();

        await host.DoAsync(
            Province,
            $"/api/members/{duplicate}/join",
            new { sameAs = original, reason = "Ghi hai lần" }
        );
        await RerouteAsync();

        (await host.CaseAsync(commendation)).GetProperty("subject").Id().ShouldBe(original);
        (
            await host.CountRecordsAsync("absence", duplicate),
            await host.CountRecordsAsync("absence", original)
        ).ShouldBe((0, 1));
        (await CountedIn2025Async(31)).Intersect([duplicate, original]).ShouldBe([original]);
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_waiting_request_gives_no_post_and_no_account_to_an_entry_that_was_merged_since()
    {
        var members = await host.PlainMembersAsync(32);
        var duplicate = members[^1];
        var post = new
        {
            role = "inspection-officer",
            organisation = 3,
            from = "2026-01-05",
        };
        string[] requests =
        [
            await host.TryAsync(Administrator, $"/api/users/{duplicate}/posts", post).ShouldAwaitApprovalAsync(host),
            await host.TryAsync(Administrator, "/api/users", new { person = duplicate }).ShouldAwaitApprovalAsync(host),
        ];

        await host.DoAsync(
            Province,
            $"/api/members/{duplicate}/join",
            new { sameAs = members[^2], reason = "Ghi hai lần" }
        );

        foreach (var request in requests)
            await host.TryAsync(SecondPerson.OfProvince, $"{request}/approve", new { })
                .ProblemAsync(422, "not-a-member");
    }

    [Fact]
    public async Task Nobody_joins_after_their_death_whichever_is_entered_first()
    {
        var members = await host.PlainMembersAsync(32);
        var death = new { state = "deceased", from = "2025-10-10" };
        var joining = new
        {
            joinDate = "2025-11-01",
            officialDate = "2025-12-01",
            reason = "Sửa ngày",
        };

        await host.DoAsync(Province, $"/api/members/{members[0]}/end", death);
        await host.DoAsync(Province, $"/api/members/{members[1]}/correct", joining);

        await host.TryAsync(Province, $"/api/members/{members[0]}/correct", joining).ProblemAsync(422, "invalid");
        await host.TryAsync(Province, $"/api/members/{members[1]}/end", death).ProblemAsync(422, "invalid");
    }

    [Fact]
    public async Task An_admission_is_suspended_when_its_applicant_turns_out_to_be_a_member()
    {
        var (_, _, item) = await host.AdmissionAtAsync("cv");
        var id = item.GetProperty("case").Text("id");
        var applicant = (await host.CaseAsync(id)).GetProperty("subject").Id();
        var member = (await host.PlainMembersAsync(31))[0];

        await host.DoAsync(Province, $"/api/members/{applicant}/join", new { sameAs = member, reason = "Ghi hai lần" });
        await RerouteAsync();

        var admission = await host.CaseAsync(id);
        admission.Text("state").ShouldBe("suspended");
        admission.GetRawText().ShouldContain("đã là đảng viên");
        await host.ShouldVerifyAsync();
    }

    [Fact]
    public async Task A_merger_that_was_noted_by_mistake_is_undone_with_its_members()
    {
        var members = await host.PlainMembersAsync(28);
        var secretary = await PersonAsync("bithu.o28");
        var deputy = await PersonAsync("phobithu.o28");
        await host.DoAsync(Province, $"/api/members/{deputy}/end", new { state = "deceased", from = "2026-01-04" });
        var keep = $"{PostsOf(secretary).Single().Id}";
        await host.DoAsync(
            Province,
            "/api/organisations/28/end",
            new
            {
                lastDay = "2026-01-02",
                into = 27,
                keep,
            }
        );
        CellsLedBy(secretary).ShouldBe([27]);
        (await host.MemberAsync(members[0])).GetProperty("cell").Id().ShouldBe(27);

        await host.DoAsync(Province, "/api/organisations/28/restore", new { reason = "Nhầm chi bộ" });

        (await host.MemberAsync(members[0])).GetProperty("cell").Id().ShouldBe(28);
        CellsLedBy(secretary).ShouldBe([28]);
        LastDaysOfPosts(deputy).ShouldBe([new DateOnly(2026, 1, 3)]);
        (await host.Get<NightlyCount>().RunAsync(host.Get<CaseClock>().Now)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Undoing_the_move_of_a_deceased_member_restores_their_post_until_their_death()
    {
        var deputy = await PersonAsync("phobithu.o21");
        var move = new
        {
            to = 22,
            from = "2026-01-02",
            paperNumber = "9-QĐ/ĐU",
            paperDate = "2026-01-02",
        };
        await host.DoAsync(Province, $"/api/members/{deputy}/move", move);
        await host.DoAsync(Province, $"/api/members/{deputy}/end", new { state = "deceased", from = "2026-01-04" });

        await host.DoAsync(Province, $"/api/members/{deputy}/undo-move", WithReason);

        LastDaysOfPosts(deputy).ShouldBe([new DateOnly(2026, 1, 3)]);
    }

    [Fact]
    public async Task The_people_of_a_meeting_are_those_of_its_day_and_were_present()
    {
        var here = await host.PlainMembersAsync(23);
        var newcomer = (await host.PlainMembersAsync(24))[0];
        var leaver = here[0];
        foreach (var (member, to) in new[] { (leaver, 24), (newcomer, 23) })
            await host.DoAsync(
                Province,
                $"/api/members/{member}/move",
                new
                {
                    to,
                    from = "2026-01-04",
                    paperNumber = "8-QĐ/ĐU",
                    paperDate = "2026-01-04",
                }
            );
        var meeting = await host.MeetingAsync(23);

        foreach (var notThere in new[] { newcomer, here[1] })
        {
            var refused = await host.SendAsync(meeting, ChairedBy(notThere)).ProblemAsync(422, "invalid");
            refused.GetProperty("errors").EnumerateObject().Select(error => error.Name).ShouldBe(["chair"]);
        }
        await host.SendAsync(meeting, ChairedBy(leaver)).JsonAsync();

        Dictionary<string, object?> ChairedBy(int member) => new(MeetingForm(here[1])) { ["chair"] = member };
    }

    [Fact]
    public async Task A_rule_value_outside_its_bounds_is_refused_at_its_field()
    {
        var administrator = await host.AsAsync(Administrator);
        var request = await administrator.OverrideRequestAsync("rule/meeting.day", "2026-02-01", ("count", 32));

        var refused = await administrator
            .PostAsJsonAsync("/api/rules/rule/meeting.day", request)
            .ProblemAsync(422, "invalid");

        refused.GetProperty("errors").EnumerateObject().Select(error => error.Name).ShouldBe(["typed.count"]);
    }

    [Fact]
    public async Task Half_an_emoji_is_refused_with_a_message()
    {
        var item = ACase.FirstItem(await host.CaseAsync(await host.MeetingAsync(33)));
        using var body = new StringContent(
            """{"data":{"conclusion":"Nhất trí \ud83d"}}""",
            Encoding.UTF8,
            "application/json"
        );

        var refused = await (await host.AsAsync(SecretaryOf(33)))
            .PostAsync($"/api/work-items/{item}/complete", body)
            .ProblemAsync(400, "bad-request");

        refused.Text("title").ShouldContain("cắt dở");
    }

    private async Task<int> PersonAsync(string user) => (await host.GetAsync(user, "/api/me")).Id("person");

    private IEnumerable<Position> PostsOf(int person) =>
        host.Get<ReferenceDataCache>().Current.Directory.AllPostsOf(new(person));

    private IEnumerable<DateOnly?> LastDaysOfPosts(int person) => PostsOf(person).Select(post => post.To);

    private IEnumerable<int> CellsLedBy(int person) =>
        PostsOf(person).Where(post => post.To is null).Select(post => post.Organisation.Value);

    /// <summary>A request waits only some seconds for the cases to follow.</summary>
    private Task<int> RerouteAsync() => host.Get<Rerouting>().ReroutePendingAsync();

    private async Task<int[]> CountedIn2025Async(int cell) =>
        [
            .. (await host.GetAsync(Province, $"/api/figures/list/members?unit={cell}&period=2025"))
                .Items()
                .Select(row => row.Id("person")),
        ];
}

[Trait("group", "slow")]
public sealed class SqliteUndoingTests(SqliteUndoingTests.Host host)
    : UndoingTests(host),
        IClassFixture<SqliteUndoingTests.Host>
{
    public sealed class Host : AHost;
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresUndoingTests(APostgresHost host) : UndoingTests(host), IClassFixture<APostgresHost>;
