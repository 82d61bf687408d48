using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Running;

namespace Procedures.Api.Host.Access;

/// <summary>
/// Responds to a request that is refused because of its session.
/// After an ended session (account closed, password changed, signed out everywhere), the user must sign in again.
/// A user with a one-time password is sent to choose a password. A user who lacks only proof, such as a second factor, is sent to give it.
/// </summary>
internal sealed class SessionRefusalHandler : IAuthorizationMiddlewareResultHandler
{
    private static readonly AuthorizationMiddlewareResultHandler DefaultHandler = new();
    public static readonly Refusal NewPasswordRequired = new(
        "password-to-choose",
        "Đồng chí đang dùng mật khẩu một lần. Đề nghị đặt mật khẩu của mình trước.",
        "You signed in with a one-time password. Choose your own password to continue."
    );

    public async Task HandleAsync(
        RequestDelegate next,
        HttpContext http,
        AuthorizationPolicy policy,
        PolicyAuthorizationResult authorizeResult
    )
    {
        var viewer = authorizeResult.Forbidden
            ? await http.RequestServices.GetRequiredService<CurrentViewer>().FindAsync(http.User)
            : null;
        if (authorizeResult.Forbidden && viewer is null)
            await http.ChallengeAsync();
        else if (viewer is { HasOneTimePassword: true })
            await RedirectOrRefuseAsync(http, ProofPages.Password, NewPasswordRequired);
        else if (viewer is not null && authorizeResult.AuthorizationFailure is { FailCalled: true })
            await RedirectOrRefuseAsync(
                http,
                ProofPages.For(viewer, http.Request.Path + http.Request.QueryString),
                viewer.WhyUnconfirmed
            );
        else
            await DefaultHandler.HandleAsync(next, http, policy, authorizeResult);
    }

    private static async Task RedirectOrRefuseAsync(HttpContext http, string page, Refusal refusalOfApi)
    {
        if (http.IsApi())
            await Problems.Create(refusalOfApi, http).ExecuteAsync(http);
        else
            http.Response.Redirect(page);
    }
}
