using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.WorkItems;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Forms;

/// <summary>Finds the office's own words that a step's papers get, unless the request names others.</summary>
internal static class StandingPassages
{
    /// <summary>
    /// Returns the words in the viewer's draft, or else those that the step was last sent with. So a step that comes back keeps them.
    /// </summary>
    public static ImmutableSortedDictionary<string, string> Of(FoundWorkItem open) =>
        Drafted(open.Item, open.Draft) ?? LastSent(open) ?? ImmutableSortedDictionary<string, string>.Empty;

    public static CompleteWorkItem AddTo(CompleteWorkItem completion, FoundWorkItem open) =>
        completion with
        {
            Passages = completion.OnSheet ? Over(Of(open), completion.Passages) : completion.Passages ?? Of(open),
        };

    /// <summary>A shared sheet reads no history, so its row gets only the words of the sheet and of the viewer's draft.</summary>
    public static CompleteWorkItem AddTo(CompleteWorkItem completion, SheetWork row) =>
        completion with
        {
            Passages = Over(Drafted(row.Item, row.Draft), completion.Passages),
        };

    public static ImmutableSortedDictionary<string, string>? Sorted(IReadOnlyDictionary<string, string>? passages) =>
        passages?.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>A sheet asks only for blanks, so its words add to those that were typed on the step's own page.</summary>
    private static ImmutableSortedDictionary<string, string>? Over(
        ImmutableSortedDictionary<string, string>? own,
        ImmutableSortedDictionary<string, string>? ofSheet
    ) => ofSheet is null ? own : own?.SetItems(ofSheet) ?? ofSheet;

    /// <summary>What was left blank on one paper is asked for again on the next.</summary>
    private static ImmutableSortedDictionary<string, string>? WithoutChoices(
        ImmutableSortedDictionary<string, string>? sent
    ) => sent?.RemoveRange(sent.Where(typed => typed.Value == BlankIds.LeftBlank).Select(typed => typed.Key));

    /// <summary>The second person of a count confirms the words of the first, so his own draft does not count.</summary>
    private static ImmutableSortedDictionary<string, string>? Drafted(WorkItem item, Draft? draft) =>
        draft is not null && item.Pending is null ? Sorted(FormDraft.PassagesIn(draft)) : null;

    private static ImmutableSortedDictionary<string, string>? LastSent(FoundWorkItem open)
    {
        foreach (var @event in open.Case.Entries.SelectMany(entry => entry.Events).Reverse())
        {
            if (@event is WorkItemCompleted done && done.Step == open.Item.Step)
                return WithoutChoices(done.Passages);
            if (@event is SheetEntered entered && entered.WorkItem == open.Item.Id)
                return entered.Sheet.Passages;
        }
        return null;
    }
}
