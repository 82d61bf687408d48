using Procedures.Api.Application.Papers.Signing;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that the revocation lists are current. Without them, no signature can be confirmed.</summary>
internal sealed class RevocationChecks(SigningRoots roots, TimeProvider time) : IHealthChecks
{
    private const string Revocation = "revocation";

    public Task<HealthFinding[]> RunAsync() => Task.FromResult<HealthFinding[]>([CheckLists()]);

    private HealthFinding CheckLists()
    {
        if (!roots.AreConfigured && !roots.ChecksRevocation)
            return HealthFinding.Fine(Revocation, "Không dùng chữ ký số", "Digital signatures are not in use");

        // the operator may keep earlier lists beside the newest
        var newest = roots
            .CurrentLists()
            .Where(found => !found.List.IsDelta)
            .GroupBy(found => found.List.Series)
            .Select(series => series.MaxBy(found => found.List.ExpiresAt))
            .ToArray();
        if (newest is [])
            return Failure(new("Không đọc được danh sách thu hồi chứng thư nào", "No revocation list can be read"));

        var expired = newest
            .Where(found => found.List.ExpiresAt < time.GetUtcNow())
            .Select(found => Describe(found.File, found.List.ExpiresAt))
            .Order(StringComparer.Ordinal)
            .ToArray();
        if (expired is [])
            return HealthFinding.Fine(
                Revocation,
                "Danh sách thu hồi chứng thư còn hạn",
                "The revocation lists are current"
            );
        var files = string.Join(", ", expired);
        return Failure(new($"Danh sách thu hồi chứng thư đã hết hạn: {files}", $"Expired revocation lists: {files}"));
    }

    private static string Describe(string file, DateTimeOffset expiresAt)
    {
        var day = Instant.From(expiresAt).Day.Print();
        return $"{Path.GetFileName(file)} ({day})";
    }

    private static HealthFinding Failure(Text state) =>
        new(Revocation, Urgency.Now, state)
        {
            Remedy = new(
                "Chữ ký số mới sẽ hiện là chưa xác nhận được. Trên từng máy chủ, tải danh sách (CRL) mới của tổ chức chứng thực vào thư mục ghi ở Signing:RevocationLists. Chỉ cần khởi động lại khi đổi cấu hình ấy.",
                "New signatures are shown as unconfirmed. On every host, put the authority's current list (CRL) into the folder that Signing:RevocationLists names. Restart only if you change that setting."
            ),
        };
}
