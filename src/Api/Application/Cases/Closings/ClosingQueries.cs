using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>Previews a closing in bulk, and shows the earlier ones.</summary>
[Singleton]
public sealed class ClosingQueries(
    StaleCaseStore staleCases,
    ClosingStore closings,
    ClosingPlanner planner,
    CaseStore cases,
    CaseQueries caseQueries,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    private const int LatestShown = 20;

    private static readonly Refusal InvalidIdleDays = Refusal.Invalid(
        "idleDays",
        $"Số ngày phải từ 0 đến {ClosingFilter.MaxIdleDays}.",
        $"The number of days must be between 0 and {Numbers.Format(ClosingFilter.MaxIdleDays).En}."
    );

    private static readonly Refusal StillInUse = Refusal.ForField(
        "procedure",
        Refusal.NotAllowed.Code,
        new(
            "Người quản trị chỉ đóng được hồ sơ của quy trình đã thôi dùng. Đề nghị chọn một quy trình như vậy.",
            "Administrators can only close cases for procedures that are no longer in use. Choose one of those."
        )
    );

    /// <summary>Returns the procedures that have open cases which the viewer may close, by name.</summary>
    public async Task<ClosableProcedure[]> ProceduresAsync(Viewer viewer, Language language)
    {
        var found = new List<OpenProcedure>();
        foreach (var path in viewer.AsCloser().Paths)
            found.AddRange(await staleCases.ProceduresAsync(path));
        var definitions = referenceData.Current.Definitions;
        return
        [
            .. found
                .DistinctBy(procedure => procedure.Id)
                .Where(procedure => !viewer.ClosesOnlyRetired() || planner.IsRetired(procedure.Id))
                .Select(procedure => new ClosableProcedure(
                    procedure.Id,
                    definitions.Find(procedure.Version)!.Name.In(language)
                ))
                .OrderBy(procedure => TextFolding.Fold(procedure.Name), StringComparer.Ordinal),
        ];
    }

    /// <summary>Returns why the viewer cannot preview this filter, or null.</summary>
    public Refusal? RefusalOf(Viewer viewer, ClosingFilter filter)
    {
        if (!viewer.MayCloseInBulk())
            return Refusal.NotAllowed;
        if (ClosingReasons.NameOf(filter.Reason) is null)
            return ClosingReasons.Unknown;
        if (filter.IdleDays is < 0 or > ClosingFilter.MaxIdleDays)
            return InvalidIdleDays;
        var isRetiredProcedure = filter.Procedure is { } procedure && planner.IsRetired(procedure);
        return viewer.ClosesOnlyRetired() && !isRetiredProcedure ? StillInUse : null;
    }

    /// <summary>Finds the stale cases of the filter with their stale sub-cases, and says which of them cannot be closed.</summary>
    public async Task<Result<ClosingPreview>> PreviewAsync(Viewer viewer, ClosingFilter filter, Language language)
    {
        if (RefusalOf(viewer, filter) is { } refusal)
            return refusal;
        var context = views.Context(viewer, language);
        QueryValues.Procedure(filter.Procedure, views.Definitions);
        QueryValues.Organisation("organisation", filter.Organisation, context.Organisations);
        var staleness = new Staleness(filter.IdleDays ?? ClosingFilter.DefaultIdleDays, context.Today);
        var found = new List<CaseId>();
        foreach (var path in PathsOf(filter.Organisation, context))
            found.AddRange(
                await staleCases.WithinAsync(path, filter.Procedure, staleness, ClosingPlanner.MaxCases + 1)
            );
        var matching = found.Take(ClosingPlanner.MaxCases).ToHashSet();
        var withSubCases = await WithSubCasesAsync(matching, staleness, viewer);

        var close = new CloseInBulk(Guid.Empty, filter.Reason!) { By = Actor.Clock };
        var plan = await planner.PlanAsync(withSubCases, close, ImmutableDictionary<CaseId, string?>.Empty, context);
        // a sub-case that does not fit the filter is closed only together with the case that opened it
        foreach (var state in plan.Included)
            if (!matching.Contains(state.Id) && !plan.Includes(state.Parent!.Case))
                plan.Drop(state.Id);
        return plan.Preview(context, isCut: found.Count > ClosingPlanner.MaxCases);
    }

    /// <summary>Returns the latest closings by the viewer and by officers in the viewer's units.</summary>
    public async Task<ClosingView[]> LatestAsync(Viewer viewer, Language language)
    {
        var closer = viewer.AsCloser();
        var directory = referenceData.Current.Directory;
        var organisations = closer.Sees(OrganisationDirectory.Everywhere)
            ? null
            : closer.Posts.SelectMany(post => directory.WithinAt(post.Organisation, viewer.Today)).ToArray();
        var latest = await closings.LatestAsync(viewer.Person, organisations, LatestShown);
        return [.. latest.Select(closing => View(closing, language))];
    }

    /// <summary>Returns null if there is no such closing, or if an officer outside the viewer's reach has made it.</summary>
    public async Task<ClosingDetails?> FindAsync(Viewer viewer, Guid id, string? cursor, Language language)
    {
        var context = views.Context(viewer, language);
        if (await closings.FindAsync(id) is not { } closing || !CanSee(closing, context))
            return null;
        var filter = new CaseFilter(Cursor: cursor) { Search = new() { Numbers = closing.Cases.Numbers } };
        var page = await cases.ListAsync(viewer.ForReads(), filter);
        var stillClosed = await closings.StillClosedAsync(viewer.AsCloser().ForReads(), closing.Cases);
        return new(
            View(closing, language),
            stillClosed.Count,
            new([.. page.Items.Select(row => caseQueries.Row(row, context))], page.Next)
        );
    }

    private static bool CanSee(Closing closing, ViewContext context)
    {
        var directory = context.Organisations;
        if (closing.By == context.Viewer.Person)
            return true;
        return directory.Find(closing.Organisation) is not null
            && context.Viewer.AsCloser().Sees(directory.PathPrefixAt(closing.Organisation, context.Today));
    }

    private static ClosingView View(Closing closing, Language language) =>
        new(
            Id: closing.Id,
            At: closing.At.InVietnam,
            By: closing.ByName,
            Reason: closing.Cases.Reason,
            ReasonWords: ClosingReasons.NameOf(closing.Cases.Reason)!.In(language),
            Note: closing.Note,
            Count: closing.Cases.Numbers.Length
        );

    /// <summary>Returns the parts of the viewer's reach that lie within an organisation.</summary>
    private static IEnumerable<string> PathsOf(int? organisation, ViewContext context)
    {
        var closer = context.Viewer.AsCloser();
        if (organisation is not { } id)
            return closer.Paths;
        if (context.Organisations.Find(new OrganisationId(id)) is null)
            return [];
        var path = context.Organisations.PathPrefixAt(new OrganisationId(id), context.Today);
        return CampaignQueries.VisibleParts(closer, path);
    }

    /// <summary>Adds the stale sub-cases within the viewer's reach, level by level, for as long as the closing has room.</summary>
    private async Task<HashSet<CaseId>> WithSubCasesAsync(HashSet<CaseId> matching, Staleness staleness, Viewer viewer)
    {
        var all = matching.ToHashSet();
        CaseId[] parents = [.. matching];
        while (parents.Length > 0)
        {
            var subCases = new List<CaseId>();
            foreach (var path in viewer.AsCloser().Paths)
                subCases.AddRange(await staleCases.SubCasesAsync(parents, path, staleness, ClosingPlanner.MaxCases));
            parents = [.. subCases.Except(all).Take(ClosingPlanner.MaxCases - all.Count)];
            all.UnionWith(parents);
        }
        return all;
    }
}
