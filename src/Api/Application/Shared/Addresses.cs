using System.Text.Encodings.Web;

namespace Procedures.Api.Application.Shared;

/// <summary>Addresses of pages.</summary>
public static class Addresses
{
    /// <summary>Returns the address if it is local to this host and so safe to return to. Otherwise returns the address of the inbox.</summary>
    public static string Local(string? address) =>
        address is ['/', ..] and not ['/', '/', ..] and not ['/', '\\', ..] && !address.Any(char.IsControl)
            ? address
            : "/work";

    public static string WithQuery(string path, params (string Name, string? Value)[] parameters)
    {
        var pairs = parameters
            .Where(parameter => !string.IsNullOrEmpty(parameter.Value))
            .Select(parameter =>
                $"{UrlEncoder.Default.Encode(parameter.Name)}={UrlEncoder.Default.Encode(parameter.Value!)}"
            );
        var query = string.Join('&', pairs);
        return query.Length == 0 ? path : $"{path}?{query}";
    }
}
