using System.Data.Common;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// A commit was sent, but not confirmed: its answer was lost, or the synchronous standby has not reported it.
/// The rows may be stored, and may be visible, and a failover may still lose them.
/// </summary>
internal sealed class UnknownOutcomeException(string message, Exception? cause = null) : DbException(message, cause)
{
    public override bool IsTransient => true;

    public static UnknownOutcomeException WithoutStandby() =>
        new("The synchronous standby has not confirmed a commit.");

    public static UnknownOutcomeException After(Exception outage) =>
        outage as UnknownOutcomeException ?? new($"The outcome of a commit is unknown. {outage.Message}", outage);
}
