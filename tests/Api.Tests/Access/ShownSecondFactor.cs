using Procedures.Api.Application.Access;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Tests.Access;

internal static class ShownSecondFactor
{
    /// <summary>
    /// Leaves the account's open sessions as a right code or passkey does. A real code works once in half a minute, which is too
    /// seldom for tests that are about something else.
    /// </summary>
    public static async Task ShowSecondFactorAsync(this IServiceProvider services, string userName)
    {
        var open = await services.GetRequiredService<SessionStore>().ListForAccountAsync(userName);
        foreach (var session in open.Where(session => !session.HasSecondFactor))
            await services.GetRequiredService<Sessions>().MarkSecondFactorAsync(session, passkey: null);
    }
}
