using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Storage.Access.Users;

/// <summary>
/// Runs acts on accounts, posts and absences one at a time across all hosts. Each sees what the one before it wrote, so two administrators
/// cannot remove each other.
/// </summary>
[Singleton]
public sealed class UserTransactions(IDatabase database, ReferenceDataCache referenceData, CaseClock clock)
{
    /// <summary>Runs an act in a transaction. Whatever the act does not commit is rolled back.</summary>
    /// <param name="writeFirst">writes rows that are committed or rolled back with the act</param>
    public Task<T> RunAsync<T>(Func<UserChanges, Task<T>> act, Func<ITransaction, Task>? writeFirst = null) =>
        database.RunAsync(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                if (writeFirst is not null)
                    await writeFirst(transaction);
                var version = await transaction.OneAsync(StepStatements.ReadRegisterVersion.With(), row => row.Long(0));
                return await act(
                    new UserChanges(
                        transaction,
                        (await referenceData.GetAsync(version, transaction.ReadAsync)).Directory,
                        clock
                    )
                );
            },
            alone: true
        );
}
