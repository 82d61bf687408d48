namespace Procedures.Running;

/// <summary>The agenda of a sitting has changed, or its items have got results.</summary>
/// <param name="Added">how many items are new</param>
public sealed record AgendaChanged(ImmutableArray<AgendaItem> Items, int Added, string? Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Agenda = Items };
}

/// <summary>Other cases have continued with the results, so the sitting cannot be undone.</summary>
public sealed record SittingRecorded : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

public sealed record PlacedAtSitting(int WorkItem, string Step, SittingLink Sitting, string? Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case.WithWorkItem(@case.WorkItems[WorkItem] with { Sitting = Sitting });
}

/// <summary>A sitting has postponed a vote. The vote stays open, and its deadlines run on.</summary>
public sealed record VotePutOff(int WorkItem, string Step, SittingLink Sitting, DateOnly To, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case.WithWorkItem(@case.WorkItems[WorkItem] with { PutOffTo = To });
}

/// <summary>A written round has started, received an answer or ended.</summary>
/// <param name="Item">the vote's work item after the change</param>
/// <param name="Words">what happened, for the history. It never says how a member voted</param>
public sealed record WrittenRoundChanged(WorkItem Item, Text Words, string? Reason = null) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case.WithWorkItem(Item);
}
