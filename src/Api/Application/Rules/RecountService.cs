using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Operation.SetAside;

namespace Procedures.Api.Application.Rules;

/// <summary>Starts a recount as soon as a change is entered. At startup, it resumes unfinished recounts.</summary>
[Singleton]
public sealed class RecountService(Recounts recounts, Quarantine quarantine, ILogger<RecountService> log)
    : RepeatedWork("Recalculating deadlines", Timeout.InfiniteTimeSpan, log)
{
    protected override bool BeginsAtOnce => true;

    protected override Task RunRoundAsync(CancellationToken stopping) =>
        quarantine.WatchAsync(WorkKind.Recounts, nameof(RecountService), () => recounts.RunAsync(stopping), stopping);
}
