using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// The sort position of a row in an inbox: by due date, newest first, or by name. The next page starts after the position of the last row
/// shown, so no row is skipped when earlier rows are completed in the meantime.
/// </summary>
internal readonly record struct InboxPosition(long First, long Second, string Name, Guid Case, int Item)
    : IComparable<InboxPosition>
{
    public const string ByDue = "due",
        ByNew = "new",
        ByName = "name";

    public static InboxPosition From(InboxEntry row, string? sort) =>
        sort switch
        {
            ByNew => new(-row.OpenedAt.Milliseconds, 0, "", row.Case.Value, row.WorkItem),
            ByName => new(0, 0, NameOrder.GetKey(row.SubjectName), row.Case.Value, row.WorkItem),
            _ => new(
                row.Binding?.Due.DayNumber ?? int.MaxValue,
                row.OpenedAt.Milliseconds,
                "",
                row.Case.Value,
                row.WorkItem
            ),
        };

    public int CompareTo(InboxPosition other)
    {
        var order = (First, Second).CompareTo((other.First, other.Second));
        if (order == 0)
            order = string.CompareOrdinal(Name, other.Name);
        return order == 0 ? (Case, Item).CompareTo((other.Case, other.Item)) : order;
    }

    /// <summary>Writes the cursor without the name, because names must not appear in URLs. The name is looked up again from the case.</summary>
    public string Write() => Cursor.Write(First, Second, Case, Item);

    public static InboxPosition? Read(string? cursor) =>
        Cursor.Read(cursor, 4) is [var first, var second, var id, var item]
        && long.TryParse(first, CultureInfo.InvariantCulture, out var firstNumber)
        && long.TryParse(second, CultureInfo.InvariantCulture, out var secondNumber)
        && Guid.TryParse(id, out var @case)
        && int.TryParse(item, CultureInfo.InvariantCulture, out var number)
            ? new(firstNumber, secondNumber, "", @case, number)
            : null;

    public InboxPosition WithName(string name) => this with { Name = NameOrder.GetKey(name) };
}
