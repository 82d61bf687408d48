namespace Procedures.Api.Application.Operation.Health;

/// <summary>How soon a failed check must be fixed. The metrics publish these numbers.</summary>
public enum Urgency
{
    Fine = 0,
    ThisWeek = 1,
    Now = 2,
}

/// <summary>The result of one check of the installation.</summary>
/// <param name="Id">its name in metrics and in the output of the command; it never changes</param>
/// <param name="State">what the check found, in one line without a full stop</param>
public sealed record HealthFinding(string Id, Urgency Urgency, Text State)
{
    /// <summary>What to do, in sentences. Only a failed check has it.</summary>
    public Text Remedy { get; init; } = new("", "");

    /// <summary>The page on which it is fixed. Null if that is done at the server.</summary>
    public string? Page { get; init; }

    public bool IsBad => Urgency != Urgency.Fine;

    internal static HealthFinding Fine(string id, string vi, string en) => new(id, Urgency.Fine, new(vi, en));
}

/// <summary>A group of related checks. A check never depends on restricted content.</summary>
public interface IHealthChecks
{
    Task<HealthFinding[]> RunAsync();
}
