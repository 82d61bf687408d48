using Microsoft.AspNetCore.HttpOverrides;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Http;

/// <summary>
/// Takes the client's address and scheme from the forwarded headers of a trusted proxy: one on this machine, or one listed in
/// Proxy:Addresses. These headers are ignored when anybody else sends them.
/// </summary>
internal static class Proxies
{
    private const string AddressesSetting = "Proxy:Addresses";

    public static void AddProxies(this IServiceCollection services, IConfiguration configuration)
    {
        var networks = (configuration[AddressesSetting] ?? "")
            .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(ParseNetwork)
            .ToArray();
        services.Configure<ForwardedHeadersOptions>(options =>
        {
            options.ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto;
            foreach (var network in networks)
                options.KnownIPNetworks.Add(network);
        });
    }

    private static System.Net.IPNetwork ParseNetwork(string text)
    {
        if (System.Net.IPNetwork.TryParse(text, out var network))
            return network;
        if (System.Net.IPAddress.TryParse(text, out var address))
            return new(address, address.GetAddressBytes().Length * 8);
        throw new ConfigurationFaultException(
            $"{AddressesSetting}: “{text}” không phải địa chỉ; đề nghị ghi như 10.0.0.5, 10.0.1.0/24.",
            $"{AddressesSetting}: '{text}' is not a valid address. Use the format 10.0.0.5, 10.0.1.0/24."
        );
    }
}
