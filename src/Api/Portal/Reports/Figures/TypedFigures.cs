using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Figures;

namespace Procedures.Api.Portal.Reports.Figures;

/// <summary>Reads the numbers that somebody wrote into the yellow cells of a form.</summary>
internal static class TypedFigures
{
    /// <summary>No figure of a province is larger than this.</summary>
    private const long MaxFigure = 100_000_000;

    private static readonly Text NoNumber =
            new("Đề nghị ghi số nguyên, ví dụ 1.250.", "Enter a whole number, such as 1250."),
        NoSource = new("Đề nghị ghi các số này lấy từ đâu.", "Enter the source of these figures.");

    /// <summary>Returns the numbers that differ from the stored ones. An emptied cell withdraws its number.</summary>
    public static (ImmutableArray<FigureEntry> Typed, FormErrors Errors) Read(
        IFormCollection posted,
        ReportFormView form,
        FigurePeriod period,
        Language language
    )
    {
        var source = posted["source"].ToString().Trim();
        var errors = FormErrors.None;
        var typed = ImmutableArray.CreateBuilder<FigureEntry>();
        foreach (var line in form.Lines)
            if (line.Figure is { } figure)
            {
                if (line.MayType)
                    ReadCell($"now:{figure}", figure, period, line.Now);
                if (line.MayTypeBefore)
                    ReadCell($"before:{figure}", figure, period.YearBefore, line.Before);
            }
        if (typed.Any(entry => entry.Number is not null) && source.Length == 0)
            errors = errors.With("source", NoSource.In(language));
        return (typed.ToImmutable(), errors);

        void ReadCell(string name, string figure, FigurePeriod cellPeriod, decimal? stored)
        {
            if (!posted.TryGetValue(name, out var input))
                return;
            var text = input.ToString().Trim();
            var read = TypedNumber.Read(text, language, isWhole: true);
            var number = read is >= 0 and <= MaxFigure ? (long?)read : null;
            if (
                TypedNumber.ProblemOf(text, language, isWhole: true)
                is { } problem
                    and (NumberProblem.Unclear or NumberProblem.WrongGroups)
            )
                errors = errors.With(name, $"“{text}”: {TypedNumber.Explain(problem, isWhole: true).In(language)}");
            else if (text.Length > 0 && number is null)
                errors = errors.With(name, NoNumber.In(language));
            else if (number != stored)
                typed.Add(new(FigureEntry.Typed, figure, cellPeriod, number, source));
        }
    }
}
