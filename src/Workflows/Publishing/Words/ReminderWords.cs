using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Publishing;

/// <summary>Puts reminder rows into words: "2 working days after → the head of the unit".</summary>
/// <param name="definition">gives the names of form fields; null if the workflow is not available</param>
public sealed class ReminderWords(Roles roles, Definition? definition = null)
{
    /// <summary>Names everybody whom a row reminds.</summary>
    public Text DescribeRecipients(ScheduledReminder row)
    {
        var names = row.To.Select(DescribeRecipient).ToArray();
        return new(string.Join(", ", names.Select(name => name.Vi)), string.Join(", ", names.Select(name => name.En)));
    }

    /// <summary>One phrase for each row that is new or gone.</summary>
    internal IEnumerable<Text> DescribeChanges(
        ImmutableArray<ScheduledReminder> before,
        ImmutableArray<ScheduledReminder> after
    )
    {
        var removed = before.Where(row => !after.Any(row.IsSameAs)).ToList();
        foreach (var row in after.Where(row => !before.Any(row.IsSameAs)))
        {
            var newText = DescribeRow(row);
            if (removed.Find(old => DescribeTiming(old) == DescribeTiming(row)) is not { } replaced)
            {
                yield return new($"thêm lần nhắc {newText.Vi}", $"new reminder {newText.En}");
                continue;
            }
            removed.Remove(replaced);
            var oldText = DescribeRow(replaced);
            yield return new(
                $"nay nhắc {newText.Vi} (trước đây: {oldText.Vi})",
                $"reminder changed to {newText.En} (previously {oldText.En})"
            );
        }
        foreach (var oldText in removed.Select(DescribeRow))
            yield return new($"bỏ lần nhắc {oldText.Vi}", $"removed reminder {oldText.En}");
    }

    internal Text DescribeRow(ScheduledReminder row)
    {
        var when = DescribeTiming(row);
        var to = DescribeRecipients(row);
        var plain = new Text($"{when.Vi} → {to.Vi}", $"{when.En} → {to.En}");
        if (row.Note is null)
            return plain;
        var note = WithFieldNames(row.Note);
        return new($"{plain.Vi}, kèm lời nhắc “{note.Vi}”", $"{plain.En}, with the message “{note.En}”");
    }

    private static Text DescribeTiming(ScheduledReminder row)
    {
        var distance = new Duration(row.Offset, row.Unit);
        return row switch
        {
            { OnDay: { } day } => new($"ngày {day} của tháng, sau hạn", $"on day {day} of the month, when overdue"),
            { Offset: < 0 } => new($"trước hạn {distance.Vi}", $"{distance.En} before"),
            { Offset: > 0 } => new($"quá hạn {distance.Vi}", $"{distance.En} after"),
            _ => new("đúng ngày đến hạn", "on the due date"),
        };
    }

    private Text DescribeRecipient(string to) =>
        to.Split('@') switch
        {
            [ScheduledReminder.Handler] => new("người xử lý", "the assignee"),
            [ScheduledReminder.Head] => new("người đứng đầu đơn vị xử lý", "the head of the unit"),
            [var role, var place] => DescribePost(role, place),
            _ => roles.Find(to)?.Name ?? FieldName(to) ?? new("người trong hồ sơ", "a person from the case"),
        };

    private Text DescribePost(string role, string place)
    {
        var level = Places.All.FirstOrDefault(known => known.Id == place).Name ?? FieldName(place) ?? new(place);
        return new($"{roles.NameOf(role)} ({level.Vi})", $"{roles.LabelOf(role).En} ({level.En})");
    }

    private Text WithFieldNames(Text note)
    {
        foreach (var path in Merge.References(note).Select(reference => reference.Name))
            if (FieldName(path) is { } name)
                note = new(
                    note.Vi.Replace($"{{{path}}}", $"[{name.Vi}]", StringComparison.Ordinal),
                    note.En.Replace($"{{{path}}}", $"[{name.En}]", StringComparison.Ordinal)
                );
        return note;
    }

    private Text? FieldName(string path) =>
        SystemPaths.Find(path, roles)?.Label
        ?? path.Split('.') switch
        {
            ["terms", var term] => definition?.TermNames.GetValueOrDefault(term),
            [var step, var id] => (definition?.Nodes.GetValueOrDefault(step) as HumanStep)?.Field(id)?.Label,
            _ => null,
        };
}
