using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>What a list of cases is narrowed to.</summary>
/// <param name="State">running, suspended, finished or withdrawn; or one of <see cref="ClosingReasons"/></param>
/// <param name="InTrouble">only cases in which a step has failed</param>
public sealed record CaseQuery(
    string? Procedure = null,
    int? Organisation = null,
    string? State = null,
    string? Q = null,
    string? Cursor = null,
    int Size = 50,
    bool InTrouble = false,
    int? Subject = null
)
{
    /// <summary>Opened on this day or later.</summary>
    public DateOnly? From { get; init; }

    /// <summary>Opened on this day or earlier.</summary>
    public DateOnly? To { get; init; }
}

/// <summary>What a list of deadlines is narrowed to. <c>State</c>: late, open, or near for statutory deadlines that end soon.</summary>
public sealed record DeadlineQuery(int? Organisation = null, string? State = null, string? Cursor = null, int Size = 50)
{
    /// <summary>Lists only the deadlines of the organisation's own cases, not of the organisations below it.</summary>
    public bool Itself { get; init; }
}

/// <summary>An accepted action as the API lists it: the raw history.</summary>
public sealed record CaseEntryView(
    int Number,
    DateTimeOffset At,
    DateOnly On,
    string By,
    string? Role,
    int? Organisation,
    IReadOnlyList<HistoryLineView> Sentences,
    JsonElement Events
);

/// <summary>Reads cases for one viewer. Storage checks access on every read, and this class turns the results into views.</summary>
[Singleton]
public sealed class CaseQueries(
    CaseStore cases,
    DeadlineStore deadlines,
    ViewContexts views,
    DefinitionStore definitions,
    MemberStore members,
    DeliveryStore deliveries,
    AvailableActions availableActions
)
{
    public async Task<CaseView?> CaseAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = await views.ContextAsync(viewer, language, found.State);
        var view = CaseViews.Build(found, context with { Members = ActorNamesOf(found) });
        view = view with { May = await availableActions.NarrowAsync(view.May, found, context) };
        return view.Votes.Count == 0
            ? view
            : view with
            {
                Votes = await MarkChangedBasesAsync(view.Votes, found.State),
            };
    }

    /// <summary>Returns the names of everybody who has acted in the case. A mentor holds no post, so is not in the directory.</summary>
    private static Dictionary<PersonId, string> ActorNamesOf(FoundCase found) =>
        found
            .Entries.Where(entry => entry.Person is not null)
            .DistinctBy(entry => entry.Person)
            .ToDictionary(
                entry => entry.Person!.Value,
                entry => entry.Person == found.State.Subject.Person ? found.State.Subject.Name : entry.PersonName
            );

    /// <summary>Marks each vote of a cell whose base has changed in the register since the vote.</summary>
    private async Task<IReadOnlyList<VoteResultView>> MarkChangedBasesAsync(
        IReadOnlyList<VoteResultView> votes,
        CaseState @case
    )
    {
        var compared = votes.ToArray();
        foreach (var (index, vote) in votes.Index())
        {
            if (vote.Lapsed)
                continue;
            var recorded = @case.Visits.GetValueOrDefault(vote.Step)?.Vote;
            if (recorded is not { Body: VotingBody.CellMeeting, Organisation: { } cell })
                continue;
            var excluded = recorded.Excluded.Select(voter => voter.Person);
            var changed = await members.HasBaseChangedAsync(cell, vote.On, recorded.Counted, [.. excluded]);
            compared[index] = vote with { BaseChanged = changed };
        }
        return compared;
    }

    public async Task<HistoryView?> HistoryAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        return History.Build(
            found.Entries,
            found.Definition,
            found.FindVersion,
            await WithMemberNamesAsync(found, views.Context(viewer, language)),
            await deliveries.OfCaseAsync(id)
        );
    }

    /// <summary>Adds to the context the names of members who appear in the history and hold no post.</summary>
    private async Task<ViewContext> WithMemberNamesAsync(FoundCase found, ViewContext context)
    {
        var events = found.Entries.SelectMany(entry => entry.Events).ToArray();
        var changed = events
            .OfType<RegisterChanged>()
            .SelectMany(change => change.Effects)
            .SelectMany(RegisterSentences.PeopleIn);
        var corrected = events
            .OfType<StepCorrected>()
            .SelectMany(correction => FormChanges.UnnamedMembers(correction, found.Definition, context));
        var unnamed = changed.Where(person => context.Organisations.NameOf(person) is null).Union(corrected).ToArray();
        return unnamed.Length == 0 ? context : context with { Members = await members.NamesAsync(unnamed) };
    }

    public async Task<Page<CaseEntryView>?> EventsAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = await WithMemberNamesAsync(found, views.Context(viewer, language));
        var sentences = new HistorySentences(
            found.Definition,
            found.FindVersion,
            context,
            await deliveries.OfCaseAsync(id)
        );
        return new Page<CaseEntryView>([.. found.Entries.Select(ViewOf)], null);

        CaseEntryView ViewOf(CaseEntry entry, int index)
        {
            var visible = entry.Events.Select(@event =>
                PrivateFields.Visible(@event, found.Definition, viewer.Person, found.State)
            );
            return new CaseEntryView(
                Number: index + 1,
                At: entry.At.InVietnam,
                On: entry.On,
                By: entry.PersonName,
                Role: entry.Role,
                Organisation: entry.Organisation?.Value,
                Sentences: [.. sentences.Describe(entry)],
                Events: JsonSerializer.SerializeToElement(visible.ToImmutableArray(), CaseJson.Options)
            );
        }
    }

    public async Task<Page<CaseRowView>> ListAsync(Viewer viewer, CaseQuery query, Language language)
    {
        var context = views.Context(viewer, language);
        QueryValues.Procedure(query.Procedure, views.Definitions);
        QueryValues.Organisation("organisation", query.Organisation, context.Organisations);
        var page = await cases.ListAsync(viewer.ForReads(), FilterOf(query));
        return new Page<CaseRowView>([.. page.Items.Select(row => Row(row, context))], page.Next);
    }

    /// <summary>
    /// As <see cref="ListAsync"/>, with one row for each cell's rating. One rating is never split across two pages.
    /// </summary>
    public async Task<Page<CaseRowView>> ListByRatingAsync(Viewer viewer, CaseQuery query, Language language)
    {
        var page = await ListAsync(viewer, query, language);
        while (page.Next is not null && RatingOf(page.Items[^1]) is { } rating)
        {
            var following = query with { Cursor = page.Next };
            var next = await ListAsync(viewer, following, language);
            var missing = next.Items.TakeWhile(row => RatingOf(row) == rating).Count();
            if (missing == 0)
                break;
            var rest = await ListAsync(viewer, following with { Size = missing }, language);
            page = new([.. page.Items, .. rest.Items], rest.Next);
        }
        var rows = page
            .Items.GroupBy(row => RatingOf(row) ?? row.Id)
            .Select(members =>
                members.Count() == 1 ? members.Single() : CellRatings.CombineRows([.. members], language)
            );
        return new([.. rows], page.Next);

        string? RatingOf(CaseRowView row) =>
            IsRating(row.Procedure.Id) ? $"{row.Procedure.Id} {row.Organisation.Id} {row.OpenedOn:yyyy-MM}" : null;
    }

    /// <summary>Whether a procedure is the rating of a cell's members.</summary>
    public bool IsRating(string procedure) =>
        views.Definitions.Latest(procedure) is { } definition && CellRatings.IsCellRating(definition);

    public async Task<Page<DeadlineRowView>> DeadlinesAsync(Viewer viewer, DeadlineQuery query, Language language)
    {
        QueryValues.Organisation("organisation", query.Organisation, views.Context(viewer, language).Organisations);
        var page = await deadlines.ListAsync(viewer.ForReads(), FilterOf(query));
        var states = await cases.StatesAsync(viewer.ForReads(), [.. page.Items.Select(row => row.Case).Distinct()]);
        var context = await views.ContextAsync(viewer, language, states.Values);
        return new Page<DeadlineRowView>(
            [.. page.Items.Select(row => Row(row, states, context)).OfType<DeadlineRowView>()],
            page.Next
        );
    }

    private DeadlineRowView? Row(
        DeadlineListRow row,
        IReadOnlyDictionary<CaseId, CaseState> states,
        ViewContext context
    )
    {
        if (!states.TryGetValue(row.Case, out var @case))
            return null;
        if (!@case.Deadlines.TryGetValue(row.Deadline, out var deadline) || deadline.Reminder is not null)
            return null;
        var definition = views.Definition(@case);
        // a deadline over several steps is shown with the assignees of the case's current work
        var item = deadline.WorkItem is { } id
            ? @case.WorkItems.GetValueOrDefault(id)
            : @case.WorkItems.Values.FirstOrDefault();
        return new DeadlineRowView(
            Case: CaseViews.Reference(@case, definition, context),
            Deadline: DeadlineViews.Build(deadline, @case, definition, context),
            Step: item is null ? null : CaseLabels.Step(item.Step, definition, context),
            WorkItem: deadline.WorkItem is null || item is null ? null : new WorkItemKey(@case.Id, item.Id).ToString(),
            Assignees: item is null ? [] : [.. item.Assignees.Select(context.Assignee)]
        );
    }

    internal CaseRowView Row(CaseListRow row, ViewContext context)
    {
        var definition = definitions.Get(row.Procedure, row.DefinitionVersion);
        var procedureName = context.Say(definition.Name);
        var name = context.CaseName(row.SubjectName, row.Organisation, row.SubjectPerson);
        return new CaseRowView(
            Id: row.Id.ToString(),
            Number: row.Number,
            Title: $"{procedureName} · {name}",
            Procedure: new ProcedureReference(definition.Id, definition.Version, procedureName),
            Organisation: context.Organisation(row.Organisation),
            Subject: new SubjectView(definition.SubjectKind, row.SubjectPerson?.Value, name),
            State: CaseLabels.Id(row.Status),
            StateWords: CaseLabels.State(row.Status, context),
            Outcome: row.Outcome is { } result ? context.Say(NameOfResult(result, definition)) : null,
            Waits: NameOfWaitingStep(row, definition, context),
            Deadline: row.Waits is { IsSecret: false } open
                ? DeadlineViews.FindForRow(open.Due, open.Statutory, open.Step, row.Organisation, definition, context)
                : null,
            OpenedOn: row.OpenedAt.Day,
            Faults: row.Faults
        )
        {
            BindingDeadline = BindingDeadlines.FindForRow(row.Waits?.Binding, row.Organisation, definition, context),
        };
    }

    internal static Text NameOfResult(string result, Definition definition)
    {
        var end = definition.Nodes.Values.OfType<FinishNode>().FirstOrDefault(node => node.Result == result);
        return end?.Label ?? PeriodEnds.NameOf(result) ?? new Text(result);
    }

    /// <summary>A list shows a restricted step by its neutral name.</summary>
    private static string? NameOfWaitingStep(CaseListRow row, Definition definition, ViewContext context)
    {
        if (row.Waits is not { } waits)
            return null;
        if (waits.IsSecret && definition.Nodes.GetValueOrDefault(waits.Step) is HumanStep secret)
            return context.Say(secret.NeutralName);
        return CaseLabels.Step(waits.Step, definition, context).Name;
    }

    private static DeadlineFilter FilterOf(DeadlineQuery query) =>
        new(
            Organisation: query.Organisation is { } id ? new OrganisationId(id) : null,
            Late: QueryValues.OneOf("state", query.State, "late", "open", "near") switch
            {
                "late" => true,
                "open" => false,
                _ => null,
            },
            Cursor: query.Cursor,
            Size: query.Size
        )
        {
            Itself = query.Itself,
            IsNear = query.State == "near",
        };

    internal static CaseFilter FilterOf(CaseQuery query) =>
        new(
            Procedure: query.Procedure,
            Organisation: query.Organisation is { } id ? new OrganisationId(id) : null,
            Status: ParseStatus(query.State),
            Query: query.Q,
            Cursor: query.Cursor,
            Size: query.Size,
            InTrouble: query.InTrouble,
            Subject: query.Subject is { } about ? new PersonId(about) : null
        )
        {
            From = query.From,
            To = query.To,
            Outcome = ClosingReasons.NameOf(query.State) is null ? null : query.State,
        };

    internal static CaseStatus? ParseStatus(string? state) =>
        QueryValues.OneOf(
            "state",
            state,
            ["running", "suspended", "finished", "withdrawn", .. ClosingReasons.All]
        ) switch
        {
            "running" => CaseStatus.Running,
            "suspended" => CaseStatus.Suspended,
            "finished" => CaseStatus.Finished,
            "withdrawn" => CaseStatus.Withdrawn,
            ClosingReasons.DoneOnPaper or ClosingReasons.Lapsed or ClosingReasons.OpenedByMistake =>
                CaseStatus.Withdrawn,
            _ => null,
        };

    /// <summary>Checks that the hashes of the case's entries still form a chain. Null if the viewer may not see the case.</summary>
    public Task<ChainReport?> VerifyAsync(Viewer viewer, CaseId id) => cases.VerifyChainAsync(viewer.ForReads(), id);
}
