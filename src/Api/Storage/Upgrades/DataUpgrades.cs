using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Upgrades;

/// <summary>
/// The one-time changes to stored data that SQL alone cannot make. They run after the migrations and before the first request.
/// </summary>
internal sealed class DataUpgrades(IDatabase database, SettingStore settings)
{
    private static readonly Statement DropSetting = new("delete from settings where name = $1:text");

    public async Task RunAsync(CancellationToken cancel)
    {
        foreach (var log in (ChainedLog[])[AuditLog.Chain, AccessLog.Chain])
            await RunIfRequestedAsync($"unchained.{log.Table}", log.HashAllRowsAsync, cancel);
        await RunIfRequestedAsync("unsent-notices", UnsentNotices.LinkAsync, cancel);
        await RunIfRequestedAsync("earlier-numbers", EarlierNumbers.FillHeldNumbersAsync, cancel);
        await new StoredSpelling(database, settings).RecomputeAsync(cancel);
    }

    /// <summary>
    /// A migration requests an upgrade step by writing a setting. The commit of that step removes the setting.
    /// </summary>
    private async Task RunIfRequestedAsync(string setting, Func<ITransaction, Task> step, CancellationToken cancel)
    {
        if (await settings.GetAsync(setting, cancel) is null)
            return;
        await database.RunAsync(
            async transaction =>
            {
                await step(transaction);
                await transaction.CommitAsync([DropSetting.With(setting)]);
                return true;
            },
            alone: true,
            cancel
        );
    }
}
