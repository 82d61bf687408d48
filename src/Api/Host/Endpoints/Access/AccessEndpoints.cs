using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Access;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Host.Endpoints.Access;

/// <summary>Signing in through the API, and reading the caller's identity.</summary>
internal static class AccessEndpoints
{
    /// <param name="Code">with two-step verification: the authenticator code or a recovery code</param>
    /// <example>{ "userName": "bithu.thon1", "password": "demo" }</example>
    public sealed record SignInRequest([Required] string? UserName, [Required] string? Password, string? Code = null);

    public sealed record SignInAnswer(string AccessToken, int ExpiresIn);

    /// <param name="Password">your current password</param>
    public sealed record AuthenticatorRequest([Required] string? Password);

    /// <param name="Key">the TOTP key in base32, for SHA-1, six digits and 30 seconds</param>
    /// <param name="RecoveryCodes">each works once in place of a code</param>
    /// <param name="AccessToken">replaces your token</param>
    /// <param name="ExpiresIn">seconds</param>
    public sealed record AuthenticatorAnswer(
        string Key,
        IReadOnlyList<string> RecoveryCodes,
        string AccessToken,
        int ExpiresIn
    );

    public static void MapAccess(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost("/api/sign-in", SignIn)
            .Describe("SignIn", "Exchange a username and password for a bearer token")
            .AllowAnonymous()
            .WithTags("Signing in");
        routes
            .MapPost("/api/account/second-factor", SetUpAuthenticator)
            .Describe("SetUpAuthenticator", "Get a key from which your program computes its sign-in codes")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Own account");
        routes
            .MapGet("/api/me", Me)
            .Describe("GetMe", "Get the signed-in user, their posts and the case clock's date")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Signing in");
    }

    /// <summary>
    /// If the account has an authenticator app, also send <c>code</c>, or the response is 401 <c>code-needed</c>. A token
    /// that was issued without a code gets 403 <c>second-factor-to-set-up</c> for administration and approvals, and sees
    /// nothing restricted.
    /// </summary>
    private static async Task<Results<Ok<SignInAnswer>, ProblemHttpResult>> SignIn(
        SignInRequest request,
        SignIns signIns,
        TokenSessions tokens,
        HttpContext http
    )
    {
        var (account, refusal) = await signIns.CheckAsync(
            http,
            request.UserName ?? "",
            request.Password ?? "",
            request.Code
        );
        if (account is null)
            return Problems.Create(refusal!, http);
        var token = await tokens.SignInAsync(http, account);
        return TypedResults.Ok(new SignInAnswer(token.AccessToken, token.ExpiresIn));
    }

    /// <summary>
    /// The key and the recovery codes are shown only once. All other sessions end. If the account already has a second
    /// factor, this needs a token that was issued with a code.
    /// </summary>
    private static async Task<Results<Ok<AuthenticatorAnswer>, ProblemHttpResult>> SetUpAuthenticator(
        AuthenticatorRequest request,
        Caller caller,
        SignIns signIns,
        SecondFactors factors,
        TokenSessions tokens
    )
    {
        var (viewer, http) = caller;
        if (viewer.MustSignInAgain)
            return caller.Refuse(ProofRefusals.SignInAgain);
        var (account, refusal) = await signIns.ConfirmPasswordAsync(http, viewer, request.Password ?? "");
        if (account is null)
            return caller.Refuse(refusal!);
        var app = NewAuthenticator.Create();
        var changed = await factors.SetUpAsync(viewer, account, app, code: null, http.Origin());
        if (changed.IsRefused)
            return caller.Refuse(changed.Refusal);
        http.Response.Headers.CacheControl = "no-store";
        var token = await tokens.ReissueAsync(viewer, changed.Value);
        return TypedResults.Ok(
            new AuthenticatorAnswer(app.Key.Base32, app.RecoveryCodes, token.AccessToken, token.ExpiresIn)
        );
    }

    private static Ok<MeView> Me(Caller caller, ViewContexts views, DemoMode demo)
    {
        var context = views.Context(caller.Viewer, caller.Language);
        var posts = caller
            .Viewer.Posts.Select(post => new MyPostView(
                post.Role,
                context.Role(post.Role, post.Organisation),
                context.Organisation(post.Organisation)
            ))
            .ToArray();
        var me = new MeView(
            caller.Viewer.UserName,
            caller.Viewer.Name,
            caller.Viewer.Person.Value,
            caller.Viewer.Administrator,
            posts,
            context.Now.InVietnam,
            demo.On
        );
        return TypedResults.Ok(me);
    }
}
