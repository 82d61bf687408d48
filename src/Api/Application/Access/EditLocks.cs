using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Lets one form at a time, across all hosts, compare its values with the stored ones and save them.
/// See docs/developers/architecture.md#concurrent-edits.
/// </summary>
/// <remarks>
/// Pages in one folder share a lock, and each case has its own. One lock serves every form, whereas a check in the
/// transaction would have to be written into each command.
/// </remarks>
[Singleton]
public sealed class EditLocks(IDatabase database, ReferenceDataCache referenceData)
{
    // A separate instance, because a form's command may take one of the shared locks
    private readonly NamedLocks locks = new(database, semaphoreCount: 4);

    /// <param name="lockKey">a key that is the same for all forms that can edit the same record</param>
    public Task RunAsync(string lockKey, Func<Task> edit) => locks.WithLockAsync($"edit {lockKey}", async () =>
        {
            await referenceData.RefreshAsync();
            await edit();
            return true;
        });
}
