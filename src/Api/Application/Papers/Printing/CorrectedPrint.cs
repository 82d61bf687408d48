using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>Prints a paper with and without a correction, to find out whether it states what was wrong.</summary>
internal sealed class CorrectedPrint(PaperPrinter printer, FoundCase found, Viewer reader)
{
    private static readonly string[] LineEnds = ["</p>", "</tr>", "</li>"];

    /// <summary>Returns the lines of the paper that differ; null if the correction would not change it.</summary>
    /// <param name="before">the case before the correction</param>
    /// <param name="effects">what the correction changes in the register</param>
    public async Task<CorrectedWords?> DifferenceAsync(
        CasePaper paper,
        StepCorrected correction,
        CaseState before,
        IEnumerable<RegisterEffect> effects
    )
    {
        // a correction that changes nothing brings the earlier corrections into both prints
        var visit = before.Visits[correction.Step];
        correction = correction with { On = correction.On ?? visit.EventDate };
        var unchanged = correction with
        {
            Data = correction.Before,
            On = visit.EventDate,
            Record = visit.Record,
            Words = visit.Words,
            Vote = visit.Vote,
        };
        var subject = PaperPrinter.StateAfterEntry(found.Entries, paper.Entry).Subject;
        var wrongHtml = await PrintAsync(paper, unchanged, subject);
        var rightHtml = await PrintAsync(paper, correction, SubjectCorrections.Apply(subject, effects));
        if (wrongHtml == rightHtml)
            return null;
        var wrongLines = LinesOf(wrongHtml);
        var rightLines = LinesOf(rightHtml);
        return new(string.Join('\n', wrongLines.Except(rightLines)), string.Join('\n', rightLines.Except(wrongLines)));
    }

    private static string[] LinesOf(string html) =>
        [
            .. html.Replace("</td>", " ", StringComparison.Ordinal)
                .Split(LineEnds, StringSplitOptions.None)
                .Select(FreePassages.PlainText),
        ];

    private async Task<string> PrintAsync(CasePaper paper, StepCorrected correction, Subject subject)
    {
        var original = found.Entries.First(entry => entry.Number == paper.Entry);
        var corrected = original with
        {
            Events = [.. original.Events, correction, new SubjectLookedUp(subject.Name, subject.Facts)],
        };
        var printed = await printer.PrintAsync(
            paper,
            found with
            {
                Entries = found.Entries.Replace(original, corrected),
            },
            reader
        );
        return printed.Html;
    }
}
