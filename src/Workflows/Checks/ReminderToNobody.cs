using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a reminder row without recipients, or with a recipient that names no person.</summary>
internal sealed class ReminderToNobody() : ErrorCheck("reminder-to-nobody")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var schedule in graph.Schedules)
        {
            foreach (var (index, _) in schedule.Rows.Index().Where(row => row.Item.To.IsEmpty))
                yield return Error(
                    schedule.Node,
                    $"{schedule.Path}[#{index}].to",
                    $"{schedule.Name.Vi}: một lần nhắc chưa có người nhận. Đề nghị chọn người nhận hoặc bỏ lần nhắc đó.",
                    $"{schedule.Name.En}: a reminder has no recipient. Choose one, or remove the reminder."
                );
            foreach (var (path, _) in schedule.Recipients.Where(recipient => !NamesSomebody(graph, recipient.To)))
                yield return Error(
                    schedule.Node,
                    path,
                    $"{schedule.Name.Vi}: chưa rõ nhắc ai. Đề nghị chọn chức danh và cấp, hoặc một người trong hồ sơ.",
                    $"{schedule.Name.En}: the recipient is incomplete. Choose a post and a level, or a person "
                        + "from the case."
                );
        }
    }

    /// <summary>Other checks report an unknown post, place or field.</summary>
    private static bool NamesSomebody(WorkflowGraph graph, string to) =>
        to.Split('@') switch
        {
            [ScheduledReminder.Handler or ScheduledReminder.Head] => true,
            [var path] when Places.IsPath(path) => NotAPerson.TypeOf(graph, path) is null or RecordPath.Member,
            [var role] => graph.Facts.Known.Roles.IsCasePerson(role),
            [var role, var place] => role.Length > 0 && place.Length > 0,
            _ => false,
        };
}
