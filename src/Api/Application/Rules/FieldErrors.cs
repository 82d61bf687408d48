using Procedures.Running;

namespace Procedures.Api.Application.Rules;

/// <summary>Collects the errors of a calendar entry or an override, by field.</summary>
internal sealed class FieldErrors
{
    private const int MaxLength = 300;

    private readonly Dictionary<string, ImmutableArray<Text>> byPath = [];

    public void Add(string path, string vi, string en) =>
        byPath[path] = [.. byPath.GetValueOrDefault(path, []), new Text(vi, en)];

    public void CheckLength(string path, string? text)
    {
        if (text?.Length > MaxLength)
            Add(path, $"Tối đa {MaxLength} ký tự.", $"Use {MaxLength} characters or fewer.");
    }

    public Refusal? ToRefusal() => byPath.Count == 0 ? null : Refusal.Invalid(byPath.ToImmutableSortedDictionary());
}
