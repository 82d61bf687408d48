namespace Procedures.Api.Storage.Database;

/// <summary>Completes the operator's connection string. Of two values for one key, the later one counts.</summary>
public static class PostgresSettings
{
    // A host takes 30 connections with its scheduler's, so three hosts fit into PostgreSQL's default of 100.
    private const string Pool = "Maximum Pool Size=25";
    private const string SchedulerPool = "Maximum Pool Size=5";

    // Nothing here leaves state in a session, and PgBouncer wants no reset.
    private const string NoReset = "No Reset On Close=true";
    private const string Prepared = "Max Auto Prepare=120;Auto Prepare Min Usages=2";

    // The details of an error quote rows, and would bring names into the log.
    private const string NoDetails = "Include Error Detail=false";

    public static string ForStore(string connection) => $"{Pool};{NoReset};{Prepared};{connection};{NoDetails}";

    public static string ForScheduler(string connection) =>
        $"{NoReset};{connection};Minimum Pool Size=0;{SchedulerPool}";

    /// <summary>For work whose time grows with the database.</summary>
    public static string WithoutTimeout(string connection) => $"{connection};Command Timeout=0";
}
