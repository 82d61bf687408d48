using System.Text.RegularExpressions;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.Reminders.Mail;

/// <summary>Reads the plain text of an email as its reader would.</summary>
internal static class MailText
{
    /// <summary>Each item of a list ends with its link.</summary>
    public static string[] Items(this RenderedMail mail) => Regex.Split(mail.Text, @"(?<=https?://\S+)\n\n");

    public static bool GivesOnlyCounts(this RenderedMail mail) =>
        mail.Text.Contains("Nội dung chỉ xem được sau khi đăng nhập");

    /// <summary>Returns the item that tells of a reminder or notice, or null.</summary>
    public static string? ItemAbout(this RenderedMail mail, CaseEvent sent, CaseState @case, Definition definition)
    {
        string[] expected = sent switch
        {
            Reminded reminded => [NameOf(reminded.Of), reminded.Note?.Vi ?? ""],
            NoticeSent notice => [notice.Subject.Vi, notice.Body.Vi],
            _ => throw new ArgumentException("It is no reminder or notice.", nameof(sent)),
        };
        return mail.Items().FirstOrDefault(item => item.Contains($"{@case.Id}") && ContainsAll(item, expected))
            ?? mail.Items().FirstOrDefault(item => item.Contains("#notices") && (IsOwnLine(item) || IsSharedLine(item)))
            ?? mail.Items().FirstOrDefault(IsLineOfSheet);

        // the rows of a shared sheet are one line, which links to the sheet
        bool IsLineOfSheet(string item) =>
            sent is Reminded reminded
            && definition.Nodes.GetValueOrDefault(reminded.Of) is HumanStep { Together.Sheet: var sheet }
            && ContainsAll(item, [$"/work/sheets/{sheet}.", reminded.Note?.Vi ?? ""]);

        // a member without a post gets no link to the case
        bool IsOwnLine(string item) => !item.Contains("Xem tất cả") && ContainsAll(item, expected);

        bool IsSharedLine(string item) =>
            item.Contains("Xem tất cả")
            && (item.Contains(@case.Name) || item.Contains("hồ sơ khác"))
            && ContainsAll(item, sent is NoticeSent notice ? [NameOf(notice.Step)] : expected);

        string NameOf(string id) =>
            (
                definition.Nodes.GetValueOrDefault(id)?.Label
                ?? definition.Spans.FirstOrDefault(span => span.Id == id)?.Name
                ?? PeriodNews.NameOf(id)
            )?.Vi
            ?? id;
    }

    private static bool ContainsAll(string item, string[] expected) =>
        expected.All(text => OneLine(item).Contains(OneLine(text)));

    private static string OneLine(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
