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
            yield return new("undo-removal", new("Khôi phục mục này", "Restore this entry"), Noted(removed));
            yield break;
        }
        if (days.TryGetValue(MemberEvent.End, out var ended))
        {
            yield return new("undo-end", new("Hủy việc từ trần, ra khỏi Đảng", "Undo the death or exit"), Noted(ended));
            yield return new(
                "redate-end",
                new("Sửa ngày từ trần, ra khỏi Đảng", "Correct the day of the death or exit"),
                Noted(ended)
            );
        }
        if (days.TryGetValue(MemberEvent.Move, out var moved))
        {
            yield return new("undo-move", new("Hủy lần chuyển sinh hoạt", "Undo the move"), Noted(moved));
            yield return new(
                "redate-move",
                new("Sửa ngày chuyển sinh hoạt", "Correct the day of the move"),
                Noted(moved)
            );
        }
        yield return new(
            "join",
            new("Gộp với mục khác", "Join to another entry"),
            new("Một người được ghi hai lần.", "One person was entered twice.")
        );
        yield return new(
            "remove",
            new("Bỏ mục ghi nhầm", "Remove a mistaken entry"),
            new("Người này không thuộc danh sách.", "This person does not belong on the list.")
        );
    }

    private static Text Noted(DateOnly day) =>
        new($"Sổ đang ghi ngày {day.Print()}.", $"The register says {day.Print()}.");
}
