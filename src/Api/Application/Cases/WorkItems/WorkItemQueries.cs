using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Register;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Reads single tasks for one viewer.</summary>
[Singleton]
public sealed class WorkItemQueries(
    CaseStore cases,
    SheetStore sheets,
    ViewContexts views,
    CaseDryRun dryRuns,
    InboxQueries inbox,
    MemberStore members,
    DemoMode demo,
    ImpactPreview impacts,
    QuotaGuard quota,
    SittingForms sittingForms,
    Namesakes namesakes,
    IExampleWords? exampleWords = null
)
{
    // this is more than a single meeting can handle; any further work stays on the sheet
    private const int MaxAgendaLines = 20;

    /// <summary>A list longer than this does not build a form for each row, because all rows are answered alike.</summary>
    public const int LongListThreshold = 100;

    /// <summary>
    /// Returns a task, or null if the viewer may not see it. <paramref name="typed"/> holds the form's current values, which are shown
    /// instead of the draft.
    /// </summary>
    public async Task<WorkItemView?> WorkItemAsync(
        Viewer viewer,
        WorkItemKey key,
        Language language,
        JsonElement? typed = null
    )
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } found)
            return await FinishedTaskAsync(viewer, key, language);
        var definition = views.Definition(found.State);
        var agendaTask = definition.Step(found.Item.Step).Agenda is { } sheet
            ? AgendaAsync(sheet, found, views.Context(viewer, language))
            : null;
        var context = await views.ContextAsync(viewer, language, found.State);
        var draft = found.Draft is { } stored ? FormDraft.Read(stored) : null;
        if (typed is { } shown)
            draft = (draft ?? new FormDraft(shown, null, null, null, 0, found.Item.Version)) with { Data = shown };
        var by = Actors.For(viewer, found.State, found.Item, context);
        var offer = await dryRuns.OfferAsync(found.State, key.Item, by, draft?.Data, withExamples: demo.On);
        if (draft is null && VoidedForms.Find(found, viewer) is { } voided)
        {
            var initialValues = FormFields.Overlay(offer.Prefill, voided);
            offer = await dryRuns.OfferAsync(found.State, key.Item, by, initialValues, withExamples: demo.On) with
            {
                Prefill = initialValues,
            };
        }
        if (demo.On)
            offer = offer with
            {
                Examples = await quota.FitExamplesAsync(offer.Examples, found.State, found.Item, by, context),
            };
        offer = await namesakes.MarkAsync(offer, context);
        context = await WithMemberNamesAsync(
            viewer,
            (offer.Step ?? definition.Step(found.Item.Step)).Fields,
            offer.Prefill,
            draft?.Data,
            context
        );
        var item = WorkItemViews.Build(
            found.State,
            found.Item,
            definition,
            offer,
            draft,
            demo.On,
            definition.SecretSteps().Except([found.Item.Step]),
            context
        );
        var vote = BaseChangeNotes.OpenVote.Find(found.State, found.Item, definition, offer);
        var baseChanges = await BaseChangeNotes.LoadAsync(members, [vote], context);
        var unitRequest = CaseRequestView.From(found.State, views.Definition(found.State));
        item = item with
        {
            AskedBy = AskedBy(found.State, context),
            HasAnswersBelow = unitRequest?.DueBelow is not null,
            AnswersRequest = unitRequest?.Answer is not null,
            BaseChanged = baseChanges.NoteFor(vote),
        };
        var hidesPassages = viewer.IsOfflineCopy && item.DevicePermit is { MayPrintPrivate: true };
        if (item is { Mine: true, Prints: true } && !hidesPassages)
            item = item with { Passages = SavedPassages.Find(found) };
        if (item.Mine && Sitting.Find(found.State, definition) is { } sitting)
            item = item with
            {
                Sitting = await sittingForms.BuildAsync(sitting, found.Item, draft?.Data ?? offer.Prefill, by, context),
            };
        if (!offer.Foreseen.IsEmpty)
            item = item with { Foreseen = await impacts.DescribeAsync(offer.Foreseen, context) };
        if (agendaTask is null)
            return item;
        var agenda = await agendaTask;
        return item with { Agenda = agenda.Sheets, Lines = agenda.Lines };
    }

    /// <summary>Returns the viewer's other work that waits for a meeting.</summary>
    private async Task<(IReadOnlyList<InboxSheetView> Sheets, AgendaLineView[] Lines)> AgendaAsync(
        string sheet,
        FoundWorkItem meeting,
        ViewContext context
    )
    {
        var (meetingSheets, waiting) = await inbox.AgendaAsync(sheet, meeting.State.Organisation, context);
        var meetingKey = new WorkItemKey(meeting.State.Id, meeting.Item.Id);
        var lines = waiting.Where(other => other.Key != meetingKey).Take(MaxAgendaLines).ToArray();
        var tasks = new Dictionary<WorkItemKey, WorkItemView>();
        foreach (var keys in lines.GroupBy(line => line.Sheet, line => line.Key))
        foreach (var work in await OnSheetAsync(context.Viewer, keys.Key, context.Language, keys.ToHashSet()))
            tasks.Add(WorkItemKey.Parse(work.Id, null), work);
        var open = lines
            .Select(line => tasks.GetValueOrDefault(line.Key))
            .OfType<WorkItemView>()
            .Where(work => work is { Mine: true, State: "open" or "claimed" });
        return (meetingSheets, [.. open.Select(AgendaLines.Build)]);
    }

    /// <summary>Returns the dossier lines of a task with all their photos. Only the case's history has those.</summary>
    public async Task<IReadOnlyList<DossierLineView>> DossierWithScansAsync(Viewer viewer, WorkItemView item)
    {
        var found = await cases.FindAsync(viewer.ForReads(), WorkItemKey.Parse(item.Id, null).Case);
        if (found is null)
            return item.Dossier;
        var scans = ScannedPapers.From(found.Entries);
        return
        [
            .. item.Dossier.Select(line => line with { Scans = [.. line.Scans ?? [], .. scans.OnDossier(line.Code)] }),
        ];
    }

    /// <summary>Whether the form would refuse the case's own organisation in this field.</summary>
    public async Task<bool> RefusesOwnOrganisationAsync(Viewer viewer, WorkItemKey key, string field)
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } found)
            return false;
        var by = Actors.For(viewer, found.State, found.Item, views.Context(viewer, Language.Vietnamese));
        var offer = await dryRuns.OfferAsync(found.State, key.Item, by, withExamples: false);
        return offer.RefusesOwnOrganisation.Contains(field);
    }

    /// <summary>Returns the work of the same case that the viewer can do at once after a step; null if there is none.</summary>
    public async Task<WorkItemKey?> NextTaskAsync(Viewer viewer, WorkItemView done, Language language)
    {
        var id = WorkItemKey.Parse(done.Id, null).Case;
        var states = await cases.StatesAsync(viewer.ForReads(), [id]);
        if (states.GetValueOrDefault(id) is not { Status: CaseStatus.Running } state)
            return null;
        var definition = views.Definition(state);
        var today = views.Context(viewer, language).Today;
        foreach (var item in state.WorkItems.Values.Where(item => IsViewersTask(item) && IsNew(item)))
        {
            var key = new WorkItemKey(id, item.Id);
            if (
                await WorkItemAsync(viewer, key, language) is { Mine: true, Obstacles: [] } next
                && !HasFutureDate(next)
            )
                return key;
        }
        return null;

        bool IsViewersTask(WorkItem item) =>
            item.Assignees.Any(assignee => assignee.Person == viewer.Person)
            && (definition.Step(item.Step).Campaign is null || item.Part == SubCases.Launching);

        // do not go on to the same step again, or to a meeting that was just convened: both wait for something else
        // first
        bool IsNew(WorkItem item) =>
            item.Step != done.Step.Id || item.Part != done.Sheet?.Part?.Id && !definition.Step(item.Step).IsMeeting;

        bool HasFutureDate(WorkItemView next) =>
            next.Form.Fields.Any(field =>
                field.Id == next.EventDate && field.Value is { } day && Value.From(day).Day > today
            );
    }

    /// <summary>In a demo, fills the rest of a started form with examples. Null if there are none for the viewer.</summary>
    public async Task<JsonElement?> FillByExampleAsync(Viewer viewer, WorkItemKey key, CompleteRequest request)
    {
        if (!demo.On || await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } found)
            return null;
        var context = views.Context(viewer, Language.Vietnamese);
        var by = Actors.For(viewer, found.State, found.Item, context);
        var form = await dryRuns.FillByExampleAsync(found.State, CompleteRequests.ToCommand(key, request, by));
        var fields = views.Definition(found.State).Step(found.Item.Step).Fields;
        form = exampleWords?.Reword(form, fields, found.State) ?? form;
        return await quota.FitExamplesAsync(form, found.State, found.Item, by, context);
    }

    /// <summary>Returns only the cases that the viewer may see.</summary>
    public async Task<IReadOnlyList<CaseReference>> VisibleCasesAsync(
        Viewer viewer,
        IReadOnlyCollection<CaseId> ids,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var states = await cases.StatesAsync(viewer.ForReads(), ids);
        return
        [
            .. ids.Where(states.ContainsKey)
                .Select(id => CaseViews.Reference(states[id], views.Definition(states[id]), context)),
        ];
    }

    /// <summary>Says for whom a sub-case is done. It uses only what the sub-case was given.</summary>
    private static string? AskedBy(CaseState @case, ViewContext context)
    {
        if (@case.CampaignAt(@case.Organisation, context.Organisations, context.Today) is not { } parent)
            return null;
        if (parent.Given is { } given && given.TryGetValue(Consultation.AskedBy, out var asker))
            return context.Say($"Nơi gửi: {asker}.", $"Sent by {asker}.");
        return context.Say($"Thuộc đợt: {parent.Name}.", $"Part of: {parent.Name}.");
    }

    /// <summary>
    /// Adds the names of the members in the form to the context. For ids that the viewer typed, it adds only names that the viewer could
    /// look up anyway.
    /// </summary>
    private async Task<ViewContext> WithMemberNamesAsync(
        Viewer viewer,
        ImmutableArray<Field> fields,
        JsonElement? given,
        JsonElement? typed,
        ViewContext context
    )
    {
        var inGiven = given is { } shown ? FormMembers.WithoutKnownName([(fields, shown)], context) : [];
        var chosen = typed is { } data
            ? FormMembers.WithoutKnownName([(fields, data)], context).Except(inGiven).ToArray()
            : [];
        if (inGiven.Count == 0 && chosen.Length == 0)
            return context;
        return context with
        {
            Members = (await members.NamesAsync(inGiven))
                .Concat(await members.NamesAsync(viewer.ForReads(), chosen))
                .ToDictionary(),
        };
    }

    /// <summary>Reads the viewer's open rows of a shared sheet together.</summary>
    /// <param name="only">reads only these rows; null: all rows</param>
    public async Task<IReadOnlyList<WorkItemView>> OnSheetAsync(
        Viewer viewer,
        SheetKey sheet,
        Language language,
        IReadOnlySet<WorkItemKey>? only = null
    )
    {
        var rows = await sheets.ReadAsync(
            viewer.ForReads(),
            sheet,
            only is null ? null : (@case, item) => only.Contains(new(@case, item))
        );
        var context = await views.ContextAsync(viewer, language, rows.Select(row => row.State));
        var found = rows.Select(row => new LoadedRow(
                row,
                views.Definition(row.State),
                Actors.For(viewer, row.State, row.Item, context)
            ))
            .ToArray();
        // among rows with the same questions, only the first one gets a full form
        HashSet<LoadedRow> briefRows =
            rows.Count <= LongListThreshold
                ? []
                :
                [
                    .. found
                        .Where(row => row is { Work.Draft: null, Step: { Together.List: true, Dossier.IsEmpty: true } })
                        .GroupBy(row => row.FormKey)
                        .SelectMany(alike => alike.Skip(1)),
                ];
        LoadedRow[] fullRows = [.. found.Where(row => !briefRows.Contains(row))];
        var items = await FullViewsAsync(fullRows, isLongList: rows.Count > LongListThreshold, context);
        if (briefRows.Count == 0)
            return items;
        var firstViewByForm = fullRows
            .Zip(items)
            .Where(pair => pair.First.Work.Draft is null)
            .GroupBy(pair => pair.First.FormKey)
            .ToDictionary(alike => alike.Key, alike => alike.First().Second);
        LoadedRow[] others = [.. briefRows];
        var shown = await dryRuns.OfferLinesAsync([
            .. others.Select(row => new SheetDryRun(row.Work.State, row.Work.Item, row.By)),
        ]);
        foreach (var (row, line) in others.Zip(shown))
            items.Add(
                WorkItemViews.FromFirstRow(
                    firstViewByForm[row.FormKey],
                    row.Work.State,
                    row.Work.Item,
                    row.Definition,
                    line,
                    context
                )
            );
        return items;
    }

    private async Task<List<WorkItemView>> FullViewsAsync(LoadedRow[] rows, bool isLongList, ViewContext context)
    {
        var drafts = rows.Select(row => row.Work.Draft is { } stored ? FormDraft.Read(stored) : null).ToArray();
        HashSet<LoadedRow> similar = !isLongList
            ? []
            : [.. rows.GroupBy(row => row.FormKey).SelectMany(alike => alike.Skip(1))];
        var offers = await dryRuns.OfferManyAsync(
            [
                .. rows.Zip(drafts, (row, draft) =>
                    new SheetDryRun(row.Work.State, row.Work.Item, row.By, draft?.Data, similar.Contains(row))
                ),
            ],
            withExamples: demo.On
        );
        var marked = await namesakes.MarkAsync([.. offers], context);
        var secretStepsByVersion = rows.DistinctBy(row => row.Definition.VersionId)
            .ToDictionary(row => row.Definition.VersionId, row => row.Definition.SecretSteps());
        var votes = rows.Zip(marked, (row, offer) =>
                BaseChangeNotes.OpenVote.Find(row.Work.State, row.Work.Item, row.Definition, offer)
            )
            .ToArray();
        var baseChanges = await BaseChangeNotes.LoadAsync(members, votes, context);
        WorkItemView BuildView(LoadedRow row, int index) =>
            WorkItemViews.Build(
                row.Work.State,
                row.Work.Item,
                row.Definition,
                marked[index],
                drafts[index],
                demo.On,
                secretStepsByVersion[row.Definition.VersionId].Except([row.Step.Id]),
                context
            ) with
            {
                BaseChanged = baseChanges.NoteFor(votes[index]),
            };
        var items = (
            similar.Count == 0 ? rows.Select(BuildView) : rows.AsParallel().AsOrdered().Select(BuildView)
        ).ToList();
        if (similar.Count > 0)
        {
            var fullViewByForm = rows.Zip(items)
                .Where(pair => !similar.Contains(pair.First))
                .ToDictionary(pair => pair.First.FormKey, pair => pair.Second);
            items =
            [
                .. rows.Zip(items, (row, item) =>
                    similar.Contains(row) ? WorkItemViews.WithChoicesOf(fullViewByForm[row.FormKey], item) : item
                ),
            ];
        }
        return items;
    }

    /// <summary>Returns the warnings for the typed rows of a shared sheet. Rows without warnings are left out.</summary>
    /// <param name="typed">the form's values for each row</param>
    public async Task<Dictionary<WorkItemKey, IReadOnlyList<string>>> WarningsAsync(
        Viewer viewer,
        SheetKey sheet,
        IReadOnlyDictionary<WorkItemKey, JsonElement?> typed,
        Language language
    )
    {
        if (typed.Count == 0)
            return [];
        var (rows, context) = await PrepareDryRunsAsync(viewer, sheet, typed, language);
        var lines = await dryRuns.OfferLinesAsync(rows);
        return rows.Zip(lines)
            .Where(pair => pair.Second.Warnings.Length > 0)
            .ToDictionary(
                pair => new WorkItemKey(pair.First.Case.Id, pair.First.Item.Id),
                pair => (IReadOnlyList<string>)[.. pair.Second.Warnings.Select(context.Say)]
            );
    }

    /// <summary>
    /// Returns the results of the typed rows whose second person has no account. Nobody else reviews them before they take effect.
    /// </summary>
    /// <param name="typed">the form's values for each row</param>
    public async Task<Dictionary<WorkItemKey, string>> UnreviewedCountsAsync(
        Viewer viewer,
        SheetKey sheet,
        IReadOnlyDictionary<WorkItemKey, JsonElement?> typed,
        Language language
    )
    {
        if (typed.Count == 0)
            return [];
        var (rows, context) = await PrepareDryRunsAsync(viewer, sheet, typed, language);
        var offers = await dryRuns.OfferManyAsync(rows, withExamples: false);
        return rows.Zip(offers, (row, offer) => (Key: new WorkItemKey(row.Case.Id, row.Item.Id), Offer: offer))
            .Where(row => row.Offer.Sheet?.Result is not null && !row.Offer.NotAsked.Contains(PaperConfirmation.Id))
            .ToDictionary(row => row.Key, row => context.Say(row.Offer.Sheet!.Result!));
    }

    /// <summary>
    /// Computes the scores of the typed rows, by row and field. The grades that the points allow depend on the row's other values.
    /// </summary>
    /// <param name="typed">the form's values for each row</param>
    public async Task<Dictionary<WorkItemKey, Dictionary<string, ScoresView>>> ScoresAsync(
        Viewer viewer,
        SheetKey sheet,
        IReadOnlyDictionary<WorkItemKey, JsonElement?> typed,
        Language language
    )
    {
        if (typed.Count == 0)
            return [];
        var (rows, context) = await PrepareDryRunsAsync(viewer, sheet, typed, language);
        var offers = await dryRuns.OfferManyAsync(rows, withExamples: false);
        return rows.Zip(offers)
            .ToDictionary(
                pair => new WorkItemKey(pair.First.Case.Id, pair.First.Item.Id),
                pair =>
                    pair.Second.Scores.ToDictionary(
                        field => field.Key,
                        field => ScoreAndBallotFields.Scores(field.Value, context)
                    )
            );
    }

    /// <summary>Returns a dry run with the typed values for each typed row.</summary>
    private async Task<(SheetDryRun[] Rows, ViewContext Context)> PrepareDryRunsAsync(
        Viewer viewer,
        SheetKey sheet,
        IReadOnlyDictionary<WorkItemKey, JsonElement?> typed,
        Language language
    )
    {
        var rows = (await sheets.ReadAsync(viewer.ForReads(), sheet))
            .Where(row => typed.ContainsKey(new(row.State.Id, row.Item.Id)))
            .ToArray();
        var context = await views.ContextAsync(viewer, language, rows.Select(row => row.State));
        var runs =
            from row in rows
            let actor = Actors.For(viewer, row.State, row.Item, context)
            let values = typed[new(row.State.Id, row.Item.Id)]
            select new SheetDryRun(row.State, row.Item, actor, values, SharesExamples: true);
        return ([.. runs], context);
    }

    private sealed class LoadedRow(SheetWork work, Definition definition, Actor by)
    {
        public SheetWork Work => work;
        public Definition Definition => definition;
        public Actor By => by;
        public HumanStep Step { get; } = definition.Step(work.Item.Step);

        /// <summary>Rows with the same value have the same questions.</summary>
        public (string Version, string Step, bool Confirms) FormKey =>
            (definition.VersionId, Step.Id, work.Item.Pending is not null);
    }

    /// <summary>Returns a task that is no longer open, as far as the viewer may see the case.</summary>
    private async Task<WorkItemView?> FinishedTaskAsync(Viewer viewer, WorkItemKey key, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), key.Case) is not { } found)
            return null;
        var events = found.Entries.SelectMany(entry => entry.Events).ToArray();
        if (events.OfType<WorkItemOpened>().FirstOrDefault(opened => opened.Item.Id == key.Item) is not { } opened)
            return null;
        var done = events.OfType<WorkItemCompleted>().Any(completed => completed.WorkItem == key.Item);
        return WorkItemViews.BuildFinished(
            found.State,
            opened.Item,
            done,
            found.Definition,
            await views.ContextAsync(viewer, language, found.State)
        );
    }
}
