using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Rules;

/// <summary>Starts recounts as soon as a change is entered, and those that an earlier run of the host left undone.</summary>
public sealed class RecountService(Recounts recounts, ILogger<RecountService> log)
    : RepeatedWork("Recalculating deadlines", Timeout.InfiniteTimeSpan, log)
{
    protected override bool BeginsAtOnce => true;

    protected override Task RunRoundAsync(CancellationToken stopping) => recounts.RunAsync(stopping);
}
