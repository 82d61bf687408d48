using System.Text.RegularExpressions;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Host.Demo;
using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;

namespace Procedures.Api.Tests.Reports.Leading;

[Trait("group", "stress")]
public sealed class MailVolumeTests(LivedInHost host) : IClassFixture<LivedInHost>
{
    [Fact]
    public async Task A_leader_gets_a_brief_a_week_and_an_idle_officer_is_not_flooded()
    {
        var start = DemoProvince.Start;
        await host.MoveClockAsync($"{start.AddDays(120):O}");
        var mails = await host.MailsSinceAsync(new(2025, 12, 1));
        await SentMails.ReportAsync(
            "mails.tsv",
            mails.Select(mail => $"{mail.To}\t{mail.QueuedAt.Day:O}\t{mail.Subject}")
        );

        // In December the officials work, and the secretary has tasks too. From January nobody works.
        var idle = mails.FindAll(mail => mail.QueuedAt.Day >= start);
        foreach (var month in Enumerable.Range(1, 4))
            idle.To("bithu.tinh")
                .Count(mail => mail.QueuedAt.Day.Month == month)
                .ShouldBeInRange(3, 6, $"month {month}");
        foreach (var officer in new[] { "tochuc.xa01", "tochuc.trungtam", "chuyenvien.tinh" })
            idle.To(officer).Length.ShouldBeInRange(16, 40, officer);
        idle.Where(mail => mail.Subject.StartsWith("Vừa quá hạn", StringComparison.Ordinal))
            .Select(mail => mail.Text)
            .ShouldNotContain(text => Regex.IsMatch(text, @"Còn \d+ ngày làm việc: Quyết định kết nạp"));
        // a mail about restricted work gives only a count, so its reminders read alike
        var restricted = mails.FindAll(mail => mail.Text.Contains("chỉ xem được sau khi đăng nhập"));
        restricted.CountBy(mail => mail.To).Max(reader => reader.Value).ShouldBeInRange(1, 40);
        var repeated =
            from mailbox in mails.Except(restricted).GroupBy(mail => mail.To)
            from pair in mailbox.Zip(mailbox.Skip(1))
            where WithoutItsDay(pair.First) == WithoutItsDay(pair.Second)
            select $"{mailbox.Key} on {pair.Second.QueuedAt.Day:O}: {pair.Second.Subject}";
        repeated.ShouldBeEmpty();
    }

    private static string WithoutItsDay(RenderedMail mail) =>
        Regex.Replace(mail.Text, @"\A.*|Số liệu lúc.*|Thay đổi từ ngày.*", "");
}
