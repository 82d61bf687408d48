using System.Globalization;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Organisations;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Figures.Statistics;

/// <summary>How many members were disciplined in a half-year, in words: a small figure is not said, nor what would give it away.</summary>
/// <param name="Forms">"Khai trừ", and how many</param>
/// <param name="StruckOff">another thing, and in no sum with them</param>
public sealed record DisciplineHalfYear(string Name, IReadOnlyList<DisciplineFigure> Forms, string Total, string StruckOff);

public sealed record DisciplineFigure(string Form, string Members);

/// <summary>
/// What everybody may know of discipline: decisions that took effect, over the whole province and by half-years that are over. While one runs, a figure that grows by one
/// would tell of somebody.
/// </summary>
internal sealed class DisciplineFigures(IStore store, ReferenceDataCache register, Views views)
{
    private const int Shown = 4;
    private static readonly string[] Grades = [Sanctions.Expulsion, Sanctions.Removal, Sanctions.Warning, Sanctions.Reprimand];

    private static readonly Statement ReadSanctions = new(
        $"""
        select r.valid_from, r.grade, count(*) from records r where r.kind = '{RecordKinds.Sanction}' and r.valid_from >= $1 and r.valid_from < $2 and r.person is not null
        and (r.state is null or r.state = '{RegisterRecord.UnderReview}') and not exists (select 1 from records n where n.replaces = r.id) group by r.valid_from, r.grade
        """, Day, Day);

    private static readonly Statement ReadStruckOff = new(
        $"""
        select min(r.valid_from) from persons p join member_rows r on r.person = p.id and r.state = p.state
        where p.state in ('{MemberStates.StruckOff}', '{MemberStates.StruckOffProbationary}') and r.valid_from >= $1 and r.valid_from < $2 group by p.id
        """, Day, Day);

    /// <summary>The latest first; half-years in which nothing was decided are left out.</summary>
    public async Task<IReadOnlyList<DisciplineHalfYear>> OfProvinceAsync(Viewer viewer, Language language, CancellationToken cancel = default)
    {
        var context = views.Context(viewer, language);
        // the first day of the half-year that runs
        var end = new DateOnly(context.Today.Year, context.Today.Month <= 6 ? 1 : 7, 1);
        var (sanctions, struckOff) = (new Dictionary<(int Half, string Grade), int>(), new Dictionary<int, int>());
        int HalfOf(DateOnly day) => ((end.Year - day.Year) * 12 + end.Month - day.Month + 5) / 6;
        await store.ReadAsync(cancel,
            new Query(ReadSanctions.With(end.AddMonths(-6 * Shown), end), row =>
            {
                var key = (HalfOf(row.Day(0)), row.TextOrNull(1) ?? "");
                sanctions[key] = sanctions.GetValueOrDefault(key) + (int)row.Long(2);
            }),
            new Query(ReadStruckOff.With(end.AddMonths(-6 * Shown), end), row => struckOff[HalfOf(row.Day(0))] = struckOff.GetValueOrDefault(HalfOf(row.Day(0))) + 1));
        var least = register.Current.Rules.At("stats.small-group", context.Today, register.Current.Province).Count;
        var told = new List<DisciplineHalfYear>();
        for (var half = 1; half <= Shown; half++)
        {
            int[] counted = [.. Grades.Select(grade => sanctions.GetValueOrDefault((half, grade)))];
            if (counted.Sum() + struckOff.GetValueOrDefault(half) == 0) continue;
            // each by itself: what was said of one stays as it was when the next is added
            var (figures, others) = (SmallGroups.Tell([.. counted.Select(count => (int[])[count])], least), SmallGroups.Tell([[struckOff.GetValueOrDefault(half)]], least));
            var first = end.AddMonths(-6 * half);
            told.Add(new(context.Say(string.Create(CultureInfo.InvariantCulture, $"6 tháng {(first.Month == 1 ? "đầu" : "cuối")} năm {first.Year}"), string.Create(CultureInfo.InvariantCulture, $"{(first.Month == 1 ? "First" : "Second")} half of {first.Year}")),
                [.. Grades.Select((grade, at) => new DisciplineFigure(context.Say(Sanctions.NameOf(grade)), Words(figures.Rows[at][0])))], Words(figures.Total), Words(others.Total)));
        }
        return told;

        string Words(ToldFigure figure) => figure.Number == 0 ? "" : context.Say(figure.Words(least));
    }
}
