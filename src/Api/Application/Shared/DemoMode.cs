using System.Net;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Shared;

/// <summary>
/// Whether this is a demo: a movable clock, examples in forms, accounts whose password everybody knows. A demo cannot
/// run at a public address.
/// </summary>
/// <param name="Full">the whole province, not one commune</param>
/// <param name="LivedIn">the demo starts with several months of existing cases</param>
public sealed record DemoMode(bool On, bool Full = false, bool LivedIn = false)
{
    /// <summary>The default start time of a demo.</summary>
    public const string DefaultStart = "2026-01-05T08:00";

    /// <summary>The password of every demo account.</summary>
    public const string Password = "demo";

    /// <summary>Whether files and emails carry the <see cref="FictionNote"/>.</summary>
    public bool MarksFiction { get; private init; }

    /// <summary>Reads "Demo:Enabled". Throws if settings are not allowed together.</summary>
    public static DemoMode Read(IConfiguration configuration)
    {
        var on = configuration.GetValue("Demo:Enabled", false);
        if (on && configuration["Public:Url"] is { Length: > 0 } address && IsPublic(address))
            throw new ConfigurationFaultException(
                $"Chế độ trình diễn không chạy ở địa chỉ công khai ({address}): bỏ Demo:Enabled hoặc đặt Public:Url về máy này.",
                $"Demo mode cannot run at a public address ({address}): unset Demo:Enabled, or set Public:Url "
                    + "to this machine."
            );
        if (!on && configuration["Clock:Start"] is { Length: > 0 })
            throw new ConfigurationFaultException(
                "Clock:Start chỉ dùng trong chế độ trình diễn.",
                "Clock:Start can only be used in demo mode."
            );
        var full = on && configuration.GetValue("Demo:Full", false);
        return new DemoMode(on, full, on && configuration.GetValue("Demo:LivedIn", false))
        {
            MarksFiction = on && configuration.GetValue("Demo:MarksFiction", true),
        };
    }

    /// <summary>
    /// False only for this machine and for private IP addresses. Any other host name counts as public.
    /// </summary>
    public static bool IsPublic(string address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url))
            return true;
        if (url.IsLoopback)
            return false;
        if (!IPAddress.TryParse(url.Host.Trim('[', ']'), out var ip))
            return true;
        if (ip.AddressFamily == System.Net.Sockets.AddressFamily.InterNetworkV6)
            return !(ip.IsIPv6LinkLocal || ip.IsIPv6UniqueLocal);
        var octets = ip.GetAddressBytes();
        return !(
            octets[0] == 10
            || octets[0] == 172 && octets[1] is >= 16 and <= 31
            || octets[0] == 192 && octets[1] == 168
            || octets[0] == 169 && octets[1] == 254
        );
    }
}
