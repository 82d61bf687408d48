using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>The state that the attempts at one transaction share.</summary>
internal sealed class RetryState
{
    private readonly Dictionary<(int Position, CaseId Case, int WorkItem), int> seenVersions = [];

    public SentCommit Sent { get; } = new();

    /// <summary>Whether the act needs the register exclusively: it changes posts or the tree, takes a number, or has several steps.</summary>
    public bool IsExclusive { get; set; }

    /// <summary>Whether another write came first. That write may have been this same request.</summary>
    public bool HasLostRace { get; private set; }

    public void LoseRace()
    {
        HasLostRace = true;
        Sent.Forget();
    }

    /// <summary>Ties the command to the task's version that the first try saw, so a retry fails if the item has changed.</summary>
    /// <param name="position">the command's position in its action; one action may complete a task twice, to enter and
    /// to confirm</param>
    public Command PinVersion(Command command, CaseState @case, int position)
    {
        if (command is not CompleteWorkItem { Version: null } completion)
            return command;
        var key = (position, @case.Id, completion.WorkItem);
        if (@case.WorkItems.GetValueOrDefault(completion.WorkItem) is { } item)
            seenVersions.TryAdd(key, item.Version);
        return seenVersions.TryGetValue(key, out var seenVersion) ? completion with { Version = seenVersion } : command;
    }
}
