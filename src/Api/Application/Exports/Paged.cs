using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Exports;

/// <summary>Reads a list to its end, by the cursors with which its page goes on. While one page is written the next is read; no more of it lies in memory.</summary>
internal static class Paged
{
    /// <summary>So many lines are read at once.</summary>
    public const int Size = 200;

    /// <param name="read">by the cursor of a page; null: there is nothing</param>
    public static async IAsyncEnumerable<T> AllAsync<T>(
        Func<string?, Task<Page<T>?>> read,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        var coming = (Task<Page<T>?>?)read(null);
        try
        {
            while (coming is not null && await coming is { } page)
            {
                coming = page.Next is { } next ? Task.Run(() => read(next), cancel) : null;
                foreach (var item in page.Items)
                    yield return item;
            }
        }
        finally
        {
            // whoever stops early leaves no read behind
            if (coming is not null)
                await ((Task)coming).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
