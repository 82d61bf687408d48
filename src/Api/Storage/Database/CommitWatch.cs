using System.Data;
using Npgsql;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Watches one round trip to PostgreSQL. A time-out cancels the statement, but a commit that waits for its standby cannot be undone.
/// The server then stops waiting, warns, and reports success.
/// </summary>
internal sealed class CommitWatch : IDisposable
{
    /// <summary>
    /// The PostgreSQL function that sends the warning. The warning has no code of its own, and its text may be
    /// translated.
    /// </summary>
    private const string WaitForStandby = "SyncRepWaitForLSN";

    private readonly NpgsqlConnection connection;
    private bool hasStoppedWaiting;

    public CommitWatch(NpgsqlConnection connection)
    {
        this.connection = connection;
        connection.Notice += OnNotice;
    }

    public void ThrowIfUnconfirmed()
    {
        if (hasStoppedWaiting)
            throw UnknownOutcomeException.WithoutStandby();
    }

    /// <summary>A server that refuses a commit keeps the connection. Without the connection, nobody knows what the server did.</summary>
    public bool HasLostAnswer(Exception failure) =>
        failure is NpgsqlException && connection.State != ConnectionState.Open;

    public void Dispose() => connection.Notice -= OnNotice;

    private void OnNotice(object sender, NpgsqlNoticeEventArgs args) =>
        hasStoppedWaiting |= args.Notice is { Routine: WaitForStandby, InvariantSeverity: "WARNING" };
}
