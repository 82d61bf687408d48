using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The texts of a follow-up: in lists, in the history of its cases, and in its email.</summary>
public static class FollowUpWords
{
    public static readonly Text SuggestedMessage = new(
        "Đề nghị đồng chí sớm giải quyết việc quá hạn, hoặc báo lại vướng mắc.",
        "Please complete your overdue tasks as soon as possible, or let me know what is holding them up."
    );

    public static readonly Text SuggestedMessageBeforeDue = new(
        "Đề nghị đồng chí giải quyết việc này đúng hạn, hoặc báo lại vướng mắc.",
        "Please complete this task on time, or let me know what is holding it up."
    );

    public static readonly Text SuggestedMessageForFigures = new(
        "Đề nghị đồng chí kiểm tra, cho biết nguyên nhân và hướng khắc phục.",
        "Please look into this and let me know the cause and how you plan to address it."
    );

    /// <summary>
    /// Says who sent the follow-up, how many tasks it covers, and whether the recipient still has to reply.
    /// </summary>
    public static Text Headline(ReceivedFollowUp received)
    {
        var followUp = received.Urging;
        var count = received.Items.Count + followUp.Figures.Count;
        var state = followUp.IsAnswered ? new Text("Đã trả lời", "Replied") : ReplyKindLabel(followUp.Asks);
        return new(
            $"Đồng chí {followUp.LeaderName} đôn đốc {count} việc · {state.Vi}",
            $"{followUp.LeaderName} followed up on {Plural.Format(count, "task")} · {state.En}"
        );
    }

    /// <summary>Where the recipient reads and answers the follow-up of a day.</summary>
    public static string AddressOf(DateOnly day) => $"/work?day={day.ToIso()}";

    public static Text ReplyKindLabel(FollowUpReply asks) =>
        asks switch
        {
            FollowUpReply.Reason => new("Cần báo lý do chậm", "Reason for delay required"),
            FollowUpReply.NewDay => new("Cần hẹn ngày xong", "Completion date required"),
            FollowUpReply.Nothing => new("Không cần trả lời", "No reply needed"),
        };

    /// <param name="followUps">the latest first</param>
    internal static IEnumerable<string> DescribeLatest(
        IEnumerable<FollowUp> followUps,
        OverdueItem item,
        ViewContext context
    )
    {
        foreach (var ofPerson in followUps.GroupBy(followUp => followUp.Person))
        {
            if (NameIfResponsible(ofPerson.Key, item, context) is not { } name)
                continue;
            var latest = ofPerson.First();
            var pendingNote = latest is { IsAnswered: false, Asks: not FollowUpReply.Nothing }
                ? context.Say(", chưa trả lời", ", no reply yet")
                : "";
            yield return context.Say(
                $"Đã đôn đốc {name} ngày {latest.Day:dd/MM}{pendingNote}",
                $"Followed up with {name} on {latest.Day:dd/MM}{pendingNote}"
            );
            if (ofPerson.FirstOrDefault(followUp => followUp.IsAnswered) is { } answered)
                yield return DescribeAnswer(answered, context.Language);
        }
    }

    /// <summary>Null if the person is no longer assigned the task, and does not lead its unit.</summary>
    private static string? NameIfResponsible(PersonId person, OverdueItem item, ViewContext context)
    {
        var tree = context.Organisations;
        var leadingPost = tree.PostsOf(person, context.Today)
            .Where(post => tree.Roles.May(post.Role, PostRight.Lead))
            .FirstOrDefault(post => tree.IsWithin(item.Case.Organisation, post.Organisation, context.Today));
        return item.Assignees.FirstOrDefault(assignee => assignee.Person == person)?.Name ?? leadingPost?.Name;
    }

    internal static string CommentText(IEnumerable<string> names, FollowUpReply asks, string message) =>
        $"Đôn đốc {string.Join(", ", names)}: {message} ({ReplyKindLabel(asks).Vi})";

    internal static string DescribeAnswer(FollowUp followUp, Language language)
    {
        var title = new Text("Trả lời đôn đốc:", "Reply:");
        Text? promise = followUp.PromisedDay is { } day
            ? new($"Hẹn xong ngày {day.Print()}.", $"Will be completed by {day.Print()}.")
            : null;
        string?[] parts = [title.In(language), promise?.In(language), followUp.Answer];
        return string.Join(' ', parts.OfType<string>());
    }

    internal static MailContent ComposeMail(FollowUpMail mail, string recipientName, MailLinks links, Language language)
    {
        var followUp = mail.Urging;
        var lead = language.Say(
            $"Đồng chí {followUp.LeaderName} đôn đốc {mail.Count} việc{(mail.IsAhead ? "" : " quá hạn")}",
            $"{followUp.LeaderName} is following up on {Plural.Format(mail.Count, mail.IsAhead ? "task" : "overdue task")}"
        );
        var button =
            followUp.Asks == FollowUpReply.Nothing
                ? language.Say("Xem", "View")
                : language.Say("Xem và trả lời", "View and reply");
        var content = new MailContent
        {
            Language = language,
            Subject = lead,
            Greeting = language.Say($"Kính gửi đồng chí {recipientName},", $"Dear {recipientName},"),
            Lead = $"{lead}.",
            Paragraphs = [followUp.Message, $"{ReplyKindLabel(followUp.Asks).In(language)}."],
            Button = new(button, links.GetUrl(AddressOf(followUp.Day))),
            Footer = language.Say(
                "Lời đôn đốc và câu trả lời được ghi vào hồ sơ.",
                "This follow-up and your reply are recorded in each case."
            ),
        };
        if (followUp.Figures is not [var first, ..])
            return content;
        return content with
        {
            Subject = language.Say($"Đôn đốc {first.Words}", $"Follow-up for {first.Words}"),
            Lead = language.Say(
                $"Đồng chí {followUp.LeaderName} đôn đốc về:",
                $"{followUp.LeaderName} is following up on:"
            ),
            Paragraphs = [.. followUp.Figures.Select(figure => $"- {figure.Words}"), .. content.Paragraphs],
            Footer = language.Say(
                "Đề nghị trả lời trong hệ thống, không trả lời thư này.",
                "Please reply in the system, not by email."
            ),
        };
    }
}
