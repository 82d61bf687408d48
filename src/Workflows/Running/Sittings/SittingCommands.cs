namespace Procedures.Running;

/// <summary>Replaces the agenda of a sitting. The host finds the items and their results in their own cases.</summary>
/// <param name="Seen">the version of the case from which the new agenda was made</param>
/// <param name="Reason">why items are added after the invitation</param>
public sealed record ChangeAgenda(int Seen, ImmutableArray<AgendaItem> Items, string? Reason = null) : CaseCommand;

/// <summary>Gives a restricted vote its place at a sitting. The sitting's case learns nothing of it.</summary>
/// <param name="Before">the number of the item that follows it</param>
public sealed record PlaceAtSitting(int WorkItem, CaseId Sitting, int Before, string? Reason)
    : WorkItemCommand(WorkItem);

/// <summary>Asks the members of a committee for their votes in writing.</summary>
/// <param name="Data">the vote's form without its day and its counts</param>
public sealed record AskInWriting(int WorkItem, JsonElement Data) : WorkItemCommand(WorkItem);

/// <summary>A member answers. The assignee of the vote may enter an answer that came on paper.</summary>
public sealed record AnswerInWriting(int WorkItem, PersonId Member, string Answer, string? Remark)
    : WorkItemCommand(WorkItem);

/// <summary>Ends a written round without a vote.</summary>
public sealed record StopAskingInWriting(int WorkItem, string Reason) : WorkItemCommand(WorkItem);
