namespace Procedures.Meetings;

/// <summary>The result of the meeting that a cell had to hold in a month or a quarter.</summary>
/// <param name="Period">2027-01, 2027-Q1</param>
/// <param name="Outcome">held, not-held, no-entry …; null: it may still be entered</param>
/// <param name="Attended">how many of the <paramref name="Expected"/> members came</param>
public sealed record PeriodMeeting(
    OrganisationId Cell,
    string Period,
    string? Outcome,
    int Attended = 0,
    int Expected = 0
)
{
    public const string Held = "held";
    public bool IsHeld => Outcome == Held;
}

/// <summary>A cell with its meetings of some periods.</summary>
public sealed record CellRhythm(OrganisationId Cell, ImmutableSortedDictionary<string, PeriodMeeting> Meetings)
{
    /// <summary>Checks whether the cell existed and had to hold a meeting in all of the periods.</summary>
    public bool HadToMeetInAll(IReadOnlyCollection<string> periods) => periods.All(Meetings.ContainsKey);

    /// <summary>Checks whether the cell met in all of the periods.</summary>
    public bool MetInAll(IReadOnlyCollection<string> periods) =>
        periods.All(period => Meetings.GetValueOrDefault(period)?.IsHeld == true);
}

/// <summary>
/// Shows whether cells hold their meetings: a regular one every month and a thematic one every quarter.
/// It is derived from what the cells entered, so nobody has to report it.
/// Zero, missing and not applicable are different: a cell is counted only if it had to meet in every period.
/// </summary>
/// <param name="Periods">months and quarters that are over, and can no longer be entered</param>
public sealed record MeetingRhythm(ImmutableArray<CellRhythm> Cells, ImmutableArray<string> Periods)
{
    public static MeetingRhythm From(IEnumerable<PeriodMeeting> meetings, IEnumerable<string> periods) =>
        new(
            [
                .. meetings
                    .GroupBy(meeting => meeting.Cell)
                    .OrderBy(cell => cell.Key)
                    .Select(cell => new CellRhythm(
                        cell.Key,
                        cell.OrderByDescending(meeting => meeting.IsHeld)
                            .DistinctBy(meeting => meeting.Period)
                            .ToImmutableSortedDictionary(
                                meeting => meeting.Period,
                                meeting => meeting,
                                StringComparer.Ordinal
                            )
                    )),
            ],
            [.. periods.Order(StringComparer.Ordinal)]
        );

    /// <summary>The cells that had to meet in every period. Empty while no period is over.</summary>
    public IEnumerable<CellRhythm> Owing => Periods.IsEmpty ? [] : Cells.Where(cell => cell.HadToMeetInAll(Periods));

    /// <summary>The cells that had to meet in every period, and did.</summary>
    public IEnumerable<CellRhythm> Keeping => Owing.Where(cell => cell.MetInAll(Periods));

    /// <summary>Returns the meetings that were required in one period.</summary>
    public IEnumerable<PeriodMeeting> ListInPeriod(string period) =>
        Cells.Select(cell => cell.Meetings.GetValueOrDefault(period)).OfType<PeriodMeeting>();
}
