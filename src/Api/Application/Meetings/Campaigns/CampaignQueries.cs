using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Reads boards and their lists for one viewer. It sums small rows and never loads a case's state.</summary>
[Singleton]
public sealed class CampaignQueries(
    CampaignStore campaigns,
    CampaignAccess access,
    SubCaseStore subCases,
    UnitTableQueries tables,
    PlanQueries plans,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    private const int UnitsPerPage = 50;

    /// <summary>A unit and all below it, dissolved ones too.</summary>
    internal static readonly DirectoryCache<OrganisationId, OrganisationId[]> EverWithin = new(
        (directory, day, unit) => [.. directory.EverWithinAt(unit, day).Order()]
    );

    /// <summary>Lists the campaigns in which the viewer can see something, the latest first.</summary>
    public Task<Page<CampaignListView>> ListAsync(
        Viewer viewer,
        string? cursor,
        Language language,
        CancellationToken cancel = default
    ) => PageAsync(viewer, _ => true, cursor, language, cancel);

    /// <summary>Like <see cref="ListAsync"/>, without lower units' campaigns and recurring questions to units.</summary>
    public Task<Page<CampaignListView>> ListMainAsync(
        Viewer viewer,
        string? cursor,
        Language language,
        CancellationToken cancel
    ) => PageAsync(viewer, head => !IsOfLowerUnit(head, viewer) && !IsRoutineQuestion(head), cursor, language, cancel);

    /// <summary>All ordinary main campaigns that run in a unit, each counted for that unit.</summary>
    internal async Task<IReadOnlyList<CampaignListView>> RunningAsync(OrganisationId unit)
    {
        var reader = views.ReaderOf(unit);
        var context = views.Context(reader, Language.Vietnamese);
        var running = await campaigns.RunningWithinAsync(context.Organisations.PathPrefixAt(unit, context.Today));
        List<VisibleCampaign> visible = [.. running.Where(IsMain).Select(access.ForUnits).OfType<VisibleCampaign>()];
        return (await CountAsync(visible, context, default)).FindAll(campaign => campaign.Scope > 0);

        bool IsMain(StoredCampaign stored)
        {
            var head = new CampaignHead(
                stored.Id,
                stored.Step,
                stored.Version,
                stored.Organisation,
                stored.LaunchedAt,
                IsReadersWork: false
            );
            return !IsRoutineQuestion(head) && !IsOfLowerUnit(head, reader);
        }
    }

    /// <summary>One of <see cref="RunningAsync"/>, counted for each unit directly below. Empty below a grassroots organisation.</summary>
    internal async Task<Dictionary<OrganisationId, Tally>> CountByChildUnitAsync(
        OrganisationId unit,
        CampaignListView campaign
    )
    {
        var reader = views.ReaderOf(unit);
        var caseCampaigns = await campaigns.ListForCaseAsync(new CaseId(Guid.Parse(campaign.Id)), default);
        var stored = caseCampaigns.FirstOrDefault(candidate => candidate.Step == campaign.Step);
        if (stored is null || access.ForUnits(stored) is not { } visible)
            return [];
        var context = views.Context(reader, Language.Vietnamese);
        var opens = BoardProcedures.ShownIndex(visible.Definition, null);
        var tallies = await VisibleTalliesAsync(visible, context, opens, default);
        return TallySums.SumByChildUnit(unit, tallies, context.Organisations, context.Today).ToDictionary();
    }

    /// <summary>A campaign belongs to the unit that it covers. Its launching case may belong to a lower unit.</summary>
    private bool IsOfLowerUnit(CampaignHead head, Viewer viewer)
    {
        var directory = referenceData.Current.Directory;
        var definition = referenceData
            .Current.Definitions.Find(head.Version)
            ?.Nodes.GetValueOrDefault(head.Step)
            ?.Campaign;
        if (head.IsReadersWork || definition is null)
            return false;
        var top = ScopeFinder.TopOf(definition, head.Organisation, directory, viewer.Today);
        return viewer.Posts.All(post => post.Organisation != top)
            && viewer.Posts.Any(post => directory.IsWithin(top, post.Organisation, viewer.Today));
    }

    /// <summary>A campaign without a name is stored under its step and its number. Readers know it by its procedure.</summary>
    private Text NameOf(StoredCampaign stored)
    {
        var workflow = referenceData.Current.Definitions.Find(stored.Version)!;
        if (FindCaseNumber(stored, workflow) is not { } number)
            return new(stored.Name);
        var step = workflow[stored.Step].Label;
        return new($"{workflow.Name.Vi}: {stored.Name}", $"{workflow.Name.En}: {step.En} {number}");
    }

    private Text ShortNameOf(StoredCampaign stored)
    {
        var workflow = referenceData.Current.Definitions.Find(stored.Version)!;
        return FindCaseNumber(stored, workflow) is null ? new(stored.Name) : workflow.Name;
    }

    private Text? PublicNameOf(StoredCampaign stored)
    {
        var workflow = referenceData.Current.Definitions.Find(stored.Version)!;
        var isRestricted = workflow.Class.IsNeedToKnow() || workflow.SecretSteps().Contains(stored.Step);
        return isRestricted ? null : workflow.Name;
    }

    /// <summary>Returns the number of the launching case, with which the stored name of an unnamed campaign ends.</summary>
    private static string? FindCaseNumber(StoredCampaign stored, Definition workflow) =>
        stored.Name.Split(' ') is [_, .., var prefix, var serial]
        && prefix == workflow.Prefix
        && serial.Split('/') is [{ Length: 4 }, _]
            ? $"{prefix} {serial}"
            : null;

    private bool IsRoutineQuestion(CampaignHead head) =>
        referenceData.Current.Definitions.Find(head.Version) is { Start.OpensByItself: true } workflow
        && workflow.Nodes.GetValueOrDefault(head.Step) is HumanStep { AsksUnits: true };

    private async Task<Page<CampaignListView>> PageAsync(
        Viewer viewer,
        Func<CampaignHead, bool> isWanted,
        string? cursor,
        Language language,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, language);
        var (launched, after) =
            Cursor.Read(cursor, 2) is [var at, var id]
            && long.TryParse(at, out var moment)
            && Guid.TryParse(id, out var guid)
                ? (new Instant(moment), new CaseId(guid))
                : (new Instant(long.MaxValue), new CaseId(Guid.Empty));
        var heads = await campaigns.LaunchedBeforeAsync(viewer.ForReads(), launched, after, cancel);
        var page = new List<VisibleCampaign>();
        foreach (var batch in heads.Where(isWanted).Chunk(SubCaseStore.PageSize + 1))
            if (page.Count <= SubCaseStore.PageSize)
                page.AddRange(await access.VisibleAsync(viewer, await campaigns.ListWholeAsync(batch, cancel), cancel));
        var visible = page.Take(SubCaseStore.PageSize).ToList();
        return new(
            await CountAsync(visible, context, cancel),
            page.Count > visible.Count
                ? Cursor.Write(visible[^1].Stored.LaunchedAt.Milliseconds, visible[^1].Stored.Id)
                : null
        );
    }

    /// <summary>Counts each campaign for the viewer's units.</summary>
    private async Task<List<CampaignListView>> CountAsync(
        List<VisibleCampaign> visible,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var viewer = context.Viewer;
        var tallies = new Dictionary<(CaseId, string), Dictionary<OrganisationId, Tally>>();
        foreach (var group in visible.GroupBy(campaign => SeesWhole(campaign, viewer)))
        {
            var shown = group.Select(campaign =>
                (campaign.Stored, BoardProcedures.ShownIndex(campaign.Definition, null))
            );
            OrganisationId[]? only = group.Key ? null : [.. ViewerOrganisations(context)];
            foreach (var (campaign, counts) in await campaigns.TalliesAsync([.. shown], only, context.Today, cancel))
                tallies[campaign] = counts;
        }
        var parts = new Dictionary<string, ILookup<(CaseId, string), (string Counted, int N)>>();
        var items = new List<CampaignListView>(visible.Count);
        foreach (var (stored, definition, hasRestrictedAccess, _, _) in visible)
        {
            var viewerTallies = await LimitToViewerAsync(
                tallies[(stored.Id, stored.Step)],
                hasRestrictedAccess,
                context,
                path => CountPartAsync(stored, BoardProcedures.ShownIndex(definition, null), path)
            );
            var total = TallySums.Sum(viewerTallies.Values, context.Today);
            items.Add(
                new(
                    stored.Id.ToString(),
                    stored.Step,
                    context.Say(NameOf(stored)),
                    stored.LaunchedAt.Day,
                    stored.State,
                    CampaignWords.DescribeState(stored.State, context),
                    total.Scope,
                    total.Done,
                    total.Share.PercentIn(context.Language),
                    total.Late
                )
                {
                    Names = NameOf(stored),
                    ShortNames = ShortNameOf(stored),
                }
            );
        }
        return items;

        // Count a part of a unit for all campaigns of the page at once.
        async Task<Tally> CountPartAsync(StoredCampaign stored, int? opens, string path)
        {
            if (!parts.TryGetValue(path, out var counts))
                parts.Add(
                    path,
                    counts = await subCases.CountsAsync(visible.Select(campaign => campaign.Stored.Id), path, cancel)
                );
            var tally = new Tally(context.Today, opens);
            foreach (var (counted, count) in counts[(stored.Id, stored.Step)])
                tally.Add(counted, count);
            return tally;
        }
    }

    /// <param name="unit">the unit to show; null: the highest unit that the viewer sees</param>
    /// <returns>null when there is no such campaign, or none for this viewer</returns>
    public async Task<BoardView?> BoardAsync(
        Viewer viewer,
        CaseId id,
        string? step,
        int? unit,
        string? cursor,
        Language language,
        UnitFilter? filter = null,
        CancellationToken cancel = default
    )
    {
        if (await access.FindAsync(viewer, id, step, cancel) is not { } visible)
            return null;
        var context = views.Context(viewer, language);
        var top = TopUnitFor(viewer, visible, context);
        var shownUnit = unit is { } requested ? new OrganisationId(requested) : top;
        if (
            context.Organisations.Find(shownUnit) is null
            || unit is not null
                && shownUnit != top
                && !viewer.Sees(context.Organisations.PathAt(shownUnit, context.Today))
        )
            return null;
        UnitChoices.Check(filter, visible.Definition);
        var opens = BoardProcedures.ShownIndex(visible.Definition, filter);
        var all = (await VisibleTalliesAsync(visible, context, opens, cancel))
            .Where(pair => context.Organisations.IsWithin(pair.Key, shownUnit, context.Today))
            .ToDictionary();
        var choices = UnitChoices.List(all.Keys, visible.Definition, context);
        var milestoneIndex = filter?.MilestoneIn(visible.Definition);
        var counted = milestoneIndex is { } milestone
            ? await TalliesForMilestoneAsync(visible, milestone, shownUnit, opens, context, cancel)
            : all;
        var filtered =
            filter is null || filter == UnitFilter.None
                ? counted
                : counted.Where(pair => filter.Matches(pair.Key, context.Organisations, context.Today)).ToDictionary();
        var units = TallySums.SumByChildUnit(shownUnit, filtered, context.Organisations, context.Today);
        var unitPath = context.Organisations.PathAt(shownUnit, context.Today);
        var isFiltered = milestoneIndex is not null || all.Count > filtered.Count;
        var seesUnit = viewer.Paths.Any(path => unitPath.StartsWith(path, StringComparison.Ordinal));
        // There are no stored sums below the grassroots level, because a unit there has only a few rows.
        var hasSums = units.Count > 0 || (filtered.Count > 0 && seesUnit);
        var total =
            isFiltered || hasSums
                ? TallySums.Sum(filtered.Values, context.Today)
                : await subCases.TallyAsync(visible.Stored, unitPath, context.Today, cancel, opens);
        var isMainPage = opens is null && units.Count > 0 && !isFiltered && cursor is null;
        var path = context.Organisations.PathPrefixAt(shownUnit, context.Today);
        var view = BuildBoard(visible, opens, total, units, shownUnit, cursor, context) with
        {
            Choices = choices,
            IsRequest = visible.Definition.CollectsAnswers,
            Procedures = BoardProcedures.Build(visible.Definition, opens, referenceData.Current.Definitions, context),
            RatingYear = BoardProcedures.RatingYearOf(visible),
            Plan =
                isMainPage && (visible.HasRestrictedAccess || viewer.Sees(path))
                    ? await plans.FindAsync(visible.Stored, visible.Definition, path, context, cancel)
                    : null,
        };
        if (opens is null || view.Units.Count == 0)
            return view;
        var withOthers = await WithOtherProceduresAsync(
            visible,
            opens.Value,
            view.Units,
            shownUnit,
            filter,
            context,
            cancel
        );
        return view with { Units = withOthers };
    }

    /// <summary>Adds to each unit the progress of the campaign's other procedures.</summary>
    private async Task<IReadOnlyList<CampaignUnitView>> WithOtherProceduresAsync(
        VisibleCampaign visible,
        int shown,
        IReadOnlyList<CampaignUnitView> units,
        OrganisationId top,
        UnitFilter? filter,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var otherProcedures = units.ToDictionary(unit => unit.Unit.Id, _ => new List<BesideView>());
        foreach (var (index, opens) in visible.Definition.Opens.Index().Where(opens => opens.Index != shown))
        {
            var all = (await VisibleTalliesAsync(visible, context, index, cancel))
                .Where(pair =>
                    context.Organisations.IsWithin(pair.Key, top, context.Today)
                    && filter?.Matches(pair.Key, context.Organisations, context.Today) != false
                )
                .ToDictionary();
            foreach (var (unit, tally) in TallySums.SumByChildUnit(top, all, context.Organisations, context.Today))
                otherProcedures.GetValueOrDefault(unit.Value)?.Add(new(opens.Procedure, tally.Done, tally.Scope));
        }
        return [.. units.Select(unit => unit with { Beside = otherProcedures[unit.Unit.Id] })];
    }

    /// <summary>Counts only the sub-cases of a unit that have this milestone, as far as the viewer may see them.</summary>
    private async Task<Dictionary<OrganisationId, Tally>> TalliesForMilestoneAsync(
        VisibleCampaign visible,
        int milestone,
        OrganisationId shownUnit,
        int? opens,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var path = context.Organisations.PathPrefixAt(shownUnit, context.Today);
        var found = new Dictionary<OrganisationId, Tally>();
        var parts = visible.HasRestrictedAccess ? [path] : VisibleParts(context.Viewer, path);
        foreach (var part in parts)
        {
            var tallies = await campaigns.TalliesAsync(visible.Stored, milestone, part, context.Today, opens, cancel);
            foreach (var (organisation, tally) in tallies)
                if (!found.TryAdd(organisation, tally))
                    found[organisation].Add(tally);
        }
        return found;
    }

    /// <summary>The sub-cases behind a number of the board.</summary>
    public async Task<Page<SubCaseView>?> SubCasesAsync(
        Viewer viewer,
        CaseId id,
        string? step,
        int? unit,
        SubCaseFilter filter,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (await access.FindAsync(viewer, id, step, cancel) is not { } visible)
            return null;
        var context = views.Context(viewer, language);
        var shownUnit = unit is { } requested ? new OrganisationId(requested) : TopUnitFor(viewer, visible, context);
        if (context.Organisations.Find(shownUnit) is null)
            return null;
        var path = context.Organisations.PathPrefixAt(shownUnit, context.Today);
        // A viewer who sees only a part of the unit gets that part.
        if (VisibleParts(viewer, path).FirstOrDefault() is not { } within)
            return null;
        UnitChoices.Check(filter.Units, visible.Definition);
        var isSingleUnit =
            OrganisationTypes.IsGrassroots(context.Organisations.TypeAt(shownUnit, context.Today))
            || !context.Organisations.ChildrenAt(shownUnit, context.Today).Any();
        var (items, next) = await subCases.ReadAsync(
            visible.Stored,
            visible.Definition,
            within,
            filter with
            {
                Opens = BoardProcedures.ShownIndex(visible.Definition, filter.Units),
            },
            byDue: isSingleUnit,
            visible.HasRestrictedAccess,
            context.Today,
            cancel
        );
        var work = await subCases.FirstOpenTasksAsync(
            [.. items.Select(item => item.Row.CaseId).OfType<CaseId>()],
            viewer.HidesRestricted ? default : viewer.Person,
            cancel
        );
        var workflows = visible
            .Definition.Opens.Select(opens => referenceData.Current.Definitions.Latest(opens.Procedure))
            .ToArray();
        var tableValues = isSingleUnit
            ? await tables.ReadAsync(visible.Definition, [.. items.Select(item => item.Row)], within, context, cancel)
            : null;
        return new(
            [
                .. items.Select(
                    (item, at) =>
                        CampaignWords.Build(item, visible.Definition, work, workflows, context) with
                        {
                            Shown = tableValues?[at] ?? [],
                        }
                ),
            ],
            next
        );
    }

    private BoardView BuildBoard(
        VisibleCampaign visible,
        int? opens,
        Tally total,
        IReadOnlyList<(OrganisationId Unit, Tally Tally)> units,
        OrganisationId shownUnit,
        string? cursor,
        ViewContext context
    )
    {
        var stored = visible.Stored;
        var definition = visible.Definition;
        var results = CampaignWords
            .Results(definition, total, referenceData.Current.Definitions, context)
            .Where(result =>
                BoardProcedures.IsOnBoard(
                    definition,
                    opens,
                    definition.Results.FirstOrDefault(defined => defined.Id == result.Id)?.Of
                )
            )
            .ToArray();
        var columns = CampaignWords.Milestones(definition, stored, context);
        int[] milestones =
        [
            .. definition
                .Milestones.Index()
                .Where(indexed => BoardProcedures.IsOnBoard(definition, opens, indexed.Item.Of))
                .Select(indexed => indexed.Index),
        ];
        CountsView Counts(Tally tally) => CountsOf(tally, definition, milestones, results, context.Language);
        var (page, next) = PageOfUnits(units, cursor, context);
        return new(
            stored.Id.ToString(),
            stored.Step,
            context.Say(NameOf(stored)),
            stored.State,
            CampaignWords.DescribeState(stored.State, context),
            stored.Total - total.Planned,
            stored.Total,
            context.Now.InVietnam,
            CampaignWords.DueOf(definition.Until, stored),
            context.Organisation(shownUnit),
            visible.IsManager,
            CampaignReminders.MayRemindBelow(visible, shownUnit, context),
            visible.SeesCase,
            CampaignWords.Headline(definition, total, context),
            CampaignWords.DescribeScopeChanges(total, context),
            Counts(total),
            [.. milestones.Select(at => columns[at])],
            results,
            CampaignWords.ExclusionReasonsOf(definition, total, context),
            [.. page.Select(unit => new CampaignUnitView(context.Organisation(unit.Unit), Counts(unit.Tally)))],
            next
        )
        {
            Counted = CampaignWords.Counted(definition, context),
            PublicName = PublicNameOf(stored),
            Structure =
            [
                .. definition.Structure.Select(column => new ColumnView(column.Id, context.Say(column.Label))
                {
                    IsOfPeople = column.People is not null,
                }),
            ],
            Undone = CampaignWords.UndoneReasons(definition, total, referenceData.Current.Definitions, context),
            Table =
            [
                .. (definition.Table?.Columns ?? []).Select(column => new ColumnView(
                    column.Id,
                    context.Say(column.Label)
                )
                {
                    Typed = column.IsOfRegister ? null : column.Typed,
                }),
            ],
            Save = definition.Table?.Save is { } save ? context.Say(save) : null,
            OfPeople = definition.Opens.Any(opens => opens.For is not OrganisationsIn),
        };
    }

    private static CountsView CountsOf(
        Tally tally,
        Campaign definition,
        int[] milestones,
        ColumnView[] results,
        Language language
    ) =>
        new(
            tally.Scope,
            tally.ScopeAtLaunch,
            tally.Added,
            tally.Removed,
            tally.Excluded,
            tally.Planned + tally.Open,
            tally.Done,
            tally.Share.PercentIn(language),
            tally.Late,
            [.. milestones.Select(at => tally.Reached[at])],
            [.. milestones.Select(at => tally.LateAt[at])],
            [.. milestones.Select(at => tally.Missed[at])],
            [.. results.Select(result => tally.Results.GetValueOrDefault(result.Id))]
        )
        {
            Most =
            [
                .. results.Select(result => tally.Allowed.TryGetValue(result.Id, out var most) ? most : (int?)null),
            ],
            Structure = tally.StructureOf(definition),
        };

    /// <summary>Units with the most overdue cases come first.</summary>
    private static ((OrganisationId Unit, Tally Tally)[] Page, string? Next) PageOfUnits(
        IReadOnlyList<(OrganisationId Unit, Tally Tally)> units,
        string? cursor,
        ViewContext context
    )
    {
        var ordered = units
            .OrderByDescending(unit => unit.Tally.Late)
            .ThenBy(unit => unit.Unit, TreePosition.OrderIn(context.Organisations, context.Today))
            .ToArray();
        // a unit without lower units shows its sub-cases instead, so the cursor belongs to that list and is only
        // validated here
        if (ordered.Length == 0)
            Cursor.Read(cursor, SubCaseStore.CursorParts);
        else if (Cursor.ReadNumberAndText(cursor) is var (late, place) && TreePosition.Read(place) is { } last)
            ordered =
            [
                .. ordered.Where(unit =>
                    unit.Tally.Late < late
                    || unit.Tally.Late == late
                        && TreePosition.Compute(unit.Unit, context.Organisations, context.Today).IsAfter(last)
                ),
            ];
        var page = ordered.Take(UnitsPerPage).ToArray();
        var next =
            ordered.Length > UnitsPerPage
                ? Cursor.Write(
                    page[^1].Tally.Late,
                    TreePosition.Write(TreePosition.Compute(page[^1].Unit, context.Organisations, context.Today))
                )
                : null;
        return (page, next);
    }

    /// <summary>Returns the tallies of the grassroots organisations that the viewer sees.</summary>
    /// <param name="opens">the index of one procedure of the campaign; null: all procedures</param>
    private async Task<Dictionary<OrganisationId, Tally>> VisibleTalliesAsync(
        VisibleCampaign visible,
        ViewContext context,
        int? opens,
        CancellationToken cancel
    )
    {
        var stored = visible.Stored;
        if (SeesWhole(visible, context.Viewer))
            return WithQuotas(await campaigns.TalliesAsync(stored, context.Today, opens, cancel));
        var viewerTallies = await campaigns.TalliesAtAsync(
            stored,
            ViewerOrganisations(context),
            context.Today,
            opens,
            cancel
        );
        return await LimitToViewerAsync(WithQuotas(viewerTallies), visible.HasRestrictedAccess, context, path =>
            subCases.TallyAsync(stored, path, context.Today, cancel, opens)
        );

        Dictionary<OrganisationId, Tally> WithQuotas(Dictionary<OrganisationId, Tally> tallies)
        {
            foreach (var tally in tallies.Values)
                tally.CalculateAllowed(visible.Definition, rule =>
                    context.Rules.GetValue(rule, stored.Launch.Period?.End ?? context.Today)
                );
            return tallies;
        }
    }

    /// <param name="all">by grassroots organisation</param>
    /// <param name="countPart">counts a unit below a grassroots organisation</param>
    private static async Task<Dictionary<OrganisationId, Tally>> LimitToViewerAsync(
        Dictionary<OrganisationId, Tally> all,
        bool hasRestrictedAccess,
        ViewContext context,
        Func<string, Task<Tally>> countPart
    )
    {
        var viewer = context.Viewer;
        if (hasRestrictedAccess || viewer.Paths.Contains(OrganisationDirectory.Everywhere))
            return all;
        var viewerTallies = all.Where(pair =>
                context.Organisations.Find(pair.Key) is not null
                && viewer.Sees(context.Organisations.PathAt(pair.Key, context.Today))
            )
            .ToDictionary();
        // A viewer who sees only a part of a grassroots organisation gets the counts of that part.
        foreach (
            var path in viewer.Paths.Where(path =>
                !viewerTallies.Keys.Any(key =>
                    path.StartsWith(context.Organisations.PathAt(key, context.Today), StringComparison.Ordinal)
                )
            )
        )
            if (
                UnitOf(path) is { } unit
                && viewerTallies.Keys.All(key => !context.Organisations.IsWithin(key, unit, context.Today))
                && await countPart(path) is { Scope: > 0 } tally
            )
                viewerTallies[unit] = tally;
        return viewerTallies;
    }

    /// <summary>Returns the unit's path if the viewer sees it all, otherwise the viewer's paths within it.</summary>
    internal static IEnumerable<string> VisibleParts(Viewer viewer, string path) =>
        viewer.Sees(path)
            ? [path]
            : viewer.Paths.Where(viewerPath => viewerPath.StartsWith(path, StringComparison.Ordinal));

    private static bool SeesWhole(VisibleCampaign visible, Viewer viewer) =>
        visible.HasRestrictedAccess || viewer.Sees(OrganisationDirectory.Everywhere);

    /// <summary>Includes dissolved organisations, because their work is still counted.</summary>
    private static IEnumerable<OrganisationId> ViewerOrganisations(ViewContext context) =>
        context.Viewer.Posts.SelectMany(post =>
            EverWithin.Get(context.Organisations, context.Today, post.Organisation)
        );

    /// <summary>Returns the launching organisation if the viewer sees it, otherwise the viewer's own organisation.</summary>
    private static OrganisationId TopUnitFor(Viewer viewer, VisibleCampaign visible, ViewContext context)
    {
        var top = ScopeFinder.TopOf(
            visible.Definition,
            visible.Stored.Organisation,
            context.Organisations,
            context.Today
        );
        var path = context.Organisations.PathAt(top, context.Today);
        if (viewer.Sees(path) || viewer.Paths is not [var ownPath])
            return top;
        var isWithin = ownPath.StartsWith(path, StringComparison.Ordinal) || path == OrganisationDirectory.Everywhere;
        return isWithin ? UnitOf(ownPath) ?? top : top;
    }

    private static OrganisationId? UnitOf(string path) =>
        path.Split('/', StringSplitOptions.RemoveEmptyEntries) is [.., var last] && int.TryParse(last, out var id)
            ? new OrganisationId(id)
            : null;
}
