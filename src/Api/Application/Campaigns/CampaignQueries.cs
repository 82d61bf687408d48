using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Application.Campaigns;

/// <summary>Reads boards and their lists for one viewer. It sums small rows and never loads a case's state.</summary>
public sealed class CampaignQueries(
    CampaignStore campaigns,
    CampaignAccess access,
    SubCaseStore subCases,
    UnitTableQueries tables,
    PlanQueries plans,
    ProvinceSums sums,
    ReferenceDataCache referenceData,
    Views views
)
{
    private const int UnitsOnPage = 50;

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

    /// <summary>The same without the campaigns of lower units, and without the questions that recurring cases ask.</summary>
    public Task<Page<CampaignListView>> MainAsync(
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
        var running = await campaigns.RunningWithinAsync(context.Organisations.ReachAt(unit, context.Today));
        List<SeenCampaign> seen = [.. running.Where(IsMain).Select(access.ForUnits).OfType<SeenCampaign>()];
        return (await CountAsync(seen, context, default)).FindAll(campaign => campaign.Scope > 0);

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
    internal async Task<Dictionary<OrganisationId, Tally>> BelowAsync(OrganisationId unit, CampaignListView campaign)
    {
        var reader = views.ReaderOf(unit);
        var ofCase = await campaigns.OfAsync(new CaseId(Guid.Parse(campaign.Id)), default);
        var stored = ofCase.FirstOrDefault(other => other.Step == campaign.Step);
        if (stored is null || access.ForUnits(stored) is not { } seen)
            return [];
        var context = views.Context(reader, Language.Vietnamese);
        var tallies = await OwnAsync(seen, reader, context, BoardProcedures.Shown(seen.Drawn, null), default);
        return Sum.Below(unit, tallies, context.Organisations, context.Today).ToDictionary();
    }

    /// <summary>A campaign belongs to the unit that it covers. Its launching case may belong to a lower unit.</summary>
    private bool IsOfLowerUnit(CampaignHead head, Viewer viewer)
    {
        var directory = referenceData.Current.Directory;
        var drawn = referenceData.Current.Definitions.Find(head.Version)?.Nodes.GetValueOrDefault(head.Step)?.Campaign;
        if (head.IsReadersWork || drawn is null)
            return false;
        var top = ScopeFinder.TopOf(drawn, head.Organisation, directory, viewer.Today);
        return viewer.Posts.All(post => post.Organisation != top)
            && viewer.Posts.Any(post => directory.IsWithin(top, post.Organisation, viewer.Today));
    }

    /// <summary>A campaign without a name is stored under its step and its number. Readers know it by its procedure.</summary>
    private Text NameOf(StoredCampaign stored)
    {
        var drawing = referenceData.Current.Definitions.Find(stored.Version)!;
        var step = drawing[stored.Step].Label;
        if (!stored.Name.StartsWith($"{step.Vi} {drawing.Prefix} ", StringComparison.Ordinal))
            return new(stored.Name);
        var number = stored.Name[step.Vi.Length..];
        return new($"{drawing.Name.Vi}: {stored.Name}", $"{drawing.Name.En}: {step.En}{number}");
    }

    private bool IsRoutineQuestion(CampaignHead head) =>
        referenceData.Current.Definitions.Find(head.Version) is { Start.OpensByItself: true } drawing
        && drawing.Nodes.GetValueOrDefault(head.Step) is HumanStep { AsksUnits: true };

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
        var heads = await campaigns.BeforeAsync(viewer.ForReads(), launched, after, cancel);
        var page = new List<SeenCampaign>();
        foreach (var some in heads.Where(isWanted).Chunk(SubCaseStore.Size + 1))
            if (page.Count <= SubCaseStore.Size)
                page.AddRange(await access.SeenAsync(viewer, await campaigns.OfAsync(some, cancel), cancel));
        var seen = page.Take(SubCaseStore.Size).ToList();
        return new(
            await CountAsync(seen, context, cancel),
            page.Count > seen.Count ? Cursor.Write(seen[^1].Stored.LaunchedAt.Milliseconds, seen[^1].Stored.Id) : null
        );
    }

    /// <summary>Counts each campaign for the viewer's units.</summary>
    private async Task<List<CampaignListView>> CountAsync(
        List<SeenCampaign> seen,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var viewer = context.Viewer;
        var tallies = new Dictionary<(CaseId, string), Dictionary<OrganisationId, Tally>>();
        foreach (var alike in seen.GroupBy(campaign => SeesWhole(campaign, viewer)))
        {
            var shown = alike.Select(campaign => (campaign.Stored, BoardProcedures.Shown(campaign.Drawn, null)));
            OrganisationId[]? only = alike.Key ? null : [.. OwnOrganisations(context)];
            foreach (var (campaign, counts) in await campaigns.TalliesAsync([.. shown], only, context.Today, cancel))
                tallies[campaign] = counts;
        }
        var parts = new Dictionary<string, ILookup<(CaseId, string), (string Counted, int N)>>();
        var items = new List<CampaignListView>(seen.Count);
        foreach (var (stored, drawn, knows, _, _) in seen)
        {
            var total = Sum.Of(
                (
                    await OwnAsync(tallies[(stored.Id, stored.Step)], knows, viewer, context, path =>
                        PartAsync(stored, BoardProcedures.Shown(drawn, null), path)
                    )
                ).Values,
                context.Today
            );
            items.Add(
                new(
                    stored.Id.ToString(),
                    stored.Step,
                    context.Say(NameOf(stored)),
                    stored.LaunchedAt.Day,
                    stored.State,
                    CampaignWords.State(stored.State, context),
                    total.Scope,
                    total.Done,
                    total.Share.Percent,
                    total.Late
                )
                {
                    Names = NameOf(stored),
                }
            );
        }
        return items;

        // Count a part of a unit for all campaigns of the page at once.
        async Task<Tally> PartAsync(StoredCampaign stored, int? opens, string path)
        {
            if (!parts.TryGetValue(path, out var counts))
                parts.Add(
                    path,
                    counts = await subCases.CountsAsync(seen.Select(campaign => campaign.Stored.Id), path, cancel)
                );
            var tally = new Tally(context.Today, opens);
            foreach (var (counted, n) in counts[(stored.Id, stored.Step)])
                tally.Add(counted, n);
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
        if (await access.FindAsync(viewer, id, step, cancel) is not { } seen)
            return null;
        var context = views.Context(viewer, language);
        var top = TopFor(viewer, seen, context);
        var shown = unit is { } asked ? new OrganisationId(asked) : top;
        if (
            context.Organisations.Find(shown) is null
            || unit is not null && shown != top && !viewer.Sees(context.Organisations.PathAt(shown, context.Today))
        )
            return null;
        var opens = BoardProcedures.Shown(seen.Drawn, filter);
        var all = (await OwnAsync(seen, viewer, context, opens, cancel))
            .Where(pair => context.Organisations.IsWithin(pair.Key, shown, context.Today))
            .ToDictionary();
        var choices = UnitChoices.Of(all.Keys, seen.Drawn, context);
        var some = filter?.MilestoneIn(seen.Drawn);
        var counted = some is { } milestone
            ? await OfMilestoneAsync(seen, milestone, shown, opens, viewer, context, cancel)
            : all;
        var within =
            filter is null || filter == UnitFilter.None
                ? counted
                : counted.Where(pair => filter.Holds(pair.Key, context.Organisations, context.Today)).ToDictionary();
        var units = Sum.Below(shown, within, context.Organisations, context.Today);
        // There are no stored sums below the grassroots level, because a unit there has only a few rows.
        var total =
            some is not null
            || all.Count > within.Count
            || within.Count > 0
                && viewer.Paths.Any(path =>
                    context.Organisations.PathAt(shown, context.Today).StartsWith(path, StringComparison.Ordinal)
                )
            || units.Count > 0
                ? Sum.Of(within.Values, context.Today)
                : await subCases.TallyAsync(
                    seen.Stored,
                    context.Organisations.PathAt(shown, context.Today),
                    context.Today,
                    cancel,
                    opens
                );
        var path = context.Organisations.ReachAt(shown, context.Today);
        var view = View(seen, opens, total, units, shown, cursor, viewer, context) with
        {
            Choices = choices,
            Procedures = BoardProcedures.Of(seen.Drawn, opens, referenceData.Current.Definitions, context),
            RatingYear = BoardProcedures.RatingYearOf(seen),
            Plan =
                opens is null
                && units.Count > 0
                && within.Count == all.Count
                && some is null
                && cursor is null
                && (seen.Knows || viewer.Sees(path))
                    ? await plans.OfAsync(seen.Stored, seen.Drawn, path, context, cancel)
                    : null,
        };
        return opens is null || view.Units.Count == 0
            ? view
            : view with
            {
                Units = await BesideAsync(seen, opens.Value, view.Units, shown, filter, viewer, context, cancel),
            };
    }

    /// <summary>Adds to each unit the progress of the campaign's other procedures.</summary>
    private async Task<IReadOnlyList<CampaignUnitView>> BesideAsync(
        SeenCampaign seen,
        int shown,
        IReadOnlyList<CampaignUnitView> units,
        OrganisationId top,
        UnitFilter? filter,
        Viewer viewer,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var beside = units.ToDictionary(unit => unit.Unit.Id, _ => new List<BesideView>());
        foreach (var (index, opens) in seen.Drawn.Opens.Index().Where(opens => opens.Index != shown))
        {
            var all = (await OwnAsync(seen, viewer, context, index, cancel))
                .Where(pair =>
                    context.Organisations.IsWithin(pair.Key, top, context.Today)
                    && filter?.Holds(pair.Key, context.Organisations, context.Today) != false
                )
                .ToDictionary();
            foreach (var (unit, tally) in Sum.Below(top, all, context.Organisations, context.Today))
                beside.GetValueOrDefault(unit.Value)?.Add(new(opens.Procedure, tally.Done, tally.Scope));
        }
        return [.. units.Select(unit => unit with { Beside = beside[unit.Unit.Id] })];
    }

    /// <summary>Counts only the sub-cases of a unit that have this milestone, as far as the viewer may see them.</summary>
    private async Task<Dictionary<OrganisationId, Tally>> OfMilestoneAsync(
        SeenCampaign seen,
        int milestone,
        OrganisationId shown,
        int? opens,
        Viewer viewer,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var path = context.Organisations.ReachAt(shown, context.Today);
        var found = new Dictionary<OrganisationId, Tally>();
        foreach (
            var part in seen.Knows || viewer.Sees(path)
                ? [path]
                : viewer.Paths.Where(own => own.StartsWith(path, StringComparison.Ordinal))
        )
        foreach (
            var (organisation, tally) in await campaigns.TalliesAsync(
                seen.Stored,
                milestone,
                part,
                context.Today,
                opens,
                cancel
            )
        )
            if (!found.TryAdd(organisation, tally))
                found[organisation].Add(tally);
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
        if (await access.FindAsync(viewer, id, step, cancel) is not { } seen)
            return null;
        var context = views.Context(viewer, language);
        var shown = unit is { } asked ? new OrganisationId(asked) : TopFor(viewer, seen, context);
        if (context.Organisations.Find(shown) is null)
            return null;
        var path = context.Organisations.ReachAt(shown, context.Today);
        // A viewer who sees only a part of the unit gets that part.
        var paths = viewer.Sees(path)
            ? [path]
            : viewer.Paths.Where(own => own.StartsWith(path, StringComparison.Ordinal)).Take(1).ToArray();
        if (paths is not [var within])
            return null;
        var ofOneUnit =
            OrganisationTypes.IsGrassroots(context.Organisations.TypeAt(shown, context.Today))
            || !context.Organisations.ChildrenAt(shown, context.Today).Any();
        var (items, next) = await subCases.ReadAsync(
            seen.Stored,
            seen.Drawn,
            within,
            filter with
            {
                Opens = BoardProcedures.Shown(seen.Drawn, filter.Units),
            },
            byDue: ofOneUnit,
            seen.Knows,
            context.Today,
            cancel
        );
        var work = await subCases.WorkAsync(
            [.. items.Select(item => item.Row.CaseId).OfType<CaseId>()],
            viewer.IsOpenOnly ? default : viewer.Person,
            cancel
        );
        var drawings = seen
            .Drawn.Opens.Select(opens => referenceData.Current.Definitions.Latest(opens.Procedure))
            .ToArray();
        var shownOf = ofOneUnit
            ? await tables.ReadAsync(seen.Drawn, [.. items.Select(item => item.Row)], within, context, cancel)
            : null;
        return new(
            [
                .. items.Select(
                    (item, at) =>
                        CampaignWords.Of(item, seen.Drawn, work, drawings, context) with
                        {
                            Shown = shownOf?[at] ?? [],
                        }
                ),
            ],
            next
        );
    }

    private BoardView View(
        SeenCampaign seen,
        int? opens,
        Tally total,
        IReadOnlyList<(OrganisationId Unit, Tally Tally)> units,
        OrganisationId shown,
        string? cursor,
        Viewer viewer,
        ViewContext context
    )
    {
        var stored = seen.Stored;
        var drawn = seen.Drawn;
        var results = CampaignWords
            .Results(drawn, total, referenceData.Current.Definitions, context)
            .Where(result =>
                BoardProcedures.Has(drawn, opens, drawn.Results.FirstOrDefault(named => named.Id == result.Id)?.Of)
            )
            .ToArray();
        var columns = CampaignWords.Milestones(drawn, stored, context);
        int[] milestones =
        [
            .. drawn
                .Milestones.Index()
                .Where(indexed => BoardProcedures.Has(drawn, opens, indexed.Item.Of))
                .Select(indexed => indexed.Index),
        ];
        CountsView Counts(Tally tally) =>
            new(
                tally.Scope,
                tally.ScopeAtLaunch,
                tally.Added,
                tally.Removed,
                tally.Excluded,
                tally.Planned + tally.Open,
                tally.Done,
                tally.Share.Percent,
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
                Structure = tally.StructureOf(drawn),
            };
        var ordered = units
            .OrderByDescending(unit => unit.Tally.Late)
            .ThenBy(unit => unit.Unit, TreePlace.OrderIn(context.Organisations, context.Today))
            .ToArray();
        if (Cursor.ReadPlace(cursor) is var (late, place) && TreePlace.Read(place) is { } last)
            ordered =
            [
                .. ordered.Where(unit =>
                    unit.Tally.Late < late
                    || unit.Tally.Late == late
                        && TreePlace.Of(unit.Unit, context.Organisations, context.Today).IsAfter(last)
                ),
            ];
        var page = ordered.Take(UnitsOnPage).ToArray();
        var next =
            ordered.Length > UnitsOnPage
                ? Cursor.Write(
                    page[^1].Tally.Late,
                    TreePlace.Write(TreePlace.Of(page[^1].Unit, context.Organisations, context.Today))
                )
                : null;
        return new(
            stored.Id.ToString(),
            stored.Step,
            context.Say(NameOf(stored)),
            stored.State,
            CampaignWords.State(stored.State, context),
            stored.Total - total.Planned,
            stored.Total,
            context.Now.InVietnam,
            CampaignWords.DueOf(drawn.Until, stored),
            context.Organisation(shown),
            seen.Keeps,
            CampaignReminders.MayRemindBelow(viewer, seen, shown, context),
            seen.SeesCase,
            CampaignWords.Headline(drawn, total, context),
            CampaignWords.Scope(total, context),
            Counts(total),
            [.. milestones.Select(at => columns[at])],
            results,
            CampaignWords.Reasons(drawn, total, context),
            [.. page.Select(unit => new CampaignUnitView(context.Organisation(unit.Unit), Counts(unit.Tally)))],
            next
        )
        {
            Counted = CampaignWords.Counted(drawn, context),
            Structure =
            [
                .. drawn.Structure.Select(named => new ColumnView(named.Id, context.Say(named.Label))
                {
                    IsOfPeople = named.People is not null,
                }),
            ],
            Undone = CampaignWords.Undone(drawn, total, referenceData.Current.Definitions, context),
            Table =
            [
                .. (drawn.Table?.Columns ?? []).Select(column => new ColumnView(column.Id, context.Say(column.Label))
                {
                    Typed = column.IsOfRegister ? null : column.Typed,
                }),
            ],
            Save = drawn.Table?.Save is { } save ? context.Say(save) : null,
            OfPeople = drawn.Opens.Any(opens => opens.For is not OrganisationsIn),
        };
    }

    /// <summary>What is counted in the grassroots organisations that the viewer sees.</summary>
    /// <param name="opens">the index of one procedure of the campaign; null: all procedures</param>
    private async Task<Dictionary<OrganisationId, Tally>> OwnAsync(
        SeenCampaign seen,
        Viewer viewer,
        ViewContext context,
        int? opens,
        CancellationToken cancel
    )
    {
        var stored = seen.Stored;
        if (SeesWhole(seen, viewer))
            return await sums.GetAsync(
                (stored.Id, stored.Step, opens),
                async () => WithQuotas(await campaigns.TalliesAsync(stored, context.Today, opens, cancel)),
                version: (stored.State, stored.NotifiedMoves, await campaigns.CountsVersionAsync(stored))
            );
        var own = await campaigns.TalliesAtAsync(stored, OwnOrganisations(context), context.Today, opens, cancel);
        return await OwnAsync(WithQuotas(own), seen.Knows, viewer, context, path =>
            subCases.TallyAsync(stored, path, context.Today, cancel, opens)
        );

        Dictionary<OrganisationId, Tally> WithQuotas(Dictionary<OrganisationId, Tally> tallies)
        {
            foreach (var tally in tallies.Values)
                tally.Allow(seen.Drawn, rule => context.Rules.At(rule, stored.Launch.Period?.End ?? context.Today));
            return tallies;
        }
    }

    /// <param name="all">by grassroots organisation</param>
    /// <param name="part">counts a unit below a grassroots organisation</param>
    private static async Task<Dictionary<OrganisationId, Tally>> OwnAsync(
        Dictionary<OrganisationId, Tally> all,
        bool knows,
        Viewer viewer,
        ViewContext context,
        Func<string, Task<Tally>> part
    )
    {
        if (knows || viewer.Paths.Contains(OrganisationDirectory.Everywhere))
            return all;
        var own = all.Where(pair =>
                context.Organisations.Find(pair.Key) is not null
                && viewer.Sees(context.Organisations.PathAt(pair.Key, context.Today))
            )
            .ToDictionary();
        // A viewer who sees only a part of a grassroots organisation gets the counts of that part.
        foreach (
            var path in viewer.Paths.Where(path =>
                !own.Keys.Any(key =>
                    path.StartsWith(context.Organisations.PathAt(key, context.Today), StringComparison.Ordinal)
                )
            )
        )
            if (
                UnitOf(path) is { } unit
                && own.Keys.All(key => !context.Organisations.IsWithin(key, unit, context.Today))
                && await part(path) is { Scope: > 0 } tally
            )
                own[unit] = tally;
        return own;
    }

    private static bool SeesWhole(SeenCampaign seen, Viewer viewer) =>
        seen.Knows || viewer.Sees(OrganisationDirectory.Everywhere);

    /// <summary>Includes dissolved organisations, because their work is still counted.</summary>
    private static IEnumerable<OrganisationId> OwnOrganisations(ViewContext context) =>
        context.Viewer.Posts.SelectMany(post =>
            EverWithin.Get(context.Organisations, context.Today, post.Organisation)
        );

    /// <summary>Returns the launching organisation if the viewer sees it, otherwise the viewer's own organisation.</summary>
    private static OrganisationId TopFor(Viewer viewer, SeenCampaign seen, ViewContext context)
    {
        var top = ScopeFinder.TopOf(seen.Drawn, seen.Stored.Organisation, context.Organisations, context.Today);
        var path = context.Organisations.PathAt(top, context.Today);
        return
            viewer.Sees(path)
            || viewer.Paths is not [var only]
            || !only.StartsWith(path, StringComparison.Ordinal) && path != OrganisationDirectory.Everywhere
            || UnitOf(only) is not { } own
            ? top
            : own;
    }

    private static OrganisationId? UnitOf(string path) =>
        path.Split('/', StringSplitOptions.RemoveEmptyEntries) is [.., var last] && int.TryParse(last, out var id)
            ? new OrganisationId(id)
            : null;
}
