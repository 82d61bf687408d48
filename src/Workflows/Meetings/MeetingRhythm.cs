using System.Collections.Immutable;

namespace Procedures.Meetings;

/// <summary>What came of the meeting that a cell owed for a month or a quarter.</summary>
/// <param name="Period">2027-01, 2027-Q1</param>
/// <param name="Outcome">held, not-held, no-entry …; null: it may still be entered</param>
/// <param name="Attended">who came, of those who were expected: <paramref name="Expected"/></param>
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
    /// <summary>It existed, and owed a meeting, in all of the periods.</summary>
    public bool OwedAll(IReadOnlyCollection<string> periods) => periods.All(Meetings.ContainsKey);

    /// <summary>It met in all of them.</summary>
    public bool MetInAll(IReadOnlyCollection<string> periods) =>
        periods.All(period => Meetings.GetValueOrDefault(period)?.IsHeld == true);
}

/// <summary>
/// Whether cells keep their meetings: the regular one in every month and a thematic one in every quarter. It falls out of what they have entered; nobody reports
/// it. Zero, missing and not concerned are three things: a cell that did not owe every meeting is not counted.
/// </summary>
/// <param name="Periods">months and quarters that are over, and can no longer be entered</param>
public sealed record MeetingRhythm(ImmutableArray<CellRhythm> Cells, ImmutableArray<string> Periods)
{
    public static MeetingRhythm Of(IEnumerable<PeriodMeeting> meetings, IEnumerable<string> periods) =>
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

    /// <summary>Cells that owed a meeting in every period; of none while no period is over.</summary>
    public IEnumerable<CellRhythm> Owing => Periods.IsEmpty ? [] : Cells.Where(cell => cell.OwedAll(Periods));

    /// <summary>Those of them that met in every period.</summary>
    public IEnumerable<CellRhythm> Keeping => Owing.Where(cell => cell.MetInAll(Periods));

    /// <summary>The meetings owed for one period.</summary>
    public IEnumerable<PeriodMeeting> In(string period) =>
        Cells.Select(cell => cell.Meetings.GetValueOrDefault(period)).OfType<PeriodMeeting>();
}
