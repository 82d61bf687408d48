using Procedures.Api.Application.Cases.Forms;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Api.Portal.Papers;

/// <summary>Reads what a form holds for the free passages and the blanks of papers.</summary>
internal static class PostedPassages
{
    /// <summary>The prefix of an input that holds the text of a passage or a blank.</summary>
    public const string TextPrefix = "passage.";

    /// <summary>The prefix of an input that holds the template's text for a passage.</summary>
    public const string DefaultTextPrefix = "standard.";

    /// <summary>
    /// The prefix of a blank whose text goes into a field of the step, so that later steps can use them.
    /// </summary>
    public const string FieldPrefix = "fill.";

    /// <summary>The input that names the blanks to which the tick "leave blank" applies.</summary>
    public const string ShownBlanks = "blanks";

    public const string LeaveBlank = "leaveBlank";

    /// <summary>
    /// Applies the form to the stored passages. A passage that is empty or equals the template's text is removed. A
    /// passage that is not in the form stays unchanged.
    /// </summary>
    public static Dictionary<string, string> Read(IReadOnlyDictionary<string, string> before, IFormCollection form)
    {
        var passages = before.ToDictionary();
        foreach (var id in NamesAfter(TextPrefix, form))
        {
            if (ReadText(form, TextPrefix + id) is { } text && text != ReadText(form, DefaultTextPrefix + id))
                passages[id] = text;
            else
                passages.Remove(id);
        }
        foreach (var id in form[ShownBlanks].ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (form.ContainsKey(LeaveBlank))
                passages.TryAdd(id, BlankIds.LeftBlank);
            else if (passages.GetValueOrDefault(id) == BlankIds.LeftBlank)
                passages.Remove(id);
        }
        return passages;
    }

    /// <summary>
    /// Returns the fields that the form has as blanks, each with its text. The text is null if the blank was left
    /// empty.
    /// </summary>
    public static IEnumerable<(string Field, string? Words)> ReadFilledFields(
        IFormCollection form,
        IEnumerable<FieldView> fields
    ) =>
        NamesAfter(FieldPrefix, form)
            .Intersect(fields.Where(CanBeFilledFromBlank).Select(field => field.Id))
            .Select(id => (id, ReadText(form, FieldPrefix + id)));

    public static bool CanBeFilledFromBlank(FieldView field) =>
        field is { Type: FieldType.Text or FieldType.LongText, Shown: true, ReadOnly: false, OnlyWith: null };

    private static IEnumerable<string> NamesAfter(string prefix, IFormCollection form) =>
        form
            .Keys.Where(name => name.StartsWith(prefix, StringComparison.Ordinal))
            .Select(name => name[prefix.Length..]);

    private static string? ReadText(IFormCollection form, string name) =>
        form[name].ToString().Trim() is { Length: > 0 } text ? text.ReplaceLineEndings("\n") : null;
}
