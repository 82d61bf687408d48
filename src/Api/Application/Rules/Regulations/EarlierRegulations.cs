using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Rules;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>
/// Reads again the regulations that an earlier release stored without checking them for secrecy marks. Nobody sees
/// their text until that is done.
/// </summary>
[Singleton]
public sealed class EarlierRegulations(
    IDatabase database,
    RegulationStore regulations,
    RegulationFiles reader,
    FileStore files,
    ReferenceDataCache referenceData,
    CaseClock clock,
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
                var (calls, isReady) = await ReadAsync(regulation.Id, cancel);
                await database.RunAsync(
                    transaction => StoreAsync(transaction, regulation, calls, isReady),
                    alone: true,
                    cancel
                );
                await referenceData.RefreshAsync(cancel);
            }
    }

    /// <summary>
    /// Stores the result. If the text is ready, new papers cite it, and earlier papers do not change.
    /// </summary>
    /// <returns>false if the text was removed or read by another host meanwhile</returns>
    private async Task<bool> StoreAsync(
        ITransaction transaction,
        StoredRegulation regulation,
        Call[] calls,
        bool isReady
    )
    {
        if (!(await RegulationUploads.LockAndReadAllAsync(transaction)).Contains(regulation))
            return false;
        if (isReady)
        {
            var uploaded = new UploadedEdition(regulation.Edition, ReplacedBy(regulation));
            calls =
            [
                .. calls,
                await RegulationStore.BuildPutInForceCallAsync(
                    transaction,
                    regulation.Id,
                    uploaded,
                    by: default,
                    clock.Now
                ),
            ];
        }
        await transaction.CommitAsync(calls);
        return true;
    }

    /// <summary>
    /// Returns the document that the regulation replaces. Only that document's number and date were stored, so an
    /// unknown one gets the regulation's type.
    /// </summary>
    private Generation? ReplacedBy(StoredRegulation regulation)
    {
        if (regulation.Replaces is not { } name)
            return null;
        return KnownDocuments.All(referenceData.Current, clock.Today).FirstOrDefault(name.Is) is { } known
            ? Generation.FromBasis(known)
            : regulation.Edition with
            {
                Number = name.Number,
                Date = name.Date,
                From = null,
            };
    }

    private async Task<(Call[] Calls, bool IsReady)> ReadAsync(string id, CancellationToken cancel)
    {
        using var file = new MemoryStream();
        try
        {
            if (await files.FindRegisterFileAsync(id, cancel) is { } stored)
                await files.CopyToAsync(stored, file, cancel);
        }
        catch (Exception fault) when (DatabaseFaults.IsDamage(fault))
        {
            return (RegulationStore.BuildRefuseCalls(id, StoredRegulation.Unreadable), false);
        }

        var content = await reader.ReadAsync(file.ToArray(), cancel);
        if (!content.IsRefused)
            return (RegulationStore.BuildFinishCalls(id, content.Value), true);
        if (content.Refusal == RegulationFiles.Secret)
            return (
                [.. RegulationStore.BuildRefuseCalls(id, StoredRegulation.Secret), .. FileStore.BuildDeleteCalls(id)],
                false
            );
        return (RegulationStore.BuildRefuseCalls(id, StoredRegulation.Unreadable), false);
    }
}
