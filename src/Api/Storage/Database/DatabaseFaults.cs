using System.Data.Common;
using Microsoft.EntityFrameworkCore;

namespace Procedures.Api.Storage.Database;

public static class DatabaseFaults
{
    /// <summary>Whether an exception says that the database did not answer, or refused to work.</summary>
    public static bool IsAway(Exception exception) =>
        exception is DbException or DbUpdateException or TimeoutException
        || exception.InnerException is DbException or TimeoutException;

    /// <summary>Whether reading a case failed because of what is stored, so that another try would fail too.</summary>
    internal static bool IsDamage(Exception exception) =>
        exception is not OperationCanceledException && !IsAway(exception);
}
