using Procedures.Api.Storage.Campaigns;

namespace Procedures.Api.Application.Campaigns;

/// <summary>What the list behind a number of a board is called.</summary>
public static class ShownSubCases
{
    /// <param name="show">as <see cref="SubCaseFilter.Show"/></param>
    public static string NameOf(string show, BoardView board, Language language)
    {
        string Say(string vi, string en) => language == Language.English ? en : vi;
        var id = show.Split('.', 2) is [_, var of] ? of : null;
        var milestone = board.Milestones.FirstOrDefault(column => column.Id == id);
        return show.Split('.')[0] switch
        {
            SubCaseFilter.Open => Say("Chưa xong", "Open"),
            SubCaseFilter.Done => Say("Hoàn thành", "Done"),
            SubCaseFilter.Missed => milestone?.LateName ?? Say("Chậm", "Late"),
            SubCaseFilter.Late => milestone?.LateName ?? Say("Chậm", "Late"),
            SubCaseFilter.Reached => milestone?.Name ?? Say("Đã đạt", "Reached"),
            SubCaseFilter.Result => board.Results.FirstOrDefault(column => column.Id == id)?.Name
                ?? Say("Kết quả", "Result"),
            SubCaseFilter.Structure => board.Structure.FirstOrDefault(otherColumn => otherColumn.Id == id) is { } column
                ? column.IsOfPeople
                    ? Say($"Nơi có: {column.Name}", $"Where there are: {column.Name}")
                    : column.Name
                : Say("Cơ cấu", "Structure"),
            SubCaseFilter.Undone => Say("Không còn tính là hoàn thành", "No longer done"),
            SubCaseFilter.Added => Say("Thêm sau khi phát động", "Added after the launch"),
            SubCaseFilter.Removed => Say("Đưa ra khỏi phạm vi", "Removed from the scope"),
            SubCaseFilter.Excluded => board.Reasons.FirstOrDefault(reason => reason.Id == id)?.Words
                ?? Say("Không mở hồ sơ", "Without a case"),
            _ => Say("Tất cả trong phạm vi", "All in the scope"),
        };
    }
}
