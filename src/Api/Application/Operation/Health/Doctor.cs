namespace Procedures.Api.Application.Operation.Health;

/// <summary>The one list of checks. It feeds the administrator's pages, the command "doctor", the metrics and the email.</summary>
[Singleton]
public sealed class Doctor(IEnumerable<IHealthChecks> groups)
{
    /// <summary>Returns every check, the most urgent first.</summary>
    public async Task<IReadOnlyList<HealthFinding>> CheckAsync()
    {
        var checks = new List<HealthFinding>();
        foreach (var group in groups)
            checks.AddRange(await group.RunAsync());
        return [.. checks.OrderByDescending(check => check.Urgency)];
    }
}
