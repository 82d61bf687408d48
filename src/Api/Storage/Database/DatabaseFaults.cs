using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Procedures.Api.Storage.Database;

public static class DatabaseFaults
{
    /// <summary>Whether an exception says that the database did not answer, or refused to work.</summary>
    public static bool IsUnavailable(Exception exception) =>
        exception is DbException or DbUpdateException or TimeoutException
        || exception.InnerException is DbException or TimeoutException;

    /// <summary>Whether a commit was sent and not confirmed. Nobody may then say that it is stored, or that it is not.</summary>
    public static bool IsOutcomeUnknown(Exception exception) => exception is UnknownOutcomeException;

    /// <summary>Whether this very exception says that no server can work at the moment, whatever the statement was.</summary>
    public static bool IsOutage(Exception exception) =>
        exception
            is DbException { IsTransient: true }
                // a primary has become a standby
                or PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction }
                // no server has answered, or none of several is the primary
                or (NpgsqlException and not PostgresException);

    /// <summary>Returns the error that PostgreSQL sent, if any. With several servers, Npgsql wraps it with the failures of the others.</summary>
    public static PostgresException? ServerErrorIn(Exception exception) =>
        exception is NpgsqlException { InnerException: AggregateException ofServers }
            ? ofServers.InnerExceptions.OfType<PostgresException>().FirstOrDefault(error => !error.IsTransient)
            : exception as PostgresException;

    internal static bool IsMissingDatabase(Exception exception) =>
        ServerErrorIn(exception)?.SqlState == PostgresErrorCodes.InvalidCatalogName;

    /// <summary>Whether reading a case failed because of what is stored, so that another try would fail too.</summary>
    public static bool IsDamage(Exception exception) =>
        exception is not OperationCanceledException && !IsUnavailable(exception);
}
