namespace Procedures.Api.Storage.Database;

/// <summary>
/// Is called just before every database command of a step. Only tests implement it, in their own assembly, to end the host at the n-th
/// command. The product has no implementation and no setting for one, so it contains no code that could end a host.
/// </summary>
internal interface ICommandWatch
{
    void Before(string sql);

    /// <summary>Is called for each row that PostgreSQL returns.</summary>
    void AfterRow() { }
}
