using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>
/// One email per person per working day. A ceremony whose decision was received on 5-1-2026 is due on Friday 13-2, the last day before Tết; the next
/// working day is Monday 23-2.
/// </summary>
public abstract class MorningMailTests
{
    private protected static readonly DateOnly ReceivedOn = new(2026, 1, 5);

    private protected abstract Task<TimersHost> StartAsync(
        IReadOnlyDictionary<string, string?>? smtp = null,
        ICommandWatch? watch = null
    );

    private protected static Actor CommitteeSecretary =>
        TimersHost.As(Roles.CommitteeSecretary, DemoProvince.MainCommittee);

    private protected static async Task<OutboxEnvelope[]> MorningsAsync(TimersHost host) =>
        [.. (await host.EnvelopesAsync()).Where(mail => mail.Kind is MailKinds.Morning or MailKinds.Brief)];

    private static string[] TimesSentTo(IEnumerable<OutboxEnvelope> mails, Actor reader) =>
        [
            .. mails
                .Where(mail => mail.Name == reader.Name)
                .Select(mail => mail.QueuedAt.InVietnam.ToString("dd/MM HH:mm")),
        ];

    /// <summary>What the history of the case says about its reminders.</summary>
    private static async Task<DeliveryView[]> DeliveriesAsync(TimersHost host, CaseState @case)
    {
        var history = await host.Get<CaseQueries>()
            .HistoryAsync(host.ViewerOf(TimersHost.Secretary), @case.Id, Language.English);
        var reminders = history!.Entries.SelectMany(entry => entry.Lines).Where(line => line.Kind == "reminded");
        return [.. reminders.SelectMany(line => line.Deliveries!)];
    }

    [Theory]
    [InlineData(MailRhythm.Weekly, "02/02 09/02 23/02 02/03", "Waiting: the recipient has chosen one email a week")]
    [InlineData(MailRhythm.Urgent, "13/02 23/02", "Not sent because the recipient has chosen urgent emails only")]
    public async Task A_person_chooses_how_often_mail_comes(MailRhythm rhythm, string days, string firstReminder)
    {
        await using var host = await StartAsync();
        (await host.Get<MailChoices>().SetAsync(host.ViewerOf(TimersHost.Secretary), rhythm)).ShouldBeNull();
        var @case = await host.OpenCeremonyAsync(ReceivedOn);

        await host.MoveToAsync("2026-01-30T08:00");
        (await DeliveriesAsync(host, @case)).ShouldHaveSingleItem().Words.ShouldBe(firstReminder);
        await host.MoveToAsync("2026-03-03T08:00");

        TimesSentTo(await MorningsAsync(host), TimersHost.Secretary)
            .ShouldBe(days.Split(' ').Select(day => $"{day} 07:45"));
    }

    [Fact]
    public async Task A_calendar_feed_omits_restricted_work_and_ends_with_the_sessions_of_its_account()
    {
        await using var host = await StartAsync();
        var ordinary = await host.OpenCeremonyAsync(ReceivedOn);
        await host.OpenCeremonyAsync(ReceivedOn, "Người xin vào Đảng 015", SmallProcedures.SecretCeremony);
        var feeds = host.Get<CalendarFeeds>();
        var token = (await feeds.RenewAsync(host.ViewerOf(TimersHost.Secretary))).Split('=')[1];

        var calendar = (await feeds.ReadAsync(token)).ShouldNotBeNull();

        calendar.Split("BEGIN:VEVENT")[1..].ShouldHaveSingleItem().ShouldContain(ordinary.Number);
        calendar.ShouldNotContain(ordinary.Subject.Name);
        await SignInKeys.ReplaceAsync(host.Get<IDatabase>());
        (await feeds.ReadAsync(token)).ShouldBeNull();
    }

    [Fact]
    public async Task Assignees_are_reminded_on_schedule_superiors_when_overdue_and_nobody_on_a_day_off()
    {
        await using var host = await StartAsync();
        await host.OpenCeremonyAsync(ReceivedOn);
        await host.MoveToAsync("2026-03-10T08:00");

        var mornings = await MorningsAsync(host);
        // the secretary opened the case, so the first email is the first reminder
        TimesSentTo(mornings, TimersHost.Secretary)
            .ShouldBe([
                "30/01 07:45",
                "06/02 07:45",
                "11/02 07:45",
                "13/02 07:45",
                "23/02 07:45",
                "02/03 07:45",
                "09/03 07:45",
            ]);
        TimesSentTo(mornings, TimersHost.Officer)
            .ShouldBe(
                ["06/01 07:45", "09/02 07:45", "23/02 07:45", "02/03 07:45", "09/03 07:45"],
                "the notice of the first day, the brief of the week in which the limit ends, then what is late below"
            );
        TimesSentTo(mornings, CommitteeSecretary)
            .ShouldBe(["09/02 07:45", "10/02 07:45", "23/02 07:45", "02/03 07:45", "09/03 07:45"]);
        TimesSentTo(mornings, TimersHost.As(Roles.CommitteeSecretary, DemoProvince.Commune))
            .ShouldBe(
                ["09/02 07:45", "23/02 07:45", "02/03 07:45", "09/03 07:45"],
                "two levels above, only the weekly brief tells of it"
            );
        TimesSentTo(mornings, TimersHost.As(Roles.CellSecretary, DemoProvince.GrassrootsCell))
            .ShouldBeEmpty("another cell");
        mornings.ShouldAllBe(mail =>
            mail.QueuedAt.Day.DayOfWeek != DayOfWeek.Saturday && mail.QueuedAt.Day.DayOfWeek != DayOfWeek.Sunday
        );
        mornings.GroupBy(mail => (mail.Name, mail.QueuedAt.Day)).ShouldAllBe(day => day.Count() == 1);
    }

    [Fact]
    public async Task Repeated_or_concurrent_runs_write_one_email_per_person()
    {
        await using var host = await StartAsync();
        await host.OpenCeremonyAsync(ReceivedOn);
        await host.MoveToAsync("2026-02-23T07:31");
        var mails = host.Get<MorningMails>();
        var schedules = host.Get<ScheduleStore>();
        var morning = CaseClock.Parse("2026-02-23T07:45")!.Value;
        (await mails.NextAsync()).ShouldBe(morning);

        (await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => mails.RunDueAsync(morning)))))
            .Sum()
            .ShouldBeGreaterThan(1);
        // a host that died before it noted that the morning was done
        (
            await schedules.MoveAsync(MorningMails.ScheduleName, (await mails.NextAsync())!.Value, morning)
        ).ShouldBeTrue();
        (await mails.RunDueAsync(morning)).ShouldBe(0);
        (await MorningsAsync(host))
            .Where(mail => mail.QueuedAt == morning)
            .GroupBy(mail => mail.Name)
            .ShouldAllBe(reader => reader.Count() == 1);
    }

    [Fact]
    public async Task Switching_off_the_digest_keeps_the_emails_about_ones_own_tasks()
    {
        await using var host = await StartAsync();
        await host.OpenCeremonyAsync(ReceivedOn);
        var digests = host.Get<LeaderDigests>();
        foreach (var reader in new[] { CommitteeSecretary, TimersHost.Secretary })
            await digests.SwitchAsync(host.ViewerOf(reader), on: false);
        await host.MoveToAsync("2026-02-24T08:00");

        TimesSentTo(await MorningsAsync(host), CommitteeSecretary).ShouldBeEmpty();
        TimesSentTo(await MorningsAsync(host), TimersHost.Secretary)[^1].ShouldBe("23/02 07:45");
        var view = await digests.ViewAsync(host.ViewerOf(CommitteeSecretary), Language.Vietnamese);
        (view.Leader, view.On, view.SentAt).ShouldBe((true, false, null));
        view.Sections.ShouldHaveSingleItem()
            .Lines.ShouldHaveSingleItem()
            .Words.ShouldBe("Quá hạn 2 ngày làm việc, hạn thứ Sáu 13/02/2026");

        await digests.SwitchAsync(host.ViewerOf(CommitteeSecretary), on: true);
        await host.MoveToAsync("2026-03-02T08:00");
        TimesSentTo(await MorningsAsync(host), CommitteeSecretary).ShouldBe(["02/03 07:45"]);
        (
            await digests.ViewAsync(
                host.ViewerOf(TimersHost.As(Roles.Clerk, DemoProvince.MainCommittee)),
                Language.Vietnamese
            )
        ).Leader.ShouldBeFalse();
    }

    [Fact]
    public async Task Restricted_tasks_get_a_separate_email_with_only_their_number()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        await host.OpenCeremonyAsync(ReceivedOn, procedure: SmallProcedures.SecretCeremony);
        var run = await host.MoveToAsync("2026-02-23T08:00");

        var all = await server.MailsAsync(run.Mails);
        var toSecretary = all.Where(mail => mail.To[0].Name == TimersHost.Secretary.Name).ToArray();
        toSecretary.ShouldNotBeEmpty();
        toSecretary.ShouldAllBe(mail => mail.Subject == "Đồng chí có 1 việc cần xử lý");
        foreach (var secret in new[] { "Lễ kết nạp", "Người xin vào Đảng", "2026/" })
            (toSecretary[^1].Subject + toSecretary[^1].Text + toSecretary[^1].Html).ShouldNotContain(secret);
        // the headers reveal nothing either
        toSecretary.ShouldAllBe(mail => mail.References.Length == 0 && !mail.MessageId.Contains("restricted"));
        all.ShouldNotContain(mail => mail.To[0].Name == CommitteeSecretary.Name, "above the circle nobody hears of it");
        (
            await host.Get<Outbox>()
                .ListAsync(
                    new ReadScope(TimersHost.As(Roles.Administrator, DemoProvince.Province).Person!.Value, ["/"], true)
                )
        ).Items.ShouldNotContain(mail => mail.Kind == MailKinds.Restricted, "its reader's own");
        (
            await host.Get<LeaderDigests>().ViewAsync(host.ViewerOf(CommitteeSecretary), Language.Vietnamese)
        ).Sections.ShouldBeEmpty();
    }

    [Fact]
    public async Task Assignee_and_leader_emails_show_the_overdue_task_in_both_HTML_and_plain_text()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        await host.OpenCeremonyAsync(ReceivedOn, "<b>Người</b> xin 016");
        var run = await host.MoveToAsync("2026-02-23T08:00");

        var mails = await server.MailsAsync(run.Mails);
        var toAssignee = mails.Last(mail => mail.To[0].Name == TimersHost.Secretary.Name);
        var toLeader = mails.Last(mail => mail.To[0].Name == CommitteeSecretary.Name);
        toAssignee.Subject.ShouldBe("Lễ kết nạp, <b>Người</b> xin 016: Quá hạn 1 ngày làm việc");
        toAssignee.MessageId.ShouldBe($"<morning.{TimersHost.Secretary.Person}.20260223@tinhuy.example>");
        toAssignee.Text.ShouldMatch("Mở việc: https://quytrinh\\.example/work-items/");
        toLeader.Subject.ShouldBe("Tuần 23/02: 1 việc đã quá hạn pháp định");
        foreach (
            var expected in new[]
            {
                "Số liệu lúc 07:45 23/02/2026",
                "Chi bộ thôn Bình Minh",
                $"quá 1 ngày làm việc. {TimersHost.Secretary.Name} đang giữ",
                $"Xem và đôn đốc: https://quytrinh.example/cases?due=late&organisation={DemoProvince.MainCommittee}&statutory=true",
            }
        )
            toLeader.Text.ShouldContain(expected);
        foreach (var mail in new[] { toAssignee, toLeader })
        {
            mail.AutoSubmitted.ShouldBe("auto-generated");
            mail.Html!.ShouldNotContain("<b>Người");
            var page = new HtmlParser().ParseDocument(mail.Html!);
            foreach (var link in page.QuerySelectorAll("a"))
                link.TextContent = $"{link.TextContent}: {link.GetAttribute("href")}";
            foreach (var line in page.QuerySelectorAll("br"))
                line.Replace(page.CreateTextNode(" "));
            Words(string.Join(' ', page.QuerySelectorAll("p, h2, td td").Select(element => element.TextContent)))
                .ShouldBe(Words(mail.Text.Replace("\n--\n", "\n", StringComparison.Ordinal)));
            page.QuerySelectorAll("img, link, script, style").ShouldBeEmpty();
        }
    }

    [Fact]
    public async Task A_statutory_deadline_that_passes_in_mid_week_does_not_wait_for_the_brief()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        await host.OpenCeremonyAsync(new DateOnly(2025, 12, 23));

        var run = await host.MoveToAsync("2026-02-06T08:00");

        var mail = (await server.MailsAsync(run.Mails)).Last(mail => mail.To[0].Name == TimersHost.Officer.Name);
        mail.Subject.ShouldMatch("^Quá hạn 1 ngày làm việc: Lễ kết nạp – Người xin vào Đảng 014 ");
        mail.Text.ShouldContain(
            $"Chi bộ thôn Bình Minh: 1 việc\n{TimersHost.Secretary.Name}, bí thư chi bộ giữ 1 việc"
        );
        mail.Text.ShouldContain($"Xem: https://quytrinh.example/cases?due=late&organisation={DemoProvince.MainCell}");
    }

    [Fact]
    public async Task The_responsible_leader_is_warned_once_in_mid_week_and_higher_leaders_are_not()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        var @case = await host.OpenCeremonyAsync(ReceivedOn);

        var run = await host.MoveToAsync("2026-02-13T08:00");

        var warnings = (await server.MailsAsync(run.Mails))
            .Where(mail => mail.Text.Contains("Có thể trễ hạn"))
            .ToArray();
        var warning = warnings.Where(mail => mail.To[0].Name == CommitteeSecretary.Name).ShouldHaveSingleItem();
        warning.Subject.ShouldStartWith($"Có thể trễ hạn pháp định: Người xin vào Đảng 014 ({@case.Number})");
        warning.Text.ShouldContain($"Đang chờ {TimersHost.Secretary.Name}: Lễ kết nạp");
        warning.Text.ShouldContain("Còn 3 ngày làm việc");
        var higher = TimersHost.As(Roles.CommitteeSecretary, DemoProvince.Commune);
        warnings.ShouldNotContain(mail => mail.To[0].Name == higher.Name);
    }

    [Fact]
    public async Task The_deputy_is_warned_in_place_of_a_secretary_who_takes_no_news_of_the_unit()
    {
        await using var host = await StartAsync();
        await host.Get<LeaderDigests>().SwitchAsync(host.ViewerOf(CommitteeSecretary), on: false);
        await host.OpenCeremonyAsync(ReceivedOn);

        await host.MoveToAsync("2026-02-13T08:00");

        TimesSentTo(await MorningsAsync(host), TimersHost.As(Roles.StandingDeputySecretary, DemoProvince.MainCommittee))
            .ShouldBe(["09/02 07:45", "10/02 07:45"]);
    }

    [Fact]
    public async Task A_leader_who_is_behind_reads_of_further_internal_deadlines_in_the_brief()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        await OpenOverdueAndNewTaskAsync(host);

        await host.MoveToAsync("2026-01-19T08:00");

        (await MailDaysSinceMondayAsync(host)).ShouldBe(["12/01", "19/01"]);
        var sent = await server.MailsAsync((await host.EnvelopesAsync()).Count(mail => mail.State == "accepted"));
        var brief = sent.Last(mail => mail.To[0].Name == TimersHost.Officer.Name);
        brief.Text.ShouldContain("Người xin vào Đảng 017");
    }

    [Theory]
    [InlineData("completed")]
    [InlineData("suspended")]
    public async Task A_leader_who_is_no_longer_behind_gets_emails_about_internal_deadlines_again(string how)
    {
        await using var host = await StartAsync();
        var overdue = await OpenOverdueAndNewTaskAsync(host);

        if (how == "completed")
            await host.CompleteAsync(
                overdue,
                "ceremony",
                "held",
                new { ceremonyDate = "2026-01-12" },
                by: TimersHost.Officer
            );
        else
        {
            var suspension = new Suspend("Chờ xác minh", host.Clock.Today) { By = TimersHost.Secretary };
            (await host.Runner.RunAsync(overdue.Id, suspension)).ShouldBeOfType<RunResult.Done>();
        }
        await host.MoveToAsync("2026-01-19T08:00");

        (await MailDaysSinceMondayAsync(host)).ShouldBe(["12/01", "14/01", "15/01", "19/01"]);
    }

    /// <summary>Gives the officer a task on two Mondays, 5 and 12 January. Each is due on Wednesday. Returns the first case.</summary>
    private static async Task<CaseState> OpenOverdueAndNewTaskAsync(TimersHost host)
    {
        var workflow = JsonNode.Parse(SmallProcedures.CeremonyJson().Replace(SmallProcedures.Ceremony, "internal"))!;
        workflow["customProperties"]!["procedure"]!["prefix"] = "TN";
        var step = workflow["root"]!["activities"]!.AsArray().Single(node => (string?)node!["id"] == "ceremony")!;
        step["who"] = JsonNode.Parse("""[{ "role": "organisation-officer", "of": "grassroots" }]""");
        step["deadline"] = JsonNode.Parse(
            """{ "lasts": { "amount": 2, "unit": "working-days" }, "ladder": "ladder.internal" }"""
        );
        await host.Get<DefinitionStore>().ImportAsync(workflow.ToJsonString(), publish: true);

        var first = await host.OpenCeremonyAsync(ReceivedOn, procedure: "internal");
        await host.MoveToAsync("2026-01-12T07:00");
        await host.OpenCeremonyAsync(ReceivedOn, "Người xin vào Đảng 017", "internal");
        await host.MoveToAsync("2026-01-12T08:00");
        return await host.StateAsync(first.Id);
    }

    private static async Task<string[]> MailDaysSinceMondayAsync(TimersHost host)
    {
        var days = TimesSentTo(await MorningsAsync(host), TimersHost.Officer).Select(time => time[..5]);
        return [.. days.SkipWhile(day => day != "12/01")];
    }

    [Fact]
    public async Task A_designed_reminder_reaches_a_leader_in_mid_week_and_the_case_shows_when_one_fails()
    {
        const string Designed = """
            "lasts": { "amount": 1, "unit": "working-days" }, "schedule": [
              { "offset": 2, "to": ["committee-secretary@commune"], "note": { "vi": "Đôn đốc {case.number}.\n<b>Gấp</b>" } },
              { "offset": 3, "to": ["committee-secretary@commune"] } ] }
            """;
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        var workflow = Regex.Replace(SmallProcedures.CeremonyJson(), "\"rule\": \"ceremony.hold.*}", Designed);
        await host.Get<DefinitionStore>()
            .ImportAsync(
                workflow.Replace(SmallProcedures.Ceremony, "designed").Replace("\"TL\"", "\"TN\""),
                publish: true
            );
        var @case = await host.OpenCeremonyAsync(ReceivedOn, procedure: "designed");

        var run = await host.MoveToAsync("2026-01-08T08:00");

        var leader = TimersHost.As(Roles.CommitteeSecretary, DemoProvince.Commune);
        var mail = (await server.MailsAsync(run.Mails)).Single(mail => mail.To[0].Name == leader.Name);
        mail.Subject.ShouldStartWith("Quá hạn 2 ngày làm việc: Lễ kết nạp");
        mail.Text.ShouldContain($"Đôn đốc {@case.Number}.\n<b>Gấp</b>");
        mail.Html!.ShouldNotContain("<b>Gấp");

        await server.RefuseAllAsync("recipient", "550 5.1.1 No such user");
        await host.MoveToAsync("2026-01-09T08:00");
        (await DeliveriesAsync(host, @case)).Select(delivery => delivery.State).ShouldBe(["sent", "failed"]);
    }

    [Fact]
    public async Task A_new_task_is_emailed_once_on_the_same_day()
    {
        await using var host = await StartAsync();
        await OpenAsync(host, "Người xin vào Đảng 017");
        await host.MoveToAsync("2026-01-12T08:00");
        TimesSentTo(await MorningsAsync(host), TimersHost.Secretary).ShouldBe(["05/01 13:30"]);
        (await MorningsAsync(host)).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task A_monthly_task_triggers_no_email_but_is_listed_in_the_next_one()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        await host.Get<DefinitionStore>().ImportAsync(SmallProcedures.MonthlyJson, publish: true);
        await host.Get<FirstDayStore>().SetAsync(SmallProcedures.Monthly, host.Clock.Today);
        await host.MoveToAsync("2026-01-08T08:00");
        (await host.CasesAsync(SmallProcedures.Monthly)).ShouldNotBeEmpty();
        (await MorningsAsync(host)).ShouldBeEmpty();

        await OpenAsync(host, "Người xin vào Đảng 020");
        var run = await host.MoveToAsync("2026-01-08T14:00");
        (await server.MailsAsync(run.Mails))
            .Single(mail => mail.To[0].Name == TimersHost.Secretary.Name)
            .Text.ShouldContain("Ghi nội dung");
    }

    [Fact]
    public async Task An_afternoon_task_is_emailed_before_closing_time_with_its_time_of_arrival()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        await host.MoveToAsync("2026-01-05T14:10");
        await OpenAsync(host, "Người xin vào Đảng 018");
        var run = await host.MoveToAsync("2026-01-05T16:40");
        (await server.MailsAsync(run.Mails))
            .Single(mail => mail.To[0].Name == TimersHost.Secretary.Name)
            .Text.ShouldContain("Mới lúc 14:10");
        // after today's email, new tasks wait for the next morning
        await OpenAsync(host, "Người xin vào Đảng 019");
        var morning = await host.MoveToAsync("2026-01-06T08:00");
        (await server.MailsAsync(run.Mails + morning.Mails))
            .Last(mail => mail.To[0].Name == TimersHost.Secretary.Name)
            .Text.ShouldContain("Mới từ 05/01");
        TimesSentTo(await MorningsAsync(host), TimersHost.Secretary).ShouldBe(["05/01 16:30", "06/01 07:45"]);
    }

    [Fact]
    public async Task Many_notices_of_a_day_are_grouped_by_kind_with_their_number()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await StartAsync(server.Settings());
        for (var n = 1; n <= 12; n++)
            await host.OpenCeremonyAsync(ReceivedOn, $"Người {n:00}");
        var run = await host.MoveToAsync("2026-01-06T08:00");
        var mail = (await server.MailsAsync(run.Mails)).Single(mail => mail.To[0].Name == TimersHost.Officer.Name);
        mail.Subject.ShouldContain("12 thông báo");
        mail.Text.ShouldContain(": 12\nNgười 01; Người 02; ");
        mail.Text.ShouldContain("Người 12\nXem tất cả: https://quytrinh.example/work?box=done#notices\n");
        var onPage = await host.Get<NoticeQueries>()
            .RecentAsync(host.ViewerOf(TimersHost.Officer), Language.Vietnamese);
        onPage
            .Count(notice =>
                notice.Text.StartsWith("Chi bộ đã nhận quyết định kết nạp Người", StringComparison.Ordinal)
            )
            .ShouldBe(12);
        (
            await host.Get<NoticeQueries>().RecentAsync(host.ViewerOf(CommitteeSecretary), Language.Vietnamese)
        ).ShouldBeEmpty();
    }

    private static async Task OpenAsync(TimersHost host, string name)
    {
        var open = new OpenCase(
            CaseIds.New(),
            DemoProvince.MainCell,
            new Subject(Subject.Applicant, null, null, name) { Facts = new() { BirthDate = new DateOnly(2001, 2, 3) } },
            CaseJson.Empty
        )
        {
            By = Actor.Clock,
        };
        (await host.Runner.OpenAsync(SmallProcedures.Ceremony, open)).ShouldBeOfType<RunResult.Done>();
    }

    [Fact]
    public async Task After_a_long_outage_each_person_gets_one_up_to_date_email()
    {
        var server = await SmtpPeer.StartAsync();
        var settings = server.Settings();
        var port = server.Port;
        using var folder = new TemporaryFolder();
        settings["Smtp:TrustedCertificate"] = folder.File("authority.pem");
        File.Copy(server.Authority, folder.File("authority.pem"));
        await server.DisposeAsync();
        await using var host = await StartAsync(settings);
        var @case = await host.OpenCeremonyAsync(new DateOnly(2025, 12, 25));
        // the mornings of "còn 10 ngày", "còn 5 ngày" and "còn 2 ngày" pass unsent
        (await host.MoveToAsync("2026-02-05T08:00")).Mails.ShouldBe(0);
        (await DeliveriesAsync(host, @case))
            .Select(delivery => delivery.State)
            .ShouldBe(["waiting", "waiting", "waiting"]);

        await using var restarted = await SmtpPeer.StartAsync(port: port);
        File.Copy(restarted.Authority, folder.File("authority.pem"), overwrite: true);
        host.Time.Advance(TimeSpan.FromMinutes(2));
        var run = await host.Sender.SendDueAsync();
        run.Waiting.ShouldBe(0);
        var all = await restarted.MailsAsync(run.Sent);
        var mails = all.Where(mail => mail.To[0].Name == TimersHost.Secretary.Name).ToArray();
        mails.ShouldHaveSingleItem().Subject.ShouldStartWith("Lễ kết nạp, Người xin vào Đảng 014: Còn 1 ngày làm việc");
        all.Where(mail => mail.To[0].Name == TimersHost.Officer.Name)
            .ShouldHaveSingleItem()
            .Text.ShouldContain("Chi bộ đã nhận quyết định", customMessage: "the notice of a week ago is still news");
        all.Select(mail => mail.To[0].Name).ShouldBeUnique();
        (await DeliveriesAsync(host, @case)).ShouldAllBe(delivery => delivery.Words == "Emailed on 05/02/2026");
    }

    [Fact]
    public async Task An_email_that_replaces_an_unsent_one_still_tells_of_a_lost_task()
    {
        var server = await SmtpPeer.StartAsync();
        var settings = server.Settings();
        using var folder = new TemporaryFolder();
        settings["Smtp:TrustedCertificate"] = folder.File("authority.pem");
        File.Copy(server.Authority, folder.File("authority.pem"));
        await server.DisposeAsync();
        await using var host = await StartAsync(settings);
        var @case = await host.OpenCeremonyAsync(new DateOnly(2026, 1, 5));
        await host.MoveToAsync("2026-01-06T17:00");
        var deputy = TimersHost.As(Roles.CellDeputy, DemoProvince.MainCell);
        await MovedWorkTests.ReassignAsync(host, @case, deputy, by: TimersHost.Officer with { Administrator = true });

        await host.MoveToAsync("2026-01-09T08:00");

        var last = (await host.EnvelopesAsync())
            .Where(mail => mail.Person == TimersHost.Secretary.Person && mail.Kind == MailKinds.Morning)
            .MaxBy(mail => mail.Id)!;
        last.QueuedAt.Day.ShouldBe(new DateOnly(2026, 1, 9));
        var sent = await host.Get<IDatabase>()
            .OneAsync(new Statement("select model from outbox where id = $1:long").With(last.Id), row =>
                row.DecryptedText(0)
            );
        ((MorningMail)MailJson.Read(MailKinds.Morning, sent!)!)
            .Lost!.Named.ShouldHaveSingleItem()
            .Case.ShouldBe(@case.Id);
    }

    private static string[] Words(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
}

[Trait("group", "slow")]
public sealed class SqliteMorningMailTests : MorningMailTests
{
    private protected override Task<TimersHost> StartAsync(
        IReadOnlyDictionary<string, string?>? smtp = null,
        ICommandWatch? watch = null
    ) => TimersHost.StartAsync("2026-01-05T08:00", smtp, watch: watch);
}

[Trait("needs", "postgres")]
[Trait("group", "stress")]
public sealed class PostgresMorningMailTests(PostgresServer server) : MorningMailTests
{
    private protected override async Task<TimersHost> StartAsync(
        IReadOnlyDictionary<string, string?>? smtp = null,
        ICommandWatch? watch = null
    ) => await TimersHost.StartAsync("2026-01-05T08:00", smtp, postgres: await server.NewDatabaseAsync(), watch: watch);

    // SQLite needs no such test: it has one writer, and a crash only loses the open transaction
    [Fact]
    public async Task A_host_that_dies_at_any_command_leaves_nobody_with_two_mails_or_with_none()
    {
        var watch = new DeadFromCommand();
        await using var host = await StartAsync(watch: watch);
        await host.OpenCeremonyAsync(ReceivedOn);
        await host.MoveToAsync("2026-02-23T07:31");
        var mails = host.Get<MorningMails>();
        var morning = CaseClock.Parse("2026-02-23T07:45")!.Value;
        var before = (await MorningsAsync(host)).Length;
        var deaths = 0;
        for (var n = 1; (await mails.NextAsync())!.Value <= morning; n++)
        {
            watch.Arm(n);
            try
            {
                await mails.RunDueAsync(morning);
            }
            catch (Exception) when (watch.Died)
            {
                deaths++;
            }
            watch.Arm(int.MaxValue);
        }
        deaths.ShouldBeGreaterThan(4);
        var written = (await MorningsAsync(host))[before..];
        written.GroupBy(mail => mail.Name).ShouldAllBe(reader => reader.Count() == 1);
        written.Select(mail => mail.Name).ShouldContain(CommitteeSecretary.Name);
        written
            .Select(mail => mail.Name)
            .ShouldContain(TimersHost.As(Roles.StandingDeputySecretary, DemoProvince.MainCommittee).Name);
    }
}
