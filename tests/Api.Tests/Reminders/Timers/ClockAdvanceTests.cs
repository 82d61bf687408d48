using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

[Trait("group", "slow")]
public class ClockAdvanceTests
{
    private static readonly DateOnly LastDayBeforeTet = new(2026, 2, 13);

    [Fact]
    public async Task A_deadline_across_Tet_sends_five_reminders_and_notifies_the_superior_when_overdue()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync("2026-02-13T08:00", server.Settings());
        var @case = await host.OpenCeremonyAsync(LastDayBeforeTet);
        @case.Deadlines.Values.Single().Due.ShouldBe(new DateOnly(2026, 4, 3));

        var run = await host.MoveToAsync("2026-04-10T08:00");

        (run with { Mails = 0 }).ShouldBe(
            new(CaseClockAt("2026-04-10T08:00"), Deadlines: 1, Reminders: 5, Opened: 0, Rerouted: 0, Mails: 0)
        );
        var all = await server.MailsAsync(run.Mails);
        var mails = all.Where(mail =>
                mail.To.Single().Name == TimersHost.Secretary.Name || mail.To.Single().Name == TimersHost.Officer.Name
            )
            .ToArray();
        var secretary = TimersHost.Secretary.Name;
        var superior = TimersHost.Officer.Name;
        mails
            .Select(mail => (Day(mail), mail.To.Single().Name, mail.Subject))
            .ShouldBe(
                [
                    ("23/02 07:45", superior, "Thông báo: Người xin vào Đảng 014 (TL 2026/0001). 1 thông báo"),
                    ("20/03 07:45", secretary, "Lễ kết nạp, Người xin vào Đảng 014: Còn 10 ngày làm việc"),
                    ("27/03 07:45", secretary, "Lễ kết nạp, Người xin vào Đảng 014: Còn 5 ngày làm việc"),
                    ("30/03 07:45", superior, "Tuần 30/03: 1 hạn pháp định sẽ hết trong 7 ngày tới"),
                    ("01/04 07:45", secretary, "Lễ kết nạp, Người xin vào Đảng 014: Còn 2 ngày làm việc"),
                    ("03/04 07:45", secretary, "Lễ kết nạp, Người xin vào Đảng 014: Hạn hôm nay"),
                    ("06/04 07:45", secretary, "Lễ kết nạp, Người xin vào Đảng 014: Quá hạn 1 ngày làm việc"),
                    (
                        "06/04 07:45",
                        superior,
                        "Tuần 06/04: Quá hạn 1 ngày làm việc: Lễ kết nạp – Người xin vào Đảng 014 (TL 2026/0001)"
                    ),
                ],
                ignoreOrder: true
            );
        mails.ShouldAllBe(mail => mail.AutoSubmitted == "auto-generated");
        all.Select(mail => mail.MessageId).ShouldBeUnique();
        (await host.StateAsync(@case.Id)).Deadlines.Values.Single().Passed.ShouldBeTrue();
    }

    [Fact]
    public async Task Moving_in_small_steps_or_in_one_sends_the_same_mails_and_the_clock_does_not_go_back()
    {
        await using var host = await TimersHost.StartAsync("2026-02-13T08:00");
        await host.OpenCeremonyAsync(LastDayBeforeTet);
        foreach (
            var day in new[]
            {
                "2026-03-20T07:29",
                "2026-03-20T07:30",
                "2026-03-20T07:30",
                "2026-03-27T23:00",
                "2026-04-05T08:00",
                "2026-04-06T12:00",
                "2026-05-06T12:00",
            }
        )
            await host.MoveToAsync(day);

        (await host.EnvelopesAsync())
            .Where(envelope => envelope.Kind is MailKinds.Reminder or MailKinds.Notice)
            .Select(envelope => envelope.QueuedAt.InVietnam.ToString("dd/MM"))
            .ShouldBe(["13/02", "20/03", "27/03", "01/04", "03/04", "06/04", "06/04"]);
        await Should.ThrowAsync<ArgumentOutOfRangeException>(() => host.MoveToAsync("2026-05-06T11:59"));
        (await host.MoveToAsync("2026-05-06T12:00")).Now.ShouldBe(CaseClockAt("2026-05-06T12:00"));
    }

    [Fact]
    public async Task A_step_that_is_done_or_suspended_gets_no_more_reminders()
    {
        await using var host = await TimersHost.StartAsync("2026-02-13T08:00");
        var @case = await host.OpenCeremonyAsync(LastDayBeforeTet);
        var suspended = await host.OpenCeremonyAsync(LastDayBeforeTet, "Người xin vào Đảng 015");
        // their first reminders share a commit
        (await host.MoveToAsync("2026-03-23T08:00")).Reminders.ShouldBe(2);
        var suspension = new Suspend("Chờ xác minh", host.Clock.Today) { By = TimersHost.Secretary };
        (await host.Runner.RunAsync(suspended.Id, suspension)).ShouldBeOfType<RunResult.Done>();
        await host.CompleteAsync(
            await host.StateAsync(@case.Id),
            "ceremony",
            "held",
            new { ceremonyDate = "2026-03-22" }
        );

        var run = await host.MoveToAsync("2026-05-01T08:00");

        run.Reminders.ShouldBe(0);
        (await host.EnvelopesAsync()).Count(mail => mail.Kind == MailKinds.Reminder).ShouldBe(2);
    }

    [Fact]
    public async Task Without_a_mail_server_mails_stay_and_an_administrator_reads_them()
    {
        await using var host = await TimersHost.StartAsync("2026-02-13T08:00");
        await host.OpenCeremonyAsync(LastDayBeforeTet);
        (await host.MoveToAsync("2026-03-20T08:00")).Mails.ShouldBe(2);

        var envelopes = (await host.EnvelopesAsync()).Where(envelope => envelope.Kind != MailKinds.Morning).ToArray();
        envelopes.ShouldAllBe(envelope => envelope.State == "gathered");
        (await host.EnvelopesAsync())
            .Where(envelope => envelope.Kind == MailKinds.Morning)
            .ShouldAllBe(envelope => envelope.State == "not-configured" && envelope.Attempts == 0);
        var administrator = new ReadScope(new PersonId(1), ["/"], Administrator: true);
        var preview = host.Get<OutboxPreview>();
        var mail = (await preview.FindAsync(administrator, envelopes[1].Id, Language.Vietnamese))!;
        mail.Subject.ShouldStartWith("Còn 10 ngày làm việc: Lễ kết nạp");
        mail.Html.ShouldContain("<html lang=\"vi\">");
        (await preview.FindAsync(administrator, envelopes[1].Id, Language.English))!.Subject.ShouldBe(
            "10 working days left: Ceremony – Người xin vào Đảng 014 (TL 2026/0001)"
        );
        (
            await preview.FindAsync(administrator with { Administrator = false }, envelopes[1].Id, Language.Vietnamese)
        ).ShouldBeNull();
    }

    [Fact]
    public async Task Forty_cases_due_in_the_same_second_are_each_acted_on_once_even_when_two_run_at_once()
    {
        await using var host = await TimersHost.StartAsync("2026-02-13T08:00");
        for (var i = 0; i < 40; i++)
            await host.OpenCeremonyAsync(LastDayBeforeTet, $"Người xin vào Đảng {i:000}");
        await host.Clock.MoveToAsync(CaseClockAt("2026-03-20T07:30"), host.Get<SettingStore>());

        var work = host.Get<DueWork>();
        var runs = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => Task.Run(() => work.RunDueAsync(host.Clock.Now)))
        );

        runs.Sum(run => run.Reminders).ShouldBe(40);
        (await host.EnvelopesAsync()).Count(envelope => envelope.Kind == MailKinds.Reminder).ShouldBe(40);
    }

    private static string Day(ReceivedMail mail) => mail.Date.ToOffset(TimeSpan.FromHours(7)).ToString("dd/MM HH:mm");

    private static Instant CaseClockAt(string time) => CaseClock.Parse(time)!.Value;
}
