using System.Diagnostics;
using Procedures.Tests;

[assembly: AssemblyFixture(typeof(CostReport))]

namespace Procedures.Tests;

/// <summary>Counts every host that this process builds, and writes all <see cref="Costs"/> to the file that COSTS names.</summary>
public sealed class CostReport : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>, IDisposable
{
    private readonly IDisposable subscription;

    public CostReport()
    {
        Costs.CurrentTestClass = () => TestContext.Current.TestClass?.TestClassSimpleName ?? "(shared)";
        subscription = DiagnosticListener.AllListeners.Subscribe(this);
    }

    public void OnNext(DiagnosticListener value)
    {
        // the listener ends with the building of its host, and the subscription with it
        if (value.Name == "Microsoft.Extensions.Hosting")
            value.Subscribe(this);
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value.Key == "HostBuilt")
            Costs.Count(Costs.Hosts);
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    public void Dispose()
    {
        subscription.Dispose();
        if (Environment.GetEnvironmentVariable("COSTS") is { Length: > 0 } file)
            File.AppendAllLines(file, Costs.Lines);
    }
}
