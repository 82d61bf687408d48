using System.Security.Cryptography;
using System.Text;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.History;

/// <summary>A request that may come twice: the same key from the same person to the same route is the same request.</summary>
public sealed record Idempotency(PersonId User, string Route, string Key, string BodyHash)
{
    public static readonly Refusal KeyReused = new(
        "idempotency-key-reused",
        "Khóa chống gửi trùng này đã dùng cho một nội dung khác. Đề nghị gửi lại với khóa mới.",
        "This Idempotency-Key has already been used for a different request. Try again with a new key."
    );

    private const int HashBytes = 16;

    /// <summary>The hash of user, route and key. The stored answer is found by it.</summary>
    internal byte[] Request => Hash($"{User} {Route} {Key}");

    /// <summary>The hash of the request's body.</summary>
    internal byte[] Body => Hash(BodyHash);

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text))[..HashBytes];

    public static Idempotency Create(PersonId user, string route, string key, ReadOnlySpan<byte> body) =>
        new(user, route, key, Convert.ToHexStringLower(SHA256.HashData(body)));
}
