using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Forms;

/// <summary>Finds the saved text for the free passages of a step's papers. It applies unless the request has its own.</summary>
internal static class SavedPassages
{
    /// <summary>
    /// Returns the text in the viewer's draft, or else the text with which the step was last submitted. So a returned
    /// step keeps its text.
    /// </summary>
    public static ImmutableSortedDictionary<string, string> Find(FoundWorkItem open) =>
        FromDraft(open.Item, open.Draft) ?? LastSent(open) ?? ImmutableSortedDictionary<string, string>.Empty;

    public static CompleteWorkItem AddTo(CompleteWorkItem completion, FoundWorkItem open) =>
        completion with
        {
            Passages = completion.OnSheet ? Merge(Find(open), completion.Passages) : completion.Passages ?? Find(open),
        };

    /// <summary>
    /// A shared sheet reads no history, so its row gets only the text typed on the sheet and in the viewer's draft.
    /// </summary>
    public static CompleteWorkItem AddTo(CompleteWorkItem completion, SheetWork row) =>
        completion with
        {
            Passages = Merge(FromDraft(row.Item, row.Draft), completion.Passages),
        };

    public static ImmutableSortedDictionary<string, string>? Sorted(IReadOnlyDictionary<string, string>? passages) =>
        passages?.ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>A sheet asks only for blanks, so its words add to those that were typed on the step's own page.</summary>
    private static ImmutableSortedDictionary<string, string>? Merge(
        ImmutableSortedDictionary<string, string>? fromStepPage,
        ImmutableSortedDictionary<string, string>? fromSheet
    ) => fromSheet is null ? fromStepPage : fromStepPage?.SetItems(fromSheet) ?? fromSheet;

    /// <summary>What was left blank on one paper is asked for again on the next.</summary>
    private static ImmutableSortedDictionary<string, string>? WithoutLeftBlank(
        ImmutableSortedDictionary<string, string>? sent
    ) => sent?.RemoveRange(sent.Where(typed => typed.Value == BlankIds.LeftBlank).Select(typed => typed.Key));

    /// <summary>The second person of a count confirms the first person's text, so their own draft is ignored.</summary>
    private static ImmutableSortedDictionary<string, string>? FromDraft(WorkItem item, Draft? draft) =>
        draft is not null && item.Pending is null ? Sorted(FormDraft.PassagesIn(draft)) : null;

    private static ImmutableSortedDictionary<string, string>? LastSent(FoundWorkItem open)
    {
        foreach (var @event in open.Case.Entries.SelectMany(entry => entry.Events).Reverse())
        {
            if (@event is WorkItemCompleted done && done.Step == open.Item.Step)
                return WithoutLeftBlank(done.Passages);
            if (@event is SheetEntered entered && entered.WorkItem == open.Item.Id)
                return entered.Sheet.Passages;
        }
        return null;
    }
}
