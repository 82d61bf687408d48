using System.Security.Cryptography;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>
/// Gives a restricted case a mark, such as "7F3A-91C2", for operators who may not know of the case. A case always has the same mark.
/// Nobody can derive the case's address, number or opening day from it.
/// </summary>
[Singleton]
public sealed class CaseMarks(SettingStore settings)
{
    public string Compute(CaseId @case) => Compute(@case, settings.SubjectKey);

    internal static string Compute(CaseId @case, byte[] key)
    {
        Span<byte> id = stackalloc byte[16];
        @case.Value.TryWriteBytes(id, bigEndian: true, out _);
        var mark = Convert.ToHexString(HMACSHA256.HashData(key, id).AsSpan(0, 4));
        return $"{mark[..4]}-{mark[4..]}";
    }
}
