using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>A case of a simulated province: its state and every entry that led to it.</summary>
public sealed class SimulatedCase
{
    private readonly List<CaseEntry> entries = [];

    /// <summary>How far <see cref="Replay"/> has come. Entries never change, so each is serialised once.</summary>
    private (int Entries, CaseState? State) replayed;

    internal SimulatedCase(Definition definition, CaseState state)
    {
        Definition = definition;
        State = state;
    }

    public Definition Definition { get; internal set; }
    public CaseState State { get; private set; }
    public CaseId Id => State.Id;
    public IReadOnlyList<CaseEntry> Entries => entries;
    public IEnumerable<CaseEvent> Events => entries.SelectMany(entry => entry.Events);

    /// <summary>The open task of a step; null when there is none.</summary>
    public WorkItem? WorkItemOf(string step) => State.WorkItems.Values.LastOrDefault(item => item.Step == step);

    /// <summary>The open deadline of a step or span; null when there is none.</summary>
    public Deadline? DeadlineOf(string id) =>
        State.Deadlines.Values.LastOrDefault(deadline => deadline.Of == id && deadline.Reminder is null);

    internal SimulatedCase Copy()
    {
        var copy = new SimulatedCase(Definition, State) { replayed = replayed };
        copy.entries.AddRange(entries);
        return copy;
    }

    internal void Append(CaseEntry entry, CaseState state)
    {
        entries.Add(entry);
        State = state;
    }

    /// <summary>
    /// Checks the history. Serialising, reading and folding the entries must give exactly the state, and the state must survive
    /// serialisation. Returns the difference, or null if there is none.
    /// </summary>
    public string? Replay()
    {
        var written = CaseJson.Write(State);
        foreach (var entry in entries.Skip(replayed.Entries))
        {
            var read = entry with { Events = CaseJson.ReadEvents(CaseJson.Write(entry.Events)) };
            replayed = (replayed.Entries + 1, read.ApplyTo(replayed.State));
        }
        if (Difference(CaseJson.Write(replayed.State!), written) is { } folded)
            return $"The replayed events of {State.Number} differ from its state {folded}";
        return Difference(CaseJson.Write(CaseJson.ReadState(written)), written) is { } reread
            ? $"The state of {State.Number} changed when saved and reloaded {reread}"
            : null;
    }

    internal CaseState Before(int entry) => CaseEntry.Replay(entries.Where(earlier => earlier.Number < entry));

    private static string? Difference(string found, string expected)
    {
        if (found == expected)
            return null;
        var at = found.Zip(expected).TakeWhile(pair => pair.First == pair.Second).Count();
        string Around(string text) => text[Math.Max(0, at - 80)..Math.Min(text.Length, at + 80)];
        return $"at {at}: …{Around(found)}… instead of …{Around(expected)}…";
    }
}
