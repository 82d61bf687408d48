using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Ratings;
using Procedures.Rules;

namespace Procedures.Api.Application.Meetings.Ratings;

/// <summary>The filter of the figures and of the lists behind them.</summary>
/// <param name="Object">member, leader, collective or organisation</param>
/// <param name="Unit">this unit and all below it; null: the highest unit that the viewer sees</param>
/// <param name="Only">kind, area or level of the organisation, as <see cref="RatingFigures"/> names its rows: "kind:commune"</param>
public sealed record RatingQuery(int Year, string Object = RatingQuery.Member, int? Unit = null, string? Only = null)
{
    public const string Member = "member";
    public static readonly IReadOnlyList<(string Id, Text Name)> Objects =
    [
        (Member, new("Đảng viên", "Members")),
        ("leader", new("Lãnh đạo, quản lý", "Leaders")),
        ("collective", new("Tập thể", "Collectives")),
        ("organisation", new("Tổ chức đảng", "Organisations")),
    ];

    /// <summary>Reads the parameters of a page, the API or an export.</summary>
    public static RatingQuery Read(int? year, string? @object, int? unit, string? only, DateOnly today) =>
        new(
            QueryValues.Year(year, today),
            QueryValues.OneOf("object", @object, Objects.Select(kind => kind.Id)) ?? Member,
            unit,
            QueryValues.OneOf("only", only, Groups)
        );

    /// <summary>
    /// The allowed values of "only". They include an empty kind and an empty area, because an organisation may have
    /// none.
    /// </summary>
    private static IEnumerable<string> Groups =>
        [
            .. OrganisationTypes.All.Select(type => $"{RatingFigures.ByLevel}:{type}"),
            .. OrganisationKinds
                .All.Select(kind => kind.Id)
                .Append("")
                .Select(kind => $"{RatingFigures.ByKind}:{kind}"),
            .. OrganisationAreas
                .All.Select(area => area.Id)
                .Append("")
                .Select(area => $"{RatingFigures.ByArea}:{area}"),
        ];
}

/// <summary>Counts the register's ratings that the viewer may see: by unit, or by the kind, area or level of the organisations.</summary>
[Singleton]
public sealed class RatingFigures(RatingStore store, ViewContexts views)
{
    public const string ByUnit = "unit",
        ByKind = "kind",
        ByArea = "area",
        ByLevel = "level";
    internal const string ComparablePercent = "figures.comparable-percent";

    private const string GradesRuleId = "rating.grades";

    public static readonly IReadOnlyList<(string Id, Text Name)> Rows =
    [
        (ByUnit, new("Đơn vị", "Unit")),
        (ByLevel, new("Cấp", "Level")),
        (ByKind, new("Loại hình", "Category")),
        (ByArea, new("Khu vực", "Area")),
    ];

    public static string ParseRowGrouping(string? by) =>
        QueryValues.OneOf("by", by, Rows.Select(row => row.Id)) ?? ByUnit;

    /// <returns>null where the viewer sees nothing of that unit</returns>
    public async Task<RatingFiguresView?> CountAsync(
        Viewer viewer,
        RatingQuery query,
        string by,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        if (TopOf(viewer, query, context) is not { } top)
            return null;
        var counts = await VisibleCountsAsync(query, query.Year, top, context, cancel);
        var previousYearCounts = await VisibleCountsAsync(query, query.Year - 1, top, context, cancel);
        var grades = GradesOf(query.Year, counts, context);
        OrganisationId UnitOf(OrganisationId place) =>
            context
                .Organisations.AncestorsAt(place, context.Today)
                .Prepend(place)
                .TakeWhile(unit => unit != top)
                .LastOrDefault(top);
        string? KeyOf(OrganisationId place) =>
            by == ByUnit ? UnitOf(place).ToString() : AttributeOf(by, place, context);
        var rows = RatingTable.Build(
            counts.Select(entry => entry.Count),
            previousYearCounts.Select(entry => entry.Count),
            KeyOf
        );
        var total = RatingTable
            .Build(counts.Select(entry => entry.Count), previousYearCounts.Select(entry => entry.Count), _ => "")
            .FirstOrDefault()
            ?? RatingRow.Empty;
        return new(
            query.Year,
            query.Object,
            by,
            context.Organisation(top),
            grades,
            View(total, context.OrganisationName(top), false, grades, context),
            [
                .. rows.Select(row =>
                        View(
                            row,
                            NameOf(by, row.Key, context),
                            by == ByUnit && HasUnits(row.Key, context),
                            grades,
                            context
                        )
                    )
                    .OrderBy(row => by == ByUnit ? PathOf(row.Id, context) : row.Name, StringComparer.Ordinal),
            ]
        )
        {
            Groups = await RatingGroups.ListAsync(store, query, top, context, cancel),
            NotInUse = !context.InUse.IsInUseWithin(Topic.Ratings, top, context.Today),
        };
    }

    /// <summary>Counts the ratings that are under review.</summary>
    public async Task<int> CountUnderReviewAsync(Viewer viewer, RatingQuery query, CancellationToken cancel)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if (TopOf(viewer, query, context) is not { } top)
            return 0;
        var places = await VisibleCountsAsync(query, query.Year, top, context, cancel);
        return places.Sum(place => place.Count.UnderReview);
    }

    /// <summary>Counts of one kind of rating in the places that the viewer sees, in today's tree.</summary>
    internal async Task<(string Path, RatingCount Count)[]> VisibleCountsAsync(
        RatingQuery query,
        int year,
        OrganisationId top,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var seesAll = context.Viewer.Sees(context.Organisations.PathAt(top, context.Today));
        var (key, value) = query.Only?.Split(':', 2) is [var by, var wanted] ? (by, wanted) : (null, null);
        return
        [
            .. (await store.CountAsync(year, cancel)).All.Where(entry =>
                entry.Count.Object == query.Object
                && context.Organisations.Find(entry.Count.Place) is not null
                && context.Organisations.IsWithin(entry.Count.Place, top, context.Today)
                && (seesAll || context.Viewer.Sees(context.Organisations.PathAt(entry.Count.Place, context.Today)))
                && (key is null || AttributeOf(key, entry.Count.Place, context) == value)
            ),
        ];
    }

    /// <summary>Returns the unit whose figures are shown; null if the viewer sees nothing there.</summary>
    internal static OrganisationId? TopOf(Viewer viewer, RatingQuery query, ViewContext context)
    {
        if (query.Unit is { } unit)
            return
                context.Organisations.Find(new(unit)) is not null
                && viewer.Paths.Any(path =>
                    IsSameBranch(context.Organisations.PathPrefixAt(new(unit), context.Today), path)
                )
                ? new OrganisationId(unit)
                : null;
        return viewer
            .Posts.Where(post => context.Organisations.Find(post.Organisation) is not null)
            .OrderBy(post => post.Path.Length)
            .Select(post => (OrganisationId?)post.Organisation)
            .FirstOrDefault();
    }

    private static bool IsSameBranch(string first, string other) =>
        first.StartsWith(other, StringComparison.Ordinal) || other.StartsWith(first, StringComparison.Ordinal);

    /// <summary>The grades of the rating year, best first, then the reasons for having no grade that occur in the counts.</summary>
    internal static GradeView[] GradesOf(
        int year,
        IEnumerable<(string Path, RatingCount Count)> counts,
        ViewContext context
    )
    {
        var known = RuleOf(year, context.Rules)?.Grades ?? [];
        return
        [
            .. known.Select(grade => new GradeView(grade.Id, context.Say(grade.Short), true)),
            .. counts
                .Select(count => count.Count.Grade)
                .Distinct(StringComparer.Ordinal)
                .Where(id => known.All(grade => grade.Id != id))
                .Order(StringComparer.Ordinal)
                .Select(id => new GradeView(id, context.Say(NotRated.NameOf(id)), false)),
        ];
    }

    /// <summary>The grades that apply in a rating year.</summary>
    internal static GradesRule? RuleOf(int year, RuleBook rules) =>
        rules.TryAt(GradesRuleId, new DateOnly(year, 12, 31), out var rule) ? rule.Content as GradesRule : null;

    /// <summary>A year with far fewer results than the year before is still being rated, so its shares are not compared.</summary>
    internal static bool IsPartial(int rated, int ratedBefore, int comparablePercent) =>
        rated > 0 && rated * 100L < ratedBefore * (long)comparablePercent;

    private static RatingRowView View(
        RatingRow row,
        string name,
        bool hasUnits,
        GradeView[] grades,
        ViewContext context
    )
    {
        var gradeIds = grades.Where(grade => grade.IsGrade).Select(grade => grade.Id).ToArray();
        var rated = RatingRow.CountWithGrades(row.Grades, gradeIds);
        var before = RatingRow.CountWithGrades(row.Before, gradeIds);
        var isPartial = IsPartial(rated, before, context.Rules.GetValue(ComparablePercent, context.Today).Count);
        return new(row.Key, name, hasUnits, rated, before, [.. grades.Select(CountOf)], row.UnderReview)
        {
            IsPartial = isPartial,
        };

        GradeCountView CountOf(GradeView grade)
        {
            var count = row.Grades.GetValueOrDefault(grade.Id);
            var countBefore = row.Before.GetValueOrDefault(grade.Id);
            return new(count, ShareOf(count, rated), countBefore, isPartial ? null : ShareOf(countBefore, before));

            string? ShareOf(int part, int whole) =>
                grade.IsGrade && whole > 0 ? new Share(part, whole).PercentIn(context.Language) : null;
        }
    }

    private static string? AttributeOf(string by, OrganisationId place, ViewContext context) =>
        by switch
        {
            ByLevel => context.Organisations.TypeAt(place, context.Today),
            ByKind => KindAndAreaOf(place, context).Kind ?? "",
            ByArea => KindAndAreaOf(place, context).Area ?? "",
            _ => null,
        };

    /// <summary>A cell without its own kind or area takes those of its grassroots organisation.</summary>
    private static (string? Kind, string? Area) KindAndAreaOf(OrganisationId place, ViewContext context)
    {
        var all = context
            .Organisations.AncestorsAt(place, context.Today)
            .Prepend(place)
            .Select(context.Organisations.Get)
            .ToArray();
        return (
            all.Select(organisation => organisation.Kind).FirstOrDefault(kind => kind is not null),
            all.Select(organisation => organisation.Area).FirstOrDefault(area => area is not null)
        );
    }

    private static string NameOf(string by, string key, ViewContext context) =>
        by switch
        {
            ByUnit => int.TryParse(key, out var id) ? context.OrganisationName(new(id)) : key,
            ByLevel => OrganisationTypes.LabelOf(key).In(context.Language),
            _ when key.Length == 0 => context.Say("Chưa ghi", "Not recorded"),
            ByKind => OrganisationKinds.LabelOf(key).In(context.Language),
            _ => OrganisationAreas.LabelOf(key).In(context.Language),
        };

    private static string PathOf(string key, ViewContext context) =>
        int.TryParse(key, out var id) ? context.Organisations.PathAt(new(id), context.Today) : "";

    private static bool HasUnits(string key, ViewContext context) =>
        int.TryParse(key, out var id) && context.Organisations.ChildrenAt(new(id), context.Today).Any();
}

/// <summary>Why somebody has no grade, as records note it.</summary>
internal static class NotRated
{
    public static readonly ImmutableArray<string> Reasons = ["exempt", "suspended", "new", "gone"];

    public static Text NameOf(string reason) =>
        reason switch
        {
            "exempt" => new("Miễn sinh hoạt", "Excused"),
            "suspended" => new("Đình chỉ sinh hoạt", "Suspended"),
            "new" => new("Mới kết nạp", "Newly admitted"),
            "gone" => new("Đã ra khỏi đảng bộ", "Left the organisation"),
            _ => new(reason, reason),
        };
}
