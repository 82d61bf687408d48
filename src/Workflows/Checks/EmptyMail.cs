using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds an email without recipients, subject or text, and a suggestion or alert without recipients.</summary>
internal sealed class EmptyMail() : ErrorCheck("empty-mail")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var (node, mail) in graph.Mails)
        {
            if (mail.To.IsEmpty)
                yield return Error(
                    node.Id,
                    mail.ToPath,
                    $"{DescribePlace(node).Vi}: thư chưa có người nhận.",
                    $"{DescribePlace(node).En}: the email has no recipients."
                );
            if (MailUse.IsBlank(mail.Subject))
                yield return Error(
                    node.Id,
                    $"{mail.Path}.subject",
                    $"{DescribePlace(node).Vi}: thư chưa có tiêu đề.",
                    $"{DescribePlace(node).En}: the email has no subject."
                );
            if (MailUse.IsBlank(mail.Words))
                yield return Error(
                    node.Id,
                    $"{mail.Path}.text",
                    $"{DescribePlace(node).Vi}: thư chưa có nội dung.",
                    $"{DescribePlace(node).En}: the email has no message."
                );
        }
        foreach (var (index, opening) in graph.Definition.Start.Openings.Index())
        {
            if (opening.Suggest is { To.IsEmpty: true })
                yield return Error(
                    null,
                    $"start.openings[#{index}].suggest.to",
                    "Chưa chọn ai nhận gợi ý mở hồ sơ.",
                    "The suggestion to open a case has no recipients."
                );
            if (opening is { AlertAfter: not null, AlertTo.IsEmpty: true })
                yield return Error(
                    null,
                    $"start.openings[#{index}].alert.to",
                    "Chưa chọn ai được báo khi nhiều kỳ liền không nhập.",
                    "Choose who is notified when several periods in a row have no entry."
                );
        }
    }
}
