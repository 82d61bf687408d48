using System.Net;
using System.Net.Sockets;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Checks the addresses on which the host should listen.
/// The framework reads "http://localhost:abc" as a host name and listens on port 80 of every address. This class refuses it.
/// </summary>
internal static class ListeningAddresses
{
    private const string Example = "http://localhost:5080";

    public static void Check(IConfiguration configuration)
    {
        foreach (var (setting, address) in List(configuration))
        {
            if (!TryRead(address, out var endPoint))
                throw new ConfigurationFaultException(
                    $"{setting}: “{address}” không phải địa chỉ để nghe; đề nghị ghi như {Example}, cổng từ 1 đến 65535.",
                    $"{setting}: '{address}' is not a valid listening address. Use the format {Example}, with a port from 1 to 65535."
                );
            if (endPoint is { Port: > 0 })
                CheckCanBind(setting, address, endPoint);
        }
    }

    public static string PortInUseMessage(string message) =>
        StartFaults.Bilingual(
            $"Cổng này đã có chương trình khác dùng; đề nghị chọn cổng khác trong urls (như {Example}). {message}",
            $"Another program is using the port. Set a different one in urls (such as {Example}). {message}"
        );

    private static IEnumerable<(string Setting, string Address)> List(IConfiguration configuration)
    {
        foreach (var address in Parts("urls"))
            yield return ("urls", address);
        foreach (var endpoint in configuration.GetSection("Kestrel:Endpoints").GetChildren())
            if (endpoint["Url"] is { } address)
                yield return ($"{endpoint.Path}:Url", address);
        // http_ports and https_ports apply only when urls is not set
        if (Parts("urls").Length > 0)
            yield break;
        foreach (var port in Parts("http_ports"))
            yield return ("http_ports", $"http://*:{port}");
        foreach (var port in Parts("https_ports"))
            yield return ("https_ports", $"https://*:{port}");

        string[] Parts(string name) =>
            configuration[name]?.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            ?? [];
    }

    /// <param name="endPoint">null for a Unix socket or a named pipe</param>
    private static bool TryRead(string text, out IPEndPoint? endPoint)
    {
        endPoint = null;
        BindingAddress address;
        try
        {
            address = BindingAddress.Parse(text);
        }
        catch (FormatException)
        {
            return false;
        }
        if (address.IsUnixPipe || address.IsNamedPipe)
            return true;
        if (address.Scheme is not ("http" or "https") || address.Port is < 0 or > 65535)
            return false;
        // a port that is not a number stays in the host name
        if (address.Host.Contains(':', StringComparison.Ordinal) && !address.Host.StartsWith('['))
            return false;
        var fallback = address.Host == "localhost" ? IPAddress.Loopback : IPAddress.Any;
        endPoint = new IPEndPoint(IPAddress.TryParse(address.Host, out var ip) ? ip : fallback, address.Port);
        return true;
    }

    /// <summary>Binds the port briefly without listening, so that a failure shows at once and not after minutes of preparing a demo.</summary>
    private static void CheckCanBind(string setting, string address, IPEndPoint endPoint)
    {
        using var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(endPoint);
        }
        catch (SocketException exception)
        {
            var (vi, en) = exception.SocketErrorCode switch
            {
                SocketError.AddressAlreadyInUse => (
                    "cổng này đã có chương trình khác dùng; đề nghị chọn cổng khác",
                    "another program is using this port; choose a different one"
                ),
                SocketError.AccessDenied => (
                    "người dùng này không được mở cổng dưới 1024; đề nghị chọn cổng khác",
                    "this user cannot open ports below 1024; choose a higher one"
                ),
                SocketError.AddressNotAvailable => (
                    "máy này không có địa chỉ đó; đề nghị ghi localhost hoặc địa chỉ của máy",
                    "this machine has no such address; use localhost or one of its own addresses"
                ),
                _ => (exception.Message, exception.Message),
            };
            throw new ConfigurationFaultException(
                $"{setting}: {address}: {vi}.",
                string.Create(CultureInfo.InvariantCulture, $"{setting}: {address}: {en}."),
                exception
            );
        }
    }
}
