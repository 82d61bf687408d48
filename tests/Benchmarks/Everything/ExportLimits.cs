using System.Diagnostics;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Everything;

/// <summary>Prints the time and the memory of the province's largest workbooks beside their limits.</summary>
internal static class ExportLimits
{
    private const string Officer = "chuyenvien.tinh";

    public static async Task RunAsync(PublishedProgram province, Databases databases)
    {
        using var api = await province.ClientAsync(Officer);

        var watch = Stopwatch.StartNew();
        await api.SubmitAsync("/api/figures/forms/excel", new { period = "2026-H1" });
        Limits.Row("the statistical forms in Excel", databases, watch.Elapsed.TotalSeconds, 10, "s");

        province.ResetPeak();
        var before = province.Resident;
        watch.Restart();
        await api.SubmitAsync("/api/lists/members/excel", new { filter = new { }, purpose = "Đo tốc độ" });
        Limits.Row("all members in Excel", databases, watch.Elapsed.TotalSeconds, 3, "s");
        Limits.Row("further memory for that", databases, (province.Peak - before) / 1024.0 / 1024, 100, "MB");
    }
}
