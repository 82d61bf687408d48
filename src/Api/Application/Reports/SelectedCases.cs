using System.Collections.Concurrent;
using Microsoft.Extensions.Caching.Memory;
using Procedures.Api.Storage.Reports;
using Procedures.Running;

namespace Procedures.Api.Application.Reports;

/// <summary>The cases that one query has found for one reader, and the figures that were counted from them.</summary>
internal sealed class SelectedCases(List<ReportedCase> cases, Instant at)
{
    /// <summary>Fewer cases are counted in a few milliseconds, and so on every request.</summary>
    internal const int MinToKeep = 10_000;

    /// <summary>As long as the province's totals on the dashboard are kept.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, object> figures = new();

    public List<ReportedCase> Cases => cases;

    public Instant At => at;

    /// <summary>Later requests reuse it, so it may lack the acts of the last minute.</summary>
    public bool IsKept => cases.Count >= MinToKeep;

    /// <param name="key">everything on which the cases and their figures depend</param>
    public static async Task<Result<SelectedCases>> GetAsync(
        IMemoryCache cache,
        object key,
        Func<Task<Result<SelectedCases>>> select
    )
    {
        if (cache.Get<SelectedCases>(key) is { } kept)
            return kept;
        var selected = await select();
        if (!selected.IsRefused && selected.Value.IsKept)
            cache.Set(key, selected.Value, Lifetime);
        return selected;
    }

    /// <summary>Counts a figure once. Several requests share the result, so nobody may change it.</summary>
    public T Once<T>(string figure, Func<T> count)
        where T : class => (T)figures.GetOrAdd(figure, _ => count());
}
