using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Figures;

namespace Procedures.Api.Portal.Reports.Figures;

/// <summary>An input in which somebody types a target, or a figure that the system cannot count.</summary>
/// <param name="Stored">the entry that the input changes, with its current number</param>
internal sealed record TypedFigure(string Name, string Label, FigureEntry Stored, string SourceName = "source")
{
    /// <summary>No figure of a province is larger than this.</summary>
    private const long MaxFigure = 100_000_000;

    private static readonly Text NotANumberMessage =
            new("Đề nghị ghi số nguyên, ví dụ 1.250.", "Enter a whole number, such as 1250."),
        MissingSourceMessage = new("Đề nghị ghi các số này lấy từ đâu.", "Enter the source of these figures.");

    public StoredInput Input => new(Name, Label, Print(Stored.Number));

    public static string? Print(decimal? number) => number?.ToString("0", CultureInfo.InvariantCulture);

    /// <summary>The yellow cells of a report form.</summary>
    public static IEnumerable<TypedFigure> List(ReportFormView form, FigurePeriod period)
    {
        foreach (var line in form.Lines.Where(line => line.Figure is not null))
        {
            var now = new FigureEntry(FigureEntry.Typed, line.Figure!, period, (long?)line.Now, "");
            var before = now with { Period = period.YearBefore, Number = (long?)line.Before };
            if (line.MayType)
                yield return new($"now:{line.Figure}", line.Name, now);
            if (line.MayTypeBefore)
                yield return new($"before:{line.Figure}", line.Name, before);
        }
    }

    /// <summary>Returns the numbers that differ from the stored ones. Clearing an input removes its number.</summary>
    public static (ImmutableArray<FigureEntry> Typed, FormErrors Errors) Read(
        IFormCollection posted,
        IEnumerable<TypedFigure> figures,
        Language language
    )
    {
        var errors = FormErrors.None;
        var typed = ImmutableArray.CreateBuilder<FigureEntry>();
        foreach (var (name, _, stored, sourceName) in figures.Where(figure => posted.ContainsKey(figure.Name)))
        {
            var text = posted[name].ToString().Trim();
            var source = posted[sourceName].ToString().Trim();
            var parsed = TypedNumber.Read(text, language, isWhole: true);
            var number = parsed is >= 0 and <= MaxFigure ? (long?)parsed : null;
            var problem = TypedNumber.ProblemOf(text, language, isWhole: true);
            if (problem is NumberProblem.Unclear or NumberProblem.WrongGroups)
                errors = errors.With(
                    name,
                    $"“{text}”: {TypedNumber.Explain(problem.Value, isWhole: true).In(language)}"
                );
            else if (text.Length > 0 && number is null)
                errors = errors.With(name, NotANumberMessage.In(language));
            else if (number == stored.Number)
                continue;
            else if (number is null || source.Length > 0)
                typed.Add(stored with { Number = number, Source = source });
            else if (errors.GetMessage(sourceName) is null)
                errors = errors.With(sourceName, MissingSourceMessage.In(language));
        }
        return (typed.ToImmutable(), errors);
    }
}
