using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Names the day that a date is compared with: "ngày họp", "ngày họp ở bước “Chi bộ xét”", "mốc tính từ ngày ký".</summary>
internal static class DayNames
{
    public static readonly Text SomeDay = new("ngày", "the date");

    /// <param name="siblings">the sibling fields of the field that is checked</param>
    public static Text Describe(Term term, IValues values, ImmutableArray<Field> siblings)
    {
        // a day that is calculated in several steps is named after the day from which the first step starts
        var isCalculated = false;
        Term? origin = term;
        while (origin is not (null or PathTerm))
        {
            isCalculated |= origin is ComputedTerm and not (Least or Greatest);
            origin = FindSource(origin, values);
        }

        if (origin is not PathTerm { Path: var path } || FindName(path, values, siblings) is not { } name)
            return SomeDay;
        return isCalculated ? new($"mốc tính từ {name.Vi}", $"the date calculated from {name.En}") : name;
    }

    /// <summary>Returns the part of a term that gives its day, or from which that day is calculated.</summary>
    private static Term? FindSource(Term term, IValues values)
    {
        return term switch
        {
            LatestTerm latest => latest.Paths.Select(path => new PathTerm(path)).FirstOrDefault(HasSameDay),
            Least or Greatest => ((ComputedTerm)term).Parts.FirstOrDefault(HasSameDay),
            ComputedTerm { Parts: [var first, ..] } => first,
            _ => null,
        };

        bool HasSameDay(Term part) => part.Evaluate(values).Day == term.Evaluate(values).Day;
    }

    private static Text? FindName(string path, IValues values, ImmutableArray<Field> siblings)
    {
        if (path == "today")
            return new("hôm nay", "today");
        var sibling = siblings.FirstOrDefault(field => field.Id == path);
        return sibling is null ? values.NameOf(path) : InSentence(sibling.Label);
    }

    /// <summary>A label inside a sentence.</summary>
    public static Text InSentence(Text label) => new(label.Vi.LowerFirst(), label.En.LowerFirst());
}
