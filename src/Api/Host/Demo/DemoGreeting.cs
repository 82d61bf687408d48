using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Host.Demo;

/// <summary>Prints the demo's address on the console.</summary>
internal static class DemoGreeting
{
    public static void GreetDemo(this WebApplication app)
    {
        if (app.Services.GetRequiredService<DemoMode>().On)
            app.Lifetime.ApplicationStarted.Register(() => Console.WriteLine(Greeting(app)));
    }

    private static string Greeting(WebApplication app)
    {
        var addresses = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()?.Addresses;
        return $"""

            Trình diễn / demo: {string.Join(", ", addresses ?? [])}
            Mở địa chỉ này trong trình duyệt; Ctrl+C để dừng. / Open this address in a browser; Ctrl+C stops the demo.
            """;
    }
}
