using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Figures.Known;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Guarding;
using Procedures.Organisations;
using Fields = System.Collections.Generic.Dictionary<string, object?>;

namespace Procedures.Api.Application.Reports.Upwards;

/// <summary>The figures of a report, as merge fields: a table of the known figures, and sentences for the rest of the board.</summary>
[Singleton]
public sealed class UpwardFigures(KnownFigureQueries knownFigures, BoardFigures board)
{
    /// <summary>These are always in the table. The others are there only if they count something.</summary>
    private static readonly string[] StandardFigures =
    [
        KnownFigure.Members,
        KnownFigure.Full,
        KnownFigure.Probationary,
        KnownFigure.Cells,
        KnownFigure.Admitted,
        KnownFigure.MadeFull,
        KnownFigure.TransferredIn,
        KnownFigure.TransferredOut,
        KnownFigure.Met,
        KnownFigure.Attendance,
    ];

    /// <summary>The lines of the board that a monthly or quarterly report has too.</summary>
    private static readonly string[] ShortPeriodFigures =
    [
        Figure.Informed,
        Figure.Proposals,
        Figure.Tasks,
        Figure.TasksInTime,
    ];

    /// <summary>Returns the first day on which the register knows the unit's members; null if it knows none.</summary>
    internal async Task<DateOnly?> RegisterStartAsync(OrganisationId unit, DateOnly today, CancellationToken cancel)
    {
        var days = FigurePeriod.YearTo(today);
        return (await board.MembersAsync(cancel)).FirstKnownDay(unit, days);
    }

    internal async Task<Fields> BuildAsync(
        OrganisationId unit,
        UpwardPeriod period,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var isCell = OrganisationTypes.IsCell(context.Organisations.TypeAt(unit, context.Today));
        string[] ids =
        [
            .. from figure in knownFigures.Catalogue(period.Days)
            where !(figure.IsOfRatings && !period.Days.IsYear) && !(isCell && figure.Id == KnownFigure.Cells)
            select figure.Id,
        ];
        var registerStart = await RegisterStartAsync(unit, context.Today, cancel);
        var now = await ValuesAsync(period);
        var before = (await ValuesAsync(period.Before())).ToDictionary(figure => figure.Id, figure => figure.Total);
        var isRunning = period.Days.Last >= context.Today;
        var cumulativeIds = knownFigures
            .Catalogue(period.Days)
            .Where(figure => figure.IsFlow || figure.IsOfRatings)
            .Select(figure => figure.Id)
            .ToHashSet();
        var rows =
            from figure in now
            let earlier = before.GetValueOrDefault(figure.Id) ?? Unknown
            where StandardFigures.Contains(figure.Id) || figure.Total.N > 0 || earlier.N > 0
            select RowOf(figure, earlier, isComparable: !(isRunning && cumulativeIds.Contains(figure.Id)));

        var lines = (await board.LinesAsync(unit, period.Days, cancel))
            .Where(line => MayShow(line, unit, context))
            .ToArray();
        var others = lines.Where(line =>
            ids.Contains(line.Figure.Id)
                ? line is { Figure.HasTarget: true, Now.Of: not null } && !period.IsShort
                : ShortPeriodFigures.Contains(line.Figure.Id)
                    || !period.IsShort && !isCell && registerStart <= period.Days.Last
        );
        return new()
        {
            ["figures"] = rows.ToList(),
            ["remarks"] = ToFieldList(RemarksOn(period, registerStart, context.Today)),
            ["hasMeetings"] = now.Any(figure => figure is { Id: KnownFigure.Met, Total.N: not null }),
            ["others"] = ToFieldList(FigureSentences.Describe([.. others]).SelectMany(part => part.Sentences)),
            // an office's own template may print the whole board
            ["groups"] = FigureSentences
                .Describe(lines)
                .Select(part => new Fields { ["name"] = part.Name, ["lines"] = ToFieldList(part.Sentences) })
                .ToList(),
        };

        async Task<IEnumerable<KnownFigureView>> ValuesAsync(UpwardPeriod forPeriod)
        {
            var found = await knownFigures.FindAsync(
                context.Viewer,
                unit,
                forPeriod.Days,
                ids,
                context.Language,
                units: [],
                cancel
            );
            return from figure in found?.Figures ?? []
                select figure.Id == KnownFigure.Cells && !(registerStart <= forPeriod.Days.Last)
                    ? figure with
                    {
                        Total = Unknown,
                    }
                    : figure;
        }
    }

    private static KnownValue Unknown => new(null, null, FigureNumber.Unknown.Words.Vi);

    private static List<Fields> ToFieldList(IEnumerable<string> sentences) =>
        [.. sentences.Select(words => new Fields { ["words"] = words })];

    /// <summary>The change is shown only if both values are complete counts, not shares or partial counts.</summary>
    private static Fields RowOf(KnownFigureView figure, KnownValue before, bool isComparable)
    {
        var now = figure.Total;
        var areWhole = now is { Of: null, IsPartial: false } && before is { Of: null, IsPartial: false };
        return new()
        {
            ["name"] = figure.Name,
            ["now"] = WordsOf(now),
            ["before"] = WordsOf(before),
            ["change"] =
                isComparable && areWhole
                    ? now.ToNumber().ChangeSince(before.ToNumber())?.Vi.Replace(' ', '\u00A0')
                    : null,
        };
    }

    private static string WordsOf(KnownValue value) =>
        value switch
        {
            { N: null } => "chưa có số liệu",
            { IsPartial: true } => $"{value.Words} ({FigureNumber.Partial.Vi})",
            _ => value.Words,
        };

    private static IEnumerable<string> RemarksOn(UpwardPeriod period, DateOnly? registerStart, DateOnly today)
    {
        var days = period.Days;
        yield return days.Last >= today
            ? $"Kỳ báo cáo chưa kết thúc. Số liệu tính từ ngày {days.First.Print()} đến ngày {today.Print()}."
            : $"Số liệu tính từ ngày {days.First.Print()} đến hết ngày {days.Last.Print()}.";
        if (registerStart is not { } first)
            yield return "Đơn vị chưa có danh sách đảng viên trên hệ thống.";
        else if (first > period.Before().Days.First)
            yield return $"Sổ đảng viên trên hệ thống có từ ngày {first.Print()}; thời gian trước đó chưa có số liệu.";
    }

    /// <summary>
    /// Discipline is shown to viewers who may see sanctions. Others see only the province's number, and only if it cannot
    /// identify a person.
    /// </summary>
    private static bool MayShow(FigureLine line, OrganisationId unit, ViewContext context)
    {
        if (line.Figure.Id != Figure.Disciplined)
            return !context.IsNotInUse(line.Figure.Id, line.Now.N, unit);
        if (context.Viewer.SanctionsAt(unit, context.Organisations, context.Today) != SanctionVisibility.Nothing)
            return true;
        var minGroupSize = context
            .Rules.GetValue(GuardedOverrides.SmallGroupRule, context.Today, context.Province)
            .Count;
        return unit == context.Organisations.Root
            && new[] { line.Now.N, line.Before.N }.All(number => number is null or 0 || number >= minGroupSize);
    }
}
