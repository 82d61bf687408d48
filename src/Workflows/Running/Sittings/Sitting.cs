using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>A case whose meeting decides the votes of other cases.</summary>
public sealed record Sitting(CaseState Case, Meeting Step)
{
    public static readonly Refusal AgendaClosed = new(
        "agenda-closed",
        "Lúc này không thêm được hồ sơ vào chương trình của hội nghị.",
        "Items cannot be added to this agenda at the moment."
    );

    /// <summary>Returns the case as a sitting; null if its procedure has no such meeting.</summary>
    public static Sitting? Find(CaseState @case, Definition definition) =>
        definition.Nodes.Values.OfType<Meeting>().FirstOrDefault(step => step.IsSitting || step.TakesVotes)
            is { } meeting
            ? new(@case, meeting)
            : null;

    public ImmutableArray<AgendaItem> Items => Case.Agenda ?? [];

    /// <summary>The items that it has written into their cases. They stay if the meeting is reopened.</summary>
    public IEnumerable<AgendaItem> Voted =>
        from listed in Items.Index()
        where listed.Item.IsVoted
        select Step.TakesVotes ? listed.Item with { Place = listed.Item.PlaceAt(listed.Index) } : listed.Item;

    public int LastPlaceVoted => Voted.Max(item => item.Place) ?? 0;

    /// <summary>The work item in which the result is typed or confirmed; null: it is not due.</summary>
    public WorkItem? Holding =>
        Case.WorkItems.Values.FirstOrDefault(item => item.Step == Step.Id && item.Part == Meeting.Hold);

    public bool IsRecorded =>
        Holding is null && Case.Visits.GetValueOrDefault(Step.Id)?.Outcome is Meeting.Held or Meeting.NoMeeting;

    /// <summary>Its result is typed. A second person may still have to confirm it.</summary>
    public bool HasResults => IsRecorded || Holding?.Pending is { Outcome: null };

    /// <summary>The agenda was sent, and items may still be added to it.</summary>
    public bool TakesItems =>
        Step.IsSitting
        && !Case.IsClosed
        && !HasResults
        && Case.Visits.ContainsKey(Step.AgendaStep!)
        && Case.WorkItems.Values.All(item => item.Step != Step.AgendaStep);

    /// <summary>The last form that says when and where the body meets.</summary>
    public JsonElement Form =>
        Holding?.Pending is { Outcome: null } pending
            ? JsonElement.Parse(pending.Data)
            : Case.Written.GetValueOrDefault(Step.Id)?.Data ?? AgendaForm;

    public DateOnly? Day =>
        Value.GetValue(Form, MeetingFields.NewDate).Day
        ?? Value.GetValue(Form, MeetingFields.MeetingDate).Day
        ?? Value.GetValue(Form, MeetingFields.PlannedOn).Day;

    internal JsonElement AgendaForm => Case.Visits.GetValueOrDefault(Step.AgendaStep ?? "")?.Data ?? CaseJson.Empty;

    public SittingLink LinkOf(int index) => new(Case.Id, Case.Number, Items[index].PlaceAt(index));

    /// <summary>Returns the meeting of a count that waits for its second person; null for any other work.</summary>
    public static SittingLink? UnconfirmedAt(WorkItem work) =>
        work.Pending is { } count ? count.Sitting ?? work.Sitting : null;

    /// <summary>Returns the step of an item's case that this meeting has voted on; null if no such vote is valid.</summary>
    public string? StepVotedIn(CaseState other)
    {
        var voted = other.Visits.Where(visit =>
            visit.Value is { Lapsed: false, Sitting: { } link } && link.Case == Case.Id
        );
        var unconfirmed = other.WorkItems.Values.Where(item => UnconfirmedAt(item)?.Case == Case.Id);
        return voted.Select(visit => visit.Key).Concat(unconfirmed.Select(item => item.Step)).FirstOrDefault();
    }

    /// <summary>Returns the command by which an item's case takes over the meeting's form; null if it has no valid vote of this meeting.</summary>
    /// <param name="before">as <see cref="MeetingChange.Before"/></param>
    /// <param name="counts">the vote's counts that are corrected at the same time</param>
    public CorrectStep? FollowUpIn(
        CaseState other,
        JsonElement? before,
        JsonElement after,
        JsonElement counts,
        string reason,
        Actor by
    )
    {
        var (index, item) = Items.Index().FirstOrDefault(listed => listed.Item.Case == other.Id);
        if (item is null || StepVotedIn(other) is not { } step)
            return null;
        return new(step, counts, reason)
        {
            By = by,
            IsFollowUp = true,
            Meeting = new(before, after, item.PlaceAt(index), item.WithoutObjection),
        };
    }

    /// <summary>Whether the agenda's items are chosen or recorded in this work item.</summary>
    public bool HasItemsAt(WorkItem work) => work.Step == Step.AgendaStep || work == Holding;

    /// <param name="body">null: the body that the agenda names</param>
    public Seat SeatOn(DateOnly day, OrganisationDirectory tree, string? body = null)
    {
        var organisation = tree.Place(Step.Body.Of ?? Places.Cell, Case.Organisation, day) ?? Case.Organisation;
        body ??= Value.TextAt(AgendaForm, SittingFields.Body) ?? Step.Body.Kind;
        return new(organisation, tree.ActingBody(organisation, body, day));
    }
}
