using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Rules;

namespace Procedures.Api.Application.Reports.Figures.Forms;

/// <summary>Collects the sources of a period's forms: the register, locked numbers and typed numbers.</summary>
[Singleton]
public sealed class FormReports(
    FigureEntryStore entries,
    MemberBookCache members,
    FigureLockStore locks,
    FormFactStore factStore,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    /// <summary>Returns what every organisation reports for a period.</summary>
    public async Task<ReportBook> ReadAsync(FigurePeriod period, CancellationToken cancel = default) =>
        await WithReportsAsync(await CountAsync(period, cancel), cancel);

    private async Task<PeriodBook> CountAsync(FigurePeriod period, CancellationToken cancel)
    {
        var register = await members.CurrentAsync(cancel);
        var current = referenceData.Current;
        var on = period.Until(clock.Today).Last;
        var facts = new PeriodFacts(
            period,
            on,
            register,
            current.Directory,
            FormBands.ReadFromRules(current.Rules, on, current.Province)
        )
        {
            Grades = Grades(current, period),
            Noted = await factStore.ListAsync(period, cancel),
            Admissions = await factStore.AdmissionsAsync(
                register
                    .ForPeriod(period)
                    .Moves.Where(move => move.Kind == MemberMoves.Admitted)
                    .Select(move => move.Person),
                cancel
            ),
        };
        return new(facts);
    }

    private async Task<ReportBook> WithReportsAsync(PeriodBook counted, CancellationToken cancel)
    {
        var period = counted.Period;
        var locked = await locks.AllAsync(period, cancel);
        var typed = await entries.TypedAsync(period, cancel);
        return new(
            counted,
            new(
                locked.ToDictionary(pair => pair.Key, pair => pair.Value.Figures),
                typed
                    .Where(pair => pair.Value.Number is not null)
                    .ToLookup(pair => pair.Key.Organisation, pair => pair.Value),
                await locks.LockedMemberCountsBeforeAsync(period.First, cancel)
            )
        );
    }

    /// <summary>Returns the possible grades of the ratings that a period reports.</summary>
    public static ImmutableArray<(string Id, Text Name)> Grades(ReferenceData current, FigurePeriod period) =>
        current.Rules.TryAt(
            "rating.grades",
            new DateOnly(RatingForm.YearOf(period), 12, 31),
            out var rule,
            current.Province
        ) && rule.Content is GradesRule grades
            ? [.. grades.Grades.Select(grade => (grade.Id, grade.Short))]
            : [];
}
