using System.Net;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.History;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Correcting;

/// <summary>A numbered paper that states a wrong value, and what its correcting paper would say.</summary>
/// <param name="Changes">empty if only private fields change, which no correcting paper may print</param>
public sealed record StatingPaper(CasePaper Paper, IReadOnlyList<FormChange> Changes)
{
    public string Wrong => string.Join("; ", Changes.Select(change => $"{change.Label}: {change.Was}"));
    public string Right => string.Join("; ", Changes.Select(change => $"{change.Label}: {change.Now}"));
}

/// <summary>Finds the numbered papers that would disagree with their case after a correction.</summary>
public sealed class StatingPapers(PaperPrinter printer, CorrectionQueries queries, Views views)
{
    /// <summary>A paper is left out once a correcting paper has given the right values.</summary>
    internal async Task<List<StatingPaper>> OfAsync(CorrectionProposed proposal, FoundCase found, Viewer viewer)
    {
        var correction = proposal.Correction;
        var context = views.Context(viewer, Language.Vietnamese);
        var papers = CasePapers.Of(found.Entries, found.Drawing, context);
        var issuedSince = papers.Where(paper =>
            paper is { Number: not null, LapsedOn: null, Correction: null } && paper.Entry > correction.Entry
        );
        var print = new CorrectedPrint(printer, found, viewer);
        var stating = new List<StatingPaper>();
        foreach (var paper in issuedSince)
        {
            if (await print.WrongTextAsync(paper, correction, found.State, proposal.Effects) is not { } wrong)
                continue;
            var changes = await ChangesInAsync(wrong, correction, found, context);
            if (changes.Length == 0 || !changes.All(change => IsAmended(paper, change, papers)))
                stating.Add(new(paper, changes));
        }
        return stating;
    }

    private static bool IsAmended(CasePaper paper, FormChange change, IEnumerable<CasePaper> papers) =>
        papers.Any(later =>
            later is { LapsedOn: null, Correction.Amendment: { } amendment }
            && later.Correction.Original.Id == paper.Id
            && amendment.Right.Contains(change.Now, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Returns the changes whose wrong value is in the text, or all of them if the paper words them differently.</summary>
    private async Task<FormChange[]> ChangesInAsync(
        string html,
        StepCorrected correction,
        FoundCase found,
        ViewContext context
    )
    {
        var changes = await queries.OpenChangesAsync(correction, found, context);
        var text = WebUtility.HtmlDecode(html);
        var printed = changes.Where(change => text.Contains(change.Was, StringComparison.OrdinalIgnoreCase)).ToArray();
        return printed.Length > 0 ? printed : [.. changes];
    }
}
