using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

[CollectionDefinition]
public sealed class WithSecretInFormHost : ICollectionFixture<SecretInFormHost>;

/// <summary>With such a provider the sign-in package calls the token endpoint, and not our own code.</summary>
[Collection<WithSecretInFormHost>]
public sealed class SecretInFormTests(SecretInFormHost host)
{
    [Fact]
    public async Task A_provider_that_wants_the_clients_secret_in_the_form_gets_it_there()
    {
        using var visitor = new ProviderVisitor(host);

        (await visitor.SignInAsync(OidcPeer.First)).ShouldBe("/cases");
    }

    [Fact]
    public async Task A_refusal_by_the_provider_is_logged_with_its_codes_but_not_its_description()
    {
        var log = await host.LogOfRefusedTokensAsync();

        log.ShouldContain("The identity provider refused a sign-in: invalid_client (AADSTS7000222)");
        log.ShouldNotContain("chung@");
    }
}
