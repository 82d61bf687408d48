using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Reads, in order, the corrections that a meeting has received from its votes. A vote that is redone is void until it
/// has a new result. Papers skip that void state: they compare the new result with the earlier one.
/// </summary>
internal sealed class ItemCorrections
{
    private readonly Dictionary<(int Minutes, CaseId Case, int WorkItem), VoidVote> voided = [];

    private sealed record VoidVote(AgendaItem Stated, StepCorrected In);

    /// <summary>Returns a correction with only what papers must state differently; null if there is nothing.</summary>
    public StepCorrected? Read(StepCorrected correction)
    {
        if (correction.Items is not { } items)
            return correction;
        var changed = new List<(ItemCorrected Item, string Reason)>();
        foreach (var (was, now) in items)
        {
            var key = (correction.Entry, now.Case, now.WorkItem);
            voided.Remove(key, out var earlier);
            var (stated, cause) = earlier ?? new(was, correction);
            if (now.Result?.Words == ItemResult.Voided.Words)
                voided[key] = new(stated, cause);
            else if (stated.Name != now.Name || stated.Result?.Words != now.Result?.Words)
                changed.Add((new(stated, now), cause.Reason));
        }
        return changed.Count == 0
            ? null
            : correction with
            {
                Items = [.. changed.Select(change => change.Item)],
                Reason = string.Join("; ", changed.Select(change => change.Reason).Distinct()),
            };
    }

    /// <summary>
    /// Returns each correction of a history with the items that still matter: the results that it changed, and those
    /// that are
    /// void now.
    /// </summary>
    /// <param name="hasSheet">whether a sheet states the changes of an entry; they are then left out</param>
    public static IEnumerable<(CaseEntry Entry, StepCorrected Correction)> WithoutSheet(
        IEnumerable<CaseEntry> entries,
        Func<int, bool> hasSheet
    )
    {
        var reader = new ItemCorrections();
        var read = (
            from entry in entries
            from correction in entry.Events.OfType<StepCorrected>()
            select (Entry: entry, Written: correction, Stated: reader.Read(correction))
        ).ToList();
        foreach (var (entry, written, stated) in read)
        {
            if (stated is not null && !hasSheet(entry.Number))
                yield return (entry, stated);
            var stillVoid = reader.voided.Values.Where(vote => ReferenceEquals(vote.In, written)).ToArray();
            if (stillVoid.Length > 0)
                yield return (entry, written with { Items = [.. stillVoid.Select(AsVoid)] });
        }

        static ItemCorrected AsVoid(VoidVote vote) => new(vote.Stated, vote.Stated with { Result = ItemResult.Voided });
    }
}
