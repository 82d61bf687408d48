using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Organisations;

namespace Procedures.Api.Application.Access.TwoPeople;

/// <summary>Tells the head of a body that somebody has changed who votes in it.</summary>
internal sealed class VoteBaseNotices(Outbox outbox, OrganisationDirectory directory, Instant now)
{
    private const int MaxLines = 20;

    /// <summary>Writes the changes into the act's transaction, for the pages of waiting votes.</summary>
    public async Task RecordAsync(ITransaction transaction, VoteImpact impact)
    {
        if (VoteBaseStore.BuildAddCalls(impact.Changes, now).ToArray() is [_, ..] rows)
            await transaction.WriteAsync(rows);
    }

    /// <summary>Queues one email for each head, except those who have made or approved the change.</summary>
    public async Task NotifyAsync(ITransaction transaction, VoteImpact impact, ActingUser author)
    {
        var auditEntryNumber = await AuditLog.LockAsync(transaction);
        var byHead =
            from change in impact.Changes
            from head in HeadsOf(change)
            where head.Person != author.Person && head.Person != author.Approval?.By
            group change by (head.Person, head.Name);
        var mails = new List<Call>();
        foreach (var changes in byHead)
        {
            var (person, name) = changes.Key;
            var lines = changes.Take(MaxLines).Select(change => VoteImpact.LineOf(change, directory));
            var content = new VoteBaseMail(author.Name, impact.Title, changes.First().Organisation, [.. lines]);
            mails.Add(
                outbox.BuildQueueCall(
                    $"{MailKinds.VoteBase}/{auditEntryNumber}/{person}",
                    MailKinds.VoteBase,
                    person,
                    name,
                    content,
                    now
                )
            );
        }
        if (mails.Count > 0)
            await transaction.WriteAsync(mails);
    }

    public static MailContent Mail(VoteBaseMail mail, string to, MailLinks links, Language language) =>
        new()
        {
            Language = language,
            Subject = mail.Lines[0].In(language),
            Greeting = language.Say($"Kính gửi đồng chí {to},", $"Dear {to},"),
            Lead = language.Say($"Đồng chí {mail.ByName} vừa sửa sổ.", $"{mail.ByName} has changed the register."),
            Lines = [new(language.Say("Nội dung", "Subject"), mail.Title.In(language))],
            Paragraphs = [.. mail.Lines.Select(line => $"{line.In(language)}.")],
            Button = new(
                language.Say("Xem danh sách", "View the members"),
                links.GetUrl($"/organisations/{mail.Organisation}")
            ),
            Footer = language.Say(
                "Nếu không đúng, đồng chí báo ngay cho bí thư cấp ủy hoặc chủ nhiệm ủy ban kiểm tra.",
                "If this is wrong, contact the committee's secretary or the head of inspection immediately."
            ),
        };

    private IEnumerable<Position> HeadsOf(VoteBaseChange change) =>
        directory
            .AllPostsAt(change.Organisation)
            .Where(post => post.Covers(now.Day) && IsHeadOfBody(post.Role, change.Body));

    private static bool IsHeadOfBody(string role, string? body) =>
        body == Bodies.InspectionCommission
            ? role == Roles.InspectionHead
            : role is Roles.CellSecretary or Roles.CommitteeSecretary;
}
