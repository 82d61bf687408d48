using Procedures.Api.Application.WorkItems;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Running;

namespace Procedures.Api.Portal.WorkItems.Inbox;

/// <summary>
/// Explains why rows of a sheet were not written. An error in a shared field is shown once, at the field. Other errors are shown with the
/// name of their case.
/// </summary>
internal static class SheetErrors
{
    /// <param name="wrong">by the row's place in the sheet</param>
    public static FormErrors Of(BulkCompletionView sheet, IReadOnlyDictionary<int, Refusal> wrong, Language language)
    {
        var byPath = new Dictionary<string, IReadOnlyList<string>>();
        void AddAt(string path, IEnumerable<string> words) =>
            byPath[path] = [.. byPath.GetValueOrDefault(path, []).Concat(words).Distinct()];
        foreach (var (at, refusal) in wrong)
        {
            var (row, line) = (sheet.Rows[at], sheet.LineOf(sheet.Rows[at]));
            var name = row.Item!.Case.Subject.Name;
            string Named(string word) => word.StartsWith(name, StringComparison.Ordinal) ? word : $"{name}: {word}";
            if (refusal.Errors.Count == 0)
                AddAt($"row-{line.Key}", [Named(refusal.Sentence.In(language))]);
            foreach (var (path, sentences) in refusal.Errors)
            {
                var words = sentences.Select(sentence => sentence.In(language)).ToArray();
                // "tellers[0].member" belongs to the field "tellers"
                var field = path.Split('.', '[')[0];
                if (
                    sheet.Shared.Any(otherField => otherField.Id == field)
                    || path is "comment" or "outcome" && sheet.Sheet is null
                )
                    AddAt(path, words);
                else if (sheet.Own.Concat(line.More).Any(otherField => otherField.Id == field))
                    AddAt(
                        SheetForm.Path(line, path.Contains('[', StringComparison.Ordinal) ? field : path),
                        words.Select(Named)
                    );
                else
                    AddAt($"row-{line.Key}", words.Select(Named));
            }
        }
        return new FormErrors(
            new Text($"{wrong.Count} hồ sơ chưa ghi được", $"{wrong.Count} not recorded").In(language),
            byPath
        );
    }
}
