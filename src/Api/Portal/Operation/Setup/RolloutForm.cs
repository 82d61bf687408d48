using Procedures.Api.Application.Operation.Setup;

namespace Procedures.Api.Portal.Operation.Setup;

/// <summary>What the panel beside the rollout table shows.</summary>
/// <param name="Day">the start date, as the user typed it</param>
public sealed record RolloutForm(string To, string? Day, bool WithRunningPeriod)
{
    /// <summary>If the current period is included, its cases open as soon as the change is applied.</summary>
    public bool OpensAtOnce { get; init; }

    public RolloutPreviewView? Preview { get; init; }

    /// <summary>A hash of the change that was previewed. The button that applies it sends this back.</summary>
    public string? ChangeHash { get; init; }
}
