using System.Net.Http.Headers;
using System.Security.Claims;
using System.Text;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Host.Access;

/// <summary>
/// Our part of a sign-in at the identity provider: it validates the response, finds the local account and chooses the page to open.
/// </summary>
internal sealed class ProviderSignInEvents(
    AccountStore accounts,
    Sessions sessions,
    BrowserSessions browser,
    SignInLog signInLog,
    RefusalLog refusals,
    IConfiguration configuration,
    ILogger<ProviderSignInEvents> log
) : OpenIdConnectEvents
{
    /// <summary>RFC 9207: an answer from another provider (mix-up) is refused before its code is redeemed.</summary>
    public override async Task MessageReceived(MessageReceivedContext context)
    {
        var provider = await ProviderAsync(context);
        var issuer = context.ProtocolMessage.Iss;
        if (
            string.IsNullOrEmpty(issuer)
                ? provider.AuthorizationResponseIssParameterSupported
                : issuer != provider.Issuer
        )
            context.Fail("The response has the wrong issuer.");
    }

    /// <summary>
    /// Sends the client's secret in the header if the provider accepts that, which it must unless it says otherwise.
    /// The package would send the secret in the form.
    /// </summary>
    public override async Task AuthorizationCodeReceived(AuthorizationCodeReceivedContext context)
    {
        var provider = await ProviderAsync(context);
        var methods = provider.TokenEndpointAuthMethodsSupported;
        if (methods.Count > 0 && !methods.Contains("client_secret_basic"))
            return;
        var form = context.TokenEndpointRequest!.Parameters.Where(field =>
            field.Key is not ("client_id" or "client_secret")
        );
        var credentials =
            Uri.EscapeDataString(context.Options.ClientId!) + ":" + Uri.EscapeDataString(context.Options.ClientSecret!);
        using var request = new HttpRequestMessage(HttpMethod.Post, provider.TokenEndpoint)
        {
            Content = new FormUrlEncodedContent(form),
        };
        request.Headers.Authorization = new AuthenticationHeaderValue(
            "Basic",
            Convert.ToBase64String(Encoding.UTF8.GetBytes(credentials))
        );
        var cancel = context.HttpContext.RequestAborted;
        using var response = await context.Backchannel.SendAsync(request, cancel);
        if (response.IsSuccessStatusCode)
        {
            context.HandleCodeRedemption(new OpenIdConnectMessage(await response.Content.ReadAsStringAsync(cancel)));
            return;
        }
        var cause = await ProviderRefusal.ReadAsync(response.Content, cancel);
        context.Fail($"The token endpoint returned {(int)response.StatusCode}: {cause}");
    }

    public override async Task TokenValidated(TokenValidatedContext context)
    {
        var token = context.SecurityToken;
        // the package would accept an unsigned token from the token endpoint
        if (!OpenIdConnectRegistration.AsymmetricAlgorithms.Contains(token.SignatureAlgorithm))
        {
            context.Fail("The id_token is not signed with any of the provider's keys.");
            return;
        }
        // the package checks the nonce later, and skips that check if the code was redeemed here
        context.Options.ProtocolValidator.ValidateTokenResponse(
            new OpenIdConnectProtocolValidationContext
            {
                ClientId = context.Options.ClientId,
                Nonce = context.Nonce,
                ValidatedIdToken = token,
                ProtocolMessage = context.TokenEndpointResponse,
            }
        );
        var http = context.HttpContext;
        var idToken = context.TokenEndpointResponse!.IdToken;

        // match only by issuer and subject, because an email address can pass to another person
        var account = await accounts.FindAsync(token.Issuer, token.Subject, http.RequestAborted);
        if (account is null)
        {
            await RedirectToLinkingAsync(context, idToken);
        }
        else if (account.Enabled)
        {
            await browser.SignInAsync(http, account, ProviderSignIn.MethodOf(idToken, configuration));
            context.HandleResponse();
            context.Response.Redirect(Addresses.Local(context.Properties!.RedirectUri));
        }
        else
        {
            await signInLog.RecordFailureAsync(SignInAudit.Failed, account, http.Origin());
            context.Fail("The account is disabled here.");
        }
    }

    /// <summary>Asks an unknown user, once, which local account is theirs.</summary>
    private async Task RedirectToLinkingAsync(TokenValidatedContext context, string idToken)
    {
        var token = context.SecurityToken;
        var name = context.Principal!.FindFirstValue(configuration["OpenIdConnect:NameClaim"] ?? AccountClaims.Name);
        var session = await sessions.BeginWithoutAccountAsync(context.HttpContext.Origin(), idToken);
        var unlinked = new UnlinkedIdentity(token.Issuer, token.Subject, name, session.Id);
        await context.HttpContext.SignInAsync(ProviderSignIn.LinkingScheme, unlinked.Principal);
        context.HandleResponse();
        context.Response.Redirect(Addresses.WithQuery("/sign-in/link", ("to", context.Properties!.RedirectUri)));
    }

    /// <summary>Computes the provider's sign-out URL, or null if it has none. The caller does the redirect.</summary>
    public override Task RedirectToIdentityProviderForSignOut(RedirectContext context)
    {
        context.ProtocolMessage.IdTokenHint = context.Properties.GetParameter<string>(ProviderSignIn.IdToken);
        context.Properties.RedirectUri = string.IsNullOrEmpty(context.ProtocolMessage.IssuerAddress)
            ? null
            : context.ProtocolMessage.CreateLogoutRequestUrl();
        context.HandleResponse();
        return Task.CompletedTask;
    }

    /// <summary>Lets the page at this address tell the user that they are signed out.</summary>
    public override Task SignedOutCallbackRedirect(RemoteSignOutContext context)
    {
        context.SkipHandler();
        return Task.CompletedTask;
    }

    /// <summary>Redirects to the sign-in page, which says that the sign-in failed. The reason goes only to the log.</summary>
    public override Task RemoteFailure(RemoteFailureContext context)
    {
        if (refusals.TryReserveLine())
            Log(context.Failure);
        context.Response.Redirect(
            Addresses.WithQuery("/sign-in", ("failed", "identity-provider"), ("to", context.Properties?.RedirectUri))
        );
        context.HandleResponse();
        return Task.CompletedTask;
    }

    private void Log(Exception? failure)
    {
        if (ProviderRefusal.Find(failure) is { } cause)
            log.LogWarning("The identity provider refused a sign-in: {Cause}", cause);
        else
            log.LogWarning(failure, "A sign-in at the identity provider failed.");
    }

    private static Task<OpenIdConnectConfiguration> ProviderAsync(BaseContext<OpenIdConnectOptions> context) =>
        context.Options.ConfigurationManager!.GetConfigurationAsync(context.HttpContext.RequestAborted);
}
