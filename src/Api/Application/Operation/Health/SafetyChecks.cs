using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that a real office has both keys, an HTTPS address with a valid certificate, and open sign-in.</summary>
internal sealed class SafetyChecks(
    DatabaseKey databaseKey,
    BackupKey backupKey,
    SiteCertificate certificate,
    ClosedSignIn signIn,
    DemoMode demo,
    IConfiguration configuration,
    TimeProvider time
) : IHealthChecks
{
    private const string Keys = "keys";
    private const string Address = "address";
    private const string Certificate = "certificate";
    private const string SignIn = "restore";

    public async Task<HealthFinding[]> RunAsync() =>
        demo.On ? [] : [CheckKeys(), CheckAddress(), CheckCertificate(), await CheckSignInAsync()];

    private HealthFinding CheckKeys()
    {
        if (databaseKey.IsSet && backupKey.IsSet)
            return HealthFinding.Fine(
                Keys,
                "Dữ liệu và bản sao lưu đều có khóa",
                "The database and the backups have keys"
            );
        var missing = databaseKey.IsSet ? "Backup:Key" : "Database:Key";
        return new(Keys, Urgency.Now, new($"Chưa có khóa mã hóa {missing}", $"The key {missing} is missing"))
        {
            Remedy = new(
                "Ai lấy được tệp là đọc được dữ liệu. Trên máy chủ, chạy lại trình cài đặt để tạo khóa.",
                "Anybody who gets the files can read the data. On the server, run the installer again to make the keys."
            ),
        };
    }

    private HealthFinding CheckAddress()
    {
        var address = PublicAddress.Read(configuration);
        if (address is { Scheme: "https", IsLoopback: false })
            return HealthFinding.Fine(Address, $"Địa chỉ là {address}", $"The address is {address}");
        Text state = address is { IsLoopback: true }
            ? new(
                $"Máy khác không mở được {address} (Public:Url)",
                $"Other machines cannot open {address} (Public:Url)"
            )
            : new("Chưa có địa chỉ HTTPS (Public:Url)", "There is no HTTPS address (Public:Url)");
        return new(Address, Urgency.Now, state) { Remedy = PublicAddress.HowToSet };
    }

    private HealthFinding CheckCertificate()
    {
        if (certificate.Own is not { } served)
            return HealthFinding.Fine(
                Certificate,
                "Máy chủ này không giữ chứng thư HTTPS",
                "This host holds no HTTPS certificate"
            );
        var expiryDate = DateOnly.FromDateTime(served.NotAfter).Print();
        var timeLeft = served.NotAfter - time.GetUtcNow();
        var matchesAddress =
            PublicAddress.Read(configuration) is not { } address || served.MatchesHostname(address.IdnHost);
        if (matchesAddress && timeLeft > SiteCertificate.RenewalTime)
            return HealthFinding.Fine(
                Certificate,
                $"Chứng thư HTTPS dùng đến {expiryDate}",
                $"The HTTPS certificate is valid until {expiryDate}"
            );
        Text state = matchesAddress
            ? new($"Chứng thư HTTPS hết hạn ngày {expiryDate}", $"The HTTPS certificate ends on {expiryDate}")
            : new("Chứng thư HTTPS cấp cho địa chỉ khác", "The HTTPS certificate is for another address");
        return new(Certificate, matchesAddress && timeLeft > TimeSpan.Zero ? Urgency.ThisWeek : Urgency.Now, state)
        {
            Remedy = new(
                "Trên máy chủ, chạy lại “procedures set-address”, kèm tệp chứng thư mới nếu có.",
                "On the server, run “procedures set-address” again, with the files of a new certificate if you have one."
            ),
        };
    }

    private async Task<HealthFinding> CheckSignInAsync()
    {
        if (!await signIn.IsClosedAsync())
            return HealthFinding.Fine(SignIn, "Đăng nhập đang mở", "Sign-in is open");
        var state = new Text("Đăng nhập còn đóng sau khi khôi phục", "Sign-in is still closed after a restore");
        return new(SignIn, Urgency.Now, state) { Remedy = RestoreWords.HowToOpenSignIn };
    }
}
