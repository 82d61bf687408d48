using System.Text.Json;
using Ical.Net.CalendarComponents;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Meetings;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Register;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Storms;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Tests.Cases.Disturbances;

/// <summary>Features that work separately must also give the right result together.</summary>
public sealed class FeaturePairTests(SharedOffice shared) : IClassFixture<SharedOffice>
{
    private const string Officer = "tochuc.xa01";
    private const int Commune = 2;

    private DateOnly Today => shared.Office.Today;

    [Fact]
    public async Task A_mistyped_mark_is_corrected_until_the_next_list_is_sent()
    {
        var announced = Today.AddDays(-35);
        var exam = await shared.OpenAsync("chuyenvien.tinh", "recruitment", organisation: 1);
        await shared.SendAsync(
            exam,
            new
            {
                method = "written",
                positions = new[]
                {
                    new
                    {
                        title = "Văn thư",
                        kind = "civil-servant",
                        places = 1,
                    },
                },
            }
        );
        await shared.SendAsync(exam, new { meetingDate = announced });
        await shared.SendAsync(exam, new { signedOn = announced });
        await shared.SendAsync(exam, new { signedOn = announced, closesOn = announced.AddDays(30) });
        var candidate = new
        {
            code = "A",
            name = "Thí sinh Mẫu",
            birthDate = "1998-03-10",
            idNumber = "MA",
            position = "Văn thư",
            appliedOn = announced,
        };
        await shared.SendAsync(exam, new { rows = new[] { candidate } });
        await shared.SendAsync(
            exam,
            new
            {
                keptElsewhere = true,
                rows = new[]
                {
                    new
                    {
                        code = "A",
                        general = 40,
                        language = 20,
                    },
                },
            }
        );

        (
            await CorrectAsync(
                "round-one",
                new
                {
                    code = "A",
                    general = 41,
                    language = 20,
                }
            )
        ).ShouldBeDone();
        await shared.SendAsync(exam, new { rows = new[] { new { code = "A", written = "9,5" } } });
        (await CorrectAsync("round-two", new { code = "A", written = 95 })).ShouldBeDone();

        exam.Case.Visits["round-two"].Data.Items("rows")[0].GetProperty("points").GetDecimal().ShouldBe(95);
        (
            await CorrectAsync(
                "round-one",
                new
                {
                    code = "A",
                    general = 42,
                    language = 20,
                }
            )
        ).IsDone.ShouldBeFalse();

        Task<Reply> CorrectAsync(string step, object row) =>
            CorrectingActs.CorrectAsync(
                exam,
                exam.Case.Visits[step].By,
                step,
                new() { ["rows"] = JsonSerializer.SerializeToNode(new[] { row }) }
            );
    }

    [Fact]
    public async Task A_manual_appointment_defaults_to_the_openers_committee_shows_its_term_and_reports_a_missing_account()
    {
        const int Member = 237;
        var admission = await AdmissionAsync("Vi Văn Mẫu Một", until: "submit-to-body");
        var entry = await shared.OpenAsync(Officer, "cadre-entry", Commune);
        var plans = (await shared.FormAsync(entry)).Fields.Single(field => field.Text("id") == "plans");
        var term = plans.Items("fields").Single(column => column.Text("id") == "term").Items("options")[0].Text("id");
        var plan = new
        {
            member = Member,
            title = "head",
            term,
            approvedOn = "2025-03-31",
            termUntil = "2030-06-30",
        };
        await shared.SendAsync(
            entry,
            new
            {
                tenures = Array.Empty<int>(),
                endings = Array.Empty<int>(),
                plans = new[] { plan },
            }
        );
        await shared.SendAsync(entry);

        var cell = (await shared.Office.Get<MemberStore>().FindAsync(ReadScope.ForSystem, new(Member), Today))!
            .Record
            .Cell;
        var appointment = await shared.OpenAsync(Officer, "appointment", cell.Value, new { id = Member });
        (await ValueAsync(appointment, "office")).GetInt32().ShouldBe(Commune);
        await shared.SendAsync(
            appointment,
            new
            {
                title = "head",
                inPostSince = "2021-03-01",
                retiresOn = "2044-06-01",
            }
        );
        await shared.AdvanceToAsync(appointment, "decision");

        var lastDay = $"{Today.AddYears(5).AddDays(-1):O}";
        (await ValueAsync(appointment, "lastDay")).GetString().ShouldBe(lastDay);
        await (await shared.FormAsync(appointment, new { firstDay = Today.AddDays(1) })).SaveAsync();
        (await ValueAsync(appointment, "lastDay")).GetString().ShouldBe($"{Today.AddYears(5):O}");
        await shared.SendAsync(appointment, new { firstDay = Today });
        appointment.Case.Visits["decision"].Data.Text("lastDay").ShouldBe(lastDay);

        var administrator = admission.Staff.Administrator;
        var assignees = admission.Item()!.Assignees;
        assignees.Select(assignee => assignee.How).ShouldBe([Holder.AsHolder, Holder.OnBehalf]);
        var holder = assignees[0];
        holder.Person.Value.ShouldBe(Member);
        (await shared.PageAsync(administrator, "/work")).ShouldContain("Có việc đang chờ người chưa có tài khoản");
        (await shared.PageAsync(administrator, "/administration/begin")).ShouldContain(
            $"{holder.Name} (Trưởng ban tổ chức"
        );
        (await shared.PageAsync(await shared.UserAsync(Officer), $"/cases/{admission.Case.Id}")).ShouldContain(
            "Người nhận chưa có tài khoản"
        );

        (
            await admission.AdministerAsync("/api/users", new { person = Member, userName = "truongban.moi" })
        ).ShouldBeDone();
        (await shared.PageAsync(administrator, "/work")).ShouldNotContain("chưa có tài khoản");
    }

    [Fact]
    public async Task An_admission_counts_as_decided_from_its_decision()
    {
        var before = await DecidedAsync();

        var admission = await AdmissionAsync("Vi Văn Mẫu Hai", until: "ceremony");
        (await DecidedAsync()).ShouldBe(before + 1);

        await shared.SendAsync(admission);
        (await DecidedAsync()).ShouldBe(before + 1);

        async Task<int> DecidedAsync() =>
            (
                await shared.Turn.GetAsync(
                    await shared.UserAsync(Officer),
                    $"/api/figures?unit={Commune}&period={Today.Year}"
                )
            )
                .Rows("lines")
                .Single(line => line.Text("id") == Figure.AdmittedDecided)
                .GetProperty("n")
                .GetInt32();
    }

    [Fact]
    public async Task The_invitation_to_a_sitting_of_tomorrow_is_not_late_when_it_arrives()
    {
        var sitting = await shared.OpenAsync("vanthu.xa01", "committee-sitting", Commune);

        await shared.SendAsync(sitting, new { body = "standing-committee", plannedOn = Today.AddDays(1) });
        await shared.AdvanceToAsync(sitting, "sit");

        var deadline = (await shared.FormAsync(sitting)).View.GetProperty("deadline");
        deadline.Text("due").ShouldBe($"{Today.AddDays(1):O}");
        deadline.GetRawText().ShouldContain("đã qua trước khi việc đến");
    }

    [Fact]
    public async Task The_clerk_who_convened_a_sitting_has_it_in_their_calendar_and_sees_it_move()
    {
        var feed = await FeedOfAsync(await shared.UserAsync("vanthu.xa01"));
        var sitting = await shared.OpenAsync("vanthu.xa01", "committee-sitting", Commune);
        await shared.SendAsync(sitting, new { body = "standing-committee", plannedOn = Today.AddDays(14) });
        await shared.AdvanceToAsync(sitting, "sit");
        await shared.SendAsync(sitting, new { plannedOn = Today.AddDays(14) });
        var convened = await EventAsync(feed, $"meeting.{sitting.Case.Id}");

        await shared.Office.PassAsync(TimeSpan.FromMinutes(1));
        var postponement = new
        {
            outcome = "postpone",
            data = new { newDate = Today.AddDays(21) },
            comment = Turn.Reason,
        };
        (
            await sitting.PostAsync(sitting.Handler, $"{sitting.PathOf(sitting.Item())}/complete", postponement)
        ).ShouldBeDone();

        ShouldHaveMoved(convened, await EventAsync(feed, convened.Uid!));
    }

    [Fact]
    public async Task A_deadline_moves_in_the_calendar_after_a_suspension()
    {
        var admission = await shared.OpenAsync(
            "bithu.thon1",
            "admission",
            4,
            new { name = "Lịch Văn Mẫu", birthDate = "1996-03-10" }
        );
        await shared.AdvanceToAsync(admission, "cell-comment");
        var feed = await FeedOfAsync(await shared.UserAsync("bithu.thon1"));
        var before = await EventAsync(feed, $"work.{admission.Case.Id}");

        (await CaseActs.SteerAsync(admission, "suspend")).ShouldBeDone();
        await shared.JumpAsync(4);
        (await CaseActs.SteerAsync(admission, "resume")).ShouldBeDone();

        ShouldHaveMoved(before, await EventAsync(feed, before.Uid!));
    }

    [Fact]
    public async Task A_retired_procedure_suggests_nothing_until_it_is_used_again()
    {
        var officer = await shared.UserAsync(Officer);
        var before = await SuggestedAsync();

        (
            await shared.Turn.AdministerAsync("/api/designer/procedures/card/stop", new { reason = Turn.Reason })
        ).ShouldBeDone();
        var retired = await SuggestedAsync();
        (await shared.Turn.AdministerAsync("/api/designer/procedures/card/use-again")).ShouldBeDone();

        before.ShouldContain(shared.Office.Reference.Definitions.Latest("card")!.Name.Vi);
        retired.ShouldBe(before.Where(name => name != shared.Office.Reference.Definitions.Latest("card")!.Name.Vi));
        (await SuggestedAsync()).ShouldBe(before);

        async Task<string[]> SuggestedAsync() =>
            [.. (await shared.Turn.GetAsync(officer, "/api/suggestions")).Rows().Select(row => row.Text("procedure"))];
    }

    [Fact]
    public async Task A_suggestion_disappears_when_its_member_dies()
    {
        var (id, person, officer) = await SuggestedCommendationAsync();
        (await SuggestionsOfAsync(officer)).ShouldContain(id);

        (await shared.EditRegisterAsync($"/api/members/{person}/end", new { state = "deceased" })).ShouldBeDone();

        (await SuggestionsOfAsync(officer)).ShouldNotContain(id);
    }

    [Fact]
    public async Task An_unconfirmed_account_gets_no_suggestion_of_a_restricted_case()
    {
        var (id, _, officer) = await SuggestedCommendationAsync();
        var store = shared.Office.Get<SuggestionStore>();
        var sample = (await store.FindAsync(id, default))!;
        var removal = new Suggestion(
            sample.Occasion,
            new("Bỏ sinh hoạt"),
            sample.Role,
            sample.Organisation,
            sample.Data
        );
        var ordinary = await SuggestionsOfAsync(officer);
        await store.PutAsync("removal", [new([1], sample.Person, sample.Place, removal)], Today, default);
        var restricted = (await SuggestionsOfAsync(officer)).Except(ordinary).ShouldHaveSingleItem();
        var work = shared.Office.Get<SuggestedWork>();
        var unconfirmed = shared.Turn.Staff.ViewerOf(officer) with { HasUnconfirmedAccount = true };

        var shown = await work.ListAsync(unconfirmed, null, Language.Vietnamese);

        shown.Items.Select(suggestion => suggestion.Id).ShouldBe(ordinary);
        (await work.CountAsync(unconfirmed)).ShouldBe(ordinary.Length);
        (await work.OpenAsync(unconfirmed, restricted)).Refusal.ShouldNotBeNull().Code.ShouldBe("already-done");
    }

    [Fact]
    public async Task A_launch_of_a_retired_procedure_ends_and_says_why_nobody_got_a_case()
    {
        var campaign = await shared.OpenAsync("chuyenvien.tinh", "screening-campaign", organisation: 1);
        await shared.AdvanceToAsync(campaign, "screenings");
        (
            await campaign.AdministerAsync("/api/designer/procedures/screening/stop", new { reason = Turn.Reason })
        ).ShouldBeDone();

        await shared.SendAsync(campaign);

        var rows = await shared.Office.ReadAsync(
            "select distinct state, reason from sub_cases where step = 'screenings'",
            row => (row.Text(0), row.Text(1))
        );
        rows.ShouldBe([("excluded", "Quy trình của hồ sơ này đã ngừng sử dụng.")]);
    }

    /// <summary>It is about a member without a post, whom no other test needs.</summary>
    private async Task<(long Id, PersonId Person, PersonId Officer)> SuggestedCommendationAsync()
    {
        var suggested = await shared.Office.ReadAsync(
            """
            select id, person, organisation from suggestions where procedure = 'commendation'
            and person not in (select person from positions union select person from body_members) order by id desc
            """,
            row => (row.Long(0), row.Person(1), shared.Turn.Staff.OfficerOf(row.Organisation(2)))
        );
        return suggested[0];
    }

    private async Task<long[]> SuggestionsOfAsync(PersonId holder) =>
        [
            .. (await shared.Turn.GetAsync(holder, "/api/suggestions"))
                .Rows()
                .Select(row => row.GetProperty("id").GetInt64()),
        ];

    private async Task<Turn> AdmissionAsync(string name, string until)
    {
        var admission = await shared.OpenAsync(
            "bithu.thon6",
            "admission",
            organisation: 17,
            new { name, birthDate = "1996-03-10" }
        );
        await shared.AdvanceToAsync(admission, until);
        return admission;
    }

    private async Task<JsonElement> ValueAsync(Turn turn, string id) =>
        (await shared.FormAsync(turn)).Fields.Single(field => field.Text("id") == id).GetProperty("value");

    private async Task<string> FeedOfAsync(PersonId person)
    {
        var names = await shared.Office.ReadAsync($"select user_name from accounts where person = {person}", row =>
            row.Text(0)
        );
        var viewer = shared.Turn.Staff.ViewerOf(person) with { UserName = names.Single() };
        var address = await shared.Office.Get<CalendarFeeds>().RenewAsync(viewer);
        return new Uri(address).PathAndQuery;
    }

    private async Task<CalendarEvent> EventAsync(string feed, string idStart)
    {
        var calendar = Ical.Net.Calendar.Load(await shared.Office.Http.GetStringAsync(feed))!;
        return calendar.Events.Single(entry => entry.Uid!.StartsWith(idStart, StringComparison.Ordinal));
    }

    private static void ShouldHaveMoved(CalendarEvent before, CalendarEvent after)
    {
        after.Start!.Date.ShouldBeGreaterThan(before.Start!.Date);
        after.Sequence.ShouldBeGreaterThan(before.Sequence);
        after.LastModified!.AsUtc.ShouldBeGreaterThan(before.LastModified!.AsUtc);
    }
}
