using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// The key that encrypts backups. It is kept in the settings, never in a backup. Without it nobody can read a backup, not even its owner.
/// </summary>
public sealed class BackupKey(IConfiguration configuration)
{
    private const string Setting = "Backup:Key";
    private const int MinLength = 24;

    public string? Value { get; } =
        configuration[Setting] is not { Length: > 0 } key ? null
        : key.Length >= MinLength ? key
        : throw new ConfigurationFaultException(
            $"{Setting}: khóa cần ít nhất {MinLength} ký tự; một khóa tốt: openssl rand -base64 32.",
            $"{Setting}: the key must be at least {MinLength} characters long. To generate one, run: openssl rand -base64 32."
        );

    public bool IsSet => Value is not null;
}
