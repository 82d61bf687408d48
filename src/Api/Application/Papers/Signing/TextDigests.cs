using System.Security.Cryptography;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Hashes the texts of papers with the installation's key, so that a stolen table cannot be used to test guesses of a text.</summary>
[Singleton]
public sealed class TextDigests(SettingStore settings)
{
    public string Compute(params IEnumerable<string> parts) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(settings.SubjectKey, JsonSerializer.SerializeToUtf8Bytes(parts)));
}
