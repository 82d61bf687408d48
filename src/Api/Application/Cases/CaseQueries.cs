using System.Collections.Immutable;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases;

/// <summary>What a list of cases is narrowed to. <c>State</c>: running, suspended, finished or withdrawn. <c>InTrouble</c>: with a parked token.</summary>
public sealed record CaseQuery(string? Procedure = null, int? Organisation = null, string? State = null, string? Q = null, string? Cursor = null, int Size = 50, bool InTrouble = false, int? Subject = null);

/// <summary>What a list of deadlines is narrowed to. <c>State</c>: late or open.</summary>
public sealed record DeadlineQuery(int? Organisation = null, string? State = null, string? Cursor = null, int Size = 50)
{
    /// <summary>Only of the organisation's own cases, not of those below.</summary>
    public bool Itself { get; init; }
}

/// <summary>An accepted act as the API lists it: the raw history.</summary>
public sealed record CaseEntryView(int Number, DateTimeOffset At, DateOnly On, string By, string? Role, int? Organisation, IReadOnlyList<HistoryLineView> Sentences, System.Text.Json.JsonElement Events);

/// <summary>Reads cases for one viewer. Every read goes through storage's gate; this turns what came through into views.</summary>
public sealed class CaseQueries(CaseStore cases, DeadlineStore deadlines, Views views, DefinitionStore definitions, MemberStore members)
{
    public async Task<CaseView?> CaseAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found) return null;
        var view = CaseViews.Of(found, await views.ContextAsync(viewer, language, found.State));
        return view.Votes.Count == 0 ? view : view with { Votes = await ComparedAsync(view.Votes, found.State) };
    }

    /// <summary>The votes that cells stand by, looked at again with what the register has learnt since.</summary>
    private async Task<IReadOnlyList<VoteResultView>> ComparedAsync(IReadOnlyList<VoteResultView> votes, CaseState @case)
    {
        var compared = votes.ToArray();
        foreach (var (index, vote) in votes.Index().Where(one => !one.Item.Lapsed))
            if (@case.Visits.GetValueOrDefault(vote.Step)?.Vote is { Body: VotingBody.CellMeeting, Organisation: { } cell } found)
                compared[index] = vote with { BaseChanged = await members.HasBaseChangedAsync(cell, vote.On, found.Counted, [.. found.Excluded.Select(one => one.Person)]) };
        return compared;
    }

    public async Task<HistoryView?> HistoryAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found) return null;
        var context = views.Context(viewer, language);
        PersonId[] changed = [.. found.Entries.SelectMany(entry => entry.Events).OfType<RegisterChanged>().SelectMany(change => change.Effects).Select(effect => effect.Of).OfType<PersonId>().Where(person => context.Organisations.NameOf(person) is null).Distinct()];
        if (changed.Length > 0) context = context with { Members = await members.NamesAsync(changed) };
        return History.Of(found.Entries, found.Drawing, found.Drawings.Find, context);
    }

    public async Task<FlowchartView?> FlowchartAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found) return null;
        return Flowchart.Of(found.State, found.Entries, found.Drawing, views.Context(viewer, language));
    }

    public async Task<Page<CaseEntryView>?> EventsAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found) return null;
        var context = views.Context(viewer, language);
        var sentences = new HistorySentences(found.Drawing, found.Drawings.Find, context);
        return new Page<CaseEntryView>([.. found.Entries.Select((entry, at) => new CaseEntryView(at + 1, entry.At.InVietnam, entry.On, entry.PersonName, entry.Role, entry.Organisation?.Value,
            [.. sentences.Tell(entry)],
            System.Text.Json.JsonSerializer.SerializeToElement(entry.Events.Select(@event => PrivateFields.Told(@event, found.Drawing, viewer.Person, found.State)).ToImmutableArray(), CaseJson.Options)))], null);
    }

    public async Task<Page<CaseRowView>> ListAsync(Viewer viewer, CaseQuery query, Language language)
    {
        var page = await cases.ListAsync(viewer.ForReads(), FilterOf(query));
        var context = views.Context(viewer, language);
        return new Page<CaseRowView>([.. page.Items.Select(row => Row(row, context))], page.Next);
    }

    public async Task<Page<DeadlineRowView>> DeadlinesAsync(Viewer viewer, DeadlineQuery query, Language language)
    {
        var page = await deadlines.ListAsync(viewer.ForReads(), new DeadlineFilter(query.Organisation is { } at ? new OrganisationId(at) : null, query.State switch { "late" => true, "open" => false, _ => null }, query.Cursor, query.Size) { Itself = query.Itself });
        var states = await cases.StatesAsync(viewer.ForReads(), [.. page.Items.Select(row => row.Case).Distinct()]);
        var context = await views.ContextAsync(viewer, language, states.Values);
        return new Page<DeadlineRowView>([.. page.Items.Select(row => Row(row, states, context)).OfType<DeadlineRowView>()], page.Next);
    }

    private DeadlineRowView? Row(DeadlineListRow row, IReadOnlyDictionary<CaseId, CaseState> states, ViewContext context)
    {
        if (!states.TryGetValue(row.Case, out var @case) || !@case.Deadlines.TryGetValue(row.Deadline, out var deadline) || deadline.Reminder is not null) return null;
        var definition = views.Definition(@case);
        // a time that runs over several steps waits for whoever has the case now
        var item = deadline.WorkItem is { } id ? @case.WorkItems.GetValueOrDefault(id) : @case.WorkItems.Values.FirstOrDefault();
        return new DeadlineRowView(CaseViews.Reference(@case, definition, context), DeadlineViews.Of(deadline, @case, definition, context),
            item is null ? null : Words.Step(item.Step, definition, context), deadline.WorkItem is null || item is null ? null : new WorkItemKey(@case.Id, item.Id).ToString(),
            item is null ? [] : [.. item.Assignees.Select(context.Assignee)]);
    }

    internal CaseRowView Row(CaseListRow row, ViewContext context)
    {
        var definition = definitions.Get(row.Procedure, row.DefinitionVersion);
        var outcome = row.Outcome is { } result ? context.Say(definition.Nodes.Values.OfType<FinishNode>().FirstOrDefault(node => node.Result == result)?.Label ?? PeriodEnds.NameOf(result) ?? new Text(result)) : null;
        return new CaseRowView(row.Id.ToString(), row.Number, $"{context.Say(definition.Name)} · {row.SubjectName}", new ProcedureReference(definition.Id, definition.Version, context.Say(definition.Name)),
            context.Organisation(row.Organisation), new SubjectView(definition.SubjectKind, row.SubjectPerson?.Value, row.SubjectName), Words.Id(row.Status), Words.State(row.Status, context), outcome,
            row.Waits is not { } waits ? null : waits.IsSecret && definition.Nodes.GetValueOrDefault(waits.Step) is HumanStep secret ? context.Say(secret.NeutralName) : Words.Step(waits.Step, definition, context).Name,
            row.Waits is { IsSecret: false } open ? DeadlineViews.OfRow(open.Due, open.Statutory, open.Step, row.Organisation, definition, context) : null, row.OpenedAt.Day, row.Faults);
    }

    internal static CaseFilter FilterOf(CaseQuery query) =>
        new(query.Procedure, query.Organisation is { } at ? new OrganisationId(at) : null, Status(query.State), query.Q, query.Cursor, query.Size, query.InTrouble, query.Subject is { } about ? new PersonId(about) : null);

    internal static CaseStatus? Status(string? state) => state switch
    {
        "running" => CaseStatus.Running,
        "suspended" => CaseStatus.Suspended,
        "finished" => CaseStatus.Finished,
        "withdrawn" => CaseStatus.Withdrawn,
        _ => null,
    };

    /// <summary>Whether the hashes of the case's entries still form a chain; null when the viewer may not see the case.</summary>
    public async Task<bool?> IsChainWholeAsync(Viewer viewer, CaseId id) => (await cases.VerifyChainAsync(viewer.ForReads(), id))?.Whole;
}
