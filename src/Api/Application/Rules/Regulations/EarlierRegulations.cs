using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>Reads the regulations that an earlier release has stored without looking for secrecy marks. Until then, nobody sees their text.</summary>
public sealed class EarlierRegulations(
    IDatabase database,
    RegulationStore regulations,
    FileStore files,
    ReferenceDataCache referenceData,
    ILogger<EarlierRegulations> log
) : RepeatedWork("Reading stored regulations", Timeout.InfiniteTimeSpan, log)
{
    protected override bool BeginsAtOnce => true;

    protected override Task RunRoundAsync(CancellationToken stopping) => ReadAllAsync(stopping);

    internal async Task ReadAllAsync(CancellationToken cancel = default)
    {
        foreach (var regulation in await regulations.AllAsync(cancel))
            if (regulation.State == StoredRegulation.Reading)
            {
                await database.WriteAsync(await ReadAsync(regulation.Id, cancel), cancel);
                await referenceData.RefreshAsync(cancel);
            }
    }

    private async Task<Call[]> ReadAsync(string id, CancellationToken cancel)
    {
        using var file = new MemoryStream();
        try
        {
            if (await files.OfRegisterAsync(id, cancel) is { } stored)
                await files.CopyToAsync(stored, file, cancel);
        }
        catch (Exception fault) when (DatabaseFaults.IsDamage(fault))
        {
            return RegulationStore.Refusing(id, StoredRegulation.Unreadable);
        }

        var content = await RegulationFiles.ReadAsync(file.ToArray(), cancel);
        if (!content.IsRefused)
            return RegulationStore.Finishing(id, content.Value);
        return content.Refusal == RegulationFiles.Secret
            ? [.. RegulationStore.Refusing(id, StoredRegulation.Secret), .. FileStore.Dropping(id)]
            : RegulationStore.Refusing(id, StoredRegulation.Unreadable);
    }
}
