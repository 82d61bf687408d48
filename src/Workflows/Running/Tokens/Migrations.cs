namespace Procedures.Running;

/// <summary>Reads the migrations of a case from its history.</summary>
internal static class Migrations
{
    /// <summary>Returns the migrations after an entry, without those that were undone.</summary>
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
