using System.Collections.Immutable;

namespace Procedures.Running;

/// <summary>A sitting has another agenda, or results for its items.</summary>
/// <param name="Added">how many items are new</param>
public sealed record AgendaChanged(ImmutableArray<AgendaItem> Items, int Added, string? Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Agenda = Items };
}

/// <summary>Other cases have gone on with the results, so nobody takes the sitting back.</summary>
public sealed record SittingRecorded : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

public sealed record PlacedAtSitting(int WorkItem, string Step, SittingLink Sitting, string? Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            WorkItems = @case.WorkItems.SetItem(WorkItem, @case.WorkItems[WorkItem] with { Sitting = Sitting }),
        };
}

/// <summary>A sitting has put a vote off. The vote stays open, and its deadlines run on.</summary>
public sealed record VotePutOff(int WorkItem, string Step, SittingLink Sitting, DateOnly To, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            WorkItems = @case.WorkItems.SetItem(WorkItem, @case.WorkItems[WorkItem] with { PutOffTo = To }),
        };
}

/// <summary>Members were asked in writing, one has answered, or the asking has ended.</summary>
/// <param name="Item">the vote as it stands now</param>
/// <param name="Words">what happened, for the history. It never says how a member voted</param>
public sealed record WrittenRoundChanged(WorkItem Item, Text Words, string? Reason = null) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            WorkItems = @case.WorkItems.SetItem(Item.Id, Item),
        };
}
