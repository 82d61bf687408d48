namespace Procedures.Figures;

/// <summary>Members of some organisations in a period: how many there are on its last day, and what has happened to them in it.</summary>
public sealed record MemberCounts
{
    public int Members { get; private set; }
    public int Probationary { get; private set; }
    public int Women { get; private set; }

    /// <summary>By the day of the ceremony.</summary>
    public int Admitted { get; private set; }

    /// <summary>By the day of the decision.</summary>
    public int AdmittedDecided { get; private set; }

    /// <summary>Full members and probationary members.</summary>
    public int StruckOff { get; private set; }

    /// <summary>By month of the period, in its order.</summary>
    public int[] AdmittedByMonth { get; private init; } = [];

    /// <summary>Counts each group separately.</summary>
    /// <param name="groupOf">returns the group of a cell on a day; negative: no group</param>
    public static MemberCounts[] Count(
        MemberBook book,
        FigurePeriod period,
        int groups,
        Func<OrganisationId, DateOnly, int> groupOf
    )
    {
        MemberCounts[] counts =
        [
            .. Enumerable
                .Range(0, groups)
                .Select(_ => new MemberCounts { AdmittedByMonth = new int[MonthOf(period.Last, period) + 1] }),
        ];
        var members = book.ForPeriod(period);
        foreach (var cell in members.Cells)
        {
            var group = groupOf(cell.Cell, period.Last);
            if (group < 0)
                continue;
            var count = counts[group];
            count.Members += cell.Members;
            count.Probationary += cell.Probationary;
            count.Women += cell.Women;
        }
        foreach (var move in members.Moves)
        {
            if (move.Kind is not (MemberMoves.Admitted or MemberMoves.StruckOff or MemberMoves.StruckOffProbationary))
                continue;
            var group = groupOf(move.Cell, move.Day);
            if (group < 0)
                continue;
            if (move.Kind != MemberMoves.Admitted)
                counts[group].StruckOff++;
            else
            {
                counts[group].Admitted++;
                counts[group].AdmittedByMonth[MonthOf(move.Day, period)]++;
            }
        }
        foreach (var (cell, day) in members.Decided)
            if (groupOf(cell, day) is >= 0 and var group)
                counts[group].AdmittedDecided++;
        return counts;
    }

    private static int MonthOf(DateOnly day, FigurePeriod period) =>
        (day.Year - period.First.Year) * 12 + day.Month - period.First.Month;
}
