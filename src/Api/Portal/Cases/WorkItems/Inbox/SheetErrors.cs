using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>
/// Explains why rows of a sheet were not written. An error in a shared field is shown once, at the field, and marks no line. Other errors
/// are shown with the name of their case. A mistake that many lines share is reported once, and only the first of these
/// lines is unfolded.
/// </summary>
internal sealed class SheetErrors
{
    /// <summary>Up to this many lines with the same mistake are each named and unfolded.</summary>
    private const int MaxNamed = 3;

    private readonly List<Mistake> mistakes;
    private readonly HashSet<WorkItemKey> invalidLines;
    private readonly HashSet<WorkItemKey> unfoldedLines;

    /// <param name="refusals">by the row's index in the sheet</param>
    /// <param name="sheetErrors">the errors of the sheet as a whole</param>
    public SheetErrors(
        BulkCompletionView sheet,
        IReadOnlyDictionary<int, Refusal> refusals,
        FormErrors sheetErrors,
        Language language
    )
    {
        var placeOfLine = sheet.Lines.Index().ToDictionary(line => line.Item.Key, line => line.Index);
        mistakes =
        [
            .. sheetErrors.ByPath.SelectMany(error =>
                error.Value.Select(words => new Mistake(error.Key, null, null, words))
            ),
            .. refusals
                .OrderBy(row => placeOfLine[sheet.LineOf(sheet.Rows[row.Key]).Key])
                .SelectMany(row => MistakesIn(sheet, sheet.Rows[row.Key], row.Value, language))
                .Distinct(),
        ];
        var title = new Text(
            $"{refusals.Count} hồ sơ chưa ghi được",
            $"{Plural.Format(refusals.Count, "case")} could not be recorded"
        ).In(language);
        var summary = Summarise(language);
        AtFields = ErrorsOf(title, mistakes);
        Summary = ErrorsOf(title, [.. summary.OrderBy(mistake => SortOrderOf(mistake, sheet))]);
        invalidLines = LinesOf(mistakes);
        unfoldedLines = LinesOf(summary);
    }

    public FormErrors AtFields { get; }

    public FormErrors Summary { get; }

    public bool MarksLines => invalidLines.Count > 0;

    /// <summary>The path of an error that concerns a line, but none of its fields.</summary>
    public static string PathOf(BulkLineView line) => $"row-{line.Key}";

    public bool IsInvalid(BulkLineView line) => invalidLines.Contains(line.Key);

    public bool ShouldUnfold(BulkLineView line) => unfoldedLines.Contains(line.Key);

    private static IEnumerable<Mistake> MistakesIn(
        BulkCompletionView sheet,
        BulkCompletionRowView row,
        Refusal refusal,
        Language language
    )
    {
        var line = sheet.LineOf(row);
        var name = row.Item!.Case.Subject.Name;
        if (refusal.Errors.Count == 0)
            yield return MistakeInLine(PathOf(line), refusal.Sentence);
        foreach (var (path, sentences) in refusal.Errors)
        {
            if (VoteCounts.IsDerivedError(path, refusal.Errors.ContainsKey))
                continue;
            foreach (var sentence in sentences)
                yield return MistakeAtPath(path, sentence);
        }

        Mistake MistakeAtPath(string path, Text sentence)
        {
            var field = FieldOf(path);
            var isShared =
                sheet.Shared.Any(shared => shared.Id == field) || path is "comment" or "outcome" && sheet.Sheet is null;
            if (isShared)
                return new(path, Line: null, Name: null, sentence.In(language));
            if (!sheet.Own.Concat(line.More).Any(rowField => rowField.Id == field))
                return MistakeInLine(PathOf(line), sentence);
            return MistakeInLine(
                SheetForm.Path(line, path.Contains('[', StringComparison.Ordinal) ? field : path),
                sentence
            );
        }

        Mistake MistakeInLine(string path, Text sentence)
        {
            var words = sentence.In(language);
            var beginsWithName = words.StartsWith($"{name}: ", StringComparison.Ordinal);
            return new(path, line.Key, name, beginsWithName ? words[$"{name}: ".Length..] : words);
        }
    }

    private List<Mistake> Summarise(Language language)
    {
        var summary = new List<Mistake>();
        foreach (var same in mistakes.GroupBy(mistake => mistake.Words))
        {
            var lines = LinesOf(same).Count;
            if (lines <= MaxNamed)
            {
                summary.AddRange(same);
                continue;
            }
            var first = same.First(mistake => mistake.Line is not null);
            var names = new Text($"{first.Name} và {lines - 1} dòng khác", $"{first.Name} and {lines - 1} more");
            summary.Add(first with { Name = names.In(language) });
        }
        return summary;
    }

    /// <summary>The shared fields come first, in the order of the page.</summary>
    private static int SortOrderOf(Mistake mistake, BulkCompletionView sheet) =>
        mistake.Line is null
            ? sheet.Shared.TakeWhile(field => field.Id != FieldOf(mistake.Path)).Count()
            : int.MaxValue;

    /// <summary>"tellers[0].member" belongs to the field "tellers".</summary>
    private static string FieldOf(string path) => path.Split('.', '[')[0];

    private static HashSet<WorkItemKey> LinesOf(IEnumerable<Mistake> mistakes) =>
        [.. mistakes.Select(mistake => mistake.Line).OfType<WorkItemKey>()];

    private static FormErrors ErrorsOf(string title, List<Mistake> mistakes)
    {
        var byPath = new OrderedDictionary<string, IReadOnlyList<string>>();
        foreach (var atPath in mistakes.GroupBy(mistake => mistake.Path))
            byPath[atPath.Key] = [.. atPath.Select(mistake => mistake.Sentence)];
        return new(title, byPath);
    }

    /// <param name="Line">null if the mistake is in a field that all lines share</param>
    private sealed record Mistake(string Path, WorkItemKey? Line, string? Name, string Words)
    {
        public string Sentence =>
            Name is null || Words.StartsWith(Name, StringComparison.Ordinal) ? Words : $"{Name}: {Words}";
    }
}
