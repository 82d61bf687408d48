using System.Collections.Immutable;

namespace Procedures.Running;

public static class EventKinds
{
    /// <summary>Those of one kind. Every step asks this of a dozen kinds, of most of which it has none: that costs nothing here, and a microsecond each with <c>OfType</c>.</summary>
    public static ImmutableArray<T> Only<T>(this ImmutableArray<CaseEvent> events)
        where T : CaseEvent
    {
        ImmutableArray<T>.Builder? found = null;
        // no kind of event has kinds of its own
        var kind = typeof(T);
        foreach (var @event in events)
            if (@event.GetType() == kind)
                (found ??= ImmutableArray.CreateBuilder<T>()).Add((T)@event);
        return found?.DrainToImmutable() ?? [];
    }
}
