using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Shared.Exports;

/// <summary>
/// Reads all pages of a list by following its cursors. The next page is read while the current one is written, so at most two are in
/// memory.
/// </summary>
internal static class Paged
{
    /// <summary>The number of rows that are read at once.</summary>
    public const int Size = 200;

    /// <param name="read">reads the page at a cursor; returns null if there is nothing</param>
    public static async IAsyncEnumerable<T> AllAsync<T>(
        Func<string?, Task<Page<T>?>> read,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        var nextPage = (Task<Page<T>?>?)read(null);
        try
        {
            while (nextPage is not null && await nextPage is { } page)
            {
                nextPage = page.Next is { } next ? Task.Run(() => read(next), cancel) : null;
                foreach (var item in page.Items)
                    yield return item;
            }
        }
        finally
        {
            // if the caller stops early, wait for the read that is still running
            if (nextPage is not null)
                await ((Task)nextPage).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
