namespace Procedures.Running;

public static class EventKinds
{
    /// <summary>
    /// Returns the events of one kind. Every step calls it for a dozen kinds, most of which are absent. That costs
    /// nothing here, but a microsecond each with <c>OfType</c>.
    /// </summary>
    public static ImmutableArray<T> OfKind<T>(this ImmutableArray<CaseEvent> events)
        where T : CaseEvent
    {
        ImmutableArray<T>.Builder? found = null;
        // no stored event type has subtypes, so comparing the exact type is enough
        var kind = typeof(T);
        foreach (var @event in events)
            if (@event.GetType() == kind)
                (found ??= ImmutableArray.CreateBuilder<T>()).Add((T)@event);
        return found?.DrainToImmutable() ?? [];
    }
}
