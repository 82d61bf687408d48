using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Ratings;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>Reads a <see cref="UnitMetrics"/>.</summary>
[Singleton]
public sealed class UnitMetricsReader(
    MemberBookCache members,
    FigureStore figures,
    FigureCaseStore cases,
    FigureEntryStore entries,
    FigureLockStore locks,
    RatingStore ratings,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    internal Thresholds Thresholds => Thresholds.Read(referenceData.Current, clock.Today);

    internal async Task<UnitMetrics> ReadAsync(OrganisationId top)
    {
        var current = referenceData.Current;
        var tree = current.Directory;
        var today = clock.Today;
        var path = tree.PathPrefixAt(top, today);
        var within = CampaignQueries.EverWithin.Get(tree, today, top);
        var year = FigurePeriod.Year(today.Year);
        var months = MeetingMetrics.MonthsUntil(today);
        var membersTask = members.CurrentAsync();
        var meetingsTask = figures.OwedAsync(path, months, today);
        var thisYearTask = EntriesAsync(year);
        var lastYearTask = EntriesAsync(year.YearBefore);
        var ratingsTask = RatingsAsync(within, current, today);
        var reported = await figures.ProfilesAsync(within, today, default);
        var proposals = await cases.ListAsync(path, new(months[0].Start, today), today, Figure.Proposals);
        var unanswered = proposals[Figure.Proposals].Where(proposal => proposal.Counts.N == 0);
        return new(new(await membersTask, tree, reported.Profiles) { Seats = reported.Seats }, today)
        {
            Thresholds = Thresholds,
            Meetings = new(await meetingsTask, months, current, today),
            ThisYear = await thisYearTask,
            LastYear = await lastYearTask,
            OpenProposals = new(unanswered, proposal => tree.PathAt(proposal.Organisation, today)),
            Ratings = await ratingsTask,
        };
    }

    private async Task<AdmissionEntries> EntriesAsync(FigurePeriod year)
    {
        var reported = new Dictionary<OrganisationId, (long?, Text)>();
        foreach (var ((unit, figure), typed) in await entries.TypedAsync(year, default))
            if (figure == Figure.Admitted && typed.Number is not null)
                reported[unit] = (typed.Number, new(typed.Source));
        foreach (var (unit, locked) in await locks.AllAsync(year))
            if (locked.Figures.TryGetValue(Figure.Admitted, out var number))
                reported[unit] = (number.N, new("đã chốt", "locked"));
        return new(year, await entries.TargetsAsync(Figure.Admitted, year), reported);
    }

    private async Task<UnitRatings> RatingsAsync(OrganisationId[] within, ReferenceData current, DateOnly today)
    {
        // A campaign records who is not rated long before anybody has a grade. So check for real grades.
        var recorded = (await ratings.CountAsync(today.Year)).GradesOfMembers;
        var hasGrades = GradesOf(today.Year).Any(grade => recorded.Contains(grade.Id));
        var year = hasGrades ? today.Year : today.Year - 1;
        var comparable = current.Rules.GetValue(RatingFigures.ComparablePercent, today).Count;
        return new(year, [.. GradesOf(year)], await CountAsync(year), await CountAsync(year - 1), comparable);

        IEnumerable<(string Id, Text Name)> GradesOf(int ratingYear) =>
            RatingFigures.RuleOf(ratingYear, current.Rules)?.Grades.Select(grade => (grade.Id, grade.Short)) ?? [];

        async Task<ByUnit<RatingCount>> CountAsync(int ratingYear)
        {
            var byPlace = (await ratings.CountAsync(ratingYear)).OfMembers;
            var counts = within.SelectMany(place => byPlace[place]);
            return new(counts, count => current.Directory.PathAt(count.Place, today));
        }
    }
}
