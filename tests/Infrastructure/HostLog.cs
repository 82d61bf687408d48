using Procedures.Tests;

[assembly: AssemblyFixture(typeof(HostLog))]

namespace Procedures.Tests;

/// <summary>Sends what the hosts print to a file in artifacts/tests. In the report of a run, it would bury the failures.</summary>
public sealed class HostLog
{
    public HostLog()
    {
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "tests"));
        var file = Path.Combine(folder.FullName, $"{typeof(HostLog).Assembly.GetName().Name}.log");
        var log = File.Open(file, FileMode.Create, FileAccess.Write, FileShare.ReadWrite);
        Console.SetOut(new StreamWriter(log) { AutoFlush = true });
    }
}
