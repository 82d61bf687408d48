using Procedures.Api.Application.Access;
using Procedures.Api.Application.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.WorkItems;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>Reads the inbox of one viewer.</summary>
public sealed class InboxQueries(InboxStore inbox, Views views, DefinitionStore definitions)
{
    public const string Mine = "mine", Queue = "queue", Waiting = "waiting", Returned = "returned", Done = "done";

    /// <summary>One tab with the counts of all; an unknown box is "mine".</summary>
    /// <param name="people">whether the rows name who has them</param>
    public async Task<InboxView> InboxAsync(Viewer viewer, InboxQuery query, Language language, bool people = true)
    {
        var (id, box) = query.Box switch
        {
            Queue => (Queue, InboxBox.Queue),
            Waiting => (Waiting, InboxBox.Waiting),
            Returned => (Returned, InboxBox.Returned),
            Done => (Done, InboxBox.Done),
            _ => (Mine, InboxBox.Mine),
        };
        var context = views.Context(viewer, language);
        if (box == InboxBox.Done)
        {
            var done = await inbox.DoneAsync(viewer.ForReads(), query.Q, query.Cursor, query.Size);
            return new InboxView(id, Tabs(done.Counts, context), [.. done.Items.Select(row => Row(row, [], context))], done.Next) { Total = string.IsNullOrWhiteSpace(query.Q) ? done.Counts.Done : done.Items.Length };
        }
        var open = await inbox.ReadAsync(viewer.ForReads(), box);
        var shown = InboxArrangement.Of(open.Items, query, await AfterAsync(viewer, query), row => definitions.Get(row.Procedure, row.DefinitionVersion), context);
        var assignees = people ? await inbox.AssigneesAsync(shown.Rows.Select(row => (row.Case, row.WorkItem))) : Enumerable.Empty<InboxAssignee>().ToLookup(_ => default((CaseId, int)));
        return new InboxView(id, Tabs(open.Counts, context), [.. shown.Rows.Select(row => Row(row, [.. assignees[(row.Case, row.WorkItem)]], context))], shown.Next)
        {
            Total = shown.Total, Only = shown.Only, Groups = shown.Groups, Sheets = await SheetsAsync(shown.Sheets, context),
        };
    }

    /// <summary>The open work of an organisation on a shared sheet, as far as the viewer has it: what is on the agenda when it meets. What was put off to a later day is on the sheet alone.</summary>
    internal async Task<(IReadOnlyList<InboxSheetView> Sheets, IReadOnlyList<(WorkItemKey Key, SheetKey Sheet)> Work)> AgendaAsync(string sheet, OrganisationId organisation, ViewContext context)
    {
        var scope = context.Viewer.ForReads();
        var open = (await inbox.ReadAsync(scope, InboxBox.Mine)).Items.Concat((await inbox.ReadAsync(scope, InboxBox.Queue)).Items);
        InboxEntry[][] sheets = [.. open.Where(row => row.Sheet is { } on && on.Sheet == sheet && on.Organisation == organisation).GroupBy(row => row.Sheet!.Value).Select(rows => rows.OrderBy(row => InboxPlace.Of(row, null)).ToArray()).OrderBy(rows => InboxPlace.Of(rows[0], null))];
        return (await SheetsAsync(sheets, context), [.. sheets.Where(rows => rows[0].Sheet!.Value.On is not { } day || day <= context.Today).SelectMany(rows => rows).Select(row => (new WorkItemKey(row.Case, row.WorkItem), row.Sheet!.Value))]);
    }

    private async Task<IReadOnlyList<InboxSheetView>> SheetsAsync(IReadOnlyList<InboxEntry[]> sheets, ViewContext context)
    {
        var told = new List<InboxSheetView>(sheets.Count);
        var campaigns = await inbox.CampaignNamesAsync(sheets.Select(rows => rows[0].Sheet!.Value.Campaign).OfType<CaseId>());
        foreach (var rows in sheets)
        {
            var sheet = SheetOf(rows, context) with { Campaign = rows[0].Sheet!.Value.Campaign is { } campaign ? campaigns.GetValueOrDefault(campaign) : null };
            // several parts of one sitting are called by what they are for
            told.Add(sheet.Campaign is { } name && rows.Any(row => row.Sheet != rows[0].Sheet) ? sheet with { Name = name, Campaign = null } : sheet);
        }
        return told;
    }

    private InboxSheetView SheetOf(InboxEntry[] rows, ViewContext context)
    {
        var (key, first) = (rows[0].Sheet!.Value, rows[0]);
        var steps = rows.Select(row => Words.Step(row.Step, definitions.Get(row.Procedure, row.DefinitionVersion), context).Name).Distinct();
        return new(key.ToString(), string.Join(", ", steps), context.Organisation(key.Organisation), rows.DistinctBy(row => row.Case).Count(),
            DeadlineViews.OfRow(first.Due, first.Statutory, first.Step, first.Organisation, definitions.Get(first.Procedure, first.DefinitionVersion), context), key.On)
        {
            OfMeeting = definitions.Published.Any(drawn => drawn.Nodes.Values.OfType<HumanStep>().Any(step => step.Agenda == key.Sheet)),
        };
    }

    private async Task<InboxPlace?> AfterAsync(Viewer viewer, InboxQuery query) =>
        InboxPlace.Read(query.Cursor) is not { } place ? null
        : query.Sort != InboxPlace.ByName ? place
        : await inbox.SubjectNameAsync(viewer.ForReads(), new CaseId(place.Case)) is { } name ? place.Named(name) : null;

    private static InboxTabView[] Tabs(InboxCounts counts, ViewContext context) =>
    [
        new(Mine, context.Say("Của tôi", "Mine"), counts.Mine), new(Queue, context.Say("Hàng đợi của đơn vị", "My post's queue"), counts.Queue),
        new(Waiting, context.Say("Chờ người khác", "Waiting for others"), counts.Waiting), new(Returned, context.Say("Bị trả lại", "Returned"), counts.Returned),
        new(Done, context.Say("Đã xong", "Done"), counts.Done),
    ];

    private InboxRowView Row(InboxEntry row, IReadOnlyList<InboxAssignee> assignees, ViewContext context)
    {
        AssigneeView[] who = [.. assignees.Select(one => new AssigneeView(one.UserName, one.Name, context.Role(one.Role), context.Organisations.NameOf(one.Organisation, context.English), one.How, one.Person.Value))];
        var definition = definitions.Get(row.Procedure, row.DefinitionVersion);
        var reference = new CaseReference(row.Case.ToString(), row.Number, $"{context.Say(definition.Name)} · {row.SubjectName}", definition.Id, context.Say(definition.Name),
            new SubjectView(definition.SubjectKind, null, row.SubjectName), context.Organisation(row.Organisation));
        return new InboxRowView(
            new WorkItemKey(row.Case, row.WorkItem).ToString(), row.Version, reference, Words.Step(row.Step, definition, context),
            row.Role is { } role ? Why.Of(role, row.How ?? "", context) : row.DoneAt is null ? Why.Waiting(assignees.Select(one => one.Role), context) : "",
            row.DoneAt is not null ? "done" : row.ClaimedBy is null ? "open" : "claimed", who,
            row.DoneAt is null ? DeadlineViews.OfRow(row.Due, row.Statutory, row.Step, row.Organisation, definition, context) : null,
            row.ClaimedBy is { } claimer ? who.FirstOrDefault(one => one.Person == claimer.Value) : null, row.Returned ? new ReturnedView("", "", "", row.OpenedAt.Day) : null, row.OpenedAt.Day, row.DoneAt?.Day,
            row.DraftAt?.Day) { InPlace = row.How is not (null or Holder.AsHolder), Part = Words.Part(row.Step, row.Part, definition, context) };
    }
}
