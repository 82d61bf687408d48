using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>
/// The cells that met in the last complete month, or in an adjacent month whose result is worse. Only recorded meetings
/// count.
/// </summary>
internal sealed class MeetingIndicator(Overview top, ProcedureUse procedureUse) : Indicator(top)
{
    public override Text NameInSentence => new("sinh hoạt chi bộ", "cell meetings");

    public override HeatColumnView Column =>
        new(
            UnitFigure.Met,
            Context.Say("Chi bộ đã họp", "Cells that met"),
            Context.Say($"Đã họp T{TopMonth.Start.Month}", $"Met {TopMonth.Start:MM/yy}"),
            Context.Say(TopMonth.Name),
            Context.Say(
                $"Kém khi dưới {Thresholds.MetPoorPercent} % chi bộ họp, cần để ý khi dưới {Thresholds.MetWatchPercent} % "
                    + $"và có từ {Thresholds.WatchLeast} chi bộ chưa ghi nhận họp. Tháng còn đang ghi chỉ xét chi bộ đã quá hạn. "
                    + "Hệ thống chỉ biết những cuộc họp đã được ghi.",
                $"Behind: fewer than {Thresholds.MetPoorPercent}% of cells met. At risk: fewer than "
                    + $"{Thresholds.MetWatchPercent}% met, and at least {Thresholds.WatchLeast} did not. While a "
                    + "month is still open, only overdue cells count. Only recorded meetings count."
            )
        );

    private MeetingMetrics Meetings => Top.Metrics.Meetings;

    private Period TopMonth => field ??= WorstMonthOf(Top.Unit);

    public override Judgement Judge(OrganisationId unit)
    {
        if (!procedureUse.FeedHasBegun(FigureFeed.RegularMeetings, unit, Context.Today))
            return new(Signal.NotInUse);
        var met = OnTimeShare(unit, WorstMonthOf(unit));
        return Judgement.Determine(Thresholds.JudgeMeetings(met), met);
    }

    public override UnitFigure FigureOf(OrganisationId unit)
    {
        var month = WorstMonthOf(unit);
        var met = Meetings.Met(unit, month);
        var inTime = OnTimeShare(unit, month);
        var overdue = FormatNumber(inTime.Of - inTime.N);
        var note = SituationWords.JoinNonEmpty(
            month == TopMonth || !met.Number.IsKnown ? null : Context.Say(month.Name),
            inTime.N == met.Number.N ? null : Context.Say($"{overdue} quá hạn", $"{overdue} overdue")
        );
        return met with { Note = note.Length == 0 ? null : new Text(note) };
    }

    public override IEnumerable<double?> MonthlyValuesOf(OrganisationId unit) =>
        Meetings.ClosedMonths.Select(month => Meetings.Met(unit, month).Number).Select(met => (double?)met.N / met.Of);

    protected override long? CountInLowerUnit(UnitProblem problem, OrganisationId unit) =>
        (problem.Figure == UnitFigure.Paused ? Meetings.Paused(unit) : Meetings.NotMet(unit, TopMonth)).Count();

    protected override UnitProblem Describe(OrganisationId unit, Signal signal)
    {
        var month = WorstMonthOf(unit);
        var figure = Meetings.NotMetFigure(unit, month);
        var share = $"{FormatNumber(figure.Number.N)}/{FormatNumber(Meetings.Owed(unit, month).Count)}";
        var words =
            month == Meetings.LastMonth
                ? Context.Say(
                    $"{share} chi bộ chưa ghi nhận họp {month.Name.Vi}",
                    $"{share} cells have no meeting recorded for {month.Name.En}"
                )
                : Context.Say(
                    $"{share} chi bộ quá hạn mà chưa ghi nhận họp {month.Name.Vi}",
                    $"{share} cells are past the deadline with no meeting recorded for {month.Name.En}"
                );

        Period[] longPauses =
        [
            .. Meetings
                .NotMet(unit, month)
                .Select(Meetings.NotMetSince)
                .OfType<Period>()
                .Where(first => first.Start < month.Start),
        ];
        var namedMonth = month;
        string? longPauseNote = null;
        if (longPauses.MaxBy(first => first.Start) is { } since)
        {
            var cellsHave = Plural.Word(longPauses.Length, "cell has", "cells have");
            var pause = Context.Say(
                $"chi bộ chưa ghi nhận họp từ {since.Name.Vi}",
                $"{cellsHave} no meeting recorded since {since.Name.En}"
            );
            if (longPauses.Length == figure.Number.N)
            {
                words = $"{share} {pause}";
                namedMonth = since;
            }
            else
                longPauseNote = $"{Context.Say("trong đó", "of these,")} {FormatNumber(longPauses.Length)} {pause}";
        }
        var detail = SituationWords.JoinNonEmpty(longPauseNote, DescribeEarlierMonths(unit, namedMonth));
        return new(UnitFigure.Met, signal, words, detail, ButtonLabel(figure.Number.N), figure.Address!);
    }

    /// <summary>Returns the worst month, or the later one if there is a tie.</summary>
    private Period WorstMonthOf(OrganisationId unit)
    {
        var candidates = Meetings.OpenMonths.Where(month =>
            month == Meetings.LastCompleteMonth || Meetings.NotMet(unit, month).Any() || IsCompleteLikeTop(month)
        );
        return candidates
            .Append(Meetings.LastMonth)
            .MaxBy(month => (Thresholds.JudgeMeetings(OnTimeShare(unit, month)), month.Start))!;

        bool IsCompleteLikeTop(Period month) =>
            unit != Top.Unit && month == TopMonth && Meetings.Owed(unit, month).All(meeting => meeting.IsHeld);
    }

    /// <summary>The cells that have met or still have time, out of all that must hold the meeting.</summary>
    private FigureNumber OnTimeShare(OrganisationId unit, Period month)
    {
        var owed = Meetings.Owed(unit, month).Count;
        return owed == 0 ? FigureNumber.Unknown : new(owed - Meetings.NotMet(unit, month).Count(), owed);
    }

    private string? DescribeEarlierMonths(OrganisationId unit, Period namedMonth)
    {
        var months = WeakMonths(unit).Count();
        if (months == 0 || months == 1 && namedMonth == Meetings.LastMonth)
            return null;
        var last = Meetings.LastMonth.Name;
        var met = Meetings.Met(unit, Meetings.LastMonth).Number.Words;
        var words = Context.Say($"{met.Vi} chi bộ đã họp {last.Vi}", $"{met.En} cells met in {last.En}");
        if (months > 1)
            words += Context.Say(
                $", đã {FormatMonthCount(months)} liền có chi bộ chưa ghi nhận họp",
                $", with meetings not recorded for {FormatMonthCount(months)} in a row"
            );
        return words;
    }

    /// <summary>A few cells that have stopped meeting are news even where the share is fine.</summary>
    protected override UnitProblem? OtherNews()
    {
        var paused = Top.Metrics.Find(Top.Unit, UnitFigure.Paused);
        if (paused.Number.N is not > 0 || Judge(Top.Unit).Signal == Signal.NotInUse)
            return null;
        var count = FormatNumber(paused.Number.N);
        var longest = FormatMonthCount(Meetings.MaxPause(Top.Unit));
        return new(
            UnitFigure.Paused,
            Signal.Poor,
            Context.Say(
                $"{count} chi bộ hai tháng liền chưa ghi nhận họp",
                $"{Plural.Format(paused.Number.N.Value, "cell has", "cells have")} no meeting recorded for two months"
            ),
            Context.Say($"lâu nhất đã {longest}", $"the longest gap is {longest}"),
            ButtonLabel(paused.Number.N),
            paused.Address!
        );
    }

    /// <summary>The latest first.</summary>
    private IEnumerable<Period> WeakMonths(OrganisationId unit) =>
        Meetings
            .ClosedMonths.Reverse()
            .TakeWhile(month => Thresholds.JudgeMeetings(OnTimeShare(unit, month)) >= Signal.Watch);

    /// <summary>Says "at least" if the count covers all loaded months.</summary>
    private string FormatMonthCount(int count) =>
        count == Meetings.ClosedMonths.Count
            ? Context.Say($"ít nhất {count} tháng", $"at least {Plural.Format(count, "month")}")
            : Context.Say($"{count} tháng", Plural.Format(count, "month"));

    private string ButtonLabel(long? count) =>
        Context.Say($"Xem {FormatNumber(count)} chi bộ", $"View {Plural.Format(count ?? 0, "cell")}");
}
