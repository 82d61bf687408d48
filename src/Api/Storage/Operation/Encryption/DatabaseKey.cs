using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Encryption;

/// <summary>The key that opens an encrypted database. It is kept in the settings, never in a database or backup.</summary>
public sealed class DatabaseKey
{
    private const int MinLength = 24;

    public DatabaseKey(IConfiguration configuration)
    {
        Value = configuration["Database:Key"] is { Length: > 0 } key ? key : null;
        Old = configuration["Database:OldKey"];
        if (Value is { Length: < MinLength })
            throw new ConfigurationFaultException(
                $"Database:Key: khóa cần ít nhất {MinLength} ký tự; một khóa tốt: openssl rand -base64 32.",
                $"Database:Key: the key must be at least {MinLength} characters long. To generate one, run: openssl rand -base64 32."
            );
    }

    public bool IsSet => Value is not null;

    internal string? Value { get; }

    /// <summary>
    /// The previous key. A change of the key uses it, and a restore tries it on the databases that it reads.
    /// </summary>
    internal string? Old { get; }

    internal static ConfigurationFaultException Missing() =>
        new(
            "Thiếu Database:Key: cơ sở dữ liệu này đã mã hóa. Đề nghị ghi khóa của nó vào cấu hình.",
            "Database:Key is missing: this database is encrypted. Add its key to the settings."
        );

    internal static ConfigurationFaultException Wrong() =>
        new(
            "Database:Key không phải khóa của cơ sở dữ liệu này. Đề nghị ghi đúng khóa; muốn đổi khóa thì ghi khóa cũ vào Database:OldKey rồi chạy change-database-key.",
            "Database:Key is not the key for this database. Set the correct key. "
                + "To change keys, set Database:OldKey to the old one and run change-database-key."
        );

    internal static ConfigurationFaultException NotEncryptedYet() =>
        new(
            "Đã có Database:Key nhưng cơ sở dữ liệu chưa mã hóa. Đề nghị dừng mọi máy chủ rồi chạy change-database-key.",
            "Database:Key is set, but the database is not encrypted yet. Stop every host and run change-database-key."
        );

    internal static ConfigurationFaultException NoNewKey() =>
        new(
            "Đề nghị ghi khóa mới vào Database:Key trước; một khóa tốt: openssl rand -base64 32.",
            "Set Database:Key to the new key first. To generate one, run: openssl rand -base64 32."
        );
}
