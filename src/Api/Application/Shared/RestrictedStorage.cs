using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Shared;

/// <summary>Restricted content is stored only where the database and its backups are encrypted. A demo has no secrets.</summary>
[Singleton]
public sealed class RestrictedStorage(DatabaseKey databaseKey, BackupKey backupKey, DemoMode demo)
{
    /// <summary>Why the procedure cannot come into use on this server; null if it can.</summary>
    public Refusal? RefusalOf(Definition procedure)
    {
        if (demo.On || !procedure.Class.IsNeedToKnow())
            return null;
        if (!backupKey.IsSet)
            return Missing("no-backup-key", "Backup:Key");
        return databaseKey.IsSet ? null : Missing("no-database-key", "Database:Key");
    }

    private static Refusal Missing(string code, string setting) =>
        new(
            code,
            $"Máy chủ chưa có khóa mã hóa ({setting}) nên chưa dùng được quy trình có hồ sơ hạn chế. Đề nghị người quản trị máy chủ đặt khóa trước.",
            $"The server has no encryption key ({setting}), so a procedure with restricted cases cannot be used. Ask the server operator to set the key first."
        );
}
