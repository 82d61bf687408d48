using Procedures.Api.Application.Cases.Forms;
using Procedures.Running;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>What is wrong with a form: a sentence on top, and sentences at the fields.</summary>
public sealed record FormErrors(string Summary, IReadOnlyDictionary<string, IReadOnlyList<string>> ByPath)
{
    public static readonly FormErrors None = new("", new Dictionary<string, IReadOnlyList<string>>());

    public bool Any => Summary.Length > 0 || ByPath.Count > 0;

    public static FormErrors From(Refusal refusal, Language language) =>
        new(
            refusal.Sentence.In(language),
            refusal.Errors.ToDictionary(
                error => error.Key,
                error => (IReadOnlyList<string>)[.. error.Value.Select(sentence => sentence.In(language))]
            )
        );

    public static FormErrors ForField(string path, string sentence) =>
        new("", new Dictionary<string, IReadOnlyList<string>> { [path] = [sentence] });

    public FormErrors With(string path, string sentence) =>
        this with
        {
            ByPath = new OrderedDictionary<string, IReadOnlyList<string>>(ByPath)
            {
                [path] = [.. ByPath.GetValueOrDefault(path, []), sentence],
            },
        };

    /// <summary>Adds the errors of <paramref name="other"/>, but only for paths that have no error yet.</summary>
    public FormErrors MergeWith(FormErrors? other) =>
        this with
        {
            ByPath = new OrderedDictionary<string, IReadOnlyList<string>>(
                ByPath.UnionBy((other ?? None).ByPath, error => error.Key)
            ),
        };

    public FormErrors Without(Func<string, bool> isLeftOut) =>
        this with
        {
            ByPath = new OrderedDictionary<string, IReadOnlyList<string>>(ByPath.Where(error => !isLeftOut(error.Key))),
        };

    /// <summary>Sorts the errors in the order of the page: the dossier, the fields row by row, then the outcome and the comment.</summary>
    public FormErrors SortLike(IReadOnlyList<FieldView> fields) =>
        this with
        {
            ByPath = new OrderedDictionary<string, IReadOnlyList<string>>(
                ByPath.OrderBy(error => SortKeyOf(fields, error.Key), StringComparer.Ordinal)
            ),
        };

    private static string SortKeyOf(IReadOnlyList<FieldView> fields, string path)
    {
        if (FieldPath.Parts(path).FirstOrDefault() is "dossier")
            return "";
        var after = Array.FindIndex(PathsAfterFields, part =>
            path == part || path.StartsWith(part + ".", StringComparison.Ordinal)
        );
        if (after >= 0)
            return $"b{after}";
        var sortKey = "a";
        foreach (var part in FieldPath.Parts(path))
        {
            var index = part as int? ?? fields.TakeWhile(field => field.Id != (string)part).Count();
            sortKey += $".{index:0000}";
            if (part is string)
                fields = index < fields.Count ? fields[index].Fields ?? [] : [];
        }
        return sortKey;
    }

    private static readonly string[] PathsAfterFields = ["outcome", "returnTo", "comment"];

    /// <summary>Checks for an error at a field, or in one of its rows or parts.</summary>
    public bool HasAt(string path) =>
        ByPath.Keys.Any(errorPath =>
            errorPath.StartsWith(path, StringComparison.Ordinal)
            && (errorPath.Length == path.Length || errorPath[path.Length] is '.' or '[')
        );

    /// <summary>The CSS class that marks a field with an error; empty if it has none.</summary>
    public string CssAt(string path) => ByPath.ContainsKey(path) ? "wrong" : "";

    public string? GetMessage(string path) =>
        ByPath.TryGetValue(path, out var sentences) ? string.Join(" ", sentences) : null;
}
