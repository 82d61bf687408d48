namespace Procedures.Api.Host.Http;

/// <summary>
/// Limits concurrent JSON parsing, because JSON grows to many times its size while it is read. Large bodies are handled a few at a time,
/// and the largest one at a time. They wait on disk, so many senders or slow senders use no memory and block nobody.
/// </summary>
internal static class JsonThrottle
{
    private const int LargeBytes = 64 * 1024,
        LargestBytes = 512 * 1024,
        MaxConcurrent = 2;

    public static void UseJsonThrottle(this WebApplication app)
    {
        var largeSlots = new SemaphoreSlim(MaxConcurrent);
        var largestSlot = new SemaphoreSlim(1);
        app.Use(
            async (http, next) =>
            {
                if (!http.Request.HasJsonContentType() || http.Request.ContentLength <= LargeBytes)
                {
                    await next(http);
                    return;
                }
                http.Request.EnableBuffering();
                await http.Request.Body.CopyToAsync(Stream.Null, http.RequestAborted);
                http.Request.Body.Position = 0;
                var slots = http.Request.Body.Length > LargestBytes ? largestSlot : largeSlots;
                await slots.WaitAsync(http.RequestAborted);
                try
                {
                    await (slots == largestSlot ? ReadOnOwnThreadAsync(http, next) : next(http));
                }
                finally
                {
                    slots.Release();
                }
            }
        );
    }

    /// <summary>
    /// The JSON reader rents buffers from a pool, and each thread caches the buffers that it returned: about 40 MB
    /// after one body of 1 MB. They are freed when the thread ends. The body is in memory, so the reading never moves
    /// to another thread.
    /// </summary>
    private static async Task ReadOnOwnThreadAsync(HttpContext http, RequestDelegate next)
    {
        var onDisk = http.Request.Body;
        var bytes = new byte[onDisk.Length];
        await onDisk.ReadExactlyAsync(bytes, http.RequestAborted);
        http.Request.Body = new MemoryStream(bytes);
        await Task
            .Factory.StartNew(
                () => next(http),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .Unwrap();
        // An idle connection keeps its last request, so drop the reference to the copy in memory.
        http.Request.Body = onDisk;
    }
}
