using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing.Blanks;

/// <summary>
/// Separates the texts typed for the blanks of many tasks in one form. If a blank belongs to one task, its id begins
/// with that task's key.
/// </summary>
public static class RowTexts
{
    private const char Separator = '/';

    /// <summary>Returns a row's own words, and those that all rows of its sheet share.</summary>
    public static Dictionary<string, string> ForSheetRow(WorkItemKey row, IReadOnlyDictionary<string, string> all)
    {
        var shared = all.Where(typed => !typed.Key.Contains(Separator, StringComparison.Ordinal));
        // every row gets a copy, so stop at one over the limit, which is enough to cause the refusal
        return AddRowTexts(row, all, shared.Take(FormLimits.MaxPassagesAndBlanks + 1).ToDictionary());
    }

    /// <summary>Returns a line's own words, and the hours and the place of its meeting.</summary>
    internal static Dictionary<string, string> ForAgendaLine(
        WorkItemKey line,
        IReadOnlyDictionary<string, string>? all
    ) => all is null ? [] : AddRowTexts(line, all, TypedTexts.MeetingTextsIn(all));

    /// <param name="owner">names the paper and whom it is about</param>
    internal static PaperBlank ForRow(PaperBlank blank, WorkItemKey row, string owner) =>
        blank with
        {
            Id = PrefixOf(row) + blank.Id,
            ChoiceId = PrefixOf(row) + blank.ChoiceId,
            Label = $"{blank.Label} ({owner})",
            IsPassage = false,
            Field = null,
        };

    private static string PrefixOf(WorkItemKey row) => $"{row}{Separator}";

    private static Dictionary<string, string> AddRowTexts(
        WorkItemKey row,
        IReadOnlyDictionary<string, string> all,
        Dictionary<string, string> shared
    )
    {
        var prefix = PrefixOf(row);
        foreach (var (id, words) in all.Where(typed => typed.Key.StartsWith(prefix, StringComparison.Ordinal)))
            shared[id[prefix.Length..]] = words;
        return shared;
    }
}
