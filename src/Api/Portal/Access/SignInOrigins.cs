using Procedures.Api.Storage.Access;

namespace Procedures.Api.Portal.Access;

/// <summary>
/// Describes the device and IP address of a request, so that people can recognise their own sign-ins. The User-Agent
/// header itself is not stored.
/// </summary>
public static class SignInOrigins
{
    // The first match counts: Edge also calls itself Chrome, and Chrome also calls itself Safari.
    private static readonly (string Mark, string Name)[] Browsers =
    [
        ("Zalo", "Zalo"),
        ("coc_coc", "Cốc Cốc"),
        ("Edg", "Edge"),
        ("Firefox", "Firefox"),
        ("Chrome", "Chrome"),
        ("CriOS", "Chrome"),
        ("Safari", "Safari"),
    ];
    private static readonly (string Mark, string Name)[] Systems =
    [
        ("Android", "Android"),
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Windows", "Windows"),
        ("Macintosh", "Mac"),
        ("Linux", "Linux"),
    ];

    public static SignInOrigin Origin(this HttpContext http)
    {
        var agent = http.Request.Headers.UserAgent.ToString();
        var device = string.Join(", ", FindFirstProduct(agent, Browsers).Concat(FindFirstProduct(agent, Systems)));
        var address = http.Connection.RemoteIpAddress;
        if (address is { IsIPv4MappedToIPv6: true })
            address = address.MapToIPv4();
        return new(device, address?.ToString() ?? "");
    }

    private static IEnumerable<string> FindFirstProduct(string agent, (string Mark, string Name)[] products) =>
        products
            .Where(product => agent.Contains(product.Mark, StringComparison.Ordinal))
            .Select(product => product.Name)
            .Take(1);
}
