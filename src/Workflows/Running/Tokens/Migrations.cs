namespace Procedures.Running;

/// <summary>What the history of a case says of its moves to other versions.</summary>
internal static class Migrations
{
    /// <summary>The moves after an entry, without those that were undone.</summary>
    public static IEnumerable<CaseMigrated> After(int entry, IEnumerable<CaseEntry> history)
    {
        var standing = new Stack<CaseMigrated>();
        foreach (var @event in history.Where(written => written.Number > entry).SelectMany(written => written.Events))
        {
            if (@event is CaseMigrated migrated)
                standing.Push(migrated);
            else if (@event is MigrationUndone)
                standing.TryPop(out _);
        }
        return standing;
    }

    public static bool HasRedrawn(this CaseMigrated migrated, string step) => migrated.Redrawn?.Contains(step) != false;
}
