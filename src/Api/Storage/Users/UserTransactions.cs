using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Storage.Users;

/// <summary>Runs acts on accounts, posts and absences, one at a time over all hosts: each sees what the one before it wrote, so that two administrators cannot remove each other.</summary>
public sealed class UserTransactions(IDatabase database, ReferenceDataCache referenceData, CaseClock clock)
{
    /// <summary>What the act does not commit was never there.</summary>
    /// <param name="first">writes what has to stand or fall with the act</param>
    public Task<T> RunAsync<T>(Func<UserChanges, Task<T>> act, Func<ITransaction, Task>? first = null) =>
        database.RunAsync(
            async session =>
            {
                // the lock; how many entries there will be is known later, and their numbers have no gaps
                await AuditLog.NextAsync(session, 0);
                if (first is not null)
                    await first(session);
                var version = 0L;
                await session.ReadAsync(
                    new Query(StepStatements.ReadRegisterVersion.With(), row => version = row.Long(0))
                );
                return await act(
                    new UserChanges(session, (await referenceData.AtAsync(version, session.ReadAsync)).Directory, clock)
                );
            },
            alone: true
        );
}
