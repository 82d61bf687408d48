using Procedures.Rules;

namespace Procedures.Votes.Grades;

/// <summary>The data that a quota needs about somebody who is graded.</summary>
/// <param name="Key">tells the rows of a list apart</param>
/// <param name="Group">the name of the group; rows are compared only within their group</param>
/// <param name="Votes">the votes for the row's grade</param>
/// <param name="Base">the base of those votes</param>
public sealed record QuotaRow(string Key, string Group, string Grade, decimal? Points, int Votes, int Base)
{
    /// <summary>The votes that the row got when the body decided a tie; null: there was no such vote.</summary>
    public int? TieFor { get; init; }

    /// <summary>The row was decided on another day. It takes a place and cannot be moved.</summary>
    public bool Fixed { get; init; }

    /// <summary>The row was moved down, or is not decided yet. If it has the quota's grade, it counts as the next lower grade.</summary>
    public bool TakesNoPlace { get; init; }

    /// <summary>
    /// The ballot that grades this row. Each ballot has its own places. One sheet may have several ballots: for members, for committees and
    /// for their organisations, or for two years.
    /// </summary>
    public string Ballot { get; init; } = "";
    public bool IsOrganisation { get; init; }
}

/// <summary>How many of a group may have a grade, and who has to give it up.</summary>
/// <param name="Base">those at the next lower grade or better</param>
/// <param name="Over">keys of the rows that get no place, the lowest-ranked first</param>
/// <param name="Tied">keys of those between whom the body has to choose</param>
/// <param name="Places">the places that are left for the tied rows</param>
public sealed record QuotaGroup(
    string Name,
    int Base,
    int Allowed,
    int Count,
    ImmutableArray<string> Over,
    ImmutableArray<string> Tied,
    int Places
)
{
    public bool IsOver => !Over.IsEmpty || !Tied.IsEmpty;
    public bool IsOfOrganisations { get; init; }

    private string Noun => IsOfOrganisations ? "đơn vị" : "đồng chí";

    /// <summary>"Nhóm ngoài hệ thống chính trị: 12/12 chỉ tiêu xuất sắc (63 đồng chí từ Tốt trở lên)".</summary>
    /// <param name="grade">short names of the grade and of the next lower one</param>
    public Text Describe(Text grade, Text lower) =>
        new(
            $"Nhóm {Name}: {Count}/{Allowed} chỉ tiêu {grade.Vi.LowerFirst()} ({Base} {Noun} từ {lower.Vi} trở lên)",
            $"Group {Name}: {Count} of {Plural.Format(Allowed, "place")} used for “{grade.En}” ({Base} rated "
                + $"“{lower.En}” or better)"
        );

    /// <summary>The label of the action that moves the rows over the quota down one grade.</summary>
    public Text Move => new($"Đưa {Over.Length} {Noun} xuống mức dưới", $"Move {Over.Length} down a grade");

    /// <summary>Explains why the list cannot be decided as it is; null: the quota is not exceeded.</summary>
    public Text? Refusal(Text grade) =>
        !IsOver ? null
        : Tied.IsEmpty
            ? new(
                $"Nhóm {Name}: mức {grade.Vi} tối đa {Allowed} {Noun}, danh sách đang có {Count}; đồng chí đưa {Over.Length} {Noun} xuống mức dưới.",
                $"Group {Name} has a quota of {Allowed} for “{grade.En}”, but the list has {Count}. Move "
                    + $"{Over.Length} down a grade."
            )
        : new(
            $"{Tied.Length} {Noun} bằng nhau ở {Places} chỉ tiêu cuối của nhóm {Name}; cấp ủy biểu quyết chọn.",
            $"{Tied.Length} are tied for {Plural.Format(Places, "remaining place")} in group {Name}. The "
                + "committee must vote to decide."
        );
}

/// <summary>Checks a list of grades against the share of a group that may have the best grade. The order of the rows never matters.</summary>
public static class QuotaCounting
{
    /// <param name="grades">best first</param>
    /// <param name="grade">the grade that the quota limits</param>
    /// <param name="groups">the group names in order. A small group joins the next one, and unlisted groups come last</param>
    /// <param name="tieNeeded">the fewest votes with which a tied row can win a place</param>
    public static ImmutableArray<QuotaGroup> Count(
        CapRule cap,
        ImmutableArray<string> grades,
        string grade,
        ImmutableArray<string> groups,
        IEnumerable<QuotaRow> rows,
        int tieNeeded
    ) =>
        [
            .. rows.GroupBy(row => row.Ballot)
                .OrderBy(ballot => ballot.Key, StringComparer.Ordinal)
                .SelectMany(ballot => CountBallot(cap, grades, grade, groups, ballot, tieNeeded)),
        ];

    private static IEnumerable<QuotaGroup> CountBallot(
        CapRule cap,
        ImmutableArray<string> grades,
        string grade,
        ImmutableArray<string> groups,
        IEnumerable<QuotaRow> rows,
        int tieNeeded
    )
    {
        var nextLowerIndex = grades.IndexOf(grade) + 1;
        var rowsByGroup = rows.Select(row =>
                row.TakesNoPlace && row.Grade == grade && nextLowerIndex < grades.Length
                    ? row with
                    {
                        Grade = grades[nextLowerIndex],
                    }
                    : row
            )
            .ToLookup(row => row.Group);
        string[] names =
        [
            .. groups.Where(rowsByGroup.Contains),
            .. rowsByGroup.Select(group => group.Key).Except(groups).Order(StringComparer.Ordinal),
        ];
        return cap.MergeSmallGroups([.. names.Select(name => rowsByGroup[name].Count())])
            .Select(joined =>
            {
                var group = joined.SelectMany(at => rowsByGroup[names[at]]).ToArray();
                var counted = group.Count(row => grades.IndexOf(row.Grade) is >= 0 and var at && at <= nextLowerIndex);
                return CountGroup(
                    string.Join(" và ", joined.Select(at => names[at])),
                    counted,
                    cap.Allowed(counted),
                    [.. group.Where(row => row.Grade == grade)],
                    tieNeeded
                ) with
                {
                    IsOfOrganisations = group.Any(row => row.IsOrganisation),
                };
            });
    }

    private static QuotaGroup CountGroup(
        string name,
        int @base,
        int allowed,
        ImmutableArray<QuotaRow> contenders,
        int tieNeeded
    )
    {
        var freePlaces = Math.Max(0, allowed - contenders.Count(row => row.Fixed));
        QuotaRow[] movableRows =
        [
            .. contenders.Where(row => !row.Fixed).Order(BestFirst).ThenBy(row => row.Key, StringComparer.Ordinal),
        ];
        var group = new QuotaGroup(name, @base, allowed, contenders.Length, [], [], 0);
        if (movableRows.Length <= freePlaces)
            return group;
        if (freePlaces == 0 || BestFirst.Compare(movableRows[freePlaces - 1], movableRows[freePlaces]) != 0)
            return group with { Over = KeysLowestFirst(movableRows.Skip(freePlaces)) };

        // there is a tie across the last place
        var firstWithoutPlace = movableRows[freePlaces];
        QuotaRow[] tied = [.. movableRows.Where(row => BestFirst.Compare(row, firstWithoutPlace) == 0)],
            behind = [.. movableRows.Where(row => BestFirst.Compare(row, firstWithoutPlace) > 0)];
        var places = freePlaces - movableRows.Count(row => BestFirst.Compare(row, firstWithoutPlace) < 0);
        if (tied.Any(row => row.TieFor is null))
            return group with
            {
                Over = KeysLowestFirst(behind),
                Tied = [.. tied.Select(row => row.Key)],
                Places = places,
            };
        var chosen = ChooseTieWinners(tied, places, tieNeeded);
        return group with { Over = KeysLowestFirst(tied.Where(row => !chosen.Contains(row)).Concat(behind)) };
    }

    /// <summary>
    /// Chooses the rows with the most votes among those that have the needed votes. If rows are tied for the last place, none of them gets
    /// it.
    /// </summary>
    private static HashSet<QuotaRow> ChooseTieWinners(IEnumerable<QuotaRow> tied, int places, int needed)
    {
        QuotaRow[] reached = [.. tied.Where(row => row.TieFor >= needed).OrderByDescending(row => row.TieFor)];
        return reached.Length <= places
            ? [.. reached]
            : [.. reached.Take(places).Where(row => row.TieFor > reached[places].TieFor)];
    }

    private static ImmutableArray<string> KeysLowestFirst(IEnumerable<QuotaRow> rows) =>
        [.. rows.Select(row => row.Key).Reverse()];

    /// <summary>By points, then by the exact share of votes.</summary>
    private static readonly Comparer<QuotaRow> BestFirst = Comparer<QuotaRow>.Create(
        (a, b) =>
            (b.Points ?? decimal.MinValue).CompareTo(a.Points ?? decimal.MinValue) is not 0 and var points
                ? points
                : ((long)b.Votes * Math.Max(1, a.Base)).CompareTo((long)a.Votes * Math.Max(1, b.Base))
    );
}
