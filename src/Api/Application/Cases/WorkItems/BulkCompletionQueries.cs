using System.Text.Json;
using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>
/// Steps of many cases on one sheet: either identical steps that somebody ticked, or steps whose workflows name the same shared sheet.
/// </summary>
/// <param name="Steps">the names of the steps</param>
/// <param name="Shared">fields typed once</param>
/// <param name="Own">fields that each row has for itself</param>
/// <param name="Outcomes">the outcomes for the whole sheet; the chosen one applies to every row that has no outcome of its own</param>
/// <param name="Trouble">why this step cannot be done in bulk; null if it can</param>
public sealed record BulkCompletionView(
    IReadOnlyList<string> Steps,
    IReadOnlyList<FieldView> Shared,
    IReadOnlyList<FieldView> Own,
    IReadOnlyList<OutcomeView> Outcomes,
    DraftChoice? Draft,
    IReadOnlyList<BulkCompletionRowView> Rows,
    string? Trouble
)
{
    /// <summary>The shared sheet that the workflow names; null if the work was ticked.</summary>
    public SheetKey? Sheet { get; init; }

    /// <summary>The name of the campaign that the sheet belongs to; null if it belongs to none.</summary>
    public string? Campaign { get; init; }

    /// <summary>The name of the whole sheet; null if it is named after its steps.</summary>
    public string? Name { get; init; }

    /// <summary>The organisation that the sheet belongs to; null if the work was ticked.</summary>
    public string? Organisation { get; init; }

    /// <summary>The sheets of the same sitting that have received work, including this one.</summary>
    public IReadOnlyList<SheetPartView> Parts { get; init; } = [];

    /// <summary>The rows, grouped into the lines that the user fills in.</summary>
    public IReadOnlyList<BulkLineView> Lines
    {
        get;
        init
        {
            field = value;
            lineByRow = null;
        }
    } = [.. Rows.Select(row => new BulkLineView([row]))];

    /// <summary>The viewer's sheets in this campaign, in the order of the work. Empty if there is only this one.</summary>
    [JsonIgnore]
    public IReadOnlyList<PlannedSheet> Plan { get; init; } = [];

    /// <summary>The rows from the top line down, each with its index in <see cref="Rows"/>. They are checked and written in this order.</summary>
    [JsonIgnore]
    public IEnumerable<(int Index, BulkCompletionRowView Item)> RowsInOrder
    {
        get
        {
            var indexes = Rows.Index().ToDictionary(row => row.Item.Key, row => row.Index);
            return Lines.SelectMany(line => line.Rows).Select(row => (indexes[row.Key], Rows[indexes[row.Key]]));
        }
    }

    /// <summary>The labels of the answers that can be given for all rows with one tap.</summary>
    public IReadOnlyList<string> Same =>
        [
            .. Lines
                .Where(line => line is { IsOpen: true, IsAlone: false })
                .SelectMany(line =>
                    (line.Item!.Together?.Same ?? []).Where(same =>
                        same.Set.EnumerateObject()
                            .Any(answer => HasInput(line, answer.Name) || line.LacksRows(answer.Name))
                    )
                )
                .Select(same => same.Label)
                .Distinct(),
        ];

    /// <summary>Names a line by its subject, and also by its step if the subject has another line.</summary>
    public string NameOf(BulkLineView line)
    {
        var item = line.Item!;
        var hasOther = Steps.Count > 1 && Lines.Any(other => other.Key != line.Key && other.Key.Case == line.Key.Case);
        return hasOther ? $"{item.Case.Subject.Name}: {item.Step.Name}" : item.Case.Subject.Name;
    }

    /// <summary>Whether the line has an input for the field. Repeats and files do not fit on a sheet.</summary>
    public bool HasInput(BulkLineView line, string field) =>
        Own.Any(own => own.Id == field) || line.More.Any(more => more.Id == field);

    private Dictionary<WorkItemKey, BulkLineView>? lineByRow;

    /// <summary>Returns the line that contains a row.</summary>
    public BulkLineView LineOf(BulkCompletionRowView row) =>
        (
            lineByRow ??= Lines
                .SelectMany(line => line.Rows.Select(ofLine => (ofLine.Key, line)))
                .ToDictionary(entry => entry.Key, entry => entry.line)
        )[row.Key];
}

/// <summary>A part of a sitting: one sheet of an organisation in a campaign.</summary>
/// <param name="All">the number of cases that reached this sheet</param>
/// <param name="Open">the number of cases that still wait on it</param>
public sealed record SheetPartView(string Key, string Name, int All, int Open);

/// <param name="Item">null if the viewer can no longer find the task</param>
/// <param name="DoneBy">who has done it; null while it is open</param>
public sealed record BulkCompletionRowView(WorkItemKey Key, WorkItemView? Item, PersonId? DoneBy)
{
    /// <summary>The name of the person who did the work.</summary>
    public string? DoneByName { get; init; }

    /// <summary>The day to which the row was put off. The row is then on the sheet of that day.</summary>
    public DateOnly? PutOff { get; init; }

    public bool IsOpen => PutOff is null && Item is { Mine: true, State: "open" or "claimed" or "confirm" };

    /// <summary>Papers of the dossier that still have to be checked.</summary>
    public IReadOnlyList<DossierLineView> Papers =>
        Item is null ? [] : [.. Item.Dossier.Where(line => line.State != "checked")];
}

/// <summary>One line of the sheet: a row, or several that are done at once.</summary>
public sealed record BulkLineView(IReadOnlyList<BulkCompletionRowView> Rows)
{
    /// <summary>The key that names the line's inputs.</summary>
    public WorkItemKey Key => Rows[0].Key;
    public bool IsOpen => Rows.Any(row => row.IsOpen);

    /// <summary>The task that the line shows. If it has several, the first open one.</summary>
    public WorkItemView? Item =>
        (Rows.FirstOrDefault(row => row.IsOpen) ?? Rows.FirstOrDefault(row => row.Item is not null))?.Item;

    /// <summary>The fields that open below the line.</summary>
    public IReadOnlyList<FieldView> More { get; init; } = [];

    /// <summary>The outcomes that the line may choose for itself. If empty, the sheet's outcome applies.</summary>
    public IReadOnlyList<OutcomeView> Outcomes { get; init; } = [];

    /// <summary>The default outcome when the line chooses none: the first outcome, unless the work is a decision.</summary>
    [JsonPropertyName("straight")]
    public OutcomeView? DefaultOutcome =>
        Item is { FindsOutcome: false, Decides: false } && Outcomes is [var first, ..] ? first : null;

    /// <summary>The work needs more input than fits on a sheet, so it is done on its own page.</summary>
    public bool IsAlone { get; init; }

    /// <summary>The work waits for something that is not on this sheet, so the line starts unticked.</summary>
    [JsonIgnore]
    public bool MustWait { get; init; }

    /// <summary>Whether the field is a list, which a sheet does not show, and one of its rows lacks a required value.</summary>
    public bool LacksRows(string id) =>
        Field(id)
            is {
                Type: FieldType.Repeat,
                Ballot: null,
                IsShortList: false,
                Value: { ValueKind: JsonValueKind.Array } rows
            } list
        && rows.EnumerateArray()
            .Any(row => list.Fields!.Any(column => column.Required && row.Property(column.Id) is null));

    public FieldView? Field(string id) => Item?.Form.Fields.FirstOrDefault(field => field.Id == id && field.Shown);
}

/// <summary>One of the steps among the ticked tasks, with its tasks.</summary>
public sealed record BulkStepView(string Name, IReadOnlyList<WorkItemKey> Items);

/// <summary>
/// Reads tasks as one sheet. If the workflow gives no layout, each field about the single case (a number, a name, a person) gets a
/// column. A date, a choice or a longer text applies to all rows. Votes, numbered papers and forms with rows then have their own sheets.
/// </summary>
[Singleton]
public sealed class BulkCompletionQueries(
    WorkItemQueries work,
    InboxStore inbox,
    SheetStore sheets,
    QuotaLists quotaLists,
    DefinitionStore definitions,
    ViewContexts views,
    Namesakes namesakes
)
{
    /// <summary>More columns than this do not fit side by side. Each case is then done on its own page.</summary>
    private const int MaxColumns = 4;

    public async Task<(IReadOnlyList<BulkStepView> Steps, BulkCompletionView? Sheet)> ReadAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        Language language
    )
    {
        var rows = await WithDistinctNamesAsync(await RowsAsync(viewer, items, language), viewer, language);
        if (
            rows.Where(row => row.Item is not null).Select(row => row.Item!.Together?.Key).Distinct().ToArray()
                is [{ } only]
            && SheetKey.Read(only) is { } sheet
        )
            return ([], SharedSheetLayout.Build(sheet, rows, language));
        var steps = rows.Where(row => row.Item is not null)
            .GroupBy(row => (row.Item!.Case.Procedure, row.Item.Step.Id))
            .Select(group => new BulkStepView(group.First().Item!.Step.Name, [.. group.Select(row => row.Key)]))
            .ToArray();
        return (steps, steps.Length == 1 ? DefaultLayout(rows, language) : null);
    }

    /// <summary>Reads a shared sheet of one organisation, with only the viewer's rows.</summary>
    /// <param name="items">the rows that were on the sheet when it was sent; if empty, the rows that wait now</param>
    public async Task<BulkCompletionView> ReadAsync(
        Viewer viewer,
        SheetKey sheet,
        IReadOnlyList<WorkItemKey> items,
        Language language
    )
    {
        var readingOpen = work.OnSheetAsync(viewer, sheet, language, only: items.Count > 0 ? items.ToHashSet() : null);
        var readingParts = ProgressAsync(viewer, sheet, language);
        var readingCampaign = inbox.CampaignNamesAsync(sheet.Campaign is { } campaign ? [campaign] : []);
        var open = (await readingOpen).ToDictionary(item => WorkItemKey.Parse(item.Id, null));
        var gone = await DepartedRowsAsync(viewer, [.. items.Where(key => !open.ContainsKey(key))], language);
        BulkCompletionRowView[] rows =
            items.Count > 0
                ? [.. items.Select(key => gone.GetValueOrDefault(key) ?? new(key, open[key], null))]
                :
                [
                    .. open.OrderBy(pair => NameOrder.GetKey(pair.Value.Case.Subject.Name), StringComparer.Ordinal)
                        .Select(pair => new BulkCompletionRowView(pair.Key, pair.Value, null)),
                ];
        var procedures = ProceduresOf(rows);
        return SharedSheetLayout.Build(sheet, await WithDistinctNamesAsync(rows, viewer, language), language) with
        {
            Parts =
            [
                .. (await readingParts).Select(part => new SheetPartView(
                    part.Sheet.ToString(),
                    SheetPlans.NameOf(part.Sheet.Sheet, [.. procedures, .. definitions.Published]).In(language),
                    part.All,
                    part.Open
                )),
            ],
            Plan = sheet.Campaign is null ? [] : SheetPlans.List(sheet, procedures, viewer, language),
            Campaign = rows.Length > 0 ? (await readingCampaign).Values.FirstOrDefault() : null,
            Organisation = views.Context(viewer, language).Organisations.LabelOf(sheet.Organisation).In(language),
            Name = NameOf(sheet, procedures)?.In(language),
        };
    }

    /// <summary>Adds a note to the name of each member who has a namesake in a row of another cell.</summary>
    private async Task<List<BulkCompletionRowView>> WithDistinctNamesAsync(
        IReadOnlyList<BulkCompletionRowView> rows,
        Viewer viewer,
        Language language
    )
    {
        var members =
            from row in rows
            let member = MemberOf(row)
            where member is not null
            select (member.Value, DistinctNames.NameIn(row.Item!.Case.Subject.Name));
        var names = await namesakes.AmongAsync(members, viewer, language);
        return names.HasNamesakes ? [.. rows.Select(Marked)] : [.. rows];

        BulkCompletionRowView Marked(BulkCompletionRowView row)
        {
            if (MemberOf(row) is not { } member)
                return row;
            var @case = row.Item!.Case;
            var subject = @case.Subject with { Name = names.InCaseName(member, @case.Subject.Name) };
            return row with { Item = row.Item with { Case = @case with { Subject = subject } } };
        }

        static PersonId? MemberOf(BulkCompletionRowView row) =>
            row.Item?.Case.Subject is { Kind: not Subject.OrganisationKind, Id: { } id } ? new PersonId(id) : null;
    }

    /// <summary>Procedures that share a sheet may name it differently, so only those of its rows count. Null if they disagree.</summary>
    private static Text? NameOf(SheetKey sheet, Definition[] procedures)
    {
        var names = procedures
            .SelectMany(definition => definition.HumanSteps)
            .Where(step => step.Together?.Sheet == sheet.Sheet)
            .Select(step => step.Together!.Name)
            .OfType<Text>()
            .Distinct()
            .ToList();
        return names is [var only] ? only : null;
    }

    /// <summary>
    /// Returns the parts of one sitting: the sheets of the same organisation in the campaign. Empty if the sheet belongs to no sitting.
    /// </summary>
    private async Task<IReadOnlyList<SheetProgress>> ProgressAsync(Viewer viewer, SheetKey sheet, Language language)
    {
        if (sheet is not { Campaign: { } campaign, On: null })
            return [];
        var context = views.Context(viewer, language);
        var names = definitions
            .Published.SelectMany(SheetPlans.StepsOnSheets)
            .Select(step => step.Together!.Sheet)
            .Distinct();
        var path = context.Organisations.PathAt(sheet.Organisation, context.Today);
        return await sheets.ProgressAsync(campaign, path, [.. names.Select(name => sheet with { Sheet = name })]);
    }

    /// <summary>Returns the procedures of the rows, the most frequent first.</summary>
    private Definition[] ProceduresOf(BulkCompletionRowView[] rows)
    {
        var counts = rows.CountBy(row => row.Item?.Case.Procedure ?? "").ToDictionary();
        return
        [
            .. definitions
                .Published.Where(definition => counts.ContainsKey(definition.Id))
                .OrderByDescending(definition => counts[definition.Id]),
        ];
    }

    /// <summary>Returns the next part of the sitting in which the viewer has open work; null if there is none.</summary>
    public async Task<SheetPartView?> NextPartAsync(Viewer viewer, BulkCompletionView sheet)
    {
        foreach (var part in sheet.Parts.Where(part => part.Open > 0))
            if (SheetKey.Read(part.Key) is { } key && await inbox.HasWorkOnSheetAsync(viewer.ForReads(), key))
                return part;
        return null;
    }

    /// <summary>Compares the rows of a shared sheet, and the other rows of their list, with the quota. Null if they have no quota.</summary>
    /// <param name="sheet">with what was typed in its fields</param>
    /// <param name="isDecided">whether a row is decided with the sheet</param>
    public async Task<SheetQuota?> QuotaAsync(
        Viewer viewer,
        BulkCompletionView sheet,
        Func<BulkCompletionRowView, bool> isDecided,
        Language language
    )
    {
        if (sheet.Sheet is not { } key)
            return null;
        var context = views.Context(viewer, language);
        OwnRow[] voted =
        [
            .. sheet
                .Rows.Where(row =>
                    row is { IsOpen: true, Item.Together.Quota: not null }
                    && row.Item.Form.Fields.Any(field => field.Ballot is not null)
                )
                .Select(row => new OwnRow(
                    row.Key,
                    row.Item!.Version,
                    row.Item.Step.Id,
                    row.Item.Together!.Quota!.Row.Ballot
                )),
        ];
        if (voted.Length == 0)
            return SheetQuota.From(sheet, isDecided, others: [], language);
        var others = await quotaLists.OtherRowsAsync(
            key,
            voted,
            Actors.FromViewer(viewer, key.Organisation, context),
            context
        );
        return SheetQuota.From(sheet, isDecided, [.. others.Values], language);
    }

    /// <summary>
    /// Reads the rows that have left the sheet since it was sent. Rows that are done or wait for a second person are read in one query. The
    /// others need more detail and are read one by one.
    /// </summary>
    private async Task<Dictionary<WorkItemKey, BulkCompletionRowView>> DepartedRowsAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var gone = new Dictionary<WorkItemKey, BulkCompletionRowView>(items.Count);
        var former = await sheets.FormerRowsAsync(viewer.ForReads(), [.. items.Select(key => (key.Case, key.Item))]);
        foreach (var (state, item, isDone, by) in former)
        {
            if (isDone is null && item.Pending is null)
                continue;
            var key = new WorkItemKey(state.Id, item.Id);
            var view = WorkItemViews.BuildRemovedFromSheet(state, item, isDone, views.Definition(state), context);
            gone.Add(key, new(key, view, by) { DoneByName = by is { } person ? context.NameOf(person) : null });
        }
        foreach (var row in await RowsAsync(viewer, [.. items.Where(key => !gone.ContainsKey(key))], language))
            gone.Add(row.Key, row);
        return gone;
    }

    private async Task<List<BulkCompletionRowView>> RowsAsync(
        Viewer viewer,
        IReadOnlyList<WorkItemKey> items,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var rows = new List<BulkCompletionRowView>(items.Count);
        foreach (var key in items)
        {
            var item = await work.WorkItemAsync(viewer, key, language);
            var by = item is { State: "done" or "closed" } ? await inbox.DoneByAsync(key.Case, key.Item) : null;
            rows.Add(new(key, item, by) { DoneByName = by is { } person ? context.NameOf(person) : null });
        }
        return rows;
    }

    private static BulkCompletionView DefaultLayout(List<BulkCompletionRowView> rows, Language language)
    {
        var open = rows.Where(row => row.IsOpen).Select(row => row.Item!).ToArray();
        var first = open.FirstOrDefault() ?? rows.First(row => row.Item is not null).Item!;
        var fields = first
            .Form.Fields.Where(field =>
                field.Shown
                && !field.ReadOnly
                && open.All(item => item.Form.Fields.Any(same => same.Id == field.Id && same.Shown))
            )
            .ToArray();
        bool NeedsColumn(FieldView field) =>
            (field.IsNumeric || field.Type is FieldType.Text or FieldType.Member or FieldType.Organisation)
            && !IsSameInAllRows(field);
        bool IsSameInAllRows(FieldView field) =>
            open.Length > 1 && Values(field) is [not null, ..] values && values.Distinct().Count() == 1;
        string?[] Values(FieldView field) =>
            [.. open.Select(item => item.Form.Fields.First(same => same.Id == field.Id).Value?.GetRawText())];
        FieldView WithCommonValue(FieldView field) =>
            field with
            {
                Value = Values(field).OfType<string>().Distinct().ToArray() is [var only]
                    ? JsonElement.Parse(only)
                    : null,
            };

        FieldView[] usable = [.. fields.Where(field => field.Type is not (FieldType.Repeat or FieldType.File))];
        FieldView[] columnFields = [.. usable.Where(NeedsColumn)];
        // a final outcome is confirmed case by case, and a return needs its own reason, so neither is offered
        OutcomeView[] outcomes =
        [
            .. first.Outcomes.Where(outcome =>
                !outcome.Final
                && outcome.ReturnsTo.Count == 0
                && open.All(item => item.Outcomes.Any(same => same.Id == outcome.Id))
            ),
        ];
        var needsOwnPage =
            first.StandsAlone
            || first.Sheet?.Part is not null
            || columnFields.Length > MaxColumns
            || fields.Any(field => field.Required && field.Type is FieldType.Repeat or FieldType.File)
            || (first.Outcomes.Count > 0 && outcomes.Length == 0);
        var problem =
            needsOwnPage && open.Length > 0
                ? new Text(
                    "Bước này phải ghi riêng từng hồ sơ.",
                    "This step must be completed separately for each case."
                ).In(language)
                : null;
        return new(
            [first.Step.Name],
            [.. usable.Except(columnFields).Select(WithCommonValue)],
            columnFields,
            outcomes,
            open.Select(item => item.Draft).FirstOrDefault(draft => draft is not null),
            rows,
            problem
        );
    }
}
