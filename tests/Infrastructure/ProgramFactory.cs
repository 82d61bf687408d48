using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;

namespace Procedures.Tests;

/// <summary>The real program inside the process of the tests. Every whole host of a test is one of these.</summary>
/// <param name="change">runs after the program has added its own services</param>
internal sealed class ProgramFactory(
    IReadOnlyDictionary<string, string?> settings,
    Action<IServiceCollection>? change = null
) : WebApplicationFactory<Program>
{
    /// <summary>A client that shows a redirect and does not follow it. On a busy machine a request may take minutes.</summary>
    public HttpClient NewClient()
    {
        var client = CreateClient(new WebApplicationFactoryClientOptions { AllowAutoRedirect = false });
        client.Timeout = TimeSpan.FromMinutes(10);
        return client;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        // hundreds of hosts need not watch their files of settings
        builder.UseSetting("hostBuilder:reloadConfigOnChange", "false");
        // the test server cannot limit the size of a body, and would warn of that at every upload form
        builder.UseSetting("Logging:LogLevel:Microsoft.AspNetCore.Routing.EndpointRoutingMiddleware", "Error");
        foreach (var (name, value) in settings)
            builder.UseSetting(name, value);
        builder.ConfigureTestServices(services =>
        {
            services.AddTestServices(settings);
            change?.Invoke(services);
        });
    }
}
