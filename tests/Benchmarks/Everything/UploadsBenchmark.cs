namespace Procedures.Benchmarks.Everything;
internal static class UploadsBenchmark { public static Task<bool> RunAsync(Databases databases) => Task.FromResult(true); }