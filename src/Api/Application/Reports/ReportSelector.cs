using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Reports;

/// <summary>
/// Selects the cases of a report: those of the query that the viewer may open, and never a restricted one.
/// It gives all of them or a refusal, so nothing that is built on it can show a partial total.
/// </summary>
[Singleton]
public sealed class ReportSelector(ReportStore store, ReferenceDataCache referenceData, ViewContexts views)
{
    public const int MaxFilters = 20;
    public const int MaxColumns = 30;

    private static readonly Refusal UnknownColumn = Refusal.Invalid(
        "columns",
        "Báo cáo này dùng một cột mà quy trình không có, hoặc đã chuyển thành thông tin riêng.",
        "This report uses a column that the procedure does not have, or that is now private."
    );
    private static readonly Refusal WrongFilter = Refusal.Invalid(
        "filters",
        "Có điều kiện lọc không hợp với cột của nó.",
        "A filter does not fit its column."
    );
    private static readonly Refusal WrongGroup = Refusal.Invalid(
        "group",
        "Chỉ gộp nhóm được theo đơn vị, tháng, kết quả hoặc một mục lựa chọn.",
        "Cases can only be grouped by unit, month, result or a choice."
    );
    private static readonly Refusal WrongPeriod = Refusal.Invalid(
        "period",
        $"Kỳ báo cáo không đúng. Ví dụ: {ReportPeriods.Examples}.",
        $"The period is not valid. Examples: {ReportPeriods.Examples}."
    );
    private static readonly Refusal TooLarge = Refusal.Invalid(
        "filters",
        $"Một báo cáo có tối đa {MaxFilters} điều kiện lọc và {MaxColumns} cột.",
        $"A report can have up to {MaxFilters} filters and {MaxColumns} columns."
    );

    /// <summary>For a unit: every organisation in it, also a dissolved one, with the line in which it counts.</summary>
    private static readonly DirectoryCache<OrganisationId, Dictionary<OrganisationId, UnitGroup>> Groups = new(
        GroupsIn
    );

    public async Task<Result<ReportSelection>> SelectAsync(
        Viewer viewer,
        ReportQuery query,
        Language language,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, language);
        var catalogue = referenceData.Current.Definitions;
        var versions = VersionsOf(query.Procedure, catalogue);
        var inUse = catalogue.Latest(query.Procedure);
        var shown = query.Version is null or ReportQuery.VersionInUse
            ? inUse ?? versions.FirstOrDefault()
            : versions.FirstOrDefault(version => version.VersionId == query.Version);
        var top = FigureQueries.UnitOf(viewer, query.Unit, context);
        if (shown is null || versions is [] || (query.Unit is not null && top is null))
            return Refusals.NotFound;

        var names = new ReportColumns(versions, context);
        var columns = names.All();
        var columnsById = columns.ToDictionary(column => column.Id);
        if (Validate(query, columnsById, context.Today) is { } refusal)
            return refusal;

        var tests = query.Filters.Select(filter => filter.Compile(columnsById[filter.Column], query.Words)!);
        var found = await ReadAsync(query, context, [.. ScopeTests(query, shown, context.Today)], [.. tests], cancel);
        if (found.IsRefused)
            return found.Refusal;
        var groups = top is null ? [] : Groups.Get(context.Organisations, context.Today, top.Value);
        var selection = new ReportSelection
        {
            Query = query,
            Scope = DescribeScope(query, top, shown, context),
            Versions =
            [
                .. versions.Select(version => new StatisticsVersion(
                    version.VersionId,
                    version.Version,
                    InForce: version.VersionId == inUse?.VersionId,
                    Shown: version.VersionId == shown.VersionId
                )),
            ],
            Columns = columns,
            Filters =
            [
                .. query.Filters.Select(filter => new AppliedFilter(
                    filter,
                    filter.Describe(columnsById[filter.Column], query.Words, language)
                )),
            ],
            Shown = shown.ForOutsiders(),
            Context = context,
            Names = names,
            Cases = found.Value,
            GroupOf = id => groups.TryGetValue(id, out var group) ? group : new(id, IsExact: true),
        };
        return selection;
    }

    /// <summary>
    /// Selects the cases for an export. Returns null if the report is not found, and throws any other refusal.
    /// </summary>
    internal async Task<ReportSelection?> SelectForExportAsync(
        Viewer viewer,
        ReportQuery query,
        Language language,
        CancellationToken cancel
    )
    {
        var (selection, refusal) = await SelectAsync(viewer, query, language, cancel);
        return refusal is null || refusal == Refusals.NotFound ? selection : throw new RefusedQueryException(refusal);
    }

    /// <summary>Returns the columns that a report on the procedure offers. It counts nothing, so it never waits.</summary>
    public Result<ReportColumn[]> ColumnsOf(Viewer viewer, string procedure, Language language)
    {
        var versions = VersionsOf(procedure, referenceData.Current.Definitions);
        if (versions is [])
            return Refusals.NotFound;
        return new ReportColumns(versions, views.Context(viewer, language)).All().ToArray();
    }

    /// <summary>The latest comes first. Empty for a procedure that is switched off.</summary>
    private static Definition[] VersionsOf(string procedure, DefinitionCatalogue catalogue) =>
        catalogue.IsOff(procedure) ? [] : [.. catalogue.AllOf(procedure).OrderByDescending(version => version.Version)];

    /// <summary>A filter that cannot be applied is refused, because a figure without it would be wrong.</summary>
    private static Refusal? Validate(ReportQuery query, Dictionary<string, ReportColumn> columns, DateOnly today)
    {
        if (query.Period is not null && PeriodOf(query, today) is null)
            return WrongPeriod;
        if (query.Filters.Length > MaxFilters || query.Columns.Length > MaxColumns)
            return TooLarge;
        var shown = query.Columns.Append(query.Group).Where(id => id != ReportQuery.None);
        if (!shown.Concat(query.Filters.Select(filter => filter.Column)).All(columns.ContainsKey))
            return UnknownColumn;
        if (query.Filters.Any(filter => filter.Compile(columns[filter.Column], query.Words) is null))
            return WrongFilter;
        return query.Group == ReportQuery.None || columns[query.Group].CanGroup ? null : WrongGroup;
    }

    private static IEnumerable<Func<ReportedCase, bool>> ScopeTests(ReportQuery query, Definition shown, DateOnly today)
    {
        if (query.Version is not null)
            yield return @case => @case.Version == shown.VersionId;
        if (PeriodOf(query, today) is { } period)
            yield return @case => period.Covers(@case.OpenedOn);
    }

    private static FigurePeriod? PeriodOf(ReportQuery query, DateOnly today) =>
        query.Period is null ? null : ReportPeriods.DaysOf(query.Period, today);

    /// <param name="scopeTests">tests that use only the data that is known even for an unreadable case</param>
    private async Task<Result<List<ReportedCase>>> ReadAsync(
        ReportQuery query,
        ViewContext context,
        Func<ReportedCase, bool>[] scopeTests,
        Func<ReportedCase, bool>[] filterTests,
        CancellationToken cancel
    )
    {
        var viewer = context.Viewer;
        var tree = context.Organisations;
        OrganisationId[] units = query.Unit is { } unit
            ? [new(unit)]
            : [.. viewer.Paths.Select(path => UnitPaths.LastOrNull(path) ?? tree.Root)];
        OrganisationId[] within = [.. units.SelectMany(id => Groups.Get(tree, context.Today, id).Keys)];
        var elsewhere = query.Unit is null
            ? await store.WorkedOnElsewhereAsync(viewer.ForReads(), query.Procedure, cancel)
            : [];
        OrganisationId[] others = [.. elsewhere.Count == 0 ? [] : elsewhere.Values.Except(within)];
        if (await store.ReadAsync(query.Procedure, [.. within, .. others], cancel) is not { } source)
            return ReportRefusals.StillCounting;
        UnreadableCase[] missing = [.. source.Unreadable.Where(@case => MightCount(@case.Outline))];
        if (missing.Length > 0)
            return ReportRefusals.Unreadable(missing);

        Func<ReportedCase, bool>[] tests = [.. scopeTests, .. filterTests];
        var cases = new List<ReportedCase>();
        foreach (var ofOrganisation in source.ByOrganisation)
        {
            var isElsewhere = others.Contains(ofOrganisation[0].Organisation);
            foreach (var @case in ofOrganisation)
                if ((!isElsewhere || elsewhere.ContainsKey(@case.Id)) && PassesAll(@case, tests))
                    cases.Add(@case);
        }
        return cases;

        bool MightCount(ReportedCase @case) =>
            (within.Contains(@case.Organisation) || elsewhere.ContainsKey(@case.Id)) && PassesAll(@case, scopeTests);
    }

    private static bool PassesAll(ReportedCase @case, Func<ReportedCase, bool>[] tests)
    {
        foreach (var test in tests)
            if (!test(@case))
                return false;
        return true;
    }

    private static string DescribeScope(ReportQuery query, OrganisationId? top, Definition shown, ViewContext context)
    {
        var words = new List<string>();
        if (top is { } unit)
            words.Add(context.Organisation(unit).Label);
        if (query.Period is { } period)
        {
            var name = ReportPeriods.NameOf(period, context.Today);
            words.Add(context.Say($"hồ sơ lập {name.Vi}", $"opened: {name.En}"));
        }
        if (query.Version is not null)
            words.Add(context.Say($"phiên bản {shown.Version}", $"version {shown.Version}"));
        return string.Join(" · ", words);
    }

    private static Dictionary<OrganisationId, UnitGroup> GroupsIn(
        OrganisationDirectory tree,
        DateOnly day,
        OrganisationId top
    )
    {
        var topPath = tree.PathAt(top, day);
        var groups = new Dictionary<OrganisationId, UnitGroup>();
        foreach (var organisation in tree.All)
        {
            var path = tree.PathAt(organisation.Id, day);
            if (path.StartsWith(topPath, StringComparison.Ordinal))
                groups[organisation.Id] = new(
                    UnitPaths.Last(UnitPaths.ChildPathTowards(topPath, path)),
                    IsExact: path == topPath
                );
        }
        return groups;
    }
}
