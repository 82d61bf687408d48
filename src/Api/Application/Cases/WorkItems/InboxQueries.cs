using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>Reads the inbox of one viewer.</summary>
[Singleton]
public sealed class InboxQueries(InboxStore inbox, ViewContexts views, DefinitionStore definitions)
{
    public const string Mine = "mine",
        Queue = "queue",
        Waiting = "waiting",
        Returned = "returned",
        Done = "done";

    /// <summary>Returns one tab with the counts of all tabs. Without a box, it is "mine".</summary>
    /// <param name="withAssignees">whether the rows include their assignees</param>
    public async Task<InboxView> InboxAsync(
        Viewer viewer,
        InboxQuery query,
        Language language,
        bool withAssignees = true
    )
    {
        var context = views.Context(viewer, language);
        InboxArrangement.Check(query, context);
        var (id, box) = QueryValues.OneOf("box", query.Box, Mine, Queue, Waiting, Returned, Done) switch
        {
            Queue => (Queue, InboxBox.Queue),
            Waiting => (Waiting, InboxBox.Waiting),
            Returned => (Returned, InboxBox.Returned),
            Done => (Done, InboxBox.Done),
            _ => (Mine, InboxBox.Mine),
        };
        if (box == InboxBox.Done)
        {
            var done = await inbox.DoneAsync(viewer.ForReads(), query.Q, query.Cursor, query.Size);
            return new InboxView(
                id,
                Tabs(done.Counts, query, context),
                [.. done.Items.Select(row => Row(row, [], context))],
                done.Next
            )
            {
                Total = string.IsNullOrWhiteSpace(query.Q) ? done.Counts.Done : done.Items.Length,
            };
        }
        var open =
            box == InboxBox.Mine && query.WithQueue
                ? await inbox.MineAndQueueAsync(viewer.ForReads())
                : await inbox.ReadAsync(viewer.ForReads(), box);
        var shown = InboxArrangement.Build(
            open.Items,
            query,
            await CursorPositionAsync(viewer, query),
            DefinitionOf,
            context
        );
        var assignees = withAssignees
            ? await inbox.AssigneesAsync(shown.Rows.Select(row => (row.Case, row.WorkItem)))
            : Enumerable.Empty<InboxAssignee>().ToLookup(_ => default((CaseId, int)));
        return new InboxView(
            id,
            Tabs(open.Counts, query, context),
            [.. shown.Rows.Select(row => Row(row, [.. assignees[(row.Case, row.WorkItem)]], context))],
            shown.Next
        )
        {
            Total = shown.Total,
            Only = shown.Only,
            Groups = shown.Groups,
            Sheets = await SheetsAsync(shown.Sheets, context),
        };
    }

    /// <summary>
    /// Returns the agenda of a meeting: the viewer's open work on an organisation's shared sheet. Work that was put off to a later day
    /// appears only in the sheets.
    /// </summary>
    internal async Task<(
        IReadOnlyList<InboxSheetView> Sheets,
        IReadOnlyList<(WorkItemKey Key, SheetKey Sheet)> Work
    )> AgendaAsync(string sheet, OrganisationId organisation, ViewContext context)
    {
        var onAgenda = await inbox.OnSheetsAsync(context.Viewer.ForReads(), sheet, organisation);
        var sheets = onAgenda
            .GroupBy(row => row.Sheet!.Value)
            .Select(rows => rows.OrderBy(row => InboxPosition.From(row, null)).ToArray())
            .OrderBy(rows => InboxPosition.From(rows[0], null))
            .ToArray();
        var notPutOff = sheets.Where(rows => rows[0].Sheet!.Value.On is not { } day || day <= context.Today);
        var work = notPutOff
            .SelectMany(rows => rows)
            .Select(row => (new WorkItemKey(row.Case, row.WorkItem), row.Sheet!.Value));
        return (await SheetsAsync(sheets, context), [.. work]);
    }

    private async Task<IReadOnlyList<InboxSheetView>> SheetsAsync(
        IReadOnlyList<InboxEntry[]> sheets,
        ViewContext context
    )
    {
        var result = new List<InboxSheetView>(sheets.Count);
        var campaigns = await inbox.CampaignNamesAsync(
            sheets.Select(rows => rows[0].Sheet!.Value.Campaign).OfType<CaseId>()
        );
        foreach (var rows in sheets)
        {
            var sheet = SheetOf(rows, context) with
            {
                Campaign = rows[0].Sheet!.Value.Campaign is { } campaign ? campaigns.GetValueOrDefault(campaign) : null,
            };
            // a line that groups several sheets is named after their campaign
            result.Add(
                sheet.Campaign is { } name && rows.Any(row => row.Sheet != rows[0].Sheet)
                    ? sheet with
                    {
                        Name = name,
                        Campaign = null,
                    }
                    : sheet
            );
        }
        return result;
    }

    private InboxSheetView SheetOf(InboxEntry[] rows, ViewContext context)
    {
        var first = rows[0];
        var key = first.Sheet!.Value;
        var steps = rows.Select(row => CaseLabels.Step(row.Step, DefinitionOf(row), context).Name).Distinct();
        return new InboxSheetView(
            Key: key.ToString(),
            Name: string.Join(", ", steps),
            Organisation: context.Organisation(key.Organisation),
            Count: rows.DistinctBy(row => row.Case).Count(),
            Deadline: DeadlineOf(first, context),
            On: key.On
        )
        {
            BindingDeadline = BindingDeadlineOf(first, context),
            OfMeeting = definitions.Published.Any(definition =>
                definition.HumanSteps.Any(step => step.Agenda == key.Sheet)
            ),
        };
    }

    private async Task<InboxPosition?> CursorPositionAsync(Viewer viewer, InboxQuery query)
    {
        if (InboxPosition.Read(query.Cursor) is not { } position)
            return null;
        if (query.Sort != InboxPosition.ByName)
            return position;
        // a cursor appears in URLs, so it contains no name
        var name = await inbox.SubjectNameAsync(viewer.ForReads(), new CaseId(position.Case));
        return name is null ? null : position.WithName(name);
    }

    private static InboxTabView[] Tabs(InboxCounts counts, InboxQuery query, ViewContext context) =>
        [
            new(Mine, context.Say("Của tôi", "Mine"), counts.Mine + (query.WithQueue ? counts.Queue : 0)),
            new(Queue, context.Say("Hàng đợi của đơn vị", "Team queue"), counts.Queue),
            new(Waiting, context.Say("Chờ người khác", "Waiting for others"), counts.Waiting),
            new(Returned, context.Say("Bị trả lại", "Returned"), counts.Returned),
            new(Done, context.Say("Đã xong", "Done"), counts.Done),
        ];

    private InboxRowView Row(InboxEntry row, IReadOnlyList<InboxAssignee> assignees, ViewContext context)
    {
        var definition = DefinitionOf(row);
        var people = assignees.Select(assignee => ViewOf(assignee, context)).ToArray();
        return new InboxRowView(
            Id: new WorkItemKey(row.Case, row.WorkItem).ToString(),
            Version: row.Version,
            Case: CaseOf(row, definition, context),
            Step: CaseLabels.Step(row.Step, definition, context),
            Why: ReasonOf(row, assignees, context),
            State: StateOf(row),
            Assignees: people,
            Deadline: row.DoneAt is null ? DeadlineOf(row, context) : null,
            ClaimedBy: row.ClaimedBy is { } claimer
                ? people.FirstOrDefault(person => person.Person == claimer.Value)
                : null,
            Returned: row.Returned ? new ReturnedView(From: "", By: "", Reason: "", On: row.OpenedAt.Day) : null,
            OpenedOn: row.OpenedAt.Day,
            DoneOn: row.DoneAt?.Day,
            DraftOn: row.DraftAt?.Day
        )
        {
            BindingDeadline = BindingDeadlineOf(row, context),
            InPlace = row.How is not (null or Holder.AsHolder),
            WhyInBrief = row.Role is { } role ? AssignmentReasons.DescribeBriefly(role, row.How, context) : null,
            Part = CaseLabels.Part(row.Step, row.Part, definition, context),
        };
    }

    private Definition DefinitionOf(InboxEntry row) => definitions.Get(row.Procedure, row.DefinitionVersion);

    private DeadlineView? DeadlineOf(InboxEntry row, ViewContext context) =>
        DeadlineViews.FindForRow(row.Due, row.Statutory, row.Step, row.Organisation, DefinitionOf(row), context);

    private DeadlineView? BindingDeadlineOf(InboxEntry row, ViewContext context) =>
        row.IsSuspended
            ? BindingDeadlines.AsPaused(DeadlineOf(row, context), context)
            : BindingDeadlines.FindForRow(row.Binding, row.Organisation, DefinitionOf(row), context);

    private static AssigneeView ViewOf(InboxAssignee assignee, ViewContext context)
    {
        var organisation = context.OrganisationName(assignee.Organisation);
        return new AssigneeView(
            assignee.UserName,
            context.Names().GetName(assignee.Person, assignee.Name),
            context.Role(assignee.Role, assignee.Organisation),
            organisation,
            assignee.How,
            assignee.Person.Value
        );
    }

    private static CaseReference CaseOf(InboxEntry row, Definition definition, ViewContext context)
    {
        var procedureName = context.Say(definition.Name);
        var name = context.CaseName(row.SubjectName, row.Organisation, row.Subject);
        return new CaseReference(
            Id: row.Case.ToString(),
            Number: row.Number,
            Title: $"{procedureName} · {name}",
            Procedure: definition.Id,
            ProcedureName: procedureName,
            Subject: new SubjectView(definition.SubjectKind, null, name),
            Organisation: context.Organisation(row.Organisation)
        );
    }

    /// <summary>Why the row is in this inbox: the viewer's post, or the posts that it waits for.</summary>
    private static string ReasonOf(InboxEntry row, IReadOnlyList<InboxAssignee> assignees, ViewContext context)
    {
        if (row.Role is { } role)
            return AssignmentReasons.Describe(role, row.How ?? "", context);
        return row.DoneAt is null
            ? AssignmentReasons.DescribeWaitingFor(assignees.Select(assignee => assignee.Role), context)
            : "";
    }

    private static string StateOf(InboxEntry row) =>
        row switch
        {
            { DoneAt: not null } => "done",
            { ClaimedBy: not null } => "claimed",
            _ => "open",
        };
}
