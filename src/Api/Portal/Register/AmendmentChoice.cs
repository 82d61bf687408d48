using Procedures.Api.Application.Register;
using Procedures.Organisations;

namespace Procedures.Api.Portal.Register;

/// <summary>One option for correcting a person's entry in the register.</summary>
/// <param name="Act">as <see cref="RegisterForm"/> names it</param>
internal sealed record AmendmentChoice(string Act, Text Title, Text Help)
{
    /// <param name="days">the day of the person's last event of each kind</param>
    public static IEnumerable<AmendmentChoice> For(IReadOnlyDictionary<MemberEvent, DateOnly> days)
    {
        if (days.TryGetValue(MemberEvent.Removal, out var removed))
        {
            yield return new("undo-removal", new("Khôi phục mục này", "Restore this entry"), RecordedAs(removed));
            yield break;
        }
        if (days.TryGetValue(MemberEvent.End, out var ended))
        {
            yield return new(
                "undo-end",
                new("Hủy việc từ trần, ra khỏi Đảng", "Undo a recorded death or departure"),
                RecordedAs(ended)
            );
            yield return new(
                "redate-end",
                new("Sửa ngày từ trần, ra khỏi Đảng", "Correct the date of death or departure"),
                RecordedAs(ended)
            );
        }
        if (days.TryGetValue(MemberEvent.Move, out var moved))
        {
            yield return new("undo-move", new("Hủy lần chuyển sinh hoạt", "Undo the transfer"), RecordedAs(moved));
            yield return new(
                "redate-move",
                new("Sửa ngày chuyển sinh hoạt", "Correct the transfer date"),
                RecordedAs(moved)
            );
        }
        yield return new(
            "join",
            new("Gộp với mục khác", "Merge with another entry"),
            new("Một người được ghi hai lần.", "The same person was entered twice.")
        );
        yield return new(
            "remove",
            new("Bỏ mục ghi nhầm", "Remove an entry added by mistake"),
            new("Người này không thuộc danh sách.", "This person does not belong on the list.")
        );
    }

    private static Text RecordedAs(DateOnly day) =>
        new($"Sổ đang ghi ngày {day.Print()}.", $"Currently recorded as {day.Print()}.");
}
