using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>Recounts the deadlines of cases, each in a commit of its own.</summary>
[Singleton]
public sealed class CaseRecounts(CaseRunner runner, Quarantine quarantine)
{
    private const int MaxParallelism = 8;

    /// <returns>the cases that have failed or are quarantined</returns>
    internal Task<IReadOnlyList<CaseId>> RunAsync(
        IEnumerable<CaseId> cases,
        RecountDeadlines recount,
        CancellationToken cancel
    )
    {
        var recounting = new Batches<CaseId>(
            WorkKind.Recounts,
            id => $"{id}",
            batch => runner.RunAsync(batch[0], recount, cancel: cancel)
        )
        {
            Parallelism = MaxParallelism,
        };
        return quarantine.RunAsync(recounting, cases, cancel);
    }
}
