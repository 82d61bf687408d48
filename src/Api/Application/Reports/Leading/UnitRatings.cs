using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Figures;
using Procedures.Ratings;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The members' ratings of the latest year that has any.</summary>
/// <param name="Grades">the best first</param>
/// <param name="Counts">by each unit's path</param>
/// <param name="Before">the same counts for the year before</param>
internal sealed record UnitRatings(
    int Year,
    ImmutableArray<(string Id, Text Name)> Grades,
    ByUnit<RatingCount> Counts,
    ByUnit<RatingCount> Before,
    int ComparablePercent
)
{
    /// <summary>Members with the best grade, of all who have a grade.</summary>
    public UnitFigure BestOf(OrganisationId unit, string path)
    {
        var (best, bestName) = Grades.FirstOrDefault(("", new Text("")));
        var rated = CountRated(Counts[path]);
        var number =
            rated == 0
                ? FigureNumber.Unknown
                : new(Counts[path].Where(count => count.Grade == best).Sum(count => count.Count), rated);
        var name = new Text($"Đảng viên xếp loại {Year}: {bestName.Vi}", $"Members rated in {Year}: {bestName.En}");
        return new(
            UnitFigure.BestRated,
            name,
            number,
            Addresses.WithQuery("/ratings/list", ("year", $"{Year}"), ("grade", best), ("unit", $"{unit}"))
        )
        {
            Direction = 0,
            Period = $"{Year}",
            Note = RatingFigures.IsPartial(rated, CountRated(Before[path]), ComparablePercent)
                ? FigureNumber.Partial
                : null,
        };
    }

    private int CountRated(IEnumerable<RatingCount> counts) =>
        counts.Where(count => Grades.Any(grade => grade.Id == count.Grade)).Sum(count => count.Count);
}
