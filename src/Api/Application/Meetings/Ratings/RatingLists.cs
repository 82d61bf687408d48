using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Ratings;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>
/// Lists the people and organisations behind the figures, in the order of the tree. Also lists who is due for an award for consecutive
/// years.
/// </summary>
[Singleton]
public sealed class RatingLists(RatingStore store, RatingFigures figures, ViewContexts views)
{
    private const int PageSize = 50;

    // This many ratings are scanned for one page, because only a few of them may be due.
    private const int MaxScanned = 500;

    // A place with more ratings than this is read separately, and only as far as the page needs.
    private const int LargePlaceSize = 1000;
    private const string ConsecutiveYearsRule = "award.run";

    /// <param name="grade">a grade, or a reason why somebody is not rated; null: all</param>
    /// <returns>null where the viewer sees nothing of that unit</returns>
    public async Task<Page<RatingView>?> FindAsync(
        Viewer viewer,
        RatingQuery query,
        string? grade,
        bool underReview,
        string? cursor,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        if (await PlacesAsync(query, grade, underReview, context, cancel) is not { } places)
            return null;
        var grades = RatingFigures
            .GradesOf(query.Year, places.All, context)
            .ToDictionary(column => column.Id, column => column.Name);
        QueryValues.OneOf("grade", grade, grades.Keys.Union(NotRated.Reasons));
        var found = await ReadAsync(places.Places, query, grade, underReview, cursor, PageSize + 1, cancel);
        return new(
            [
                .. found
                    .Take(PageSize)
                    .Select(entry => new RatingView(
                        entry.Rating.Person?.Value,
                        entry.Rating.Name,
                        context.Organisation(entry.Rating.Place),
                        context.OrganisationWithParents(entry.Rating.Place),
                        entry.Rating.Grade,
                        grades.GetValueOrDefault(entry.Rating.Grade, entry.Rating.Grade),
                        entry.Rating.Points,
                        entry.Rating.DecisionNo,
                        entry.Rating.DecidedOn,
                        entry.Rating.IsUnderReview
                    )),
            ],
            found.Count > PageSize ? CursorOf(found[PageSize - 1]) : null
        );
    }

    /// <summary>
    /// Lists the members who are rated excellent in the year and may be due. If the register lacks a year, the row names that year.
    /// </summary>
    public async Task<Page<DueAwardView>?> ListDueAwardsAsync(
        Viewer viewer,
        RatingQuery query,
        string? cursor,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        if (await PlacesAsync(query, YearsRunning.BestGrade, false, context, cancel) is not { } places)
            return null;
        var needed = context.Rules.GetValue(ConsecutiveYearsRule, new DateOnly(query.Year, 12, 31)).Count;
        var scanned = await ReadAsync(
            places.Places,
            query,
            YearsRunning.BestGrade,
            false,
            cursor,
            MaxScanned + 1,
            cancel
        );
        var years = await store.YearsAsync(
            scanned.Take(MaxScanned).Select(rating => rating.Rating.Person).OfType<PersonId>(),
            cancel
        );
        var due = new List<DueAwardView>();
        for (var index = 0; index < Math.Min(scanned.Count, MaxScanned); index++)
        {
            if (scanned[index].Rating is not { Person: { } person } rating)
                continue;
            var streak = YearsRunning.Count(years[person].Years, years[person].LastAward, query.Year, needed);
            if (streak.Standing == AwardStanding.No)
                continue;
            due.Add(
                new(
                    person.Value,
                    rating.Name,
                    context.Organisation(rating.Place),
                    context.OrganisationWithParents(rating.Place),
                    streak.Standing.ToString().ToLowerInvariant(),
                    DescribeStreak(streak, context),
                    streak.Years,
                    streak.Missing
                )
            );
            if (due.Count == PageSize && index + 1 < scanned.Count)
                return new(due, CursorOf(scanned[index]));
        }
        return new(due, scanned.Count > MaxScanned ? CursorOf(scanned[MaxScanned - 1]) : null);
    }

    private static string DescribeStreak(YearsRunning streak, ViewContext context) =>
        streak.Standing switch
        {
            AwardStanding.Incomplete => context.Say(
                $"thiếu kết quả năm {streak.Missing}",
                $"the rating for {streak.Missing} is missing"
            ),
            AwardStanding.Waits => context.Say(
                $"{streak.Years} năm liền xuất sắc, đang xem xét lại",
                $"excellent for {streak.Years} years running, under review"
            ),
            _ => context.Say($"{streak.Years} năm liền xuất sắc", $"excellent for {streak.Years} years running"),
        };

    /// <summary>Returns the paths of the places that have such ratings, with their counts, in the order of today's tree.</summary>
    private async Task<((string Path, int Count)[] Places, (string, RatingCount)[] All)?> PlacesAsync(
        RatingQuery query,
        string? grade,
        bool underReview,
        ViewContext context,
        CancellationToken cancel
    )
    {
        if (RatingFigures.TopOf(context.Viewer, query, context) is not { } top)
            return null;
        var all = await figures.VisibleCountsAsync(query, query.Year, top, context, cancel);
        return (
            [
                .. all.Where(entry =>
                        (grade is null || entry.Count.Grade == grade) && (!underReview || entry.Count.UnderReview > 0)
                    )
                    .GroupBy(entry => entry.Path)
                    .Select(place =>
                        (
                            Path: place.Key,
                            Count: place.Sum(entry => underReview ? entry.Count.UnderReview : entry.Count.Count),
                            At: context.Organisations.PathAt(place.First().Count.Place, context.Today)
                        )
                    )
                    .OrderBy(entry => entry.At, StringComparer.Ordinal)
                    .ThenBy(entry => entry.Path, StringComparer.Ordinal)
                    .Select(entry => (entry.Path, entry.Count)),
            ],
            all
        );
    }

    /// <summary>Reads as many places in one query as the page needs. A large place is read separately, until the page is full.</summary>
    private async Task<List<(string Path, StoredRating Rating)>> ReadAsync(
        (string Path, int Count)[] places,
        RatingQuery query,
        string? grade,
        bool underReview,
        string? cursor,
        int count,
        CancellationToken cancel
    )
    {
        (string Path, long Id)? from =
            Cursor.Read(cursor, 2) is [var path, var id]
            && long.TryParse(id, CultureInfo.InvariantCulture, out var last)
                ? (path, last)
                : null;
        var found = new List<(string, StoredRating)>();
        // If the cursor's place has disappeared since the last page, the list starts again.
        for (
            var index = from is { } position
                ? Math.Max(0, Array.FindIndex(places, place => place.Path == position.Path))
                : 0;
            index < places.Length && found.Count < count;

        )
        {
            var remaining = count - found.Count;
            var placeCount = 0;
            var sum = 0;
            for (
                ;
                index + placeCount < places.Length
                    && sum < remaining
                    && places[index + placeCount].Count <= LargePlaceSize;
                placeCount++
            )
                sum += places[index + placeCount].Count;
            if (placeCount == 0)
            {
                var place = places[index++].Path;
                var placeRatings = await store.ListAsync(
                    query.Year,
                    place,
                    query.Object,
                    grade,
                    underReview,
                    LastIdRead(place),
                    remaining,
                    cancel
                );
                found.AddRange(placeRatings.Select(rating => (place, rating)));
                continue;
            }
            string[] paths = [.. places.Skip(index).Take(placeCount).Select(place => place.Path)];
            var ratings = await store.ListAsync(query.Year, paths, query.Object, grade, underReview, cancel);
            found.AddRange(
                paths.SelectMany(place =>
                    ratings[place].Where(rating => rating.Id > LastIdRead(place)).Select(rating => (place, rating))
                )
            );
            index += placeCount;
        }
        return found.Count > count ? found[..count] : found;

        long LastIdRead(string place) => from is { } position && position.Path == place ? position.Id : 0;
    }

    private static string CursorOf((string Path, StoredRating Rating) last) => Cursor.Write(last.Path, last.Rating.Id);
}
