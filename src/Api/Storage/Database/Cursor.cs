using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.DataProtection;
using Procedures.Running;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Marks where the next page begins. Clients must treat it as opaque. An invalid cursor is refused, because a script that got the first
/// page again would count its rows twice.
/// </summary>
public static class Cursor
{
    private const int MaxSize = 200;

    public static string Write(params ReadOnlySpan<object> parts)
    {
        var text = new StringBuilder();
        foreach (var part in parts)
            text.Append(CultureInfo.InvariantCulture, $"{part}\n");
        return Base64Url.EncodeToString(Encoding.UTF8.GetBytes(text.ToString()));
    }

    public static string[]? Read(string? cursor, int parts)
    {
        if (string.IsNullOrEmpty(cursor))
            return null;
        if (cursor.Length > 2000 || !Base64Url.IsValid(cursor))
            throw Invalid();
        var values = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(cursor)).Split('\n');
        // the database does not accept NUL in a text
        return values.Length == parts + 1 && !values.Any(part => part.Contains('\0'))
            ? values[..parts]
            : throw Invalid();
    }

    public static (long, string)? ReadNumberAndText(string? cursor)
    {
        if (Read(cursor, 2) is not { } parts)
            return null;
        return long.TryParse(parts[0], CultureInfo.InvariantCulture, out var number)
            ? (number, parts[1])
            : throw Invalid();
    }

    /// <summary>Reads a cursor that is a plain number, such as the count of the rows on earlier pages.</summary>
    public static int? ReadNumber(string? cursor)
    {
        if (string.IsNullOrEmpty(cursor))
            return null;
        return int.TryParse(cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw Invalid();
    }

    /// <summary>A page may have fewer rows than were asked for. Its cursor then leads to the others.</summary>
    public static int ClampSize(int requested) =>
        requested > 0 ? Math.Min(requested, MaxSize) : throw RefusedQueryException.WrongValue("size", $"1–{MaxSize}");

    public static RefusedQueryException Invalid() =>
        new(
            Refusal.Invalid(
                "cursor",
                "Không tìm được trang này của danh sách. Đề nghị mở lại từ trang đầu.",
                "This page of the list cannot be found. Start again from the first page."
            )
        );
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
        if (string.IsNullOrEmpty(cursor))
            return null;
        try
        {
            return Cursor.Read(protector.Unprotect(cursor), parts);
        }
        catch (CryptographicException)
        {
            throw Cursor.Invalid();
        }
    }
}
