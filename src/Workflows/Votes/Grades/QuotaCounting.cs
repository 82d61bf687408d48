using System.Collections.Immutable;
using Procedures.Rules;

namespace Procedures.Votes.Grades;

/// <summary>Somebody who is graded, as a quota sees him.</summary>
/// <param name="Key">tells the rows of a list apart</param>
/// <param name="Group">like is compared with like; the words of the group</param>
/// <param name="Votes">for his grade</param>
/// <param name="Base">of how many</param>
public sealed record QuotaRow(string Key, string Group, string Grade, decimal? Points, int Votes, int Base)
{
    /// <summary>What he got when the body chose between equals; null: it has not.</summary>
    public int? TieFor { get; init; }

    /// <summary>Decided on another day: he takes a place, and nobody moves him.</summary>
    public bool Fixed { get; init; }

    /// <summary>He was moved down, or is not decided yet: at the grade of the quota he counts as one of the next lower.</summary>
    public bool TakesNoPlace { get; init; }

    /// <summary>The ballot that grades him: a sheet may have several, of members, of committees and of their organisations, or of two years, and each has places of its own.</summary>
    public string Ballot { get; init; } = "";
    public bool IsOrganisation { get; init; }
}

/// <summary>How many of a group may have a grade, and who has to give it up.</summary>
/// <param name="Base">those at the next lower grade or better</param>
/// <param name="Over">keys of those who get none of the places, the last first</param>
/// <param name="Tied">keys of those between whom the body has to choose</param>
/// <param name="Places">for them</param>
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

    private string Those => IsOfOrganisations ? "đơn vị" : "đồng chí";

    /// <summary>"Nhóm ngoài hệ thống chính trị: 12/12 chỉ tiêu xuất sắc (63 đồng chí từ Tốt trở lên)".</summary>
    /// <param name="grade">short names of the grade and of the next lower one</param>
    public Text Words(Text grade, Text lower) =>
        new(
            $"Nhóm {Name}: {Count}/{Allowed} chỉ tiêu {Small(grade.Vi)} ({Base} {Those} từ {lower.Vi} trở lên)",
            $"Group {Name}: {Count} of {Allowed} places at {Small(grade.En)} ({Base} at {Small(lower.En)} or better)"
        );

    /// <summary>What moves those who are over.</summary>
    public Text Move => new($"Đưa {Over.Length} {Those} xuống mức dưới", $"Move {Over.Length} to the grade below");

    /// <summary>Why the list cannot be decided as it stands; null: nobody is over.</summary>
    public Text? Refusal(Text grade) =>
        !IsOver ? null
        : Tied.IsEmpty
            ? new(
                $"Nhóm {Name}: mức {grade.Vi} tối đa {Allowed} {Those}, danh sách đang có {Count}; đồng chí đưa {Over.Length} {Those} xuống mức dưới.",
                $"Group {Name} may have {Allowed} at {grade.En}, the list has {Count}; move {Over.Length} to the grade below."
            )
        : new(
            $"{Tied.Length} {Those} bằng nhau ở {Places} chỉ tiêu cuối của nhóm {Name}; cấp ủy biểu quyết chọn.",
            $"{Tied.Length} are equal for the last {Places} places of {Name}; let the committee vote."
        );

    private static string Small(string word) => word.Length == 0 ? word : char.ToLowerInvariant(word[0]) + word[1..];
}

/// <summary>Holds a list of grades to the share that a group may have of the best one. The order of the rows never matters.</summary>
public static class QuotaCounting
{
    /// <param name="grades">best first</param>
    /// <param name="grade">the one of which there may be only so many</param>
    /// <param name="groups">their words in order: a small one joins the next; others stand behind them</param>
    /// <param name="tieNeeded">votes without which nobody wins a place among equals</param>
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
                .OrderBy(alike => alike.Key, StringComparer.Ordinal)
                .SelectMany(alike => CountAlike(cap, grades, grade, groups, alike, tieNeeded)),
        ];

    private static IEnumerable<QuotaGroup> CountAlike(
        CapRule cap,
        ImmutableArray<string> grades,
        string grade,
        ImmutableArray<string> groups,
        IEnumerable<QuotaRow> rows,
        int tieNeeded
    )
    {
        var lower = grades.IndexOf(grade) + 1;
        var all = rows.Select(row =>
                row.TakesNoPlace && row.Grade == grade && lower < grades.Length
                    ? row with
                    {
                        Grade = grades[lower],
                    }
                    : row
            )
            .ToLookup(row => row.Group);
        string[] names =
        [
            .. groups.Where(all.Contains),
            .. all.Select(group => group.Key).Except(groups).Order(StringComparer.Ordinal),
        ];
        return cap.Together([.. names.Select(name => all[name].Count())])
            .Select(joined =>
            {
                var group = joined.SelectMany(at => all[names[at]]).ToArray();
                var counted = group.Count(row => grades.IndexOf(row.Grade) is >= 0 and var at && at <= lower);
                return Of(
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

    private static QuotaGroup Of(string name, int @base, int allowed, ImmutableArray<QuotaRow> takers, int tieNeeded)
    {
        var free = Math.Max(0, allowed - takers.Count(row => row.Fixed));
        QuotaRow[] open =
        [
            .. takers.Where(row => !row.Fixed).Order(Best).ThenBy(row => row.Key, StringComparer.Ordinal),
        ];
        var group = new QuotaGroup(name, @base, allowed, takers.Length, [], [], 0);
        if (open.Length <= free)
            return group;
        if (free == 0 || Best.Compare(open[free - 1], open[free]) != 0)
            return group with { Over = Keys(open.Skip(free)) };

        // equals on both sides of the line
        var line = open[free];
        QuotaRow[] equals = [.. open.Where(row => Best.Compare(row, line) == 0)],
            behind = [.. open.Where(row => Best.Compare(row, line) > 0)];
        var places = free - open.Count(row => Best.Compare(row, line) < 0);
        if (equals.Any(row => row.TieFor is null))
            return group with { Over = Keys(behind), Tied = [.. equals.Select(row => row.Key)], Places = places };
        var chosen = Chosen(equals, places, tieNeeded);
        return group with { Over = Keys(equals.Where(row => !chosen.Contains(row)).Concat(behind)) };
    }

    /// <summary>The most votes win, with enough of them; equals at the last place get none of it.</summary>
    private static HashSet<QuotaRow> Chosen(IEnumerable<QuotaRow> equals, int places, int needed)
    {
        QuotaRow[] reached = [.. equals.Where(row => row.TieFor >= needed).OrderByDescending(row => row.TieFor)];
        return reached.Length <= places
            ? [.. reached]
            : [.. reached.Take(places).Where(row => row.TieFor > reached[places].TieFor)];
    }

    private static ImmutableArray<string> Keys(IEnumerable<QuotaRow> rows) =>
        [.. rows.Select(row => row.Key).Reverse()];

    /// <summary>By points, then by the exact share of votes.</summary>
    private static readonly Comparer<QuotaRow> Best = Comparer<QuotaRow>.Create(
        (a, b) =>
            (b.Points ?? decimal.MinValue).CompareTo(a.Points ?? decimal.MinValue) is not 0 and var points
                ? points
                : ((long)b.Votes * Math.Max(1, a.Base)).CompareTo((long)a.Votes * Math.Max(1, b.Base))
    );
}
