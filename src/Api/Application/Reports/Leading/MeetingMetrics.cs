using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The regular meetings that cells had to hold in the last twelve months.</summary>
internal sealed class MeetingMetrics(
    Dictionary<string, ByUnit<OwedMeeting>> byMonth,
    IReadOnlyList<Period> months,
    ReferenceData referenceData,
    DateOnly today
)
{
    private readonly Period[] closedMonths =
    [
        .. months.Where(month => MeetingPeriods.IsOver(month, referenceData, today)),
    ];

    /// <summary>The earliest first, ending with the current month.</summary>
    public IReadOnlyList<Period> Months => months;

    /// <summary>The months that can no longer be entered, the earliest first.</summary>
    public IReadOnlyList<Period> ClosedMonths => closedMonths;

    /// <summary>The months that can still be entered, the earliest first.</summary>
    public IEnumerable<Period> OpenMonths => months.Skip(closedMonths.Length);

    /// <summary>The latest month that can no longer be entered.</summary>
    public Period LastMonth => closedMonths.LastOrDefault(months[0]);

    /// <summary>The month before the current one. It may still be entered.</summary>
    public Period LastCompleteMonth => months[^2];

    public static Period[] MonthsUntil(DateOnly today) =>
        [
            .. Enumerable
                .Range(-11, 12)
                .Select(offset =>
                    MeetingPeriods.GetPeriod(new DateOnly(today.Year, today.Month, 1).AddMonths(offset), 1)
                ),
        ];

    public IReadOnlyList<OwedMeeting> Owed(OrganisationId unit, Period month) =>
        byMonth.GetValueOrDefault(month.Id)?[referenceData.Directory.PathAt(unit, today)] ?? [];

    /// <summary>Counts the cells that met, out of those that had to meet. The figure is unknown for a month without cases.</summary>
    public UnitFigure Met(OrganisationId unit, Period month)
    {
        var meetings = Owed(unit, month);
        var number =
            meetings.Count == 0 ? FigureNumber.Unknown : new(meetings.Count(meeting => meeting.IsHeld), meetings.Count);
        var name = new Text($"Chi bộ đã họp {month.Name.Vi}", $"Cells that met in {month.Name.En}");
        return new(UnitFigure.Met, name, number, $"/figures/list/{UnitFigure.Met}?unit={unit}&month={month.Id}")
        {
            Direction = 1,
            Period = month.Id,
            Note = meetings.Any(meeting => meeting.IsOpen) ? new Text("còn đang ghi", "still being entered") : null,
        };
    }

    /// <summary>The cells that have missed a month's meeting, or are overdue with it.</summary>
    public IEnumerable<OrganisationId> NotMet(OrganisationId unit, Period month) =>
        Owed(unit, month)
            .Where(meeting => meeting.IsMissedOrOverdue)
            .Select(meeting => UnitPaths.Last(meeting.CellPath));

    public UnitFigure NotMetFigure(OrganisationId unit, Period month) =>
        new(
            UnitFigure.NotMet,
            new(
                $"Chi bộ quá hạn mà chưa ghi nhận họp {month.Name.Vi}",
                $"Cells past the deadline with no meeting recorded for {month.Name.En}"
            ),
            new(NotMet(unit, month).Count()),
            $"/figures/list/{UnitFigure.NotMet}?unit={unit}&month={month.Id}"
        )
        {
            Period = month.Id,
        };

    /// <summary>Of the months that can still be entered, it counts the one in which most cells are overdue.</summary>
    public UnitFigure OverdueFigure(OrganisationId unit)
    {
        var month = OpenMonths.Reverse().MaxBy(open => NotMet(unit, open).Count())!;
        var figure = NotMetFigure(unit, month);
        return figure with
        {
            Name = new("Chi bộ đang quá hạn họp", "Cells with an overdue meeting"),
            Note = figure.Number.N > 0 ? month.Name : null,
        };
    }

    /// <summary>The first month that a cell has missed since its last meeting. Null if it has missed none since.</summary>
    public Period? NotMetSince(OrganisationId cell) =>
        months
            .Reverse()
            .TakeWhile(month => !Owed(cell, month).Any(meeting => meeting.IsHeld))
            .LastOrDefault(month => Owed(cell, month).Any(meeting => meeting.IsMissedOrOverdue));

    /// <summary>Cells without a meeting in each of the two latest months that are over.</summary>
    public IEnumerable<OrganisationId> Paused(OrganisationId unit) =>
        closedMonths
            .TakeLast(2)
            .SelectMany(month => Owed(unit, month))
            .Where(meeting => meeting.IsMissed)
            .CountBy(meeting => meeting.CellPath)
            .Where(missed => missed.Value == 2)
            .Select(missed => UnitPaths.Last(missed.Key));

    /// <summary>The most months in a row that a cell of the unit has missed, up to the latest month that is over.</summary>
    public int MaxPause(OrganisationId unit) => Paused(unit).Select(MonthsMissed).DefaultIfEmpty().Max();

    public UnitFigure PausedFigure(OrganisationId unit)
    {
        var isKnown = closedMonths.TakeLast(2).All(month => Owed(unit, month).Count > 0);
        var name = new Text("Chi bộ hai tháng liền chưa ghi nhận họp", "Cells with no meeting recorded for two months");
        return new(
            UnitFigure.Paused,
            name,
            isKnown ? new(Paused(unit).Count()) : FigureNumber.Unknown,
            $"/figures/list/{UnitFigure.Paused}?unit={unit}"
        )
        {
            Note = isKnown ? null : new("cần hai tháng đã hết hạn ghi mới tính được", "needs two full months of data"),
        };
    }

    private int MonthsMissed(OrganisationId cell) =>
        ClosedMonths.Reverse().TakeWhile(month => Owed(cell, month).Any(meeting => meeting.IsMissed)).Count();
}
