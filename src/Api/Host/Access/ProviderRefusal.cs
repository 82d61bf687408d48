using System.Text.RegularExpressions;

namespace Procedures.Api.Host.Access;

/// <summary>
/// Describes an identity provider's refusal for the log. Its description may name the person or repeat a secret, so
/// only codes are kept.
/// </summary>
internal static partial class ProviderRefusal
{
    private const string NoCode = "no error code";

    /// <summary>Returns null unless the failure is a refusal that the OpenID Connect library has read.</summary>
    public static string? Find(Exception? failure) =>
        failure?.Data["error"] is string error ? CodesOf(error, failure.Data["error_description"] as string) : null;

    /// <summary>Reads the body of an answer of the token endpoint (RFC 6749, section 5.2).</summary>
    public static async Task<string> ReadAsync(HttpContent answer, CancellationToken cancel)
    {
        try
        {
            var json = await answer.ReadAsStreamAsync(cancel);
            var body = await JsonSerializer.DeserializeAsync<Dictionary<string, object?>>(
                json,
                cancellationToken: cancel
            );
            return CodesOf($"{body?.GetValueOrDefault("error")}", $"{body?.GetValueOrDefault("error_description")}");
        }
        catch (JsonException)
        {
            return NoCode;
        }
    }

    private static string CodesOf(string error, string? description)
    {
        var code = ErrorCode().IsMatch(error) ? error : NoCode;
        var detail = MicrosoftCode().Match(description ?? "");
        return detail.Success ? $"{code} ({detail.Value})" : code;
    }

    [GeneratedRegex(@"\A[a-z_]{1,50}\z")]
    private static partial Regex ErrorCode();

    /// <summary>Entra ID and AD FS begin a description with the number of the exact cause.</summary>
    [GeneratedRegex(@"\A(AADSTS|MSIS)[0-9]{1,10}")]
    private static partial Regex MicrosoftCode();
}
