using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Tests.Infrastructure;

/// <summary>How many commands a read gives to the database: the store's own and those of EF. What the host does meanwhile does not count.</summary>
internal sealed class CountedCommands
    : ICommandWatch,
        IObserver<DiagnosticListener>,
        IObserver<KeyValuePair<string, object?>>,
        IDisposable
{
    private readonly AsyncLocal<StrongBox<int>?> counting = new();
    private readonly ConcurrentBag<IDisposable> heard = [];

    public CountedCommands() => heard.Add(DiagnosticListener.AllListeners.Subscribe(this));

    public async Task<(T Answer, int Commands)> OfAsync<T>(Func<Task<T>> read)
    {
        var count = new StrongBox<int>();
        counting.Value = count;
        var answer = await read();
        counting.Value = null;
        count.Value.ShouldBeGreaterThan(0);
        return (answer, count.Value);
    }

    public void Before(string sql)
    {
        if (counting.Value is { } count)
            Interlocked.Increment(ref count.Value);
    }

    void IObserver<DiagnosticListener>.OnNext(DiagnosticListener listener)
    {
        if (listener.Name == Microsoft.EntityFrameworkCore.DbLoggerCategory.Name)
            heard.Add(listener.Subscribe(this, name => name == RelationalEventId.CommandExecuting.Name));
    }

    void IObserver<KeyValuePair<string, object?>>.OnNext(KeyValuePair<string, object?> told)
    {
        if (told.Key == RelationalEventId.CommandExecuting.Name)
            Before("");
    }

    void IObserver<DiagnosticListener>.OnCompleted() { }

    void IObserver<DiagnosticListener>.OnError(Exception error) { }

    void IObserver<KeyValuePair<string, object?>>.OnCompleted() { }

    void IObserver<KeyValuePair<string, object?>>.OnError(Exception error) { }

    public void Dispose()
    {
        foreach (var one in heard)
            one.Dispose();
    }
}
