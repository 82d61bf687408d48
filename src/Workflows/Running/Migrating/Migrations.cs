namespace Procedures.Running;

/// <summary>Reads the migrations of a case from its history.</summary>
internal static class Migrations
{
    /// <summary>Returns the migrations after an entry, without those that were undone.</summary>
    public static IEnumerable<CaseMigrated> After(int entry, IEnumerable<CaseEntry> history)
    {
        var migrations = new Stack<CaseMigrated>();
        foreach (var @event in history.Where(stored => stored.Number > entry).SelectMany(stored => stored.Events))
        {
            if (@event is CaseMigrated migrated)
                migrations.Push(migrated);
            else if (@event is MigrationUndone)
                migrations.TryPop(out _);
        }
        return migrations;
    }

    public static bool HasChanged(this CaseMigrated migrated, string step) => migrated.Redrawn?.Contains(step) != false;
}
