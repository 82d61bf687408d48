using System.Security.Cryptography;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Secrecy;

/// <summary>
/// What a need-to-know case is called where somebody looks after the machine and may not know of the case: the same mark each time, "7F3A-91C2", from which nobody comes
/// to its address, its number or the day on which it was opened.
/// </summary>
public sealed class CaseMarks(SettingStore settings)
{
    public string Of(CaseId @case) => Of(@case, settings.SubjectKey);

    internal static string Of(CaseId @case, byte[] key)
    {
        Span<byte> id = stackalloc byte[16];
        @case.Value.TryWriteBytes(id, bigEndian: true, out _);
        var mark = Convert.ToHexString(HMACSHA256.HashData(key, id).AsSpan(0, 4));
        return $"{mark[..4]}-{mark[4..]}";
    }
}
