using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Meetings;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings;

/// <summary>A share as reports print it: "4.103/4.558 = 90,01 %".</summary>
/// <param name="Percent">truncated after two decimals; null if the whole is zero</param>
public sealed record ShareView(int Part, int Whole, string? Percent)
{
    internal static ShareView From(int part, int whole, Language language) =>
        new(part, whole, whole == 0 ? null : Procedures.Percent.Format(part, whole, language));
}

/// <param name="IsOver">the period can no longer be entered, so it counts</param>
/// <param name="Held">the cells that met, out of those that had to meet</param>
public sealed record PeriodFigureView(
    string Period,
    string Name,
    bool IsOver,
    ShareView Held,
    int NotHeld,
    int NoEntry,
    int Open
)
{
    /// <summary>The meetings that an officer has closed in bulk as done on paper. They are not among those held.</summary>
    public int DoneOnPaper { get; init; }

    /// <summary>The meetings that an officer has closed in bulk as lapsed.</summary>
    public int Lapsed { get; init; }
}

/// <param name="Results">period → outcome: held, not-held, no-entry …; null: it may still be entered; if a period is
/// missing, the cell did not have to meet in it</param>
public sealed record CellMeetingsView(
    OrganisationReference Cell,
    string Above,
    bool Keeps,
    IReadOnlyDictionary<string, string?> Results
);

/// <summary>How regularly the cells that the viewer sees hold their meetings.</summary>
/// <param name="Keeping">cells that held every monthly and every quarterly thematic meeting, out of those that had to hold them all</param>
/// <param name="Attendance">members present, out of those expected, over all meetings</param>
public sealed record MeetingFiguresView(
    int Year,
    ShareView Keeping,
    ShareView Attendance,
    IReadOnlyList<PeriodFigureView> Periods,
    IReadOnlyList<CellMeetingsView> Cells
);

/// <summary>Counts the meetings that cells have entered in a year, so that nobody has to report them.</summary>
[Singleton]
public sealed class MeetingFigures(MeetingStore store, ReferenceDataCache referenceData, ViewContexts views)
{
    public async Task<MeetingBoard> BoardAsync(Viewer viewer, int year, OrganisationId top, Language language)
    {
        var context = views.Context(viewer, language);
        var figures = await CountAsync(viewer, year, language, top);
        var isInUse = context.InUse.IsFeedInUseWithin(FigureFeed.RegularMeetings, top, context.Today);
        return new(context.Organisation(top), figures, UnitMeetings.SumByUnit(top, figures, context))
        {
            NotInUse = !isInUse && figures.Periods.All(period => period.Held.Part == 0),
        };
    }

    /// <param name="within">only the cells of this organisation and below</param>
    public async Task<MeetingFiguresView> CountAsync(
        Viewer viewer,
        int year,
        Language language,
        OrganisationId? within = null,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        var months = StartedPeriods(year, monthsEach: 1, context.Today);
        var quarters = StartedPeriods(year, monthsEach: 3, context.Today);
        var definitions = referenceData.Current.Definitions;
        var unit = QueryValues.Organisation("organisation", within?.Value, context.Organisations)
            ?? context.Organisations.Root;
        if (context.Organisations.Find(unit) is null)
            return new(year, ShareView.From(0, 0, language), ShareView.From(0, 0, language), [], []);
        var path = context.Organisations.PathPrefixAt(unit, context.Today);
        var regular = await store.ListAsync(
            viewer.ForReads(),
            path,
            definitions.ProceduresFeeding(FigureFeed.RegularMeetings),
            [.. months.Select(month => month.Id)],
            cancel
        );
        var thematic = await store.ListAsync(
            viewer.ForReads(),
            path,
            definitions.ProceduresFeeding(FigureFeed.ThematicMeetings),
            [.. quarters.Select(quarter => quarter.Id)],
            cancel
        );
        var meetings = regular.AddRange(thematic);
        Period[] periodsWithCases =
        [
            .. months.Concat(quarters).Where(period => meetings.Any(meeting => meeting.Period == period.Id)),
        ];
        var closedPeriods = periodsWithCases
            .Where(period => MeetingPeriods.IsOver(period, referenceData.Current, context.Today))
            .Select(period => period.Id)
            .ToHashSet();
        var rhythm = MeetingRhythm.From(meetings, closedPeriods);
        var regularCells = rhythm.Keeping.Select(cell => cell.Cell).ToHashSet();
        return new MeetingFiguresView(
            year,
            ShareView.From(regularCells.Count, rhythm.Owing.Count(), language),
            ShareView.From(
                meetings.Sum(meeting => meeting.Attended),
                meetings.Sum(meeting => meeting.Expected),
                language
            ),
            [
                .. periodsWithCases.Select(period =>
                    Figure(period, closedPeriods.Contains(period.Id), [.. rhythm.ListInPeriod(period.Id)], context)
                ),
            ],
            [
                .. rhythm
                    .Cells.Select(cell => new CellMeetingsView(
                        context.Organisation(cell.Cell),
                        context.OrganisationWithParents(cell.Cell),
                        regularCells.Contains(cell.Cell),
                        cell.Meetings.ToDictionary(pair => pair.Key, pair => pair.Value.Outcome)
                    ))
                    // Cells that missed meetings come first, because readers look for them first.
                    .OrderBy(cell => cell.Keeps)
                    .ThenBy(cell => cell.Above, StringComparer.Ordinal),
            ]
        );
    }

    /// <summary>Returns the outcomes of this month's regular meetings, by the unit directly below. An open meeting has none.</summary>
    public async Task<ILookup<int, string?>> ThisMonthAsync(Viewer viewer, OrganisationId top)
    {
        var current = referenceData.Current;
        var today = viewer.Today;
        var meetings = await store.ListAsync(
            viewer.ForReads(),
            current.Directory.PathPrefixAt(top, today),
            current.Definitions.ProceduresFeeding(FigureFeed.RegularMeetings),
            [StartedPeriods(today.Year, monthsEach: 1, today)[^1].Id],
            CancellationToken.None
        );
        return meetings.ToLookup(meeting => UnitOf(meeting.Cell).Value, meeting => meeting.Outcome);

        OrganisationId UnitOf(OrganisationId cell) =>
            current.Directory.AncestorsAt(cell, today).TakeWhile(above => above != top).LastOrDefault(cell);
    }

    private static Period[] StartedPeriods(int year, int monthsEach, DateOnly today) =>
        Enumerable
            .Range(0, 12 / monthsEach)
            .Select(index => MeetingPeriods.GetPeriod(new DateOnly(year, index * monthsEach + 1, 1), monthsEach))
            .Where(period => period.Start <= today)
            .ToArray();

    private static PeriodFigureView Figure(
        Period period,
        bool isOver,
        PeriodMeeting[] requiredMeetings,
        ViewContext context
    ) =>
        new(
            period.Id,
            context.Say(period.Name),
            isOver,
            ShareView.From(
                requiredMeetings.Count(meeting => meeting.IsHeld),
                requiredMeetings.Length,
                context.Language
            ),
            requiredMeetings.Count(meeting => meeting.Outcome == PeriodEnds.NotHeld),
            requiredMeetings.Count(meeting => meeting.Outcome == PeriodEnds.NoEntry),
            requiredMeetings.Count(meeting => meeting.Outcome is null)
        )
        {
            DoneOnPaper = requiredMeetings.Count(meeting => meeting.Outcome == ClosingReasons.DoneOnPaper),
            Lapsed = requiredMeetings.Count(meeting => meeting.Outcome == ClosingReasons.Lapsed),
        };
}
