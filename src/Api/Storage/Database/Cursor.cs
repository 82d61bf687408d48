using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.DataProtection;

namespace Procedures.Api.Storage.Database;

/// <summary>Marks where the next page begins. Clients must treat it as opaque. An invalid cursor leads to the first page.</summary>
public static class Cursor
{
    public static string Write(params ReadOnlySpan<object> parts)
    {
        var text = new StringBuilder();
        foreach (var part in parts)
            text.Append(CultureInfo.InvariantCulture, $"{part}\n");
        return Base64Url.EncodeToString(Encoding.UTF8.GetBytes(text.ToString()));
    }

    public static string[]? Read(string? cursor, int parts)
    {
        if (string.IsNullOrEmpty(cursor) || cursor.Length > 2000 || !Base64Url.IsValid(cursor))
            return null;
        var values = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(cursor)).Split('\n');
        // the database does not accept NUL in a text
        return values.Length == parts + 1 && !values.Any(part => part.Contains('\0')) ? values[..parts] : null;
    }

    public static (long, string)? ReadNumberAndText(string? cursor) =>
        Read(cursor, 2) is { } parts && long.TryParse(parts[0], CultureInfo.InvariantCulture, out var number)
            ? (number, parts[1])
            : null;

    public static int Size(int requested) => Math.Clamp(requested, 1, 200);
}

/// <summary>An encrypted cursor, for positions that contain a name. Cursors appear in URLs, where a name must not be readable.</summary>
internal sealed class SealedCursor(IDataProtectionProvider? protection)
{
    // a host without pages stores no keys, so its cursors do not work on other hosts
    private readonly IDataProtector protector = (protection ?? new EphemeralDataProtectionProvider()).CreateProtector(
        "storage.cursor"
    );

    public string Write(params ReadOnlySpan<object> parts) => protector.Protect(Cursor.Write(parts));

    public string[]? Read(string? cursor, int parts)
    {
        if (string.IsNullOrEmpty(cursor) || cursor.Length > 4000)
            return null;
        try
        {
            return Cursor.Read(protector.Unprotect(cursor), parts);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
