namespace Procedures.Api.Application.Shared;

/// <summary>The address at which people open the portal.</summary>
public static class PublicAddress
{
    public const string Setting = "Public:Url";

    public static readonly Text HowToSet = new(
        "Chưa có địa chỉ thì máy khác không đăng nhập được qua HTTP, thư chưa gửi và văn bản không có mã QR. "
            + "Trên máy chủ, chạy “sudo procedures set-address https://TÊN-MÁY”.",
        "Until it is set, other machines cannot sign in over HTTP, emails wait and papers have no QR code. "
            + "On the server, run “sudo procedures set-address https://NAME”."
    );

    /// <summary>
    /// Returns the configured address if it uses HTTPS or is on this machine. Otherwise returns null.
    /// </summary>
    public static Uri? Read(IConfiguration configuration) =>
        Uri.TryCreate(configuration[Setting], UriKind.Absolute, out var address) && IsProtected(address)
            ? address
            : null;

    /// <summary>Whether nothing that is sent to the address crosses a network in plain text.</summary>
    public static bool IsProtected(Uri address) =>
        address is { Scheme: "https" } or { Scheme: "http", IsLoopback: true };
}
