using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.StaticAssets;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Http;

/// <summary>
/// A host works on a few requests at a time, and the others wait for a slot. A request that has waited too long
/// is refused before it has done anything. So the queue stays short, and the host recovers as soon as the load falls.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "A timer may release a slot after the host has stopped.")]
internal sealed class Overload
{
    private const string SlotsSetting = "Load:AtOnce";
    private const int SpareThreads = 8;

    private static readonly TimeSpan MaxReadWait = TimeSpan.FromSeconds(1);

    /// <summary>A write carries what somebody has typed, so it may wait longer. Reads are refused first.</summary>
    private static readonly TimeSpan MaxWriteWait = TimeSpan.FromSeconds(5);

    /// <summary>After this time a slow upload or a long export gives up its slot and continues.</summary>
    private static readonly TimeSpan MaxSlotTime = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim slots;

    public Overload(IConfiguration configuration)
    {
        var count = SlotCountOf(configuration[SlotsSetting]);
        slots = new(count);

        if (string.IsNullOrEmpty(configuration["Database:Postgres"]))
            ReserveThreadsFor(count);
    }

    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (IsExempt(context))
        {
            await next(context);
            return;
        }
        var longestWait = HttpMethods.IsGet(context.Request.Method) ? MaxReadWait : MaxWriteWait;
        if (!await slots.WaitAsync(longestWait, context.RequestAborted))
        {
            Refuse(context.Response);
            return;
        }

        var hasSlot = true;
        using var timer = new Timer(_ => ReleaseSlot(), state: null, MaxSlotTime, Timeout.InfiniteTimeSpan);
        try
        {
            await next(context);
        }
        finally
        {
            ReleaseSlot();
        }

        void ReleaseSlot()
        {
            if (Interlocked.Exchange(ref hasSlot, false))
                slots.Release();
        }
    }

    /// <summary>SQLite blocks its thread. Without spare threads, requests would queue in the thread pool, where nobody can refuse them.</summary>
    private static void ReserveThreadsFor(int requests)
    {
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, requests + SpareThreads), ports);
    }

    private static int SlotCountOf(string? setting)
    {
        // at least twice one person's limit, so that one person cannot fill all slots
        if (string.IsNullOrEmpty(setting))
            return Math.Max(2 * RequestLimiter.MaxConcurrent, 4 * Environment.ProcessorCount);
        return int.TryParse(setting, CultureInfo.InvariantCulture, out var count) && count is >= 1 and <= 1_000
            ? count
            : throw new ConfigurationFaultException(
                $"{SlotsSetting}: đề nghị ghi một số từ 1 đến 1000, hoặc bỏ trống.",
                $"{SlotsSetting}: use a number from 1 to 1000, or leave it unset."
            );
    }

    private static bool IsExempt(HttpContext http) =>
        RequestLimiter.IsExempt(http)
        || http.Request.Path.StartsWithSegments("/metrics", StringComparison.Ordinal)
        || http.Features.Get<IExceptionHandlerFeature>() is not null
        || http.GetEndpoint()?.Metadata.GetMetadata<StaticAssetDescriptor>() is not null;

    private static void Refuse(HttpResponse response)
    {
        // a random delay, so that the refused clients do not all retry at the same moment
        var seconds = Random.Shared.Next(2, 10);
        response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
    }
}
