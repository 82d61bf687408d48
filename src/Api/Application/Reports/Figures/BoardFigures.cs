using System.Collections.Frozen;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>A unit's figures for a period, and for the same period a year earlier.</summary>
/// <param name="Register">the register's figures for every organisation</param>
/// <param name="AdmittedByMonth">admissions in each month of the period so far, in order</param>
/// <param name="AdmittedByMonthBefore">admissions in each month of the year before; empty if the register does not cover it</param>
public sealed record UnitFigures(
    OrganisationId Unit,
    RegisterFigures Register,
    KnownFigures Known,
    KnownFigures Before,
    ImmutableArray<FigureEntry> Entries,
    int[] AdmittedByMonth,
    int[] AdmittedByMonthBefore,
    FigureLock? Lock
)
{
    public ImmutableArray<FigureLine> Lines(IEnumerable<Figure> figures) =>
        [.. Known.Lines(figures, Before, Entries).Select(WithPartialNotes)];

    /// <summary>Marks a figure as incomplete if its period starts before the register began, unless somebody typed the number.</summary>
    private FigureLine WithPartialNotes(FigureLine line)
    {
        if (line.Figure is not { IsFlow: true, IsOfPeople: true })
            return line;
        return line with { PartialNote = NoteOn(Known), IsBeforePartial = NoteOn(Before) is not null };

        Text? NoteOn(KnownFigures figures) =>
            figures.Resolve(line.Figure.Id, Entries).Source is null ? Register.PartialNote(Unit, figures.Period) : null;
    }
}

/// <summary>
/// Computes the figures of an organisation and all below it, without checking the viewer's rights. The sources are the register in memory,
/// cases and records, typed numbers and locked numbers.
/// </summary>
[Singleton]
public sealed class BoardFigures(
    MemberBookCache members,
    FigureStore store,
    FigureCaseStore cases,
    FigureEntries entries,
    FigureLockStore locks,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private const string MinFullMembersRule = "cell.min-official";

    /// <summary>The lines of the board.</summary>
    public async Task<ImmutableArray<FigureLine>> LinesAsync(
        OrganisationId unit,
        FigurePeriod period,
        CancellationToken cancel = default
    ) => (await UnitAsync(unit, period, cancel)).Lines(Figure.All);

    public async Task<UnitFigures> UnitAsync(
        OrganisationId unit,
        FigurePeriod period,
        CancellationToken cancel = default
    )
    {
        var register = await RegisterAsync(unit, period, cancel);
        var before = period.Until(clock.Today).YearBefore;
        var counts = register.CountsOf(unit, period.Until(clock.Today));
        var countsBefore = register.CountsOf(unit, before);
        var locked = await locks.FindAsync(unit, period, cancel);
        // Use last year's lock only when the whole period is compared.
        var lockedBefore = before == period.YearBefore ? await locks.FindAsync(unit, before, cancel) : null;
        // For last year, use what the organisations had reported about themselves at that time.
        var registerBefore = await WithReportedFactsAsync(register, unit, before.Last, cancel);
        var live = await CountLiveAsync(register, unit, period, counts, cancel);
        var liveBefore = await CountLiveAsync(registerBefore, unit, before, countsBefore, cancel);
        return new(
            unit,
            register,
            new(period, live, locked?.Figures),
            new(before, liveBefore, lockedBefore?.Figures),
            await entries.ListAsync(unit, cancel),
            counts.AdmittedByMonth,
            register.IsKnown(unit, period.YearBefore) ? register.CountsOf(unit, period.YearBefore).AdmittedByMonth : [],
            locked
        );
    }

    /// <summary>Returns the register in memory, with what the unit's organisations have reported about themselves.</summary>
    public async Task<RegisterFigures> RegisterAsync(OrganisationId unit, FigurePeriod period, CancellationToken cancel)
    {
        var current = referenceData.Current;
        var on = period.Until(clock.Today).Last;
        var register = await MembersAsync(cancel) with
        {
            LeastOfficials = current.Rules.TryAt(MinFullMembersRule, on, out var least, current.Province)
                ? least.Count
                : 0,
        };
        return await WithReportedFactsAsync(register, unit, on, cancel);
    }

    /// <summary>
    /// Returns only the members and the tree. That is enough to find the date from which the register covers a unit.
    /// </summary>
    public async Task<RegisterFigures> MembersAsync(CancellationToken cancel) =>
        new(
            await members.CurrentAsync(cancel),
            referenceData.Current.Directory,
            FrozenDictionary<OrganisationId, CellProfile>.Empty
        );

    private async Task<RegisterFigures> WithReportedFactsAsync(
        RegisterFigures register,
        OrganisationId unit,
        DateOnly on,
        CancellationToken cancel
    )
    {
        var tree = register.Tree;
        var within = tree.Find(unit) is null ? [] : tree.WithinAt(unit, on);
        var reported = await store.ProfilesAsync(within, on, cancel);
        return register with { Profiles = reported.Profiles, Seats = reported.Seats };
    }

    private async Task<IReadOnlyDictionary<string, FigureNumber>> CountLiveAsync(
        RegisterFigures register,
        OrganisationId unit,
        FigurePeriod period,
        MemberCounts counts,
        CancellationToken cancel
    )
    {
        var tree = referenceData.Current.Directory;
        var days = period.Until(clock.Today);
        if (tree.Find(unit) is null)
            return FrozenDictionary<string, FigureNumber>.Empty;
        var numbers = register.Count(unit, days, counts);
        var path = tree.PathPrefixAt(unit, clock.Today);
        numbers[Figure.Rhythm] = (await store.MeetingsAsync(path, period, clock.Today, cancel)).Keeping;
        foreach (var (figure, rows) in await cases.ListAsync(path, days, clock.Today, cancel: cancel))
            numbers[figure] = FigureCaseStore.NumberOf(figure, rows);
        return numbers;
    }
}
