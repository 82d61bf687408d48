using Procedures.Api.Application.Operation.Setup;

namespace Procedures.Api.Portal.Operation.Setup;

/// <summary>What the panel beside the switchboard shows.</summary>
/// <param name="Day">as it was typed</param>
public sealed record RolloutForm(string To, string? Day, bool WithRunningPeriod)
{
    /// <summary>With the running period, its cases open as soon as the change is applied.</summary>
    public bool OpensAtOnce { get; init; }

    public RolloutPreviewView? Preview { get; init; }

    /// <summary>A hash of the change that was previewed. The button that applies it sends this back.</summary>
    public string? ChangeHash { get; init; }
}
