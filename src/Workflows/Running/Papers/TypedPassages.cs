using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Reads the words that somebody has written for the free passages and the blanks of a step's papers.</summary>
internal static class TypedPassages
{
    private const string Path = "passages";
    public const int MaxPassages = 20;
    public const int MaxBlanks = 200;

    private static readonly Text TooManyPassages = new(
        $"Một bước có nhiều nhất {MaxPassages} đoạn tự soạn.",
        $"You can edit up to {MaxPassages} passages in a step."
    );
    private static readonly Text TooManyBlanks = new(
        $"Một bước điền được nhiều nhất {MaxBlanks} chỗ trống.",
        $"You can fill in up to {MaxBlanks} blanks in a step."
    );
    private static readonly Text TooLong = new(
        "Đoạn tự soạn dài quá 10.000 ký tự. Mở “Xem trước văn bản” để rút gọn.",
        "A passage is longer than 10,000 characters. Preview the paper to shorten it."
    );

    /// <summary>Cleans each passage like a long text, and leaves out the empty ones. Returns null if none is left.</summary>
    public static ImmutableSortedDictionary<string, string>? Read(
        ImmutableSortedDictionary<string, string>? typed,
        Errors errors
    )
    {
        if (typed is null)
            return null;
        var passages = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var (id, text) in typed)
        {
            if (
                FieldConversion.Clean(JsonSerializer.SerializeToElement(text), keepLineBreaks: true) is
                { Length: > 0 } clean
            )
                passages[id] = clean;
        }
        var blanks = passages.Keys.Count(BlankIds.IsOfBlank);
        if (passages.Count - blanks > MaxPassages)
            errors.Add(Path, TooManyPassages);
        if (blanks > MaxBlanks)
            errors.Add(Path, TooManyBlanks);
        if (passages.Values.Any(text => text.Length > FieldConversion.LongTextLength))
            errors.Add(Path, TooLong);
        return passages.Count == 0 ? null : passages.ToImmutable();
    }
}
