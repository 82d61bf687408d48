using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// The papers of a congress share one sequence of numbers: 01-NQ/ĐH, 02-BB/ĐH and so on. The resolution takes its number from the register. The
/// minutes follow it in the order in which they were made.
/// </summary>
internal static class CongressNumbers
{
    private const int ResolutionSerial = 1;

    /// <summary>
    /// Sets <see cref="CasePaper.CongressSerial"/>. Papers get no such number if the procedure issues no resolution.
    /// </summary>
    public static ImmutableList<CasePaper> Assign(ImmutableList<CasePaper> papers, Definition definition)
    {
        var issuesResolution = definition.HumanSteps.Any(step =>
            step.Issues is { } issued && IsOfCongress(issued.Series)
        );
        if (!issuesResolution)
            return papers;

        var last = ResolutionSerial;
        var numbered = papers.ToBuilder();
        foreach (var (index, paper) in papers.Index().Where(pair => IsOfCongress(pair.Item.Definition.Series)))
        {
            if (paper.Number is { } number)
                last = Math.Max(last, PaperNumbers.SerialOf(number));
            else if (TakesNumber(paper))
                numbered[index] = paper with { CongressSerial = ++last };
            else if (paper.Correction is { } correction)
                numbered[index] = paper with
                {
                    Correction = correction with
                    {
                        Original = numbered.First(candidate => candidate.Id == correction.Original.Id),
                    },
                };
        }
        return numbered.ToImmutable();
    }

    /// <summary>A form that is printed with the summons is filled in by hand, and may not be used at all.</summary>
    private static bool TakesNumber(CasePaper paper) =>
        paper is { Correction: null, Definition.NumberField: null }
        && !paper.Definition.Outcomes.Contains(Meeting.Convene);

    private static bool IsOfCongress(string series) => PaperSeries.SymbolOf(series) == PaperSeries.Congress;
}
