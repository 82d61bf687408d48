using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Portal.Cases.Devices;

internal enum OwnerState
{
    Valid,

    /// <summary>The owner has changed the password, signed out everywhere or lost a device. The device removes its copies.</summary>
    Revoked,

    /// <summary>The account is disabled. The device removes its copies and the owner's unsent work.</summary>
    Closed,
}

/// <summary>
/// A ticket lets a device check the state of its owner's account while nobody is signed in. It grants no access.
/// </summary>
internal sealed class DeviceTickets(IDataProtectionProvider protection, Logins logins, SignInLog log)
{
    private readonly IDataProtector protector = protection.CreateProtector("portal.device-ticket");

    public async Task<string> IssueAsync(Viewer owner)
    {
        var account = (await logins.FindAsync(owner.Account, default))!;
        return protector.Protect($"{await SealOfAsync(account)}\n{account.UserName}");
    }

    public async Task<OwnerState> CheckAsync(string ticket)
    {
        if (protector.UnprotectOrNull(ticket)?.Split('\n', 2) is not [var seal, var userName])
            return OwnerState.Revoked;
        return await logins.FindAsync(userName, default) switch
        {
            { Enabled: false } => OwnerState.Closed,
            { } account when await SealOfAsync(account) == seal => OwnerState.Valid,
            _ => OwnerState.Revoked,
        };
    }

    /// <summary>
    /// Reporting a lost device changes the seal. The owner's other devices get a new ticket when the owner uses them,
    /// but the lost device cannot.
    /// </summary>
    private async Task<string> SealOfAsync(Account account) =>
        await log.CountLostDevicesAsync(account) is > 0 and var lost ? $"{account.Stamp}/{lost}" : account.Stamp;
}
