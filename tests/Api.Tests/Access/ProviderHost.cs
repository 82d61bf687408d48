using System.Net;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Mvc.Testing;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

/// <summary>The real application beside a real identity provider. The provider's first person is linked to the main scene's cell secretary.</summary>
public class ProviderHost : AHost, IAsyncLifetime
{
    public ProviderHost()
        : this("client_secret_basic") { }

    private protected ProviderHost(string clientAuthentication) =>
        Provider = OidcPeer
            .StartAsync("http://localhost/sign-in/callback", clientAuthentication)
            .GetAwaiter()
            .GetResult();

    public OidcPeer Provider { get; }

    internal RecordingLogger Log { get; } = new();

    protected override IReadOnlyDictionary<string, string?> Settings => Provider.Settings;

    protected override void AddServices(IServiceCollection services) => services.AddSingleton<ILoggerProvider>(Log);

    public new async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await LinkAsync(Secretary, OidcPeer.First);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await Provider.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    public async Task<int> PersonAsync(string userName) =>
        (
            await (await AsAsync(UserWith("administrator")))
                .PostAsJsonAsync("/api/users/search", new { q = userName })
                .JsonAsync()
        )
            .Items()
            .Single(user => user.Text("userName") == userName)
            .GetProperty("person")
            .GetInt32();

    /// <summary>Returns all that is logged during a sign-in which the token endpoint refuses.</summary>
    public async Task<string> LogOfRefusedTokensAsync()
    {
        using var visitor = new ProviderVisitor(this);
        Log.Entries.Clear();
        await Provider.RefuseTokensAsync();
        try
        {
            (await visitor.SignInAsync(OidcPeer.First)).ShouldStartWith("/sign-in?failed=identity-provider");
        }
        finally
        {
            await Provider.RestoreTokensAsync();
        }
        return string.Join('\n', Log.Entries);
    }

    /// <summary>Links the account as an administrator does. A null subject removes the link.</summary>
    public async Task LinkAsync(string userName, string? subject)
    {
        var link = (await AsAsync(UserWith("administrator"))).PostAsJsonAsync(
            $"/api/users/{await PersonAsync(userName)}/subject",
            new { issuer = subject is null ? null : Provider.Issuer, sub = subject }
        );
        await link.DoneAsync(this);
    }
}

/// <summary>A host whose provider accepts the client secret only in the form body.</summary>
public sealed class SecretInFormHost() : ProviderHost("client_secret_post");

/// <summary>A user's browser, which follows the redirects between the host and the provider.</summary>
internal sealed partial class ProviderVisitor(AHost host) : IDisposable
{
    private static readonly Uri HostAddress = new("http://localhost/");
    private readonly HttpClient providerClient = new(
        new SocketsHttpHandler { CookieContainer = new CookieContainer(), AllowAutoRedirect = false }
    );
    private readonly HttpClient hostClient = host.Factory.CreateClient(
        new WebApplicationFactoryClientOptions { AllowAutoRedirect = false, HandleCookies = true }
    );

    public PortalSession Browser => new(hostClient);

    /// <summary>The address at the provider to which the sign-in has led.</summary>
    public Uri Challenge { get; private set; } = HostAddress;

    /// <summary>Signs in on the provider's own page; returns the address back to the host, not yet opened.</summary>
    public async Task<Uri> SignInAtProviderAsync(string subject)
    {
        var address = Challenge = await RedirectAsync(new Uri(HostAddress, "/sign-in/provider?to=%2Fcases"));
        for (var hops = 0; hops < 10; hops++)
        {
            using var page = await providerClient.GetAsync(address);
            address =
                page.StatusCode == HttpStatusCode.OK
                    ? await SubmitAsync(
                        new Uri(
                            address,
                            WebUtility.HtmlDecode(
                                FormAddress().Match(await page.Content.ReadAsStringAsync()).Groups[1].Value
                            )
                        ),
                        subject
                    )
                    : new Uri(address, page.Headers.Location!);
            if (HostAddress.IsBaseOf(address))
                return address;
        }
        throw new InvalidOperationException("The provider does not send us back.");
    }

    /// <summary>Completes the sign-in, and returns the host's page at which it ends.</summary>
    public async Task<string> SignInAsync(string subject) =>
        (await RedirectAsync(await SignInAtProviderAsync(subject))).PathAndQuery;

    /// <summary>Opens an address of the host and says where it leads.</summary>
    public async Task<Uri> RedirectAsync(Uri address)
    {
        using var answer = await hostClient.GetAsync(address);
        answer.StatusCode.ShouldBe(HttpStatusCode.Redirect, await answer.Content.ReadAsStringAsync());
        return new Uri(address, answer.Headers.Location!);
    }

    /// <summary>Fills in a form of a page of the host.</summary>
    public async Task<HttpResponseMessage> PostAsync(
        string address,
        string form,
        params (string Name, string Value)[] typed
    )
    {
        var token = FormToken().Match(await hostClient.GetStringAsync(address)).Groups[1].Value;
        return await hostClient.PostAsync(
            address,
            new FormUrlEncodedContent([
                new("_handler", form),
                new("__RequestVerificationToken", token),
                .. typed.Select(pair => KeyValuePair.Create(pair.Name, pair.Value)),
            ])
        );
    }

    public Task<HttpResponseMessage> GetAsync(Uri address) => hostClient.GetAsync(address);

    /// <summary>Signs out here; returns the address at the provider to which the page leads on.</summary>
    public async Task<Uri> SignOutAsync()
    {
        var page = await PostAsync("/sign-out", "sign-out").PageAsync();
        var refresh = page.QuerySelector("meta[http-equiv=refresh]").ShouldNotBeNull();
        return new Uri(refresh.GetAttribute("content")!.Split("url=", 2)[1]);
    }

    /// <summary>Signs out on the provider's own page, without visiting the host. Returns the provider's logout token.</summary>
    public async Task<string> SignOutAtProviderAsync(OidcPeer provider)
    {
        var page = await providerClient.GetStringAsync($"{provider.Issuer}/session/end");
        using var fields = new FormUrlEncodedContent([
            new("xsrf", ProviderFormToken().Match(page).Groups[1].Value),
            new("logout", "yes"),
        ]);
        return await provider.LogoutTokenAsync(() =>
            providerClient.PostAsync(FormAddress().Match(page).Groups[1].Value, fields)
        );
    }

    /// <summary>The local user name, or null if nobody is signed in.</summary>
    public async Task<string?> WhoAmIAsync()
    {
        using var answer = await hostClient.GetAsync("/api/me");
        return answer.IsSuccessStatusCode ? (await answer.JsonAsync()).Text("userName") : null;
    }

    public void Dispose()
    {
        providerClient.Dispose();
        hostClient.Dispose();
    }

    private async Task<Uri> SubmitAsync(Uri form, string subject)
    {
        using var fields = new FormUrlEncodedContent(
            new Dictionary<string, string>
            {
                ["prompt"] = "login",
                ["login"] = subject,
                ["password"] = "x",
            }
        );
        using var answer = await providerClient.PostAsync(form, fields);
        return new Uri(form, answer.Headers.Location!);
    }

    [GeneratedRegex("action=\"([^\"]+)\"")]
    private static partial Regex FormAddress();

    [GeneratedRegex("name=\"xsrf\" value=\"([^\"]+)\"")]
    private static partial Regex ProviderFormToken();

    [GeneratedRegex("name=\"__RequestVerificationToken\" value=\"([^\"]+)\"")]
    private static partial Regex FormToken();
}
