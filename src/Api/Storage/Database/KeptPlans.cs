namespace Procedures.Api.Storage.Database;

/// <summary>
/// Implements <see cref="Statement.KeepsPlan"/>. PostgreSQL has this only as a setting of the session, so a batch
/// switches it on and off
/// again. A batch that fails is rolled back with the setting.
/// </summary>
internal static class KeptPlans
{
    private static readonly Call On = new Statement("set plan_cache_mode = force_generic_plan").With();
    private static readonly Call Off = new Statement("reset plan_cache_mode").With();

    public static IEnumerable<Call> WithSwitches(IEnumerable<Call> calls)
    {
        var isOn = false;
        foreach (var call in calls)
        {
            if (call.Statement.KeepsPlan != isOn)
                yield return isOn ? Off : On;
            isOn = call.Statement.KeepsPlan;
            yield return call;
        }
        if (isOn)
            yield return Off;
    }

    public static bool IsSwitch(string sql) => sql == On.Statement.Sql || sql == Off.Statement.Sql;
}
