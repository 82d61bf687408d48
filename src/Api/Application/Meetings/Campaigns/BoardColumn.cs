using Procedures.Api.Storage.Meetings.Campaigns;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// A column of figures on the board, the same on the page and in the workbook. First come the milestones that all cases must reach, in
/// order, with the done count at the milestone that makes a case done. The results follow.
/// </summary>
/// <param name="Show">the list behind the column's numbers; null: the column shows the share of done cases</param>
public sealed record BoardColumn(string Name, DateOnly? Due, string? Show, Func<CountsView, int> Count)
{
    /// <summary>The highest number allowed; null: there is no limit.</summary>
    public Func<CountsView, int?>? Limit { get; init; }

    public static IReadOnlyList<BoardColumn> List(BoardView board, Language language)
    {
        // "Hoàn thành" can also be the name of a grade. In that case, use another name for this column.
        var usualName = language.Say("Hoàn thành", "Done");
        var name = board.Results.All(result => result.Name != usualName)
            ? usualName
            : new Text("Đã xong", "Finished").In(language);
        BoardColumn[] doneColumns =
        [
            new(name, null, SubCaseFilter.Done, counts => counts.Done),
            new(new Text("Tỷ lệ", "Percentage").In(language), null, null, counts => counts.Done),
        ];
        var columns = new List<BoardColumn>();
        foreach (var (index, milestone) in board.Milestones.Index())
        {
            if (milestone.IsDone)
                columns.AddRange(doneColumns);
            // Several deadlines of one step share one column, because the same cases have reached them.
            else if (milestone is { SameAs: null, IsOfSome: false })
                columns.Add(
                    new(milestone.Name, milestone.Due, $"{SubCaseFilter.Reached}.{milestone.Id}", counts =>
                        counts.Reached[index]
                    )
                );
        }
        if (board.Milestones.All(milestone => !milestone.IsDone))
            columns.AddRange(doneColumns);
        foreach (var (index, result) in board.Results.Index())
            columns.Add(
                new(result.Name, null, $"{SubCaseFilter.Result}.{result.Id}", counts => counts.Results[index])
                {
                    Limit = board.Total.Most.ElementAtOrDefault(index) is null ? null : counts => counts.Most[index],
                }
            );
        return columns;
    }
}
