using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Designing;

namespace Procedures.Api.Application.Designing;

public sealed record LockHolder(string Name);

public sealed record LockView(LockHolder Holder, bool Mine, DateTimeOffset Until);

/// <summary>Lets one administrator at a time edit a procedure.</summary>
[Singleton]
public sealed class EditingLocks(DefinitionLockStore locks)
{
    /// <summary>Takes or renews the lock if it can, and returns whoever holds it afterwards.</summary>
    public async Task<LockView> TakeAsync(Viewer viewer, string procedure, bool takeOver)
    {
        var held = await locks.TakeAsync(procedure, viewer.Person, viewer.Name, takeOver);
        return new(new LockHolder(held.Name), held.Mine, held.Until.InVietnam);
    }

    public Task ReleaseAsync(Viewer viewer, string procedure) => locks.ReleaseAsync(procedure, viewer.Person);
}
