using System.Net;
using System.Net.Sockets;

namespace Procedures.Api.Portal.Shared.Callers;

internal static class ClientNetwork
{
    /// <summary>Groups IPv6 addresses by prefix, because one home connection has millions of them.</summary>
    public static string GetKey(IPAddress? address) =>
        address switch
        {
            null => "",
            { IsIPv4MappedToIPv6: true } => address.MapToIPv4().ToString(),
            { AddressFamily: AddressFamily.InterNetworkV6 } => Convert.ToHexStringLower(
                address.GetAddressBytes().AsSpan(0, 8)
            ),
            _ => address.ToString(),
        };
}
