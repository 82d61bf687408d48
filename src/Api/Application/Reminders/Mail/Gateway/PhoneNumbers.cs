using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Reminders.Mail.Gateway;

/// <summary>Reads mobile numbers as people type them.</summary>
internal static partial class PhoneNumbers
{
    /// <summary>Returns the number as "+84…", or null if it is not a Vietnamese mobile number.</summary>
    public static string? Read(string typed) =>
        Mobile().Match(Separators().Replace(typed, "")) is { Success: true } match
            ? $"+84{match.Groups[1].Value}"
            : null;

    [GeneratedRegex(@"[\s\p{Cf}\p{Pd}.()]")]
    private static partial Regex Separators();

    [GeneratedRegex(@"^(?:(?:\+|00)?840?|0)([35789][0-9]{8})$")]
    private static partial Regex Mobile();
}
