using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Names the day that a date is compared with: "ngày họp", "ngày họp ở bước “Chi bộ xét”", "mốc tính từ ngày ký".</summary>
internal static class DayNames
{
    public static readonly Text SomeDay = new("ngày", "the date");
    private static readonly Text Calculated = new("mốc tính từ", "the date calculated from");

    /// <param name="beside">the sibling fields of the field that is checked</param>
    public static Text Describe(Term term, IValues values, ImmutableArray<Field> beside) =>
        term switch
        {
            PathTerm { Path: "today" } => new("hôm nay", "today"),
            PathTerm { Path: var path } => beside.FirstOrDefault(field => field.Id == path) is { } own
                ? InSentence(own.Label)
                : values.NameOf(path) ?? SomeDay,
            LatestTerm { Paths: var paths } => paths
                .Select(path => new PathTerm(path))
                .FirstOrDefault(path => path.Evaluate(values).Day == term.Evaluate(values).Day)
                is { } found
                ? Describe(found, values, beside)
                : SomeDay,
            Least or Greatest => ((ComputedTerm)term).Parts.FirstOrDefault(part =>
                part.Evaluate(values).Day == term.Evaluate(values).Day
            )
                is { } part
                ? Describe(part, values, beside)
                : SomeDay,
            ComputedTerm { Parts: [var from, ..] } => CalculatedFrom(Describe(from, values, beside)),
            _ => SomeDay,
        };

    /// <summary>A day that is calculated in several steps is named once after the day from which the first step starts.</summary>
    private static Text CalculatedFrom(Text name) =>
        name == SomeDay || name.Vi.StartsWith(Calculated.Vi, StringComparison.Ordinal)
            ? name
            : new($"{Calculated.Vi} {name.Vi}", $"{Calculated.En} {name.En}");

    /// <summary>A label inside a sentence.</summary>
    public static Text InSentence(Text label) => new(label.Vi.LowerFirst(), label.En.LowerFirst());
}
