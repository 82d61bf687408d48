using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>
/// How many members were disciplined in a half-year, as display text. Small figures are hidden, and so are figures that
/// would reveal them.
/// </summary>
/// <param name="Forms">"Khai trừ", and how many</param>
/// <param name="StruckOff">members who were struck off; this is not discipline and is not in the total</param>
public sealed record DisciplineHalfYear(
    string Name,
    IReadOnlyList<DisciplineFigure> Forms,
    string Total,
    string StruckOff
);

public sealed record DisciplineFigure(string Form, string Members);

/// <summary>
/// The public figures of discipline: decisions that took effect, for the whole province and for finished half-years only. In the current
/// half-year, a figure that grows by one could identify a person.
/// </summary>
[Singleton]
public sealed class DisciplineFigures(SanctionStore discipline, ReferenceDataCache referenceData, ViewContexts views)
{
    private const int HalfYearsShown = 4;
    private static readonly string[] Grades =
    [
        Sanctions.Expulsion,
        Sanctions.Removal,
        Sanctions.Warning,
        Sanctions.Reprimand,
    ];

    /// <summary>The latest first; half-years in which nothing was decided are left out.</summary>
    public async Task<IReadOnlyList<DisciplineHalfYear>> ListForProvinceAsync(
        Viewer viewer,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        // The first day of the current half-year.
        var end = new DateOnly(context.Today.Year, context.Today.Month <= 6 ? 1 : 7, 1);
        int HalfYearsAgo(DateOnly day) => ((end.Year - day.Year) * 12 + end.Month - day.Month + 5) / 6;
        var begin = end.AddMonths(-6 * HalfYearsShown);
        var decided = await discipline.CountAsync(begin, end, cancel);
        var sanctions = decided
            .AggregateBy(day => (HalfYearsAgo(day.On), day.Grade), 0, (sum, day) => sum + day.Count)
            .ToDictionary();
        var struckOff = (await discipline.StruckOffAsync(begin, end, cancel)).CountBy(HalfYearsAgo).ToDictionary();
        var minGroupSize = referenceData
            .Current.Rules.GetValue(GuardedOverrides.SmallGroupRule, context.Today, referenceData.Current.Province)
            .Count;
        var halfYears = new List<DisciplineHalfYear>();
        for (var half = 1; half <= HalfYearsShown; half++)
        {
            int[] counted = [.. Grades.Select(grade => sanctions.GetValueOrDefault((half, grade)))];
            if (counted.Sum() + struckOff.GetValueOrDefault(half) == 0)
                continue;
            // Each half-year is masked separately, so that its published figures do not change when the next one is added.
            var figures = SmallGroups.Publish([.. counted.Select(count => (int[])[count])], minGroupSize);
            var firstDay = end.AddMonths(-6 * half);
            halfYears.Add(
                new(
                    firstDay.Month == 1
                        ? context.Say($"6 tháng đầu năm {firstDay.Year}", $"First half of {firstDay.Year}")
                        : context.Say($"6 tháng cuối năm {firstDay.Year}", $"Second half of {firstDay.Year}"),
                    [
                        .. Grades.Select(
                            (grade, index) =>
                                new DisciplineFigure(
                                    context.Say(Sanctions.NameOf(grade)),
                                    FormatFigure(figures.Rows[index][0])
                                )
                        ),
                    ],
                    FormatFigure(figures.Total),
                    FormatFigure(Masked(struckOff.GetValueOrDefault(half), minGroupSize))
                )
            );
        }
        return halfYears;

        string FormatFigure(PublishedFigure figure) =>
            figure.Number == 0 ? "" : context.Say(figure.Describe(minGroupSize));
    }

    /// <summary>Hides a single count if it is small enough to identify a person.</summary>
    internal static PublishedFigure Masked(int count, int minGroupSize)
    {
        int[] row = [count];
        return SmallGroups.Publish([row], minGroupSize).Total;
    }
}
